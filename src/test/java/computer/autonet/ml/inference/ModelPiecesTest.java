package computer.autonet.ml.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.ml.model.FeatureSource;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.ml.model.bert.SentenceEncoder;
import computer.autonet.ml.model.vision.TinyBackbone;
import computer.autonet.ml.model.vision.VisionFamily;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.port.market.AnswerUnits;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Descriptions and pieces, with a tiny model of every kind. */
class ModelPiecesTest {
    private static final Pieces.Row INVALID = Pieces.Row.error("INPUT_INVALID");

    @TempDir
    Path folder;

    /** Opens it from its description, as a provider does. */
    private static MarketModel open(LocalFunction local) {
        var model = (MarketFunction.Model) MarketFunction.parse(local.function().toBytes());
        model.blobs()
                .forEach(blob -> assertThat(BlobRef.of(
                                local.blobs().read(blob).toCompletableFuture().join()))
                        .isEqualTo(blob));
        return ModelLoader.cpu(1).sold(model.manifest(), model.parameters(local.blobs()), local.blobs());
    }

    private static List<Pieces.Row> ask(MarketModel model, List<Bytes> rows) {
        return Pieces.results(
                        model.answer(Pieces.request(rows), 100_000, () -> false).bytes(), rows.size())
                .orElseThrow();
    }

    private static Bytes json(String text) {
        return PieceRows.text(text.replace('\'', '"'));
    }

    private SavedModel textModel(String rows) throws IOException {
        return LocalModels.textAndColumns(
                Files.writeString(folder.resolve("t.csv"), "text,x,kind,y\n" + rows.repeat(20)),
                LocalModels.tinyEncoder(folder.resolve("bert")));
    }

    @Test
    void func01ADescriptionDependsOnlyOnTheFilesAndHasOneForm() throws IOException {
        var base = (MarketFunction.Model)
                BaseFunctions.of(ByteLevelBert.write(folder.resolve("a"), 1).toString(), line -> {})
                        .function();
        assertThat(BaseFunctions.of(ByteLevelBert.write(folder.resolve("b"), 1).toString(), line -> {})
                        .function()
                        .id())
                .isEqualTo(base.id());
        assertThat(BaseFunctions.of(ByteLevelBert.write(folder.resolve("c"), 2).toString(), line -> {})
                        .function()
                        .id())
                .isNotEqualTo(base.id());

        for (MarketFunction function : List.of(
                base,
                new MarketFunction.Model(base.manifest(), Optional.of(base.id())),
                new MarketFunction.RowProgram(BlobRef.of(new byte[1]), BlobRef.of(new byte[0]), 1_000_000),
                new MarketFunction.LogResolution())) {
            byte[] bytes = function.toBytes();
            assertThat(MarketFunction.parse(bytes)).isEqualTo(function);
            for (int length : new int[] {0, 4, bytes.length - 1, bytes.length + 1}) {
                assertThatThrownBy(() -> MarketFunction.parse(Arrays.copyOf(bytes, length)))
                        .hasMessageStartingWith("MODEL_UNSUPPORTED");
            }
        }
    }

    @Test
    void func02APieceHasFixedBytesAndAMalformedOneIsRefused() {
        assertThat(Pieces.request(List.of(json("a"), Bytes.EMPTY)).toHex())
                .isEqualTo("fe504331" + "0000000161" + "00000000");
        Bytes answer = Pieces.answer(List.of(new Pieces.Row("E", json("a"))));
        assertThat(answer.toHex()).isEqualTo("fe504331" + "0000000145" + "0000000161");
        assertThat(Pieces.results(answer, 2)).isEmpty();
        assertThat(Pieces.results(Pieces.answer(List.of(Pieces.Row.error("no code"))), 1))
                .isEmpty();
        for (String rest : List.of("", "00", "7fffffff", "ffffffff", "0000000000", "0000000000000000")) {
            assertThatThrownBy(() -> Pieces.rows(Bytes.ofHex("fe504331" + rest), 1))
                    .hasMessageStartingWith("INPUT_INVALID");
        }
    }

    @Test
    void func03MorePromptsThanABatchGiveTheBytesAndUnitsOfSingleRequests() throws IOException {
        try (MarketModel model = open(BaseFunctions.of(TinyLlama.write(folder).toString(), line -> {}))) {
            List<Bytes> rows = new ArrayList<>(List.of(
                    json("["),
                    json("{'prompt':''}"),
                    json("{'prompt':'a','temperature':9}"),
                    json("{'prompt':'" + "a".repeat(300) + "'}")));
            List<Pieces.Row> expected = new ArrayList<>();
            List.of("INPUT_INVALID", "PROMPT_INVALID", "SETTINGS_INVALID", "CONTEXT_EXCEEDED")
                    .forEach(code -> expected.add(Pieces.Row.error(code)));
            int units = rows.size();
            for (int i = 0; i < 70; i++) {
                Bytes row = json("{'prompt':'a" + i + "','temperature':1,'logprobs':1,'seed':" + i + ",'max_tokens':"
                        + (1 + i % 4) + "}");
                MarketModel.Output alone = model.answer(row, 100, () -> false);
                rows.add(2, row);
                expected.add(2, Pieces.Row.of(alone.bytes()));
                units += alone.units();
            }
            assertThat(AnswerUnits.count(expected)).as("MARKET-36").isEqualTo(units);
            Bytes piece = Pieces.request(rows);
            var polls = new AtomicInteger();

            assertThatThrownBy(() -> model.answer(piece, 100, () -> false)).hasMessageContaining("pays for 100");
            assertThatThrownBy(() -> model.answer(piece, 1_000, () -> polls.incrementAndGet() > 1))
                    .isInstanceOf(CancellationException.class);
            assertThat(model.forBuyer("tab").answer(piece, 1_000, () -> polls.incrementAndGet() < 0))
                    .isEqualTo(new MarketModel.Output(Pieces.answer(expected), units));
            assertThat(polls).as("one for each pass of the model").hasValueLessThan(20);
        }
    }

