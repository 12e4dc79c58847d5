package computer.autonet.ml.data.template;

import computer.autonet.ml.data.table.Cells;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Compiles the statements {@code if}, {@code for}, {@code set} and {@code generation} to closures. */
final class TemplateParser {
    private static final int MAX_DEPTH = 40;

    private final Deque<Deque<String>> tags;

    TemplateParser(String source) {
        this.tags = new TemplateLexer(source).tags();
    }

    Consumer<TemplateScope> parse() {
        Consumer<TemplateScope> body = block(0);
        if (!tags.isEmpty()) {
            throw ChatTemplate.unsupported(
                    "an unexpected " + Cells.quote(tags.element().element()));
        }
        return body;
    }

    private Consumer<TemplateScope> block(int depth) {
        if (depth > MAX_DEPTH) {
            throw ChatTemplate.unsupported("more than " + MAX_DEPTH + " nested blocks");
        }
        List<Consumer<TemplateScope>> statements = new ArrayList<>();
        while (!tags.isEmpty() && !tags.element().element().matches("end.*|else|elif")) {
            statements.add(statement(nextTag(), depth + 1));
        }
        return scope -> statements.forEach(statement -> statement.accept(scope));
    }

    private TemplateTag nextTag() {
        if (tags.isEmpty()) {
            throw ChatTemplate.unsupported("an unclosed block");
        }
        return new TemplateTag(tags.remove());
    }

    private Consumer<TemplateScope> blockUntil(String end, int depth) {
        Consumer<TemplateScope> body = block(depth);
        nextTag().expect(end);
        return body;
    }

    private Consumer<TemplateScope> statement(TemplateTag tag, int depth) {
        String keyword = tag.next();
        return switch (keyword) {
            case TemplateLexer.OUTPUT -> {
                TemplateTag.Expression value = tag.rest();
                yield scope -> scope.write(TemplateValues.text(value.in(scope)));
            }
            case "if" -> conditional(tag, depth);
            case "for" -> loop(tag, depth);
            case "set" -> assignment(tag);
            case "generation" -> blockUntil("endgeneration", depth);
            default -> throw ChatTemplate.unsupported("the statement " + Cells.quote(keyword));
        };
    }

    private Consumer<TemplateScope> conditional(TemplateTag tag, int depth) {
        TemplateTag.Expression condition = tag.rest();
        Consumer<TemplateScope> then = block(depth);
        TemplateTag next = nextTag();
        Consumer<TemplateScope> otherwise;
        if (next.accept("elif")) {
            otherwise = conditional(next, depth + 1);
        } else if (next.accept("else")) {
            otherwise = blockUntil("endif", depth);
        } else {
            next.expect("endif");
            otherwise = scope -> {};
        }
        return scope -> (condition.holds(scope) ? then : otherwise).accept(scope);
    }

    private Consumer<TemplateScope> loop(TemplateTag tag, int depth) {
        String name = tag.next();
        boolean unpacks = tag.accept(",");
        if (unpacks) {
            tag.next();
        }
        tag.expect("in");
        TemplateTag.Expression source = tag.disjunction();
        TemplateTag.Expression filter = tag.accept("if") ? tag.rest() : scope -> true;
        tag.expectEnd();
        Consumer<TemplateScope> body = blockUntil("endfor", depth);
        return scope -> {
            if (unpacks) {
                throw ChatTemplate.unsupported("a loop over pairs");
            }
            List<Object> items = new ArrayList<>();
            for (Object item : TemplateValues.list(source.in(scope))) {
                scope.nested(Map.of(name, item), inner -> {
                    if (filter.holds(inner)) {
                        items.add(item);
                    }
                });
            }
            for (int i = 0; i < items.size(); i++) {
                var loop = Map.of(
                        "index0",
                        i,
                        "index",
                        i + 1,
                        "first",
                        i == 0,
                        "last",
                        i == items.size() - 1,
                        "length",
                        items.size());
                Object item = items.get(i);
                scope.nested(Map.of("loop", loop), inner -> inner.nested(Map.of(name, item), body));
            }
        };
    }

    private static Consumer<TemplateScope> assignment(TemplateTag tag) {
        String name = tag.next();
        String attribute = tag.accept(".") ? tag.next() : "";
        tag.expect("=");
        TemplateTag.Expression value = tag.rest();
        return scope -> {
            if (attribute.isEmpty()) {
                scope.set(name, value.in(scope));
            } else if (scope.get(name) instanceof TemplateValues.Namespace namespace) {
                namespace.attributes().put(attribute, value.in(scope));
            } else {
                throw ChatTemplate.unsupported(
                        "an assignment into " + Cells.quote(name) + ", which is not a namespace");
            }
        };
    }
}
