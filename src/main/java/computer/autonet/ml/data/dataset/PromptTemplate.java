package computer.autonet.ml.data.dataset;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A prompt with placeholders, written <code>{name}</code> or <code>{{name}}</code>. A backslash before one makes it text. Braces that
 * name no column are text too if they look like JSON: if they begin with a quote, or hold a line end or further braces. Such braces
 * may be doubled, as Python's templates need it.
 */
public final class PromptTemplate {
    private static final int MAX_NAME = 1_000;

    /** A column's name may have one closing brace fewer. */
    private static final int MAX_CLOSING_BRACES = 4;

    private static final Pattern NAME = Pattern.compile("\\h*+[^{}\"'\\s][^{}\\n]*+");

    /** {@code end} is the position after its last brace. */
    private record Placeholder(String name, int end) {}

    private final String text;
    private final Predicate<String> isColumn;

    /** The texts before, between and after the placeholders. */
    private final List<String> texts = new ArrayList<>();

    private final List<String> names = new ArrayList<>();

    /** A template of a file whose columns are not yet known. */
    public PromptTemplate(String text) {
        this(text, name -> false);
    }

    private PromptTemplate(String text, Predicate<String> isColumn) {
        this.text = text;
        this.isColumn = isColumn;
        parse();
    }

    /** The same template, in which these names are placeholders whatever characters they have. */
    PromptTemplate withColumns(Predicate<String> columns) {
        return new PromptTemplate(text, columns);
    }

    private void parse() {
        var literal = new StringBuilder();
        // For each brace that is open, whether it is doubled.
        Deque<Boolean> open = new ArrayDeque<>();
        int at = 0;
        while (at < text.length()) {
            boolean escaped = text.startsWith("\\{", at);
            int start = escaped ? at + 1 : at;
            Optional<Placeholder> found = placeholder(start, "{{", "}}").or(() -> placeholder(start, "{", "}"));
            if (found.isPresent()) {
                at = found.get().end;
                if (escaped) {
                    literal.append(text, start, at);
                } else {
                    texts.add(literal.toString());
                    names.add(found.get().name);
                    literal.setLength(0);
                }
            } else if (escaped && text.startsWith("{{", start)) {
                literal.append("{{");
                open.addAll(List.of(false, false));
                at = start + 2;
            } else {
                char next = text.charAt(at);
                boolean doubled = false;
                if (next == '{') {
                    doubled = text.startsWith("{{", at);
                    open.addLast(doubled);
                } else if (next == '}' && !open.isEmpty()) {
                    doubled = open.removeLast() && text.startsWith("}}", at);
                }
                literal.append(next);
                at += doubled ? 2 : 1;
            }
        }
        texts.add(literal.toString());
    }

    private Optional<Placeholder> placeholder(int start, String opening, String closing) {
        if (!text.startsWith(opening, start)) {
            return Optional.empty();
        }
        int from = start + opening.length();
        String rest = text.substring(from, Math.min(text.length(), from + MAX_NAME + closing.length()));
        int first = rest.indexOf(closing);
        int end = first;
        for (int tried = 0; end >= 0 && tried < MAX_CLOSING_BRACES; tried++) {
            String name = rest.substring(0, end).strip();
            if (!name.isEmpty() && isColumn.test(name)) {
                return Optional.of(new Placeholder(name, from + end + closing.length()));
            }
            end = rest.indexOf(closing, end + 1);
        }
        return first >= 0 && NAME.matcher(rest).region(0, first).matches()
                ? Optional.of(new Placeholder(rest.substring(0, first).strip(), from + first + closing.length()))
                : Optional.empty();
    }

    /** The names in its placeholders, each once. */
    public List<String> names() {
        return names.stream().distinct().toList();
    }

    /** Values stay text, also if they look like placeholders. */
    String fill(UnaryOperator<String> values) {
        var filled = new StringBuilder(texts.get(0));
        for (int i = 0; i < names.size(); i++) {
            filled.append(values.apply(names.get(i))).append(texts.get(i + 1));
        }
        return filled.toString();
    }
}
