package computer.autonet.ml.template;

import computer.autonet.ml.data.table.Cells;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Compiles the expressions of one tag to closures, by recursive descent with Jinja's precedence. */
final class TemplateTag {
    /** Binary operators, from the weakest to the strongest. */
    private static final List<Set<String>> OPERATORS = List.of(
            Set.of("==", "!=", "<", ">", "<=", ">=", "in", "not"),
            Set.of("+", "-"),
            Set.of("~"),
            Set.of("*", "%", "//"));

    /** Tests whose argument needs no parentheses. */
    private static final Set<String> COMPARING_TESTS = Set.of("equalto", "eq", "ne", "sameas", "in");

    /** A lookup compares keys without paying for their length. */
    private static final int MAX_KEY_CHARS = 1_000;

    /** A compiled expression. */
    interface Expression {
        Object in(TemplateScope scope);

        default boolean holds(TemplateScope scope) {
            return TemplateValues.isTrue(in(scope));
        }
    }

    /** The result of the filter {@code safe}. Jinja escapes any other text that is added to it, as for HTML. */
    private interface Markup extends Expression {}

    private final Deque<String> tokens;

    TemplateTag(Deque<String> tokens) {
        this.tokens = tokens;
    }

    private String peek() {
        return tokens.isEmpty() ? "" : tokens.element();
    }

    String next() {
        if (tokens.isEmpty()) {
            throw ChatTemplate.unsupported("an incomplete tag");
        }
        return tokens.remove();
    }

    boolean accept(String token) {
        return peek().equals(token) && tokens.remove(token);
    }

    void expect(String token) {
        if (!accept(token)) {
            throw ChatTemplate.unsupported(Cells.quote(peek()) + " in place of '" + token + "'");
        }
    }

    void expectEnd() {
        if (!tokens.isEmpty()) {
            throw ChatTemplate.unsupported("an unexpected " + Cells.quote(peek()));
        }
    }

    /** The expression that fills the rest of the tag. */
    Expression rest() {
        Expression value = outermost(this::expression);
        expectEnd();
        return value;
    }

    /** What a loop goes through, up to its {@code if}. */
    Expression source() {
        return outermost(this::disjunction);
    }

    /** A macro's parameters in order, each with its default. */
    Map<String, Expression> parameters() {
        expect("(");
        Map<String, Expression> parameters = new LinkedHashMap<>();
        while (!accept(")")) {
            parameters.put(
                    next(), accept("=") ? outermost(this::expression) : scope -> TemplateValues.Absent.UNDEFINED);
            separator(")");
        }
        expectEnd();
        return parameters;
    }

    /** An expression is no deeper than it has tokens. */
    private Expression outermost(Supplier<Expression> parser) {
        int before = tokens.size();
        Expression value = parser.get();
        int depth = before - tokens.size();
        return scope -> {
            scope.descend(depth);
            Object result = value.in(scope);
            scope.descend(-depth);
            return result;
        };
    }

    private Expression expression() {
        Expression value = disjunction();
        if (!accept("if")) {
            return value;
        }
        Expression condition = disjunction();
        Expression otherwise = accept("else") ? expression() : scope -> TemplateValues.Absent.UNDEFINED;
        return scope -> (condition.holds(scope) ? value : otherwise).in(scope);
    }

    private Expression disjunction() {
        int before = tokens.size();
        Expression left = conjunction();
        Expression value = accept("or") ? shortCircuit(left, true, disjunction()) : left;
        int cost = before - tokens.size();
        return scope -> {
            scope.charge(cost);
            return value.in(scope);
        };
    }

    private Expression conjunction() {
        Expression left = negation();
        return accept("and") ? shortCircuit(left, false, conjunction()) : left;
    }

    private static Expression shortCircuit(Expression left, boolean decisive, Expression right) {
        return scope -> {
            Object value = left.in(scope);
            return TemplateValues.isTrue(value) == decisive ? value : right.in(scope);
        };
    }

    private Expression negation() {
        if (!accept("not")) {
            return binary(0);
        }
        Expression operand = negation();
        return scope -> !operand.holds(scope);
    }

    private Expression binary(int level) {
        if (level == OPERATORS.size()) {
            return postfix(primary());
        }
        Expression result = binary(level + 1);
        while (OPERATORS.get(level).contains(peek())) {
            String operator = accept("not") ? "not " + next() : next();
            Expression left = result;
            Expression right = binary(level + 1);
            if (operator.equals("+") && (left instanceof Markup || right instanceof Markup)) {
                result = (Markup) scope -> TemplateValues.binary(scope, "+", markup(scope, left), markup(scope, right));
            } else {
                result = scope -> TemplateValues.binary(scope, operator, left.in(scope), right.in(scope));
            }
        }
        return result;
    }

    private static String markup(TemplateScope scope, Expression operand) {
        String text = TemplatePrinter.text(scope, operand.in(scope));
        return operand instanceof Markup ? text : TemplateStrings.escapeHtml(text);
    }

