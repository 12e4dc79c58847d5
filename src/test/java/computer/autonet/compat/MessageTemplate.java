package computer.autonet.compat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the text of a message from Java, Python, TypeScript or shell source, with an ellipsis for each computed value. */
final class MessageTemplate {
    static final String VALUE = "…";

    private static final Pattern TOKEN =
            Pattern.compile("(?<literal>f?\"(?:[^\"\\\\\n]++|\\\\.)*+\"|f?'(?:[^'\\\\\n]++|\\\\.)*+'|`[^`]*`)"
                    + "|(?<ignored>[\\s+]+|//.*)|\\.formatted\\(|\\w+|::|\\?[.?]|.");
    private static final Pattern FORMAT = Pattern.compile("%[\\d.,]*[sdfx]");
    private static final Pattern INTERPOLATION = Pattern.compile("\\$?\\{[^{}]*}");
    private static final Pattern SHELL_EXPANSION = Pattern.compile("\\$(\\{[^{}]*}|\\([^()]*\\)|\\w+|\\*)");

    private MessageTemplate() {}

    /** The arguments from {@code start} to the end of the call. Of a conditional expression, the first branch counts. */
    static List<String> arguments(String source, int start) {
        List<String> arguments = new ArrayList<>();
        var text = new StringBuilder();
        boolean otherBranch = false;
        int depth = 0;
        Matcher token = TOKEN.matcher(source).region(start, source.length());
        while (token.find()) {
            String found = token.group();
            boolean closes = found.length() == 1 && ")]}".contains(found);
            if (depth == 0 && (closes || found.equals(";"))) {
                break;
            }
            if (depth == 0 && found.equals(",")) {
                arguments.add(tidy(text));
                text.setLength(0);
                otherBranch = false;
            } else if (depth == 0 && !otherBranch && token.group("ignored") == null) {
                switch (found) {
                    case "?" -> text.setLength(0);
                    case ":", "if" -> otherBranch = true;
                    case ".formatted(" -> {}
                    default -> text.append(token.group("literal") == null ? VALUE : content(found));
                }
            }
            depth += closes ? -1 : List.of("(", "[", "{", ".formatted(").contains(found) ? 1 : 0;
        }
        arguments.add(tidy(text));
        return arguments;
    }

    /** The quoted word of a shell script that starts at {@code start}. */
    static String shellWord(String source, int start) {
        String line = source.substring(start).lines().findFirst().orElseThrow();
        String plain = SHELL_EXPANSION.matcher(line).replaceAll(VALUE);
        int end = plain.indexOf(plain.charAt(0), 1);
        return tidy(plain.substring(1, end < 0 ? plain.length() : end));
    }

    private static String content(String literal) {
        boolean interpolated = literal.startsWith("f") || literal.startsWith("`");
        String inner = literal.substring(literal.startsWith("f") ? 2 : 1, literal.length() - 1);
        return (interpolated ? INTERPOLATION : FORMAT)
                .matcher(inner)
                .replaceAll(VALUE)
                .replaceAll("\\\\n|%n", " ")
                .replaceAll("\\\\(.)", "$1")
                .replace("%%", "%");
    }

    private static String tidy(CharSequence text) {
        return text.toString()
                .replaceAll(VALUE + "( ?" + VALUE + ")+", VALUE)
                .replaceAll("\\s+", " ")
                .strip();
    }
}
