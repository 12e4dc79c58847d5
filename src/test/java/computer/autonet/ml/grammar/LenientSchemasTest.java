package computer.autonet.ml.grammar;

import static computer.autonet.support.JsonMappers.JSON;
import static computer.autonet.testkit.GrammarTexts.accepts;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.language.OutputGrammar.Automaton;
import computer.autonet.testkit.GrammarTexts;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The schemas of tools that are not strict. Single quotes stand for double quotes. */
class LenientSchemasTest {
    private static final long SEED = 7;
    private static final List<String> KEYWORDS = List.of(
            "type",
            "properties",
            "properties",
            "required",
            "additionalProperties",
            "items",
            "prefixItems",
            "$ref",
            "anyOf",
            "oneOf",
            "allOf",
            "enum",
            "const",
            "nullable",
            "minimum",
            "minItems",
            "maxLength",
            "format",
            "if",
            "not");
    private static final List<String> VALUES = List.of(
            "'object'", "'array'", "'string'", "'#'", "'#/not'", "['not']", "[]", "true", "false", "null", "2", "-1");

    private static Automaton automaton(String schema) throws IOException {
        return new RuleAutomaton(SchemaCompiler.lenient().arguments(JSON.readTree(schema.replace('\'', '"'))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'properties':{'a':{},'b':{},'c':{}},'required':['a']} | {'c': 1, 'a': 2, 'b': 3} | {'c': 1, 'b': 3}
            {'items':{'properties':{'a':{},'b':{}}}} | [{'b': 1, 'a': 2}, {}, {'a': 1}] | [{'a': 1, 'b': 1, 'a': 1}]
            {'type':'string','format':'uri','minLength':1} | 'a:b' | 1
            {'type':'string','pattern':'^a','maxLength':2} | 'ab' | 'abc'
            {'type':'string','enum':['a'],'minLength':1} | 'a' | 'b'
            {'type':'string','nullable':true} | null | 1
            {'type':'array','items':{'type':'integer'},'uniqueItems':true} | [1, 2] | ['a']
            {'type':'array','prefixItems':[{'const':1}]} | [1, 2] | 1
            {'type':'array','items':[{'const':1}]} | [1] | 1
            {'type':'object','propertyNames':{},'additionalProperties':{'type':'null'}} | {'a': null} | {'a': 1}
            {'type':'object','properties':{'a':{}},'additionalProperties':true} | {'b': 1, 'a': 2} | []
            {'type':'object','properties':{}} | {'b': 1} | []
            {'type':'object','patternProperties':{'b':{}},'additionalProperties':false} | {'b': 1} | []
            {'type':'object','allOf':[{'required':['a']},{'required':['b']}]} | {'b': 1, 'a': 2} | []
            {'oneOf':[{'type':'null'},{'type':'integer'}]} | 1 | 'a'
            {'const':{'a':1,'b':2}} | {'b': 2, 'a': 1} | a
            {'$ref':'#'} | {'v': {'v': {}}} | 1
            {'$ref':'other.json'} | 1 | a
            """)
    void llama09AValidArgumentIsKeptAndTheSupportedPartIsEnforced(String schema, String valid, String invalid)
            throws IOException {
        Automaton automaton = automaton("{'properties':{'v':" + schema + "}}");
        assertThat(accepts(automaton, ("{'v': " + valid + "}").replace('\'', '"')))
                .isTrue();
        assertThat(accepts(automaton, ("{'v': " + invalid + "}").replace('\'', '"')))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"200,false", "10001,true"})
    void manyPropertiesTakeAnyOrderAndTooManyAnyObject(int count, boolean free) throws IOException {
        Automaton automaton = automaton(IntStream.range(0, count)
                .mapToObj(i -> "'" + i + "':{}")
                .collect(Collectors.joining(",", "{'properties':{", "}}")));
        assertThat(accepts(automaton, "{\"199\": 1, \"0\": 2, \"19\": 3}")).isTrue();
        assertThat(accepts(automaton, "{\"other\": 1}")).isEqualTo(free);
    }

    @Test
    void anySchemaGivesArgumentsThatAreAnObject() throws IOException {
        var random = new Random(SEED);
        for (int i = 0; i < 300; i++) {
            String schema = randomSchema(random, 3);
            schema = i % 2 == 0 ? schema : "{'required':['v'],'properties':{'v':" + schema + "}}";
            JsonNode arguments = JSON.readTree(GrammarTexts.random(automaton(schema), random));
            assertThat(arguments.isObject()).as("seed %d: %s", SEED, schema).isTrue();
        }
    }

    private static String randomSchema(Random random, int depth) {
        return random.ints(1 + random.nextInt(3), 0, KEYWORDS.size())
                .mapToObj(KEYWORDS::get)
                .distinct()
                .map(keyword -> "'" + keyword + "':"
                        + switch (depth == 0 ? 0 : random.nextInt(4)) {
                            case 1 -> randomSchema(random, depth - 1);
                            case 2 -> "[" + randomSchema(random, depth - 1) + "]";
                            default -> VALUES.get(random.nextInt(VALUES.size()));
                        })
                .collect(Collectors.joining(",", "{", "}"));
    }
}
