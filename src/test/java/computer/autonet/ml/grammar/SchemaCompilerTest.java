package computer.autonet.ml.grammar;

import static computer.autonet.support.JsonMappers.JSON;
import static computer.autonet.testkit.GrammarTexts.accepts;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.language.OutputGrammar.Automaton;
import computer.autonet.testkit.GrammarTexts;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In schemas and texts, single quotes stand for double quotes. */
class SchemaCompilerTest {
    private static final long SEED = 56;

    private static Automaton automaton(String schema) throws IOException {
        return new RuleAutomaton(new SchemaCompiler().response(JSON.readTree(schema.replace('\'', '"'))));
    }

    /** Fails on malformed UTF-8 or JSON. */
    private static JsonNode sample(Automaton automaton, Random random) throws IOException {
        return JSON.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .readTree(UTF_8.newDecoder()
                        .decode(ByteBuffer.wrap(GrammarTexts.random(automaton, random)))
                        .toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'string'}                                        | 'é😀\\n\\ud83d\\ude00' | '\\ud83d'
            {'type':'string','minLength':2,'maxLength':2}            | '😀\\u00e9'            | '😀'
            {'type':'string','maxLength':1}                          | ''                     | 'ab'
            {'type':'string','format':'date'}                        | '2000-02-29'           | '1900-02-29'
            {'pattern':'^a+=$','contentEncoding':'base64'}           | 'aaa='                 | 'aaa'
            {'type':'integer','format':'int32'}                      | -120                   | 012
            {'type':'number'}                                        | -0.5e-7                | 1.
            {'type':'number','exclusiveMinimum':0,'maximum':1e999}   | 0.001                  | 0.0
            {'type':'integer','maximum':9223372036854775807}         | 9223372036854775807    | 9223372036854775808
            {'type':'integer'}                                       | 1742059386114028573001 | 1.5
            {'type':'integer','minimum':1}                           | 1742059386114028573001 | 0
            {'type':'integer','maximum':-5}                          | -174205938611402857300 | -4
            {'type':'number'}                                        | 0.00000000000000000000123e100 | 1e
            {'type':'number','minimum':0}                            | 1742059386114028573.0123456789012 | -1
            {'type':'number','minimum':-1,'maximum':1}               | 0.99999999999999       | 1.00000000000001
            {'type':'number','minimum':-1,'maximum':1}               | -0.00000000000001      | -1.00000000000001
            {'type':'number','exclusiveMaximum':10}                  | 9.9999999989999        | 10
            {'type':'number','maximum':0}                            | -99.99999999999        | 0.00000000000001
            {'type':'object'}                                        | {'a': 17420593861140285730} | {'a': 01}
            {'properties':{'a':{},'b':{}}}                           | {'b': 1, 'a': 2}       | {'b': 1, 'b': 2}
            {'properties':{'a':{},'b':{},'c':{}},'required':['b','c']} | {'b': 1, 'c': 2, 'a': 3} | {'c': 1, 'b': 2}
            {'type':['boolean','null']}                              | null                   | 1
            {'type':'string','enum':['a',null]}                      | 'a'                    | null
            {'const':{'a':1},'title':'A','x-order':1}                | {'a':1}                | {}
            {'anyOf':[{'type':'integer'},{'type':'null'}],'default':null} | null              | 1.5
            {'items':{'type':'integer'},'minItems':1,'maxItems':2}   | [1, 2]                 | [1, 2, 3]
            {'items':{'type':'integer'},'minItems':1}                | [1, 2, 3]              | []
            {'prefixItems':[{'const':1},{'type':'null'}],'minItems':2} | [1, null]            | [1]
            {'type':'object','additionalProperties':{'type':'null'}} | {'a': null, 'b': null} | {'a': 1}
            {'type':'object'}                                        | {'a': [{}, [1], 'x']}  | []
            {'type':'object','required':['a']}                       | {'a': 1}               | {}
            {'properties':{'a':{'type':'null'},'b':{},'c':true},'required':['b']} | {'b': 1, 'c': 2} | {'a': null}
            {'properties':{'a':{'type':'null'},'b':{}}}              | {'b': 1}               | {, 'b': 1}
            {'properties':{'a':{'enum':[1]},'b':{'type':'boolean'}}} | {'a': 1, 'b': true}    | {'b': true}
            {'$defs':{'a/b c':{'enum':['ü']}},'items':{'$ref':'#/$defs/a~1b%20c','description':'d'}} | ['ü', 'ü'] | ['u']
            {'definitions':{'A':{'const':1}},'allOf':[{'$ref':'#/definitions/A'}]} | 1         | 2
            {'discriminator':{},'oneOf':[{'const':1},{'const':10}]}  | 10                     | 100
            """)
    void llama09AllowsOnlyValidTexts(String schema, String valid, String invalid) throws IOException {
        Automaton automaton = automaton(schema);
        assertThat(accepts(automaton, valid.replace('\'', '"'))).isTrue();
        assertThat(accepts(automaton, invalid.replace('\'', '"'))).isFalse();
    }

    @Test
    void randomTextsAreValidJsonOfTheirSchema() throws IOException {
        Automaton automaton = automaton("""
                {'required':['s','at','day','id','n','any'],'properties':{
                  's':{'type':'string','minLength':2,'maxLength':5},'at':{'format':'date-time'},'day':{'format':'date'},
                  'id':{'format':'uuid'},'n':{'exclusiveMinimum':-2.5,'maximum':1e-3},'any':{},'maybe':{'type':'integer'}}}
                """);
        var random = new Random(SEED);
        int withOptional = 0;
        for (int i = 0; i < 100; i++) {
            JsonNode value = sample(automaton, random);
            String text = value.get("s").textValue();
            assertThat(text.codePoints().toArray())
                    .as("seed %d: %s", SEED, value)
                    .hasSizeBetween(2, 5);
            assertThat(UTF_8.newEncoder().canEncode(text)).isTrue();
            assertThat(OffsetDateTime.parse(value.get("at").textValue()).getYear())
                    .isPositive();
            assertThat(LocalDate.parse(value.get("day").textValue()).getYear()).isPositive();
            assertThat(UUID.fromString(value.get("id").textValue()).toString())
                    .isEqualToIgnoringCase(value.get("id").textValue());
            assertThat(value.get("n").doubleValue()).isGreaterThan(-2.5).isLessThanOrEqualTo(1e-3);
            withOptional += value.has("maybe") ? 1 : 0;
        }
        assertThat(withOptional).isPositive();
    }

    @Test
    void boundsAllowExactlyTheNumbersBetweenThem() throws IOException {
        var random = new Random(SEED);
        for (int i = 0; i < 60; i++) {
            int scale = i % 2;
            BigDecimal low = BigDecimal.valueOf(random.nextInt(2_400) - 1_200, 1);
            BigDecimal high = low.add(BigDecimal.valueOf(20 + random.nextInt(1_200), 1));
            boolean open = random.nextBoolean();
            String schema = "{'type':'" + (scale == 0 ? "integer" : "number") + "','"
                    + (open ? "exclusiveMinimum" : "minimum") + "':" + low + ",'"
                    + (open ? "exclusiveMaximum" : "maximum") + "':" + high + "}";
            Automaton automaton = automaton(schema);
            List<BigDecimal> wrong = IntStream.rangeClosed(-2_500, 2_500)
                    .mapToObj(units -> BigDecimal.valueOf(units, scale))
                    .filter(value -> {
                        int margin = Math.min(value.compareTo(low), high.compareTo(value));
                        boolean within = open ? margin > 0 : margin >= 0;
                        return within != accepts(automaton, value.toPlainString())
                                || within
                                        != accepts(
                                                automaton,
                                                value.stripTrailingZeros().toPlainString());
                    })
                    .toList();
            assertThat(wrong).as("seed %d: %s", SEED, schema).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'properties':{'a':{'type':'string','pattern':1}}}     | 'pattern' at #/properties/a must be a string
            {'type':'string','format':'email'}                     | 'format' at #
            {'type':'array','uniqueItems':true}                    | 'uniqueItems'
            {'type':'text'}                                        | 'type'
            {'items':{'$ref':'#'}}                                 | '$ref' at #/items is recursive
            {'$ref':'#/$defs/A','$defs':{'A':{'items':{'$ref':'#/$defs/A'}}}} | '$ref' at #/$defs/A/items is recursive
            {'$ref':'other.json'}                                  | '$ref' at # must be local
            {'$ref':'#/$defs/absent'}                              | nothing is there
            {'$ref':'#/%'}                                         | '$ref'
            {'$ref':'#/$defs/A','minimum':1,'$defs':{'A':{}}}      | 'minimum' at # is not supported beside '$ref'
            {'allOf':[{},{}]}                                      | 'allOf'
            {'oneOf':[{},{}]}                                      | 'oneOf'
            {'enum':[]}                                            | 'enum'
            {'type':'integer','enum':['a']}                        | 'enum'
            {'type':'integer','minimum':1.2,'maximum':1.8}         | 'minimum' at # leaves no number
            {'minimum':1e999}                                      | 'minimum' at # leaves no number
            {'exclusiveMinimum':true}                              | 'exclusiveMinimum' at # must be a number
            {'minItems':2,'maxItems':1}                            | 'minItems'
            {'maxLength':-1}                                       | 'maxLength'
            {'items':false}                                        | 'items'
            {'properties':[]}                                      | 'properties'
            {'required':['a'],'additionalProperties':false}        | 'required'
            """)
    void llama09RefusesWithTheKeyword(String schema, String message) {
        assertThatThrownBy(() -> automaton(schema))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(message);
    }