    @Test
    void func03ABaseEmbedsAsItsFolderDoes() throws IOException {
        Path bert = LocalModels.tinyEncoder(folder);
        float[] expected = SentenceEncoder.pretrained(bert, Quantization.NONE, Backend.cpu(1), 1)
                .embed(List.of(new int[] {1, 3, 4, 2}), () -> {})
                .get(0);
        try (MarketModel model = open(BaseFunctions.of(bert.toString(), line -> {}))) {
            List<Pieces.Row> results =
                    ask(model, List.of(json("bad ".repeat(99)), Bytes.ofHex("c3"), json("good bad")));

            assertThat(PieceRows.embedding(results.get(0).bytes()).orElseThrow().tokens())
                    .isEqualTo(8);
            assertThat(ask(model, List.of(Bytes.EMPTY, json(" "), json("a\0b"), json("😀"))))
                    .noneMatch(Pieces.Row::failed);
            assertThat(results).endsWith(INVALID, Pieces.Row.of(new PieceRows.Embedding(4, expected).toBytes()));
            assertThat(MarketJson.toFloat(
                            MarketJson.read(model.answer(json("{'texts':['good bad'],'embed':true}"), 1, () -> false)
                                            .bytes())
                                    .at("/predictions/0/embedding/0")))
                    .isEqualTo(expected[0]);
        }
    }

    @Test
    void func03SamplesGiveWhatTheModelPredicts() throws IOException {
        for (SavedModel saved : List.of(
                textModel("good,1.5,a,up\nbad,2.5,b,down\n"), LocalModels.trees(folder.resolve("t.csv"), "y"))) {
            EncodedExamples examples = RandomExamples.of(saved.manifest().schema(), 70, 1);
            try (MarketModel model = ModelLoader.cpu(1).sold(saved)) {
                assertThat(ask(
                                model,
                                IntStream.range(0, 70)
                                        .mapToObj(i -> PieceRows.sample(examples, i))
                                        .toList()))
                        .map(row -> PieceRows.floats(row.bytes()).orElseThrow())
                        .containsExactly(
                                saved.open(1).predict(saved.parameters().toArray(), examples));
                assertThat(ask(
                                model,
                                List.of(
                                        Bytes.ofHex("ff"),
                                        Bytes.join(PieceRows.sample(examples, 0), Bytes.ofHex("7fffffff")))))
                        .containsOnly(INVALID);
            }
        }
    }

    @Test
    void func06SuppliedFeaturesReplaceTheEncoderBitForBit() throws IOException {
        var images = RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Pixels(3, 16, 16), new ExampleSchema.Classes(3)), 4, 1);
        var vision = new VisionFamily()
                .design(new ModelFamily.Request(
                        Map.of(), images, 4, Optional.of(TinyBackbone.write(folder.resolve("vit"))), 0));
        float[] head = FloatMatrix.uniform(1, vision.manifest().parameterCount(), 1, new SplittableRandom(1))
                .values();
        for (SavedModel saved : List.of(
                textModel("good,1.5,a,up\nbad,2.5,b,down\n"),
                new SavedModel(vision.manifest(), vision.frozen(), Map.of(), Parameters.of(head)))) {
            EncodedExamples examples = RandomExamples.of(saved.manifest().schema(), 9, 2);
            BaseFunctions.Encoder encoder = BaseFunctions.frozenEncoder(saved).orElseThrow();
            float[][] local = predict(saved, examples, FeatureSource.NONE);
            try (MarketModel provider = open(encoder.local())) {
                assertThat(predict(
                                saved,
                                examples,
                                (set, i) -> i == 4
                                        ? Optional.empty()
                                        : Optional.of(PieceRows.floats(
                                                        ask(provider, List.of(PieceRows.features(set, i)))
                                                                .get(0)
                                                                .bytes())
                                                .orElseThrow())))
                        .isDeepEqualTo(local);
            }
            assertThat(predict(saved, examples, (set, i) -> Optional.of(new float[encoder.width()]))[0])
                    .isNotEqualTo(local[0]);
        }
    }

    private static float[][] predict(SavedModel saved, EncodedExamples examples, FeatureSource source) {
        TrainableModel model = saved.open(1);
        source.supply(model);
        return model.predict(saved.parameters().toArray(), examples);
    }

    @Test
    void func06NeitherTheFunctionNorARowRevealsLabelsOrOtherColumns() throws IOException {
        assertThat(BaseFunctions.frozenEncoder(textModel("good,1.5,a,up\nbad,2.5,b,down\n"))
                        .orElseThrow()
                        .local()
                        .function())
                .isEqualTo(BaseFunctions.frozenEncoder(textModel("good bad,7,a,x\nbad,8,c,y\nbad bad,9,d,z\n"))
                        .orElseThrow()
                        .local()
                        .function());
        var input = new ExampleSchema.TextAndFeatures(
                new ExampleSchema.Tokens(5, 8), new ExampleSchema.Features(1, List.of(3)));
        EncodedExamples row = EncodedExamples.builder(new ExampleSchema(input, new ExampleSchema.Classes(2)))
                .addTextAndFeatures(new float[] {7}, new int[] {2, 4}, 1)
                .build();
        assertThat(PieceRows.features(row, 0).toHex()).isEqualTo("fd00000004");
    }
}
