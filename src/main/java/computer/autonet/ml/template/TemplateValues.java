package computer.autonet.ml.template;

import computer.autonet.ml.data.table.Cells;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Jinja's operators. Each pays for every element that it visits, since containers can share their parts. */
final class TemplateValues {
    /** Of nested lists and mappings. */
    static final int MAX_DEPTH = 100;

    /** The charge for a new object, which takes as much memory as several characters. */
    static final int OBJECT_COST = 8;

    /** The two ways to have no value. */
    enum Absent {
        NONE,
        UNDEFINED
    }

    /** The only mutable value. */
    record Namespace(Map<String, Object> attributes) {}

    /** A function that the template defines. Its arguments are keyed by name, or else by position. */
    interface Macro {
        String call(TemplateScope scope, Map<String, Object> arguments);
    }

    private TemplateValues() {}

    static void requireShallow(int depth) {
        if (depth > MAX_DEPTH) {
            throw ChatTemplate.unsupported("values that are nested more than " + MAX_DEPTH + " levels deep");
        }
    }

    static boolean isTrue(Object value) {
        if (value instanceof String || value instanceof List) {
            return size(value) > 0;
        }
        if (value instanceof Map<?, ?> map) {
            return !map.isEmpty();
        }
        return !(value instanceof Absent || value.equals(false) || value.equals(0) || value.equals(0.0));
    }

    private static boolean isContainer(Object value) {
        return value instanceof List || value instanceof Map || value instanceof Namespace;
    }

    /** The characters or elements of a value; 0 if it has neither. */
    static int size(Object value) {
        if (value instanceof String text) {
            return text.length();
        }
        return value instanceof List<?> list ? list.size() : 0;
    }

    static String text(Object value) {
        if (isContainer(value) || value instanceof Macro) {
            throw ChatTemplate.unsupported("a list, mapping or macro in place of text");
        }
        if (value instanceof Double number) {
            return TemplatePrinter.number(number);
        }
        if (value instanceof Boolean truth) {
            return truth ? "True" : "False";
        }
        if (value instanceof Absent absent) {
            return absent == Absent.NONE ? "None" : "";
        }
        return value.toString();
    }

    static int integer(Object value) {
        if (value instanceof Integer number) {
            return number;
        }
        throw ChatTemplate.unsupported("arithmetic on a value that is not an integer");
    }

    static List<?> list(Object value) {
        if (value instanceof List<?> list) {
            return list;
        }
        if (value.equals(Absent.UNDEFINED)) {
            return List.of();
        }
        throw ChatTemplate.unsupported("another value in place of a list");
    }

    /** What a loop visits: a list's elements, a mapping's keys or a string's characters. */
    static List<?> elements(TemplateScope scope, Object value) {
        if (value instanceof Map<?, ?> map) {
            scope.charge(map.size());
            return List.copyOf(map.keySet());
        }
        if (value instanceof String text) {
            scope.charge((long) OBJECT_COST * text.length());
            return text.codePoints().mapToObj(Character::toString).toList();
        }
        scope.charge(size(value));
        return list(value);
    }

    /** Python's {@code range}. */
    static IntStream range(TemplateScope scope, int start, int end, int step) {
        if (step == 0) {
            throw ChatTemplate.unsupported("a step of zero");
        }
        long count = Math.max(0, -Math.floorDiv((long) start - end, (long) step));
        scope.charge(count);
        return IntStream.iterate(start, index -> index + step).limit(count);
    }

    static Object member(Object subject, Object key) {
        if (key instanceof Integer index && index >= -size(subject) && index < size(subject)) {
            int at = Math.floorMod(index, size(subject));
            return subject instanceof String text
                    ? text.substring(at, at + 1)
                    : list(subject).get(at);
        }
        Object holder = subject instanceof Namespace namespace ? namespace.attributes() : subject;
        Object value = holder instanceof Map<?, ?> map ? map.get(text(key)) : null;
        return value == null ? Absent.UNDEFINED : value;
    }