    private static String joined(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(","));
    }

    /** Each definition is {@code level} with NEXT as a reference to the next one. */
    private static String chain(int levels, String level, String last) {
        return "{'$ref':'#/$defs/0','$defs':{"
                + joined(levels, i -> "'" + i + "':" + level.replace("NEXT", "{'$ref':'#/$defs/" + (i + 1) + "'}"))
                + ",'" + levels + "':" + last + "}}";
    }

    @Test
    void schemasPastTheLimitsAreRefusedBeforeTheyAreExpanded() {
        String doubling = "{'properties':{'a':NEXT,'b':NEXT}}";
        assertThatThrownBy(() -> automaton(chain(30, doubling, "{}")))
                .hasMessageContainingAll("10000 subschemas", "'$ref'");
        assertThatThrownBy(() -> automaton(chain(8, doubling, "{'const':'" + "a".repeat(10_000) + "'}")))
                .hasMessageContainingAll("'const'", "1000000 characters");
        assertThatThrownBy(() -> automaton(chain(20, "{'anyOf':[{'items':NEXT},{'items':NEXT}]}", "{}")))
                .hasMessageContainingAll("'anyOf'", "256 branches");
        assertThatThrownBy(() -> automaton(chain(5_000, "NEXT", "{}"))).hasMessageContainingAll("'$ref'", "64 levels");
        assertThatThrownBy(() -> automaton("{'properties':{'a':{'enum':[" + joined(10_001, i -> "" + i) + "]}}}"))
                .hasMessageContainingAll("'enum'", "too large");
    }

    @Test
    void aLongCountedStringOutlivesTheStatesThatAreForgotten() throws IOException {
        int length = 30_000;
        Automaton automaton = automaton("{'maxLength':" + length + "}");
        int state = automaton.next(Automaton.START, '"');
        int renumbered = 0;
        for (int i = 0; i < length; i++) {
            int next = automaton.next(state, 'a');
            state = automaton.retain(next);
            renumbered += state == next ? 0 : 1;
        }
        assertThat(renumbered).isPositive();
        assertThat(automaton.next(state, 'a')).isEqualTo(Automaton.REJECTED);
        assertThat(automaton.mustEnd(automaton.next(state, '"'))).isTrue();
    }
}
