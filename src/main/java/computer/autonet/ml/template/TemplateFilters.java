package computer.autonet.ml.template;

import static computer.autonet.ml.template.TemplateValues.isTrue;
import static computer.autonet.ml.template.TemplateValues.member;
import static computer.autonet.ml.template.TemplateValues.size;

import computer.autonet.ml.template.TemplateValues.Absent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Filters and methods, identified by name and number of arguments. An unknown one fails only when it is reached. */
final class TemplateFilters {
    private static final Pattern DOT = Pattern.compile("\\.");

    private TemplateFilters() {}

    static Object apply(TemplateScope scope, String name, Object subject, Map<String, Object> named) {
        List<Object> arguments = List.copyOf(named.values());
        if (subject instanceof String text) {
            chargeSearch(scope, text, arguments);
        }
        return switch (name) {
            case "tojson" -> TemplatePrinter.json(scope, subject, named);
            case "select", "reject" -> select(scope, subject, "", arguments, name.equals("select"));
            case "selectattr", "rejectattr" ->
                select(
                        scope,
                        subject,
                        TemplateValues.text(member(arguments, 0)),
                        arguments.stream().skip(1).toList(),
                        name.equals("selectattr"));
            case "map" -> map(scope, subject, named);
            default -> apply(scope, name, subject, arguments);
        };
    }

    private static Object apply(TemplateScope scope, String name, Object subject, List<Object> arguments) {
        return switch (name + "/" + arguments.size()) {
            case "safe/0" -> subject;
            case "list/0" -> TemplateValues.elements(scope, subject);
            case "length/0", "count/0" -> subject instanceof Map<?, ?> map ? map.size() : size(subject);
            case "first/0" -> member(subject, 0);
            case "last/0" -> member(subject, -1);
            case "default/0" -> orElse(subject, "");
            case "default/1" -> orElse(subject, arguments.get(0));
            case "default/2" ->
                isTrue(arguments.get(1)) && !isTrue(subject) ? arguments.get(0) : orElse(subject, arguments.get(0));
            case "get/1" -> orElse(member(subject, arguments.get(0)), Absent.NONE);
            case "get/2" -> orElse(member(subject, arguments.get(0)), arguments.get(1));
            case "keys/0" -> TemplateValues.elements(scope, subject);
            case "values/0" ->
                items(scope, subject).stream().map(pair -> pair.get(1)).toList();
            case "items/0" -> items(scope, subject);
            case "dictsort/0" ->
                items(scope, subject).stream()
                        .sorted(Comparator.comparing(pair -> pair.get(0).toString(), String.CASE_INSENSITIVE_ORDER))
                        .toList();
            case "join/0" -> join(scope, subject, "");
            case "join/1" ->
                // Python's method has the separator as its subject, and Jinja's filter as its argument.
                subject instanceof String separator && arguments.get(0) instanceof List
                        ? join(scope, arguments.get(0), separator)
                        : join(scope, subject, TemplateValues.text(arguments.get(0)));
            default -> {
                String text = TemplatePrinter.text(scope, subject);
                if (!(subject instanceof String)) {
                    chargeSearch(scope, text, arguments);
                }
                yield TemplateStrings.apply(scope, name, text, arguments);
            }
        };
    }

    /** A string's method may compare its arguments at every position. */
    private static void chargeSearch(TemplateScope scope, String text, List<Object> arguments) {
        scope.charge(text.length()
                * (1 + arguments.stream().mapToLong(TemplateValues::size).sum() / 2));
    }

    private static Object orElse(Object value, Object fallback) {
        return value.equals(Absent.UNDEFINED) ? fallback : value;
    }

    private static List<List<Object>> items(TemplateScope scope, Object subject) {
        if (!(subject instanceof Map) && !subject.equals(Absent.UNDEFINED)) {
            throw ChatTemplate.unsupported("another value in place of a mapping");
        }
        return TemplateValues.elements(scope, subject).stream()
                .map(key -> {
                    scope.charge((long) TemplateValues.OBJECT_COST + size(key));
                    return List.<Object>of(key, member(subject, key));
                })
                .toList();
    }

    private static String join(TemplateScope scope, Object subject, String separator) {
        List<String> parts = new ArrayList<>();
        for (Object item : TemplateValues.elements(scope, subject)) {
            String part = TemplatePrinter.text(scope, item);
            scope.charge((long) part.length() + separator.length());
            parts.add(part);
        }
        return String.join(separator, parts);
    }

    /** @param test the name of a test and its arguments; empty to test for truth */
    private static List<?> select(TemplateScope scope, Object subject, String path, List<Object> test, boolean wanted) {
        return elementsOrNone(scope, subject).stream()
                .filter(item -> wanted == passes(scope, attribute(scope, item, path), test))
                .toList();
    }

    private static boolean passes(TemplateScope scope, Object value, List<Object> test) {
        return test.isEmpty()
                ? isTrue(value)
                : TemplateFunctions.test(scope, TemplateValues.text(test.get(0)), value, test.subList(1, test.size()));
    }

    private static List<?> map(TemplateScope scope, Object subject, Map<String, Object> named) {
        List<Object> arguments = List.copyOf(named.values());
        String first = TemplateValues.text(member(arguments, 0));
        return elementsOrNone(scope, subject).stream()
                .map(item -> {
                    if (named.containsKey("attribute")) {
                        return orElse(attribute(scope, item, first), named.getOrDefault("default", Absent.UNDEFINED));
                    }
                    if (arguments.size() != 1) {
                        throw ChatTemplate.unsupported("map with arguments for its filter");
                    }
                    return apply(scope, first, item, Map.<String, Object>of());
                })
                .toList();
    }

    private static List<?> elementsOrNone(TemplateScope scope, Object subject) {
        return isTrue(subject) ? TemplateValues.elements(scope, subject) : List.of();
    }

    private static Object attribute(TemplateScope scope, Object item, String path) {
        scope.charge(path.length());
        Object value = item;
        for (String key : path.isEmpty() ? new String[0] : DOT.split(path, -1)) {
            value = member(value, key);
        }
        return value;
    }
}
