package computer.autonet.ml.template;

import static computer.autonet.ml.template.TemplateValues.text;

import computer.autonet.ml.data.table.Cells;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The filters and methods of strings. */
final class TemplateStrings {
    private TemplateStrings() {}

    static Object apply(TemplateScope scope, String name, String subject, List<Object> arguments) {
        return switch (name + "/" + arguments.size()) {
            case "string/0" -> subject;
            case "trim/0", "trim/1", "strip/0", "strip/1" -> stripEnd(stripStart(subject, arguments), arguments);
            case "lstrip/0", "lstrip/1" -> stripStart(subject, arguments);
            case "rstrip/0", "rstrip/1" -> stripEnd(subject, arguments);
            case "upper/0" -> subject.toUpperCase(Locale.ROOT);
            case "lower/0" -> subject.toLowerCase(Locale.ROOT);
            case "capitalize/0" -> capitalize(subject);
            case "startswith/1" -> anyOf(scope, subject, arguments.get(0), subject::startsWith);
            case "endswith/1" -> anyOf(scope, subject, arguments.get(0), subject::endsWith);
            case "split/1" -> split(scope, subject, arguments.get(0), -1);
            case "split/2" -> split(scope, subject, arguments.get(0), TemplateValues.integer(arguments.get(1)));
            case "replace/2" -> {
                scope.charge((subject.length() + 1L) * text(arguments.get(1)).length());
                yield subject.replace(text(arguments.get(0)), text(arguments.get(1)));
            }
            default -> throw ChatTemplate.unsupported("the filter or method " + Cells.quote(name));
        };
    }

    static String escapeHtml(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("'", "&#39;")
                .replace("\"", "&#34;");
    }

    private static boolean anyOf(TemplateScope scope, String subject, Object affixes, Predicate<String> matches) {
        if (affixes instanceof List<?> several) {
            scope.charge((subject.length() + 1L) * several.size());
            return several.stream().map(TemplateValues::text).anyMatch(matches);
        }
        return matches.test(text(affixes));
    }

    private static List<String> split(TemplateScope scope, String subject, Object separator, int maxSplits) {
        if (!(separator instanceof String literal)) {
            throw ChatTemplate.unsupported("split without a separator");
        }
        scope.charge(literal.length() + 8L * subject.length());
        return List.of(subject.split(Pattern.quote(literal), maxSplits < 0 ? -1 : maxSplits + 1));
    }

    private static String capitalize(String text) {
        return text.isEmpty()
                ? text
                : Character.toTitleCase(text.charAt(0)) + text.substring(1).toLowerCase(Locale.ROOT);
    }

    private static String stripStart(String text, List<Object> arguments) {
        long count = text.codePoints().takeWhile(stripped(arguments)).count();
        return text.substring(text.offsetByCodePoints(0, (int) count));
    }

    private static String stripEnd(String text, List<Object> arguments) {
        IntPredicate stripped = stripped(arguments);
        int end = text.length();
        while (end > 0 && stripped.test(text.codePointBefore(end))) {
            end = text.offsetByCodePoints(end, -1);
        }
        return text.substring(0, end);
    }

    /** The given characters, or else white space: unlike Java, Python also strips no-break spaces and NEL. */
    private static IntPredicate stripped(List<Object> arguments) {
        return !arguments.isEmpty() && arguments.get(0) instanceof String characters
                ? c -> characters.indexOf(c) >= 0
                : c -> Character.isWhitespace(c) || Character.isSpaceChar(c) || c == 0x85;
    }
}
