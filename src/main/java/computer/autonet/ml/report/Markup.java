package computer.autonet.ml.report;

import computer.autonet.base.TerminalText;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A piece of HTML or SVG. Only templates are trusted: every value that is not itself markup is escaped. */
final class Markup {
    static final Markup EMPTY = new Markup("");

    private final String source;

    private Markup(String source) {
        this.source = source;
    }

    /** Replaces each {@code {}} of a constant template by a value. A double is a coordinate, and keeps two decimals. */
    static Markup of(String template, Object... values) {
        var out = new StringBuilder();
        int from = 0;
        for (Object value : values) {
            int hole = template.indexOf("{}", from);
            out.append(template, from, hole).append(render(value));
            from = hole + 2;
        }
        return new Markup(out.append(template, from, template.length()).toString());
    }

    private static String render(Object value) {
        if (value instanceof Markup markup) {
            return markup.source;
        }
        if (value instanceof Double number) {
            return Double.toString(Math.rint(number * 100) / 100);
        }
        return TerminalText.escape(value.toString())
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    static <T> Markup each(List<T> items, Function<T, Markup> render) {
        return new Markup(items.stream().map(item -> render.apply(item).source).collect(Collectors.joining("\n")));
    }

    static Markup join(List<Markup> parts) {
        return each(parts, part -> part);
    }

    /** A name from the data, isolated so that right-to-left text cannot reorder its neighbours. */
    static Markup name(String name) {
        return of("<bdi>{}</bdi>", ReportText.shortened(name));
    }

    static Markup section(String heading, String explanation, Markup body) {
        return of("<section><h2>{}</h2>\n<p>{}</p>\n{}</section>", heading, explanation, body);
    }

    static Markup table(List<String> headings, Markup rows) {
        return of("<table><tr>{}</tr>\n{}</table>", each(headings, text -> of("<th scope='col'>{}</th>", text)), rows);
    }

    /** A horizontal bar that fills a share of its cell. */
    static Markup bar(double share, boolean faint) {
        return of("<div class='bar{}' style='width:{}%'></div>", faint ? " faint" : "", 100 * share);
    }

    @Override
    public String toString() {
        return source;
    }
}
