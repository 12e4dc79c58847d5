package computer.autonet.ml.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** LLAMA-21. In requests, single quotes stand for double quotes. */
class ExtendedRequestsTest {
    private static final String REST = "'reasoning':'none','tags':false}}";
    private static final List<Bytes> REQUESTS = Stream.of(
                    "{'prompt':'Hi','max_tokens':5}",
                    "{'tokens':[1,2,3],'max_tokens':5,'temperature':1,'seed':3,'top_k':9,'min_p':0.1}",
                    "{'prompt':'Hi','max_tokens':5,'frequency_penalty':1,'presence_penalty':1,'repetition_penalty':2,'logit_bias':{'65':3}}",
                    "{'prompt':'Hello','score':true,'logprobs':1}",
                    "{'prompt':'Hi','max_tokens':9,'grammar':{'content':{'choices':['yes','no']}," + REST,
                    "{'prompt':'Hi','max_tokens':9,'logprobs':1,'grammar':{'content':{'object':{}},'reasoning':'opened','tags':false}}",
                    schema("{'properties':{'a':{'enum':[2e23,1e23]},'b':{'type':'boolean'}}}"),
                    schema("{'properties':{'b':{'type':'boolean'},'a':{'enum':[2e23,1e23]}}}"),
                    "{'prompt':'Hi','max_tokens':70,'grammar':{'calls':{'format':'hermes','required':true,'parallel':false,"
                            + "'tools':[{'name':'f','strict':true,'parameters':{}}]}," + REST)
            .map(ExtendedRequestsTest::json)
            .toList();

    private static MarketFunction.Model description;
    private static MarketModel plain;
    private static MarketModel extended;

    @BeforeAll
    static void open(@TempDir Path folder) throws IOException {
        LocalFunction base = BaseFunctions.of(TinyLlama.write(folder).toString(), line -> {});
        var model = (MarketFunction.Model) base.function();
        description = (MarketFunction.Model)
                MarketFunction.parse(new MarketFunction.Model(GenerationJson.extended(model.manifest())).toBytes());
        plain = ModelLoader.cpu(1).sold(model.manifest(), model.parameters(base.blobs()), base.blobs());
        extended = ModelLoader.cpu(1).sold(description.manifest(), model.parameters(base.blobs()), base.blobs());
    }

    @AfterAll
    static void close() {
        plain.close();
        extended.close();
    }

    private static Bytes json(String text) {
        return PieceRows.text(text.replace('\'', '"'));
    }

    private static String schema(String schema) {
        return "{'prompt':'Hi','max_tokens':40,'grammar':{'content':{'schema':" + schema + "}," + REST;
    }

    private static List<Pieces.Row> ask(MarketModel model, List<Bytes> rows) {
        return Pieces.results(
                        model.answer(Pieces.request(rows), 100_000, () -> false).bytes(), rows.size())
                .orElseThrow();
    }

    @Test
    void llama21ItIsAnotherFunctionWhichRelease05CannotParse() {
        assertThat((char) description.toBytes()[4]).isNotIn('M', 'T', 'P', 'L');
        List<Pieces.Row> rows = ask(plain, REQUESTS);
        assertThat(rows.get(0)).isEqualTo(ask(extended, REQUESTS).get(0));
        assertThat(rows.subList(1, rows.size())).containsOnly(Pieces.Row.error("INPUT_INVALID"));
    }

