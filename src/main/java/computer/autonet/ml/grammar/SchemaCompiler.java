package computer.autonet.ml.grammar;

import static computer.autonet.ml.grammar.GrammarRule.UNBOUNDED;
import static computer.autonet.ml.grammar.GrammarRule.choice;
import static computer.autonet.ml.grammar.GrammarRule.literal;
import static computer.autonet.ml.grammar.GrammarRule.sequence;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Turns JSON schemas into rules whose every text is valid (LLAMA-09). A rule may allow less than its schema: required
 * properties keep their order, and undeclared ones are not written. The schemas of one compiler share its limits.
 *
 * <p>A {@link #lenient} compiler refuses nothing, and its rules may allow more than their schemas.
 */
public final class SchemaCompiler {
    /** Subschemas, bounds and the items of lists. A definition counts each time that it is referenced. */
    static final int MAX_PARTS = 10_000;

    /** The rule of a numeric bound has a choice for each digit. */
    private static final int PARTS_PER_BOUND = 10;

    private static final int STEPS_PER_PART = 64;

    static final int MAX_CHARACTERS = 1_000_000;
    static final int MAX_DEPTH = 64;

    /** The product of the branches of nested unions, which bounds the work for each token. */
    static final int MAX_BRANCHES = 256;

    private static final Set<String> ANNOTATIONS = Set.of(
            "title",
            "description",
            "default",
            "examples",
            "example",
            "deprecated",
            "readOnly",
            "writeOnly",
            "contentEncoding",
            "contentMediaType",
            "nullable",
            "discriminator",
            "$schema",
            "$comment",
            "$defs",
            "definitions");

    /** The keywords that each type reads. */
    private static final Map<String, List<String>> TYPE_KEYWORDS = Map.of(
            "object", List.of("properties", "required", "additionalProperties"),
            "array", List.of("items", "prefixItems", "minItems", "maxItems"),
            "string", List.of("minLength", "maxLength", "format", "pattern"),
            "number", NumberRules.BOUNDS,
            "integer", NumberRules.BOUNDS,
            "boolean", List.of(),
            "null", List.of());

    private static final List<String> COMBINATORS = List.of("$ref", "allOf", "anyOf", "oneOf", "enum", "const");

    /** Unsupported keywords that can declare properties, which would be lost if the keyword were skipped. */
    private static final Set<String> DECLARING_KEYWORDS = Set.of(
            "patternProperties",
            "unevaluatedProperties",
            "if",
            "dependencies",
            "dependentSchemas",
            "dependentRequired",
            "$dynamicRef");

    private static final Set<String> FIXED_FORM_KEYWORDS =
            Set.of("type", "properties", "required", "additionalProperties", "enum", "title", "description", "$schema");

    /** A subschema, with the root that its references start from. */
    private record Place(JsonNode root, JsonNode schema, String path, int depth, int branches) {
        SchemaException refusal(String keyword, String problem) {
            return new SchemaException(keyword, path, problem);
        }

        void require(boolean valid, String keyword, String expected) {
            if (!valid) {
                throw refusal(keyword, "must be " + expected);
            }
        }
    }

    private final Set<JsonNode> referenced = Collections.newSetFromMap(new IdentityHashMap<>());
    private final PatternCompiler patterns = new PatternCompiler();
    private final boolean lenient;
    private int parts;
    private long characters;

    public SchemaCompiler() {
        this(false);
    }

    private SchemaCompiler(boolean lenient) {
        this.lenient = lenient;
    }

    /**
     * A compiler that allows properties in any order and skips unsupported keywords. Where it cannot follow a subschema,
     * or is past its limits, it allows any value of the stated type.
     */
    public static SchemaCompiler lenient() {
        return new SchemaCompiler(true);
    }

    /** The work so far, in steps of a pattern's compilation. The memory of the rules is roughly proportional to it. */
    long size() {
        return (long) STEPS_PER_PART * parts + characters + patterns.steps();
    }

    /** The rule of a response's schema. An object of only enums and booleans always has all of its properties. */
    public GrammarRule response(JsonNode schema) {
        var root = new Place(schema, schema, "#", 0, 1);
        return schema.has("properties") && isFixedForm(schema) ? fixedForm(root) : compile(root);
    }

    /** The rule of a tool's parameters, which must describe an object. */
    public GrammarRule arguments(JsonNode schema) {
        var root = new Place(schema, schema, "#", 0, 1);
        if (schema.isObject() && schema.isEmpty()) {
            return literal("{}");
        }
        return orElseAny("object", () -> argumentsObject(root));
    }

    private GrammarRule argumentsObject(Place root) {
        JsonNode target = root.schema.has("$ref") ? resolve(root) : root.schema;
        var resolved = new Place(root.schema, target, "#", 0, 1);
        root.require(types(resolved).equals(Set.of("object")), "type", "object");
        root.require(!target.has("enum") && !target.has("const"), "type", "object, without enum or const");
        // Through a reference, a lenient rule could allow values that are not objects.
        return translate(lenient && keywords(root).size() == 1 ? resolved : root);
    }

    private GrammarRule orElseAny(String type, Supplier<GrammarRule> rule) {
        try {
            return rule.get();
        } catch (SchemaException e) {
            if (!lenient) {
                throw e;
            }
            return JsonRules.anyOfType(type);
        }
    }

    private static boolean isFixedForm(JsonNode schema) {
        JsonNode properties = schema.path("properties");
        return schema.propertyStream().map(Map.Entry::getKey).allMatch(FIXED_FORM_KEYWORDS::contains)
                && (schema.has("enum")
                        ? properties.isMissingNode()
                        : isBoolean(schema)
                                || (properties.isObject()
                                        && properties.valueStream().allMatch(SchemaCompiler::isFixedForm)));
    }

    private static boolean isBoolean(JsonNode schema) {
        return schema.path("type").asText().equals("boolean");
    }

    private GrammarRule fixedForm(Place at) {
        if (at.schema.has("enum")) {
            return values(at, "enum", list(at, "enum"));
        }
        if (isBoolean(at.schema)) {
            return JsonRules.BOOLEAN;
        }
        return JsonRules.object(joined(at.schema
                .get("properties")
                .propertyStream()
                .map(property -> sequence(
                        name(at, property.getKey()),
                        fixedForm(enter(at, "properties", property.getKey(), property.getValue(), at.branches))))
                .toList()));
    }

    private GrammarRule compile(Place at) {
        GrammarRule rule = orElseAny(at.schema.path("type").asText(), () -> translate(at));
        return lenient && at.schema.path("nullable").asBoolean() ? choice(rule, JsonRules.NULL) : rule;
    }

    private GrammarRule translate(Place at) {
        JsonNode schema = at.schema;
        if (schema.equals(BooleanNode.TRUE)) {
            return JsonRules.ANY_VALUE;
        }
        at.require(schema.isObject(), "type", "given in a schema that is an object");
        List<String> keywords = keywords(at);
        for (String keyword : COMBINATORS) {
            if (keywords.contains(keyword)) {
                boolean listsValues = keyword.equals("enum") || keyword.equals("const");
                for (String other : keywords) {
                    if (!other.equals(keyword) && !(listsValues && (lenient || other.matches("type|const")))) {
                        throw at.refusal(other, "is not supported beside '" + keyword + "'");
                    }
                }
                return listsValues ? listed(at, keyword) : keyword.equals("$ref") ? reference(at) : union(at, keyword);
            }
        }
        for (String keyword : keywords) {
            if (!isSupported(keyword)) {
                throw at.refusal(keyword, "is not supported; leave it out");
            }
        }
        Set<String> types = types(at);
        return types.isEmpty()
                ? JsonRules.ANY_VALUE
                : choice(types.stream().map(type -> typed(at, type)).toList());
    }

    private boolean isSupported(String keyword) {
        if (keyword.equals("pattern")) {
            return !lenient;
        }
        return keyword.equals("type")
                || COMBINATORS.contains(keyword)
                || TYPE_KEYWORDS.values().stream().anyMatch(of -> of.contains(keyword));
    }

    /** The keywords that restrict a value. */
    private List<String> keywords(Place at) {
        List<String> keywords = new ArrayList<>();
        for (Map.Entry<String, JsonNode> entry : at.schema.properties()) {
            String keyword = entry.getKey();
            spend(at, keyword, 0, keyword.length());
            boolean neutral = ANNOTATIONS.contains(keyword)
                    || (lenient && !isSupported(keyword) && !DECLARING_KEYWORDS.contains(keyword))
                    || keyword.startsWith("x-")
                    || (keyword.equals("$id") && at.depth == 0)
                    || (keyword.equals("uniqueItems") && entry.getValue().equals(BooleanNode.FALSE));
            if (!neutral) {
                keywords.add(keyword);
            }
        }
        return keywords;
    }

    /** The stated types, or else those that the keywords imply; none stands for any value. */
    private Set<String> types(Place at) {
        JsonNode stated = at.schema.path("type");
        Set<String> types = new LinkedHashSet<>();
        if (stated.isMissingNode()) {
            Stream.of("object", "array", "string", "number")
                    .filter(type -> TYPE_KEYWORDS.getOrDefault(type, List.of()).stream()
                            .anyMatch(keyword -> at.schema.has(keyword) && isSupported(keyword)))
                    .forEach(types::add);
        } else {
            (stated.isArray() ? list(at, "type") : List.of(stated)).forEach(type -> types.add(type.asText()));
            at.require(TYPE_KEYWORDS.keySet().containsAll(types), "type", "one of JSON's types, or a list of them");
        }
        return types;
    }

    private GrammarRule typed(Place at, String type) {
        return switch (type) {
            case "object" -> object(at);
            case "array" -> array(at);
            case "string" -> string(at);
            case "number", "integer" -> number(at, type.equals("integer"));
            case "boolean" -> JsonRules.BOOLEAN;
            default -> JsonRules.NULL;
        };
    }

    private GrammarRule reference(Place at) {
        JsonNode target = resolve(at);
        if (!referenced.add(target)) {
            throw at.refusal("$ref", "is recursive, which is not supported");
        }
        try {
            Place inner = enter(at, "$ref", "", target, at.branches);
            return compile(new Place(at.root, target, at.schema.get("$ref").asText(), inner.depth, at.branches));
        } finally {
            referenced.remove(target);
        }
    }

    private JsonNode resolve(Place at) {
        String reference = at.schema.path("$ref").asText();
        spend(at, "$ref", 0, reference.length());
        at.require(reference.equals("#") || reference.startsWith("#/"), "$ref", "local, as in #/$defs/Name");
        JsonNode target = at.root.at(reference.substring(1));
        if (target.isMissingNode()) {
            try {
                target = at.root.at(
                        URLDecoder.decode(reference.substring(1).replace("+", "%2B"), StandardCharsets.UTF_8));
            } catch (IllegalArgumentException e) {
                throw at.refusal("$ref", "has a malformed escape");
            }
        }
        at.require(!target.isMissingNode(), "$ref", "the place of a schema, but nothing is there");
        return target;
    }

    private GrammarRule union(Place at, String keyword) {
        List<JsonNode> options = list(at, keyword);
        if (keyword.equals("allOf") && options.size() > 1) {
            throw at.refusal(keyword, "is supported only with one schema; merge them");
        }
        if (keyword.equals("oneOf") && !lenient && !at.schema.has("discriminator")) {
            throw at.refusal(keyword, "is supported only with a 'discriminator'; use 'anyOf'");
        }
        long open = options.stream()
                .filter(option -> !option.path("type").asText().equals("null") && !option.has("const"))
                .count();
        if (open * at.branches > MAX_BRANCHES) {
            throw at.refusal(keyword, "has more than " + MAX_BRANCHES + " branches, with the unions around it");
        }
        List<GrammarRule> rules = new ArrayList<>();
        for (JsonNode option : options) {
            rules.add(compile(enter(at, keyword, "" + rules.size(), option, (int) Math.max(1, open) * at.branches)));
        }
        return choice(rules);
    }

    private GrammarRule listed(Place at, String keyword) {
        Set<String> types = types(at);
        Optional<JsonNode> constant = Optional.ofNullable(at.schema.get("const"));
        List<JsonNode> fitting = (keyword.equals("enum") ? list(at, "enum") : List.of(constant.orElseThrow()))
                .stream()
                        .filter(value -> constant.map(value::equals).orElse(true))
                        .filter(value -> types.isEmpty() || types.stream().anyMatch(type -> hasType(value, type)))
                        .toList();
        at.require(!fitting.isEmpty(), keyword, "of the stated type");
        // A listed object or array has one spelling, with its own order and spacing.
        return lenient && fitting.stream().anyMatch(JsonNode::isContainerNode)
                ? JsonRules.ANY_VALUE
                : values(at, keyword, fitting);
    }

    private static boolean hasType(JsonNode value, String type) {
        return type.equals("integer")
                ? value.canConvertToExactIntegral()
                : value.getNodeType().name().equalsIgnoreCase(type);
    }

    private GrammarRule values(Place at, String keyword, List<JsonNode> values) {
        List<GrammarRule> texts = new ArrayList<>();
        for (JsonNode value : values) {
            String text = JsonRules.spell(value);
            spend(at, keyword, 0, text.length());
            texts.add(literal(text));
        }
        return choice(texts);
    }

    private GrammarRule object(Place at) {
        JsonNode declared = at.schema.path("properties");
        JsonNode additional =
                at.schema.has("additionalProperties") ? at.schema.get("additionalProperties") : BooleanNode.TRUE;
        boolean closed = additional.equals(BooleanNode.FALSE);
        JsonNode names = at.schema.path("required");
        at.require(declared.isMissingNode() || declared.isObject(), "properties", "an object");
        at.require(names.isMissingNode() || names.isArray(), "required", "a list of names");
        spend(at, "required", names.size(), 0);
        spend(at, "properties", 0, declared.size());
        if (declared.isMissingNode() && names.isEmpty() && !closed) {
            return JsonRules.map(compile(enter(at, "additionalProperties", "", additional, at.branches)));
        }
        if (lenient
                && !closed
                && (at.schema.has("additionalProperties")
                        || declared.isMissingNode()
                        || (declared.isEmpty() && at.depth > 0))) {
            return JsonRules.ANY_OBJECT;
        }
        Set<String> required = new LinkedHashSet<>();
        for (JsonNode name : names) {
            at.require(
                    name.isTextual() && (!closed || declared.has(name.asText())),
                    "required",
                    "a list of its properties");
            required.add(name.asText());
        }
        List<String> order = Stream.concat(declared.propertyStream().map(Map.Entry::getKey), required.stream())
                .distinct()
                .toList();
        List<GrammarRule> members = new ArrayList<>();
        for (String name : order) {
            JsonNode value = declared.has(name) ? declared.get(name) : additional;
            members.add(sequence(name(at, name), compile(enter(at, "properties", name, value, at.branches))));
        }
        // An optional property may come at any place, or it would be lost once the model has written a later one.
        return JsonRules.object(
                !lenient && required.size() == order.size()
                        ? joined(members)
                        : GrammarRule.unordered(
                                members, index -> required.contains(order.get(index)), !lenient, JsonRules.COMMA));
    }

    private GrammarRule name(Place at, String name) {
        spend(at, "properties", 0, name.length());
        return literal(TextNode.valueOf(name) + ": ");
    }

    private GrammarRule array(Place at) {
        int min = count(at, "minItems", 0);
        int max = count(at, "maxItems", UNBOUNDED);
        at.require(min <= max, "minItems", "at most 'maxItems'");
        if (at.schema.has("prefixItems")) {
            List<GrammarRule> items = new ArrayList<>();
            for (JsonNode item : list(at, "prefixItems")) {
                items.add(compile(enter(at, "prefixItems", "" + items.size(), item, at.branches)));
            }
            at.require(min <= items.size() && items.size() <= max, "prefixItems", "as long as the array may be");
            return lenient && min < max ? JsonRules.anyOfType("array") : JsonRules.array(joined(items));
        }
        GrammarRule item = at.schema.has("items")
                ? compile(enter(at, "items", "", at.schema.get("items"), at.branches))
                : JsonRules.ANY_VALUE;
        return JsonRules.array(item.separated(JsonRules.COMMA, min, max));
    }

    private GrammarRule string(Place at) {
        int min = count(at, "minLength", 0);
        int max = count(at, "maxLength", UNBOUNDED);
        at.require(min <= max, "minLength", "at most 'maxLength'");
        Optional<String> format = StringFormats.pattern(at.schema.path("format").asText());
        if (at.schema.has("pattern") && !lenient) {
            at.require(at.schema.get("pattern").isTextual(), "pattern", "a string");
            String pattern = at.schema.get("pattern").asText();
            spend(at, "pattern", 0, pattern.length());
            // Clients validate by the pattern, and name formats of their own beside it.
            return format.flatMap(known -> matching(at, List.of(pattern, known), min, max))
                    .or(() -> matching(at, List.of(pattern), min, max))
                    .orElseThrow(() -> at.refusal("pattern", "matches no string of an allowed length"));
        }
        if (!at.schema.has("format")) {
            return JsonRules.string(min, max);
        }
        return format.filter(known -> min == 0 && max == UNBOUNDED)
                .flatMap(known -> matching(at, List.of(known), min, max))
                .orElseThrow(() ->
                        at.refusal("format", "is supported only as date, time, date-time or uuid, without a length"));
    }

    private Optional<GrammarRule> matching(Place at, List<String> all, int minLength, int maxLength) {
        try {
            return patterns.string(all, minLength, maxLength);
        } catch (PatternException e) {
            throw at.refusal(at.schema.has("pattern") ? "pattern" : "format", String.valueOf(e.getMessage()));
        }
    }

    private GrammarRule number(Place at, boolean integer) {
        List<String> bounds = NumberRules.BOUNDS.stream().filter(at.schema::has).toList();
        for (String bound : bounds) {
            at.require(at.schema.get(bound).isNumber(), bound, "a number");
            spend(at, bound, PARTS_PER_BOUND, 0);
        }
        return NumberRules.within(at.schema, integer)
                .orElseThrow(() -> at.refusal(bounds.get(0), "leaves no number that can be written"));
    }

    private static int count(Place at, String keyword, int otherwise) {
        JsonNode value = at.schema.path(keyword);
        if (value.isMissingNode()) {
            return otherwise;
        }
        at.require(value.canConvertToExactIntegral() && value.asDouble() >= 0, keyword, "an integer of 0 or more");
        return (int) value.asDouble();
    }

    private List<JsonNode> list(Place at, String keyword) {
        JsonNode list = at.schema.path(keyword);
        at.require(list.isArray() && !list.isEmpty(), keyword, "a list that is not empty");
        spend(at, keyword, list.size(), 0);
        return list.valueStream().toList();
    }

    private static GrammarRule joined(List<GrammarRule> items) {
        return sequence(items.stream()
                .flatMap(item -> Stream.of(JsonRules.COMMA, item))
                .skip(1)
                .toList());
    }

    private Place enter(Place at, String keyword, String key, JsonNode schema, int branches) {
        spend(at, keyword, 1, 0);
        if (at.depth == MAX_DEPTH) {
            throw at.refusal(keyword, "is nested more than " + MAX_DEPTH + " levels deep");
        }
        at.require(schema.isObject() || schema.equals(BooleanNode.TRUE), keyword, "made of schemas that allow a value");
        String path = at.path.length() > SchemaException.MAX_QUOTED
                ? at.path
                : at.path + "/" + keyword + (key.isEmpty() ? "" : "/" + key);
        return new Place(at.root, schema, path, at.depth + 1, branches);
    }

    private void spend(Place at, String keyword, int moreParts, int moreCharacters) {
        parts += moreParts;
        characters += moreCharacters;
        if (parts > MAX_PARTS || characters > MAX_CHARACTERS) {
            throw at.refusal(
                    keyword,
                    "makes the schema too large: the limit is "
                            + (parts > MAX_PARTS
                                    ? MAX_PARTS + " subschemas and listed values"
                                    : MAX_CHARACTERS + " characters of names and values")
                            + ", with each '$ref' expanded");
        }
    }
}
