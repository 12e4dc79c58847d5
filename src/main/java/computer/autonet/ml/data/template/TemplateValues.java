package computer.autonet.ml.data.template;

import computer.autonet.ml.data.table.Cells;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Jinja's operators. None descends into a container, because shared or cyclic nesting would escape the budget. */
final class TemplateValues {
    /** The two ways to have no value. */
    enum Absent {
        NONE,
        UNDEFINED
    }

    /** The only mutable value. */
    record Namespace(Map<String, Object> attributes) {}

    private TemplateValues() {}

    static boolean isTrue(Object value) {
        if (value instanceof String || value instanceof List) {
            return size(value) > 0;
        }
        return !(value instanceof Absent || value.equals(false) || value.equals(0));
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
        if (isContainer(value)) {
            throw ChatTemplate.unsupported("a list or mapping in place of text");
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

    static Object slice(TemplateScope scope, Object subject, Object start, Object end) {
        int size = size(subject);
        scope.charge(size);
        int from = start instanceof Absent ? 0 : clamp(integer(start), size);
        int to = end instanceof Absent ? size : Math.max(from, clamp(integer(end), size));
        return subject instanceof String text
                ? text.substring(from, to)
                : List.copyOf(list(subject).subList(from, to));
    }

    private static int clamp(int index, int size) {
        return index < 0 ? Math.max(0, size + index) : Math.min(size, index);
    }

    static Object binary(TemplateScope scope, String operator, Object left, Object right) {
        scope.charge((long) size(left) + size(right));
        return switch (operator) {
            case "==" -> equal(left, right);
            case "!=" -> !equal(left, right);
            case "in" -> contains(scope, right, left);
            case "not in" -> !contains(scope, right, left);
            case "<" -> integer(left) < integer(right);
            case ">" -> integer(left) > integer(right);
            case "<=" -> integer(left) <= integer(right);
            case ">=" -> integer(left) >= integer(right);
            case "~" -> text(left) + text(right);
            case "+" -> add(left, right);
            case "-" -> integer(left) - integer(right);
            case "*" -> integer(left) * integer(right);
            case "%" -> {
                if (integer(right) == 0) {
                    throw ChatTemplate.unsupported("a division by zero");
                }
                yield Math.floorMod(integer(left), integer(right));
            }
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

    private static boolean equal(Object left, Object right) {
        if (isContainer(left) && isContainer(right)) {
            throw ChatTemplate.unsupported("a comparison of lists or mappings");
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
                : list(container).stream().anyMatch(each -> equal(each, item));
    }
}