    @Test
    void llama21APieceHasTheFixedAnswersOfItsRowsAlone() {
        List<MarketModel.Output> alone = REQUESTS.stream()
                .map(row -> extended.answer(row, 200, () -> false))
                .toList();
        MarketModel.Output piece = extended.forBuyer("a").answer(Pieces.request(REQUESTS), 1_000, () -> false);

        assertThat(piece.bytes())
                .isEqualTo(Pieces.answer(alone.stream()
                        .map(output -> Pieces.Row.of(output.bytes()))
                        .toList()));
        assertThat(piece.units())
                .isEqualTo(alone.stream().mapToInt(MarketModel.Output::units).sum());
        List<String> texts = alone.stream()
                .map(output -> MarketJson.read(output.bytes()).get("text").asText())
                .toList();
        assertThat(texts.get(4)).isIn("yes", "no");
        assertThat(texts.get(6)).matches("\\{\"a\": [12].0E23, \"b\": (true|false)}");
        assertThat(texts.get(7)).startsWith("{\"b\"");
        assertThat(texts.get(8)).contains("{\"name\": \"f\", \"arguments\": {}}");
        assertThat(Hash.digest(piece.bytes().toArray()).toHex())
                .isEqualTo("ef6954cb611710a25902d55d10e5a10e8308083cf948ff07fc18281c2baced76");
    }

    @Test
    void llama23AChoiceReservesAndPaysForTheTokensThatItsSearchReads() {
        MarketModel.Output output = extended.answer(REQUESTS.get(4), 2 + 14, () -> false);
        JsonNode answer = MarketJson.read(output.bytes());

        assertThat(answer.get("search_tokens").asInt())
                .isBetween(answer.get("completion_tokens").asInt(), 5)
                .isEqualTo(output.units() - 2);
        assertThat(answer.get("probability").asDouble()).isStrictlyBetween(0.0, 1.0);
        assertThatThrownBy(() -> extended.answer(REQUESTS.get(4), 2 + 13, () -> false))
                .hasMessageContaining("needs up to 16 units");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "7}",
                "{}}",
                "{'more':1," + REST,
                "{'content':{'choices':[]}," + REST,
                "{'content':{'choices':['a',1]}," + REST,
                "{'content':{'schema':{'$ref':'#'}}," + REST,
                "{'content':{'schema':{'pattern':'a[ab]{40}$'}}," + REST,
                "{'calls':{'format':'hermes','required':true,'parallel':true,'tools':[]}," + REST,
                "{'calls':{'format':'llama','required':true,'parallel':true,'tools':[{'name':'f'}]}," + REST
            })
    void llama21AMalformedGrammarIsItsRowsErrorAndCostsAUnit(String grammar) {
        Bytes row = json("{'prompt':'Hi','grammar':" + grammar);
        MarketModel.Output output = extended.answer(Pieces.request(List.of(row)), 200, () -> false);

        assertThat(output)
                .isEqualTo(new MarketModel.Output(Pieces.answer(List.of(Pieces.Row.error("INPUT_INVALID"))), 1));
        assertThatThrownBy(() -> extended.answer(row, 200, () -> false)).hasMessageStartingWith("INPUT_INVALID");
    }

    @Test
    void llama21ACostlyGrammarEndsItsOwnRowAtAFixedToken() {
        // All branches stay possible, each has 83 ways to go on, and counting their length makes every state new.
        String pairs = IntStream.rangeClosed('(', '~')
                .filter(letter -> "\\[]^".indexOf(letter) < 0)
                .mapToObj(letter -> "[" + (char) letter + "]{2}")
                .collect(Collectors.joining("|"));
        String branch = "{'minItems':1,'items':{'maxLength':999,'pattern':'^(" + pairs + ")*$'}}";
        Bytes costly = json(schema("{'anyOf':[" + String.join(",", Collections.nCopies(250, branch)) + "]}")
                .replace("'max_tokens':40", "'max_tokens':200,'logit_bias':{'34':-100}"));
        List<Pieces.Row> rows = ask(extended, List.of(costly, REQUESTS.get(4)));

        JsonNode answer = MarketJson.read(rows.get(0).bytes());
        assertThat(answer.get("finish").asText()).isEqualTo("grammar_limit");
        assertThat(answer.get("completion_tokens").asInt()).isEqualTo(24);
        assertThat(rows.get(1).text()).contains("\"finish\":\"stop\"");
    }
}
