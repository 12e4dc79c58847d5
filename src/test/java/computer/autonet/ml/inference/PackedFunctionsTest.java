package computer.autonet.ml.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** FUNC-08 and LLAMA-22. In requests, single quotes stand for double quotes. */
class PackedFunctionsTest {
    private static final int UNITS = 10_000;

    private static String base;
    private static LocalFunction source;
    private static LocalFunction sold;

    /** Opened from the sold blobs alone. */
    private static MarketModel provider;

    /** Opened from the checkpoint. */
    private static MarketModel buyer;

    @BeforeAll
    static void open(@TempDir Path folder) throws IOException {
        base = TinyLlama.write(folder, 128, 256).toString();
        source = BaseFunctions.of(base, Quantization.INT4, line -> {});
        sold = PackedFunctions.sold(source, 1);
        List<byte[]> uploaded = sold.function().blobs().stream()
                .map(blob -> sold.blobs().read(blob).toCompletableFuture().join())
                .toList();
        provider = open(GenerationJson.extended(manifest(sold)), BlobSource.of(uploaded));
        buyer = open(GenerationJson.extended(manifest(source)), source.blobs());
    }

    @AfterAll
    static void close() {
        provider.close();
        buyer.close();
    }

    private static ModelManifest manifest(LocalFunction local) {
        return ((MarketFunction.Model) local.function()).manifest();
    }

    private static MarketModel open(ModelManifest manifest, BlobSource blobs) {
        return ModelLoader.cpu(1).sold(manifest, new MarketFunction.Model(manifest).parameters(blobs), blobs);
    }

    private static Bytes json(String text) {
        return PieceRows.text(text.replace('\'', '"'));
    }

    static Stream<String> requests() {
        String rest = "'reasoning':'none','tags':false}}";
        return Stream.of(
                "{'prompt':'Hi','max_tokens':12}",
                "{'prompt':'Hi','max_tokens':12,'temperature':1.5,'top_p':0.9,'seed':3,'top_k':99,'min_p':0.01}",
                "{'prompt':'Hi','max_tokens':12,'frequency_penalty':1,'presence_penalty':1,'repetition_penalty':2}",
                "{'prompt':'Hi','max_tokens':30,'temperature':1,'logit_bias':{'65':50,'66':50},'stop':['BBA']}",
                "{'prompt':'Hi','max_tokens':30,'temperature':1,'logit_bias':{'257':4}}",
                "{'prompt':'Hi','max_tokens':6,'temperature':1,'logprobs':2}",
                "{'prompt':'Hi','max_tokens':9,'grammar':{'content':{'choices':['yes','no']}," + rest,
                "{'prompt':'Hi','max_tokens':30,'temperature':1,'grammar':{'content':{'schema':"
                        + "{'properties':{'a':{'type':'boolean'}}}}," + rest);
    }

    @Test
    void func08OnlyThePackedWeightsAreSoldAndEveryBuyerDescribesThemAlike() {
        assertThat(manifest(sold).frozen().values())
                .doesNotContainAnyElementsOf(manifest(source).frozen().values());
        assertThat(BlobRef.totalSize(manifest(sold).frozen()))
                .isEqualTo(sold.function().mappedBytes())
                .isLessThan(BlobRef.totalSize(manifest(source).frozen()) * 2 / 5);
        assertThat(PackedFunctions.sold(BaseFunctions.of(base, Quantization.INT4, line -> {}), 2)
                        .function())
                .isEqualTo(sold.function())
                .isEqualTo(MarketFunction.parse(sold.function().toBytes()));
        assertThat(UnitWork.relative(manifest(sold)))
                .isEqualTo(UnitWork.relative(Quantization.NONE.apply(manifest(source))));
    }

    @Test
    void func08Release05KeepsItsInt8FunctionAndCannotParseTheNewOnes(@TempDir Path folder) throws IOException {
        LocalFunction int8 = BaseFunctions.of(base, Quantization.INT8, line -> {});
        assertThat(PackedFunctions.sold(int8, 1)).isSameAs(int8);
        assertThat((char) int8.function().toBytes()[4]).isEqualTo('M');
        try (MarketModel model = open(manifest(int8), int8.blobs())) {
            assertThat(MarketJson.read(model.answer(json("{'prompt':'Hi','max_tokens':2}"), UNITS, () -> false)
                                    .bytes())
                            .fieldNames())
                    .toIterable()
                    .containsExactly("text", "finish", "prompt_tokens", "completion_tokens");
        }

        assertThat((char) sold.function().toBytes()[4]).isEqualTo('N');
        for (Path encoder :
                List.of(LocalModels.tinyEncoder(folder.resolve("a")), TinyHeads.reranker(folder.resolve("b")))) {
            LocalFunction exact = BaseFunctions.of(encoder.toString(), line -> {});
            LocalFunction rounded =
                    PackedFunctions.sold(BaseFunctions.of(encoder.toString(), Quantization.INT8, line -> {}), 1);
            assertThat((char) rounded.function().toBytes()[4]).isEqualTo('N');
            assertThat(MarketFunction.parse(rounded.function().toBytes()))
                    .isEqualTo(rounded.function())
                    .isNotEqualTo(exact.function());
            assertThat(UnitWork.relative(manifest(rounded))).isEqualTo(UnitWork.relative(manifest(exact)));
        }
    }

