package computer.autonet.ml.template;

import computer.autonet.ml.data.table.Cells;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a template into text and tags, with Jinja's options {@code trim_blocks} and {@code lstrip_blocks}. */
final class TemplateLexer {
    /** Bounds the depth of an expression. */
    private static final int MAX_TAG_TOKENS = 200;

    private static final Pattern OPENING = Pattern.compile("\\{([{%#])([-+]?)");
    private static final Pattern CLOSING = Pattern.compile("\\s*+([-+]?)[%}]}");
    private static final Pattern COMMENT_END = Pattern.compile("([-+]?)#}");
    private static final Pattern CODE_ESCAPE = Pattern.compile("u\\p{XDigit}{4}");
    private static final Pattern TOKEN = Pattern.compile("\\s*+(\\w+|[=!<>]=|//|\\S)");

    /** The first token of a tag that writes its expression. Text between tags becomes such a tag too. */
    static final String OUTPUT = "{{";

    /** Precedes the value of a string literal in its token. */
    static final String QUOTE = "'";

    private final String source;
    private int position;

    TemplateLexer(String template) {
        this.source = template.replaceAll("\r\n?", "\n").replaceFirst("\n\\z", "");
    }

    /** The tokens of each tag. */
    Deque<Deque<String>> tags() {
        Deque<Deque<String>> tags = new ArrayDeque<>();
        Matcher opening = OPENING.matcher(source);
        while (opening.find(position)) {
            boolean block = !opening.group(1).equals("{");
            tags.add(text(textBefore(opening.start(), block, opening.group(2))));
            position = opening.end();
            Deque<String> tokens = new ArrayDeque<>(block ? List.of() : List.of(OUTPUT));
            Matcher closing = opening.group(1).equals("#") ? skipComment() : readTokens(tokens);
            if (!tokens.isEmpty()) {
                tags.add(tokens);
            }
            position = closing.end();
            if (closing.group(1).equals("-")) {
                position = source.length()
                        - source.substring(position).stripLeading().length();
            } else if (block && closing.group(1).isEmpty() && source.startsWith("\n", position)) {
                position++;
            }
        }
        tags.add(text(source.substring(position)));
        return tags;
    }

    private static Deque<String> text(String text) {
        return new ArrayDeque<>(List.of(OUTPUT, QUOTE + text));
    }

    private String textBefore(int end, boolean block, String control) {
        if (control.equals("-")) {
            return source.substring(position, end).stripTrailing();
        }
        int line = source.lastIndexOf('\n', end) + 1;
        boolean indented = block
                && control.isEmpty()
                && line >= position
                && source.substring(line, end).isBlank();
        return source.substring(position, indented ? line : end);
    }

    private Matcher skipComment() {
        Matcher end = COMMENT_END.matcher(source);
        if (!end.find(position)) {
            throw ChatTemplate.unsupported("an unclosed comment");
        }
        return end;
    }

    private Matcher readTokens(Deque<String> tokens) {
        Matcher closing = CLOSING.matcher(source);
        Matcher token = TOKEN.matcher(source);
        int openBraces = 0;
        while (openBraces > 0 || !closing.region(position, source.length()).lookingAt()) {
            if (!token.region(position, source.length()).lookingAt() || tokens.size() == MAX_TAG_TOKENS) {
                throw ChatTemplate.unsupported("a tag that is unclosed or too long");
            }
            position = token.end();
            char first = token.group(1).charAt(0);
            openBraces += first == '{' ? 1 : first == '}' ? -1 : 0;
            tokens.add(first == '"' || first == '\'' ? QUOTE + readString(first) : token.group(1));
        }
        return closing;
    }

    private String readString(char quote) {
        var value = new StringBuilder();
        for (char c = nextChar(); c != quote; c = nextChar()) {
            if (c == '\\'
                    && CODE_ESCAPE
                            .matcher(source)
                            .region(position, source.length())
                            .lookingAt()) {
                value.append((char) Integer.parseInt(source, position + 1, position + 5, 16));
                position += 5;
            } else if (c == '\\') {
                char escaped = nextChar();
                int known = "nrt\\'\"".indexOf(escaped);
                if (known < 0) {
                    throw ChatTemplate.unsupported("the escape " + Cells.quote("\\" + escaped));
                }
                value.append("\n\r\t\\'\"".charAt(known));
            } else {
                value.append(c);
            }
        }
        return value.toString();
    }

    private char nextChar() {
        if (position == source.length()) {
            throw ChatTemplate.unsupported("an unclosed string");
        }
        return source.charAt(position++);
    }
}
