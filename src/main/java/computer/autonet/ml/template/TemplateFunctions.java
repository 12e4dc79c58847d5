package computer.autonet.ml.template;

import static computer.autonet.ml.template.TemplateValues.text;

import computer.autonet.base.TerminalText;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.template.TemplateValues.Absent;
import computer.autonet.port.language.GenerationException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Global functions and tests. An unknown one fails only when it is reached. */
final class TemplateFunctions {
    private static final int MAX_MESSAGE_CHARS = 200;
    private static final Pattern DATE_FIELD = Pattern.compile("%(-?.)");

    /** A prompt must be the same on every machine and day, so it is always the date that Llama 3 assumes without a clock. */
    private static final Map<String, String> DATE_FIELDS = Map.ofEntries(
            Map.entry("Y", "2024"),
            Map.entry("y", "24"),
            Map.entry("m", "07"),
            Map.entry("-m", "7"),
            Map.entry("b", "Jul"),
            Map.entry("B", "July"),
            Map.entry("d", "26"),
            Map.entry("-d", "26"),
            Map.entry("a", "Fri"),
            Map.entry("A", "Friday"),
            Map.entry("H", "00"),
            Map.entry("M", "00"),
            Map.entry("S", "00"),
            Map.entry("%", "%"));

    private TemplateFunctions() {}

    static Object call(TemplateScope scope, String name, Map<String, Object> arguments) {
        if (scope.get(name) instanceof TemplateValues.Macro macro) {
            return macro.call(scope, arguments);
        }
        return switch (name) {
            case "namespace" -> new TemplateValues.Namespace(arguments);
            case "range" -> range(scope, List.copyOf(arguments.values()));
            case "strftime_now" -> date(scope, text(arguments.getOrDefault("0", "")));
            case "raise_exception" -> throw refusal(text(arguments.getOrDefault("0", "")));
            default -> throw ChatTemplate.unsupported("the function " + Cells.quote(name));
        };
    }

    private static GenerationException refusal(String message) {
        return new GenerationException(
                GenerationException.Reason.PROMPT_INVALID,
                "the model's chat template refuses the chat: "
                        + TerminalText.escape(message.substring(0, Math.min(MAX_MESSAGE_CHARS, message.length()))),
                "change the roles or the order of the messages");
    }

    private static List<Integer> range(TemplateScope scope, List<Object> bounds) {
        int start = bounds.size() > 1 ? TemplateValues.integer(bounds.get(0)) : 0;
        int end = TemplateValues.integer(TemplateValues.member(bounds, bounds.size() > 1 ? 1 : 0));
        int step = bounds.size() > 2 ? TemplateValues.integer(bounds.get(2)) : 1;
        int[] numbers = TemplateValues.range(scope, start, end, step).toArray();
        scope.charge((long) TemplateValues.OBJECT_COST * numbers.length);
        return Arrays.stream(numbers).boxed().toList();
    }

    private static String date(TemplateScope scope, String format) {
        scope.charge(4L * format.length());
        return DATE_FIELD.matcher(format).replaceAll(field -> {
            String value = DATE_FIELDS.get(field.group(1));
            if (value == null) {
                throw ChatTemplate.unsupported("the date format " + Cells.quote(field.group()));
            }
            return value;
        });
    }

    static boolean test(TemplateScope scope, String name, Object value, List<Object> arguments) {
        Object other = TemplateValues.member(arguments, 0);
        return switch (name) {
            case "defined" -> !value.equals(Absent.UNDEFINED);
            case "undefined" -> value.equals(Absent.UNDEFINED);
            case "none" -> value.equals(Absent.NONE);
            case "true", "false" -> value.equals(Boolean.valueOf(name));
            case "boolean" -> value instanceof Boolean;
            case "number" -> value instanceof Number || value instanceof Boolean;
            case "integer" -> value instanceof Number && !(value instanceof Double);
            case "float" -> value instanceof Double;
            case "odd", "even" -> (TemplateValues.integer(value) % 2 == 0) == name.equals("even");
            case "string" -> value instanceof String;
            case "mapping" -> value instanceof Map;
            case "iterable", "sequence" -> value instanceof String || value instanceof List || value instanceof Map;
            case "equalto", "eq", "==", "sameas" ->
                TemplateValues.binary(scope, "==", value, other).equals(true);
            case "ne", "!=" -> TemplateValues.binary(scope, "!=", value, other).equals(true);
            case "in" -> TemplateValues.binary(scope, "in", value, other).equals(true);
            default -> throw ChatTemplate.unsupported("the test " + Cells.quote(name));
        };
    }
}
