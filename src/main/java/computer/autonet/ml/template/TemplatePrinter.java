package computer.autonet.ml.template;

import computer.autonet.ml.template.TemplateValues.Absent;
import java.math.BigDecimal;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Writes values as Python's {@code str} and {@code json.dumps} do, and charges for every character. */
final class TemplatePrinter {
    private static final int MAX_INDENT = 16;
    private static final List<String> JSON_OPTIONS = List.of("ensure_ascii", "indent", "separators", "sort_keys");

    /** @param indent negative for a single line */
    private record Style(boolean json, boolean ascii, int indent, String comma, String colon, boolean sorted) {}

    private final TemplateScope scope;
    private final Style style;
    private final StringBuilder out = new StringBuilder();

    private TemplatePrinter(TemplateScope scope, Style style) {
        this.scope = scope;
        this.style = style;
    }

    static String text(TemplateScope scope, Object value) {
        return value instanceof List || value instanceof Map
                ? new TemplatePrinter(scope, new Style(false, false, -1, ", ", ": ", false)).print(value)
                : TemplateValues.text(value);
    }

    /** The filter {@code tojson} of transformers, which unlike Jinja's escapes neither HTML nor, by default, other scripts. */
    static String json(TemplateScope scope, Object value, Map<String, Object> options) {
        if (!JSON_OPTIONS.containsAll(options.keySet())) {
            throw ChatTemplate.unsupported("an argument of tojson other than " + JSON_OPTIONS);
        }
        int indent = options.get("indent") instanceof Integer width ? Math.max(0, Math.min(width, MAX_INDENT)) : -1;
        List<?> separators = options.get("separators") instanceof List<?> given && given.size() == 2
                ? given
                : List.of(indent < 0 ? ", " : ",", ": ");
        var style = new Style(
                true,
                TemplateValues.isTrue(options.getOrDefault("ensure_ascii", false)),
                indent,
                TemplateValues.text(separators.get(0)),
                TemplateValues.text(separators.get(1)),
                TemplateValues.isTrue(options.getOrDefault("sort_keys", false)));
        return new TemplatePrinter(scope, style).print(value);
    }

    /** Python switches to an exponent at other magnitudes than Java. */
    static String number(double value) {
        if (!Double.isFinite(value) || value == 0) {
            return Double.toString(value);
        }
        BigDecimal digits = BigDecimal.valueOf(value).stripTrailingZeros();
        int exponent = digits.precision() - digits.scale() - 1;
        if (exponent < -4 || exponent >= 16) {
            return String.format(
                    Locale.ROOT, "%se%+03d", digits.movePointLeft(exponent).stripTrailingZeros(), exponent);
        }
        return digits.setScale(Math.max(1, digits.scale())).toPlainString();
    }

    private String print(Object value) {
        write(value, 0);
        return out.toString();
    }

    private void write(Object value, int depth) {
        TemplateValues.requireShallow(depth);
        if (value instanceof String text) {
            quote(text);
        } else if (value instanceof List<?> list) {
            items("[", list.iterator(), "]", depth);
        } else if (value instanceof Map<?, ?> map) {
            items("{", (style.sorted ? new TreeMap<>(map) : map).entrySet().iterator(), "}", depth);
        } else if (value instanceof Map.Entry<?, ?> entry) {
            write(entry.getKey(), depth);
            append(style.colon);
            write(entry.getValue(), depth);
        } else if (value.equals(Absent.UNDEFINED)) {
            throw ChatTemplate.unsupported("an undefined value in place of data");
        } else if (style.json && (value instanceof Boolean || value instanceof Absent)) {
            append(value instanceof Absent ? "null" : value.toString());
        } else {
            append(TemplateValues.text(value));
        }
    }

    private void items(String opening, Iterator<?> items, String closing, int depth) {
        append(opening);
        while (items.hasNext()) {
            newLine(depth + 1);
            write(items.next(), depth + 1);
            if (items.hasNext()) {
                append(style.comma);
            } else {
                newLine(depth);
            }
        }
        append(closing);
    }

    private void newLine(int depth) {
        if (style.indent >= 0) {
            append("\n" + " ".repeat(style.indent * depth));
        }
    }

    private void quote(String text) {
        String mark = style.json || (text.contains("'") && !text.contains("\"")) ? "\"" : "'";
        append(mark);
        text.codePoints().forEach(c -> append(c == mark.charAt(0) ? "\\" + mark : escape(c)));
        append(mark);
    }

    private String escape(int c) {
        int named = (style.json ? "\\\n\r\t\b\f" : "\\\n\r\t").indexOf(c);
        if (named >= 0) {
            return "\\" + "\\nrtbf".charAt(named);
        }
        String plain = Character.toString(c);
        if (plain.equals(ChatTemplate.TOKEN_BORDER) || (c >= ' ' && c < 0x7f)) {
            return plain;
        }
        if (style.json) {
            var escaped = new StringBuilder();
            plain.chars().forEach(unit -> escaped.append(String.format(Locale.ROOT, "\\u%04x", unit)));
            return c < ' ' || style.ascii ? escaped.toString() : plain;
        }
        return isPrintable(c)
                ? plain
                : String.format(Locale.ROOT, c < 0x100 ? "\\x%02x" : c < 0x10000 ? "\\u%04x" : "\\U%08x", c);
    }

    /** An unassigned character counts as printable, so that the text does not depend on the JDK's version of Unicode. */
    private static boolean isPrintable(int c) {
        return !(Character.isISOControl(c)
                || Character.isSpaceChar(c)
                || c == 0xad
                || c == 0xfeff
                || (c >= 0x200b && c <= 0x200f));
    }

    private void append(String text) {
        scope.charge(1L + text.length());
        out.append(text);
    }
}
