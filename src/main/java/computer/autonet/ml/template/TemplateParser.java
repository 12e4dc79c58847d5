package computer.autonet.ml.template;

import computer.autonet.ml.data.table.Cells;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Compiles a template's statements to closures. */
final class TemplateParser {
    private static final int MAX_DEPTH = 40;

    private final Deque<Deque<String>> tags;
    private int openLoops;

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
        return scope -> {
            scope.descend(1);
            for (int i = 0; i < statements.size() && !scope.isJumping(); i++) {
                scope.charge(1);
                statements.get(i).accept(scope);
            }
            scope.descend(-1);
        };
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
                yield scope -> scope.write(TemplatePrinter.text(scope, value.in(scope)));
            }
            case "if" -> conditional(tag, depth);
            case "for" -> loop(tag, depth);
            case "set" -> assignment(tag, depth);
            case "macro" -> macro(tag, depth);
            case "break", "continue" -> jump(keyword);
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
        List<String> names = new ArrayList<>();
        do {
            names.add(tag.next());
        } while (tag.accept(","));
        tag.expect("in");
        TemplateTag.Expression source = tag.source();
        TemplateTag.Expression filter = tag.accept("if") ? tag.rest() : scope -> true;
        tag.expectEnd();
        openLoops++;
        Consumer<TemplateScope> body = blockUntil("endfor", depth);
        openLoops--;
        return scope -> {
            List<Object> items = new ArrayList<>();
            for (Object item : TemplateValues.elements(scope, source.in(scope))) {
                scope.nested(unpack(names, item), inner -> {
                    if (filter.holds(inner)) {
                        items.add(item);
                    }
                });
            }
            for (int i = 0; i < items.size(); i++) {
                Map<String, Object> variables = unpack(names, items.get(i));
                variables.putIfAbsent("loop", position(items, i));
                scope.nested(variables, body);
                if (scope.endIteration()) {
                    break;
                }
            }
        };
    }

    private static Map<String, Object> unpack(List<String> names, Object item) {
        List<?> values = names.size() == 1 ? List.of(item) : TemplateValues.list(item);
        if (values.size() != names.size()) {
            throw ChatTemplate.unsupported("a loop with the wrong number of variables");
        }
        Map<String, Object> variables = new HashMap<>();
        for (int i = 0; i < names.size(); i++) {
            variables.put(names.get(i), values.get(i));
        }
        return variables;
    }

    /** The variable {@code loop}. */
    private static Map<String, Object> position(List<Object> items, int index) {
        return Map.ofEntries(
                Map.entry("index0", index),
                Map.entry("index", index + 1),
                Map.entry("revindex0", items.size() - index - 1),
                Map.entry("revindex", items.size() - index),
                Map.entry("first", index == 0),
                Map.entry("last", index == items.size() - 1),
                Map.entry("length", items.size()),
                Map.entry("previtem", index == 0 ? TemplateValues.Absent.UNDEFINED : items.get(index - 1)),
                Map.entry("nextitem", TemplateValues.member(items, index + 1)));
    }

    private Consumer<TemplateScope> jump(String keyword) {
        if (openLoops == 0) {
            throw ChatTemplate.unsupported(keyword + " outside a loop");
        }
        return scope -> scope.jump(keyword.equals("break") ? TemplateScope.Jump.BREAK : TemplateScope.Jump.CONTINUE);
    }

    private Consumer<TemplateScope> macro(TemplateTag tag, int depth) {
        String name = tag.next();
        Map<String, TemplateTag.Expression> parameters = tag.parameters();
        int outerLoops = openLoops;
        openLoops = 0;
        Consumer<TemplateScope> body = blockUntil("endmacro", depth);
        openLoops = outerLoops;
        TemplateValues.Macro macro = (caller, arguments) -> caller.call(scope -> {
            scope.charge(parameters.size());
            int position = 0;
            for (var parameter : parameters.entrySet()) {
                Object given = arguments.getOrDefault(Integer.toString(position++), arguments.get(parameter.getKey()));
                scope.set(
                        parameter.getKey(), given == null ? parameter.getValue().in(scope) : given);
            }
            body.accept(scope);
        });
        return scope -> scope.set(name, macro);
    }

    private Consumer<TemplateScope> assignment(TemplateTag tag, int depth) {
        String name = tag.next();
        String attribute = tag.accept(".") ? tag.next() : "";
        TemplateTag.Expression value = tag.accept("=") ? tag.rest() : captured(tag, depth);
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

    private TemplateTag.Expression captured(TemplateTag tag, int depth) {
        tag.expectEnd();
        Consumer<TemplateScope> body = blockUntil("endset", depth);
        return scope -> scope.capture(body);
    }
}
