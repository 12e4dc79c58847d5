package computer.autonet.service.train.federation;

import computer.autonet.port.file.BoundedInput;
import computer.autonet.support.UserError;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code key=value} lines of a study file, as editors and mail programs leave them. It is not HOCON, whose includes and
 * substitutions would let a file from another organisation read this machine's files and environment.
 */
final class StudyText {
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_SHOWN = 80;
    private static final Pattern ENTRY = Pattern.compile("[\"']?([A-Za-z][A-Za-z_ -]{0,40}?)[\"']?\\s*[=:]");
    private static final Pattern NEXT_LIST = Pattern.compile(ENTRY.pattern() + "\\s*\\[");
    private static final Pattern EPSILON = Pattern.compile("(?i)(^|[\\s;])epsilon\\s*[=:]");
    private static final Pattern BLANKS = Pattern.compile("[\\h&&[^\\t]]");
    private static final Pattern INVISIBLE = Pattern.compile("[\\x{FEFF}\\x{200B}\\x{2060}\\x{1A}]");
    private static final String DOUBLE_QUOTES = "\"“”„";
    private static final String SINGLE_QUOTES = "'‘’‚";

    /**
     * One key's value.
     *
     * @param items the value split at commas outside quotes
     * @param text the value as written, without a comment, or the content of its quotes; empty for a list in brackets
     */
    record Value(int line, List<String> items, String text) {}

    private final Path file;
    private final String text;
    private int position;
    private int line = 1;

    private StudyText(Path file, String text) {
        this.file = file;
        this.text = text;
    }

    /** The values by key, in the order of the file. Keys are in lower case, with hyphens. */
    static Map<String, Value> read(Path file) throws IOException {
        String text = decode(BoundedInput.read(file, MAX_BYTES, "a study file"), file)
                .replace("\r\n", "\n")
                .replace('\r', '\n');
        text = BLANKS.matcher(INVISIBLE.matcher(text).replaceAll("")).replaceAll(" ");
        return new StudyText(file, Normalizer.normalize(text, Normalizer.Form.NFC) + "\n").entries();
    }

    private static String decode(byte[] content, Path file) {
        try {
            return TextFile.decode(content, file.toString());
        } catch (TextFile.NoTextException e) {
            throw new UserError("STUDY_INVALID", e.found(), e.remedy());
        }
    }

    static UserError invalid(Path file, int line, String problem, String remedy) {
        return new UserError("STUDY_INVALID", file + ", line " + line + ": " + problem, remedy);
    }

    static String shown(String value) {
        return "'" + (value.length() > MAX_SHOWN ? value.substring(0, MAX_SHOWN) + "..." : value) + "'";
    }

    private Map<String, Value> entries() {
        Map<String, Value> entries = new LinkedHashMap<>();
        for (skipBlanks(true); position < text.length(); skipBlanks(true)) {
            Matcher entry = ENTRY.matcher(text).region(position, lineEnd());
            if (!entry.lookingAt()) {
                throw invalid(
                        file,
                        line,
                        shown(text.substring(position, lineEnd())) + " is not a setting",
                        "write key=value on each line, lists as [a, b], and comments after #");
            }
            position = entry.end();
            String key = entry.group(1).strip().toLowerCase(Locale.ROOT).replaceAll("[_ ]", "-");
            Value value = value();
            Value earlier = entries.put(key, value);
            if (earlier != null) {
                throw invalid(file, value.line(), key + " is also set in line " + earlier.line(), "keep one of them");
            }
        }
        return entries;
    }

    private Value value() {
        int first = line;
        skipBlanks(false);
        boolean bracketed = text.charAt(position) == '[';
        position += bracketed ? 1 : 0;
        int start = position;
        int end = position;
        List<String> items = new ArrayList<>();
        for (skipBlanks(bracketed); ; skipBlanks(bracketed)) {
            if (position == text.length()) {
                throw unclosed(first);
            }
            char next = text.charAt(position);
            if (next == (bracketed ? ']' : '\n')) {
                break;
            }
            if (next == ',') {
                position++;
            } else if (bracketed
                    && line > first
                    && NEXT_LIST.matcher(text).region(position, text.length()).lookingAt()) {
                throw unclosed(first);
            } else {
                items.add(item(bracketed));
                end = position;
            }
        }
        if (bracketed) {
            position++;
            skipBlanks(false);
            position += text.charAt(position) == ',' ? 1 : 0;
            return new Value(first, items, "");
        }
        return new Value(
                first,
                items,
                items.size() == 1
                        ? items.get(0)
                        : text.substring(start, Math.max(start, end)).strip());
    }

    private UserError unclosed(int first) {
        return invalid(file, first, "the list has no closing ]", "add it");
    }

    private String item(boolean bracketed) {
        char first = text.charAt(position);
        String quotes = DOUBLE_QUOTES.indexOf(first) >= 0 ? DOUBLE_QUOTES : SINGLE_QUOTES;
        int start = position;
        if (quotes.indexOf(first) >= 0) {
            do {
                position++;
                if (text.charAt(position) == '\n') {
                    throw invalid(file, line, "a quote is not closed", "close it on the same line");
                }
            } while (quotes.indexOf(text.charAt(position)) < 0);
            return text.substring(start + 1, position++);
        }
        String ends = bracketed ? ",]\n" : ",\n";
        while (ends.indexOf(text.charAt(position)) < 0 && !isComment()) {
            position++;
        }
        String item = text.substring(start, position).strip();
        // The study would run without privacy.
        if (EPSILON.matcher(item).find()) {
            throw invalid(
                    file,
                    line,
                    "epsilon is inside the value of another setting",
                    "close any list before it with ], and give it a line of its own; or quote the value");
        }
        return item;
    }

    private void skipBlanks(boolean acrossLines) {
        while (position < text.length()) {
            char next = text.charAt(position);
            if (isComment()) {
                position = lineEnd();
            } else if (next == ' ' || next == '\t' || (next == '\n' && acrossLines)) {
                line += next == '\n' ? 1 : 0;
                position++;
            } else {
                return;
            }
        }
    }

    /** A comment starts a line or follows a blank, so that {@code C#} is a value. */
    private boolean isComment() {
        return (text.charAt(position) == '#' || text.startsWith("//", position))
                && (position == 0 || " \t\n]".indexOf(text.charAt(position - 1)) >= 0);
    }

    private int lineEnd() {
        return text.indexOf('\n', position);
    }
}