    static Object slice(TemplateScope scope, Object subject, Object start, Object end, Object stride) {
        int size = size(subject);
        int step = stride instanceof Absent ? 1 : integer(stride);
        int lowest = step < 0 ? -1 : 0;
        int highest = size + lowest;
        IntStream indices = range(
                scope,
                start instanceof Absent ? (step < 0 ? highest : lowest) : clamp(integer(start), size, lowest),
                end instanceof Absent ? (step < 0 ? lowest : highest) : clamp(integer(end), size, lowest),
                step);
        if (subject instanceof String text) {
            var part = new StringBuilder();
            indices.forEach(index -> part.append(text.charAt(index)));
            return part.toString();
        }
        List<?> list = list(subject);
        return indices.mapToObj(list::get).toList();
    }

    private static int clamp(int index, int size, int lowest) {
        return index < 0 ? Math.max(lowest, size + index) : Math.min(size + lowest, index);
    }

    static Object binary(TemplateScope scope, String operator, Object left, Object right) {
        scope.charge((long) size(left) + size(right));
        return switch (operator) {
            case "==" -> equal(scope, left, right, 0);
            case "!=" -> !equal(scope, left, right, 0);
            case "in" -> contains(scope, right, left);
            case "not in" -> !contains(scope, right, left);
            case "<" -> integer(left) < integer(right);
            case ">" -> integer(left) > integer(right);
            case "<=" -> integer(left) <= integer(right);
            case ">=" -> integer(left) >= integer(right);
            case "~" -> TemplatePrinter.text(scope, left) + TemplatePrinter.text(scope, right);
            case "+" -> add(left, right);
            case "-" -> integer(left) - integer(right);
            case "*" -> multiply(scope, left, integer(right));
            case "%" -> Math.floorMod(integer(left), divisor(right));
            case "//" -> Math.floorDiv(integer(left), divisor(right));
            default -> throw ChatTemplate.unsupported("the operator " + Cells.quote(operator));
        };
    }

    private static Object add(Object left, Object right) {
        if (left instanceof String first && right instanceof String second) {
            return first + second;
        }
        if (left instanceof List<?> first) {
            return Stream.concat(first.stream(), list(right).stream()).toList();
        }
        return integer(left) + integer(right);
    }

    private static Object multiply(TemplateScope scope, Object left, int factor) {
        if (left instanceof String text) {
            scope.charge((long) text.length() * Math.max(0, factor));
            return text.repeat(Math.max(0, factor));
        }
        return integer(left) * factor;
    }

    private static int divisor(Object value) {
        if (integer(value) == 0) {
            throw ChatTemplate.unsupported("a division by zero");
        }
        return integer(value);
    }

    private static boolean equal(TemplateScope scope, Object left, Object right, int depth) {
        requireShallow(depth);
        scope.charge(1L + Math.min(size(left), size(right)) / 8);
        if (left instanceof List<?> first && right instanceof List<?> second) {
            boolean same = first.size() == second.size();
            for (int i = 0; same && i < first.size(); i++) {
                same = equal(scope, first.get(i), second.get(i), depth + 1);
            }
            return same;
        }
        if (left instanceof Map<?, ?> first && right instanceof Map<?, ?> second) {
            boolean same = first.size() == second.size();
            for (Object key : first.keySet()) {
                scope.charge(1);
                same = same && equal(scope, member(first, key), member(second, key), depth + 1);
            }
            return same;
        }
        if (left instanceof Namespace && right instanceof Namespace) {
            throw ChatTemplate.unsupported("a comparison of namespaces");
        }
        return left.equals(right);
    }

    private static boolean contains(TemplateScope scope, Object container, Object item) {
        scope.charge((long) size(container) * size(item) / 8);
        if (container instanceof String text) {
            return text.contains(text(item));
        }
        return container instanceof Map<?, ?> map
                ? map.containsKey(text(item))
                : list(container).stream().anyMatch(each -> equal(scope, each, item, 0));
    }
}
