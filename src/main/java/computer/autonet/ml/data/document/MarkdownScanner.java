package computer.autonet.ml.data.document;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the top-level headings and blocks of CommonMark, with front matter and GitHub's tables. It uses no library, because receipts need
 * the same passages from every later release (RECEIPT-09).
 */
final class MarkdownScanner {
    /** Every row repeats its headings. */
    private static final int MAX_HEADING = 200;

    private static final int CODE_INDENT = 4;

    private static final Pattern LINE = Pattern.compile("([ \\t]*+)([^\\r\\n]*+)(?:\\r\\n?|\\n|\\z)");
    private static final Pattern FRONT_MATTER = Pattern.compile("(---|\\+\\+\\+)[ \\t]*+(?:\\r\\n?+|\\n)(?=\\S)");
    private static final Pattern HEADING = Pattern.compile("(?s)(#{1,6}+)([ \\t].*+)?");
    private static final Pattern CLOSING_HASHES = Pattern.compile("[ \\t]#++$");
    private static final Pattern UNDERLINE = Pattern.compile("=++|-++");
    private static final Pattern RULE = Pattern.compile("-{3,}+|\\*{3,}+|_{3,}+");
    private static final Pattern FENCE = Pattern.compile("(`{3,}+(?![^`]*+`)|~{3,}+)");
    private static final Pattern RAW_HTML = Pattern.compile("(?i)<!--|<(pre|script|style|textarea)(?![^\\s>])");
    private static final Pattern LIST_ITEM = Pattern.compile("([-+*]|(\\d{1,9}+)[.)])([ \\t]++|$)");
    private static final Pattern TABLE_DELIMITER = Pattern.compile("(?=[^|]*+\\|)(?=[^-]*+-)[-|: \\t]++");

    /** What the next line may continue. Only a paragraph can be underlined. */
    private enum Open {
        NOTHING,
        PARAGRAPH,
        OTHER_TEXT
    }

    /** {@code first} is the position of its {@code content}, which has no white space around it. */
    private record Line(int indent, String content, int first, int end) {}

    private final String text;
    private final List<Outline.Section> sections = new ArrayList<>();
    private final BitSet blocks = new BitSet();
    private final NavigableMap<Integer, String> headings = new TreeMap<>();
    private int sectionStart;
    private int body;
    private Open open = Open.NOTHING;
    private int paragraph;

    /** The indentation of the open list item's content, or 0. */
    private int itemIndent;

    /** Recognizes the last line of an open block of code or raw HTML. */
    private @Nullable Predicate<Line> closing;

    MarkdownScanner(String text) {
        this.text = text;
    }

    Outline scan() {
        Matcher lines = LINE.matcher(text).region(frontMatterEnd(), text.length());
        while (lines.find()) {
            int indent = 0;
            for (int at = lines.start(1); at < lines.end(1); at++) {
                indent += text.charAt(at) == '\t' ? CODE_INDENT - indent % CODE_INDENT : 1;
            }
            read(new Line(indent, lines.group(2).stripTrailing(), lines.start(2), lines.end()));
        }
        endSection(text.length());
        return new Outline(sections, blocks);
    }

    private int frontMatterEnd() {
        Matcher start = FRONT_MATTER.matcher(text);
        if (!start.lookingAt()) {
            return 0;
        }
        Matcher end = Pattern.compile("(?m)^(" + Pattern.quote(start.group(1)) + "|\\.\\.\\.)[ \\t]*+$")
                .matcher(text);
        return end.find(start.end()) ? end.end() : 0;
    }

    private void read(Line line) {
        if (closing != null) {
            closing = closing.test(line) ? null : closing;
        } else if (line.content.isEmpty()) {
            open = Open.NOTHING;
        } else if (itemIndent > 0 && line.indent >= itemIndent) {
            open = FENCE.matcher(line.content).lookingAt() ? Open.NOTHING : Open.OTHER_TEXT;
        } else if (line.indent < CODE_INDENT) {
            readUnindented(line);
        } else if (open == Open.NOTHING) {
            itemIndent = 0;
        }
    }

    private void readUnindented(Line line) {
        String content = line.content;
        Matcher heading = HEADING.matcher(content);
        Matcher fence = FENCE.matcher(content);
        Matcher html = RAW_HTML.matcher(content);
        Matcher item = LIST_ITEM.matcher(content);
        if (open == Open.PARAGRAPH && UNDERLINE.matcher(content).matches()) {
            open = Open.NOTHING;
            addHeading(content.startsWith("=") ? 1 : 2, text.substring(paragraph, line.first), paragraph, line.end);
        } else if (heading.matches()) {
            beginBlock(line, Open.NOTHING);
            String title =
                    CLOSING_HASHES.matcher(content.substring(heading.end(1))).replaceFirst("");
            addHeading(heading.end(1), title, line.first, line.end);
        } else if (fence.lookingAt()) {
            beginBlock(line, Open.NOTHING);
            String marks = fence.group(1);
            closing = last -> last.indent < CODE_INDENT
                    && last.content.startsWith(marks)
                    && last.content.chars().allMatch(mark -> mark == marks.charAt(0));
        } else if (html.lookingAt()) {
            beginBlock(line, Open.NOTHING);
            String tag = html.group(1) == null ? "-->" : "</" + html.group(1).toLowerCase(Locale.ROOT) + ">";
            Predicate<Line> ends = last -> last.content.toLowerCase(Locale.ROOT).contains(tag);
            closing = ends.test(line) ? null : ends;
        } else if (RULE.matcher(content.replace(" ", "").replace("\t", "")).matches()) {
            beginBlock(line, Open.NOTHING);
        } else if (open == Open.PARAGRAPH && TABLE_DELIMITER.matcher(content).matches()) {
            open = Open.OTHER_TEXT;
        } else if (item.lookingAt() && (open != Open.PARAGRAPH || interruptsParagraph(item))) {
            beginBlock(line, Open.OTHER_TEXT);
            int gap = item.group(3).length();
            itemIndent = line.indent + item.end(1) + (gap == 0 || gap > CODE_INDENT ? 1 : gap);
        } else if (content.startsWith(">") && open == Open.PARAGRAPH) {
            beginBlock(line, Open.OTHER_TEXT);
        } else if (open == Open.NOTHING) {
            beginBlock(line, content.startsWith(">") ? Open.OTHER_TEXT : Open.PARAGRAPH);
            paragraph = line.first;
        }
    }

    private static boolean interruptsParagraph(Matcher item) {
        return !item.group(3).isEmpty()
                && (item.group(2) == null || item.group(2).equals("1"));
    }

    private void beginBlock(Line line, Open kind) {
        blocks.set(line.first);
        open = kind;
        itemIndent = 0;
    }

    /** A heading without text of its own stays with the subsection that follows it. */
    private void addHeading(int level, String title, int start, int end) {
        boolean deeper = headings.isEmpty() || headings.lastKey() < level;
        if (!deeper || !text.substring(body, start).isBlank()) {
            endSection(start);
        }
        body = end;
        headings.tailMap(level, true).clear();
        String words = title.strip().replaceAll("\\s++", " ");
        int length = Math.min(MAX_HEADING, words.codePointCount(0, words.length()));
        headings.put(level, words.substring(0, words.offsetByCodePoints(0, length)));
    }

    private void endSection(int end) {
        List<String> titles =
                headings.values().stream().filter(title -> !title.isEmpty()).toList();
        sections.add(new Outline.Section(String.join(" > ", titles), sectionStart, body, end));
        sectionStart = end;
    }
}