    @Test
    void func08ADescriptionWithUnpackedWeightsOrAnUnknownFormIsNoFunction() {
        assertThat(List.of(
                        manifest(source),
                        manifest(sold).withSetting("packed", "2"),
                        Quantization.NONE.apply(manifest(sold))))
                .allSatisfy(manifest -> assertThatThrownBy(
                                () -> MarketFunction.parse(new MarketFunction.Model(manifest).toBytes()))
                        .hasMessageStartingWith("MODEL_UNSUPPORTED"));
    }

    @Test
    void func08WeightsThatDoNotFitTheShapeAreRefused() {
        byte[] tiny = new byte[64];
        String name = manifest(sold).frozen().keySet().iterator().next();
        ModelManifest understated = manifest(sold)
                .withFiles(Map.of(name, BlobRef.of(tiny)), manifest(sold).preprocessing());
        BlobSource blobs =
                blob -> (blob.size() == tiny.length ? BlobSource.of(List.of(tiny)) : sold.blobs()).read(blob);

        assertThatThrownBy(() -> open(understated, blobs)).hasMessageStartingWith("RECIPE_INVALID");
        assertThatThrownBy(() -> open(Quantization.INT8.apply(manifest(sold)), blobs))
                .hasMessageStartingWith("RECIPE_INVALID");
    }

    @ParameterizedTest
    @MethodSource("requests")
    void llama22ATrueReplyIsConfirmedAndAnyChangedTokenIsNot(String request) {
        MarketModel.Output truth = provider.answer(json(request), UNITS, () -> false);
        assertThat(buyer.answer(json(request), UNITS, () -> false)).isEqualTo(truth);
        assertThat(buyer.recompute(json(request), UNITS, truth.bytes(), () -> false))
                .isEqualTo(truth);

        JsonNode reply = MarketJson.read(truth.bytes());
        int count = reply.get("completion_tokens").asInt();
        assertThat(count).isGreaterThan(1);
        List<JsonNode> lies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ObjectNode changed = reply.deepCopy();
            if (changed.get("ids") instanceof ArrayNode ids) {
                ids.set(i, ids.get(i).asInt() ^ 1);
            } else {
                var token = (ObjectNode) changed.get("tokens").get(i);
                token.put("id", token.get("id").asInt() ^ 1);
            }
            lies.add(changed);
        }
        lies.add(reply.<ObjectNode>deepCopy().put("text", reply.get("text").asText() + "!"));
        assertThat(lies)
                .map(MarketJson::write)
                .allSatisfy(lie -> assertThat(buyer.recompute(json(request), UNITS, lie, () -> false)
                                .bytes())
                        .isNotEqualTo(lie));
    }

    @Test
    void llama22TheRightBeginningOfAReplyIsFalse() {
        Bytes beginning = provider.answer(json("{'prompt':'Hi','max_tokens':5}"), UNITS, () -> false)
                .bytes();

        assertThat(buyer.recompute(json("{'prompt':'Hi','max_tokens':9}"), UNITS, beginning, () -> false)
                        .bytes())
                .isNotEqualTo(beginning);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "7",
                "{}",
                "{'ids':[]}",
                "{'ids':[-1]}",
                "{'ids':[999]}",
                "{'ids':['a',{}]}",
                "{'ids':{'a':1}}"
            })
    void llama22AReplyWithoutUsableTokensCostsOneToken(String claimed) {
        Bytes row = json("{'prompt':'Hi','max_tokens':50}");

        assertThat(buyer.recompute(row, UNITS, json(claimed), () -> false).units())
                .isEqualTo(3);
        assertThat(buyer.recompute(Pieces.request(List.of(row)), UNITS, json(claimed), () -> false)
                        .units())
                .isEqualTo(3);
    }

    @Test
    void llama22APieceWithScoresAndErrorsIsConfirmedInFewerSteps() {
        Bytes piece = Pieces.request(Stream.concat(
                        requests(),
                        Stream.of(
                                "{'prompt':'Hello','score':true,'logprobs':1}",
                                "{'prompt':''}",
                                "{'prompt':'Ho','max_tokens':200,'logit_bias':{'257':-99}}"))
                .map(PackedFunctionsTest::json)
                .toList());
        // A model looks for a cancellation before each step.
        var generating = new AtomicInteger();
        var checking = new AtomicInteger();
        MarketModel.Output truth = provider.answer(piece, UNITS, () -> generating.incrementAndGet() < 0);

        assertThat(buyer.recompute(piece, UNITS, truth.bytes(), () -> checking.incrementAndGet() < 0))
                .isEqualTo(truth);
        assertThat(checking.get()).isLessThan(generating.get() / 10);
    }
}
