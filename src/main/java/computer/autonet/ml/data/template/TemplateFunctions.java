package computer.autonet.ml.data.template;

import static computer.autonet.ml.data.template.TemplateValues.size;
import static computer.autonet.ml.data.template.TemplateValues.text;

import computer.autonet.base.TerminalText;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.template.TemplateValues.Absent;
import computer.autonet.port.language.GenerationException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Filters, methods, tests and functions. An unknown one fails only when it is reached, as most serve tool calls. */
final class TemplateFunctions {
    private static final int MAX_MESSAGE_CHARS = 200;

    private TemplateFunctions() {}

    static Object call(String name, Map<String, Object> arguments) {
        if (name.equals("namespace")) {
            return new TemplateValues.Namespace(arguments);
        }
        if (!name.equals("raise_exception")) {
            throw ChatTemplate.unsupported("the function " + Cells.quote(name));
        }
        String message = text(arguments.getOrDefault("0", ""));
        throw new GenerationException(
                GenerationException.Reason.PROMPT_INVALID,
                "the model's chat template refuses the chat: "
                        + TerminalText.escape(message.substring(0, Math.min(MAX_MESSAGE_CHARS, message.length()))),
                "change the roles or the order of the messages");
    }

    static boolean test(String name, Object value) {
        return switch (name) {
            case "defined" -> !value.equals(Absent.UNDEFINED);
            case "undefined" -> value.equals(Absent.UNDEFINED);
            case "none" -> value.equals(Absent.NONE);
            case "true", "false" -> value.equals(Boolean.valueOf(name));
            case "string" -> value instanceof String;
            case "mapping" -> value instanceof Map;
            case "iterable", "sequence" -> value instanceof String || value instanceof List || value instanceof Map;
            default -> throw ChatTemplate.unsupported("the test " + Cells.quote(name));
        };
    }

    /** Applies a filter or a method, which is identified by its name and number of arguments. */
    static Object apply(TemplateScope scope, String name, Object subject, List<Object> arguments) {
        if (subject instanceof String) {
            scope.charge(size(subject)
                    * (1 + arguments.stream().mapToLong(TemplateValues::size).sum() / 2));
        }
        return switch (name + "/" + arguments.size()) {
            case "trim/0", "strip/0" -> stripEnd(stripStart(text(subject)));
            case "lstrip/0" -> stripStart(text(subject));
            case "rstrip/0" -> stripEnd(text(subject));
            case "upper/0" -> text(subject).toUpperCase(Locale.ROOT);
            case "lower/0" -> text(subject).toLowerCase(Locale.ROOT);
            case "capitalize/0" -> capitalize(text(subject));
            case "string/0" -> text(subject);
            case "list/0" -> TemplateValues.list(subject);
            case "length/0" -> subject instanceof Map<?, ?> map ? map.size() : size(subject);
            case "first/0" -> TemplateValues.member(subject, 0);
            case "last/0" -> TemplateValues.member(subject, -1);
            case "default/1" -> orElse(subject, arguments.get(0));
            case "get/1" -> orElse(TemplateValues.member(subject, arguments.get(0)), Absent.NONE);
            case "get/2" -> orElse(TemplateValues.member(subject, arguments.get(0)), arguments.get(1));
            case "startswith/1" -> text(subject).startsWith(text(arguments.get(0)));
            case "endswith/1" -> text(subject).endsWith(text(arguments.get(0)));
            case "split/1" -> {
                scope.charge(size(arguments.get(0)) + 8L * size(subject));
                yield List.of(text(subject).split(Pattern.quote(text(arguments.get(0))), -1));
            }
            case "replace/2" -> {
                scope.charge(
                        (text(subject).length() + 1L) * text(arguments.get(1)).length());
                yield text(subject).replace(text(arguments.get(0)), text(arguments.get(1)));
            }
            default -> throw ChatTemplate.unsupported("the filter or method " + Cells.quote(name));
        };
    }

    private static Object orElse(Object value, Object fallback) {
        return value.equals(Absent.UNDEFINED) ? fallback : value;
    }

    private static String capitalize(String text) {
        return text.isEmpty()
                ? text
                : Character.toTitleCase(text.charAt(0)) + text.substring(1).toLowerCase(Locale.ROOT);
    }

    private static String stripStart(String text) {
        return text.substring(
                (int) text.chars().takeWhile(TemplateFunctions::isSpace).count());
    }

    private static String stripEnd(String text) {
        int end = text.length();
        while (end > 0 && isSpace(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(0, end);
    }

    /** Unlike Java, Python also strips no-break spaces and NEL. */
    private static boolean isSpace(int c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == 0x85;
    }
}