    private Expression postfix(Expression subject) {
        if (accept("[")) {
            return postfix(subscript(subject));
        }
        if (accept("is")) {
            boolean expected = !accept("not");
            String test = next();
            Map<String, Expression> operands = testOperands(test);
            return scope -> expected
                    == TemplateFunctions.test(
                            scope,
                            test,
                            subject.in(scope),
                            List.copyOf(evaluate(operands, scope).values()));
        }
        boolean filter = accept("|");
        if (!filter && !accept(".")) {
            return subject;
        }
        String name = next();
        if (!filter && !peek().equals("(")) {
            return postfix(scope -> TemplateValues.member(subject.in(scope), name));
        }
        Map<String, Expression> arguments = accept("(") ? arguments(")") : Map.of();
        Expression applied = scope -> TemplateFilters.apply(scope, name, subject.in(scope), evaluate(arguments, scope));
        return postfix(name.equals("safe") ? (Markup) applied::in : applied);
    }

    private Map<String, Expression> testOperands(String test) {
        if (accept("(")) {
            return arguments(")");
        }
        return COMPARING_TESTS.contains(test) ? Map.of("0", postfix(primary())) : Map.of();
    }

    private Expression subscript(Expression subject) {
        Expression start = bound();
        if (accept("]")) {
            return scope -> TemplateValues.member(subject.in(scope), start.in(scope));
        }
        expect(":");
        Expression end = bound();
        Expression step = accept(":") ? bound() : scope -> TemplateValues.Absent.NONE;
        expect("]");
        return scope -> TemplateValues.slice(scope, subject.in(scope), start.in(scope), end.in(scope), step.in(scope));
    }

    private Expression bound() {
        return peek().equals(":") || peek().equals("]") ? scope -> TemplateValues.Absent.NONE : expression();
    }

    private Expression primary() {
        String token = next();
        if (token.startsWith(TemplateLexer.QUOTE) || token.matches("[0-9]{1,9}")) {
            Object literal = token.startsWith(TemplateLexer.QUOTE) ? string(token) : Integer.valueOf(token);
            return scope -> literal;
        }
        return switch (token) {
            case "true", "True" -> scope -> true;
            case "false", "False" -> scope -> false;
            case "none", "None" -> scope -> TemplateValues.Absent.NONE;
            case "-" -> {
                Expression operand = postfix(primary());
                yield scope -> -TemplateValues.integer(operand.in(scope));
            }
            case "(", "[" -> {
                Map<String, Expression> items = arguments(token.equals("(") ? ")" : "]");
                yield token.equals("(") && items.size() == 1
                        ? items.values().iterator().next()
                        : scope -> List.copyOf(evaluate(items, scope).values());
            }
            case "{" -> mapping();
            default -> variableOrCall(token);
        };
    }

    /** Adjacent literals are one string. */
    private String string(String first) {
        var text = new StringBuilder(first.substring(1));
        while (peek().startsWith(TemplateLexer.QUOTE)) {
            text.append(next().substring(1));
        }
        return text.toString();
    }

    private Expression mapping() {
        List<Map.Entry<Expression, Expression>> entries = new ArrayList<>();
        while (!accept("}")) {
            Expression key = expression();
            expect(":");
            entries.add(Map.entry(key, expression()));
            separator("}");
        }
        return scope -> {
            Map<String, Object> values = new LinkedHashMap<>();
            for (Map.Entry<Expression, Expression> entry : entries) {
                String key = TemplateValues.text(entry.getKey().in(scope));
                if (key.length() > MAX_KEY_CHARS) {
                    throw ChatTemplate.unsupported("a key of more than " + MAX_KEY_CHARS + " characters");
                }
                values.put(key, entry.getValue().in(scope));
            }
            return values;
        };
    }

    private void separator(String closing) {
        if (!peek().equals(closing)) {
            expect(",");
        }
    }

    private Expression variableOrCall(String name) {
        if (!name.matches("[A-Za-z_]\\w*")) {
            throw ChatTemplate.unsupported("an unexpected " + Cells.quote(name));
        }
        if (!accept("(")) {
            return scope -> scope.get(name);
        }
        Map<String, Expression> arguments = arguments(")");
        return scope -> TemplateFunctions.call(scope, name, evaluate(arguments, scope));
    }

    /** Arguments in order, by keyword or else by position. */
    private Map<String, Expression> arguments(String closing) {
        Map<String, Expression> arguments = new LinkedHashMap<>();
        while (!accept(closing)) {
            String key = next();
            if (!accept("=")) {
                tokens.push(key);
                key = Integer.toString(arguments.size());
            }
            arguments.put(key, expression());
            separator(closing);
        }
        return arguments;
    }

    private static Map<String, Object> evaluate(Map<String, Expression> arguments, TemplateScope scope) {
        Map<String, Object> values = new LinkedHashMap<>();
        arguments.forEach((key, argument) -> values.put(key, argument.in(scope)));
        return values;
    }
}
