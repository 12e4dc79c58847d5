package computer.autonet.ml.model.llama;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.PythonPeer;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** LLAMA-20 */
class DpoModelTest {
    private static final String PAIRS = """
            {"prompt": "1+1=", "chosen": "2", "rejected": "eleven"}
            {"prompt": "The sky", "chosen": " is blue today.", "rejected": " is green."}
            {"prompt": "Hi", "chosen": "!", "rejected": "! Go away."}
            """;

    @TempDir
    Path folder;

    private EncodedExamples pairs;
    private SavedModel initial;

    @BeforeEach
    void read() throws IOException {
        Path base = TinyLlama.write(folder.resolve("base"));
        Path config = base.resolve("tokenizer_config.json");
        Files.writeString(config, Files.readString(config).replace("chat_template", "unused"));
        try (var importer = new DataImporter(
                new ReadOptions(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(32)),
                note -> {})) {
            DataAnalysis data = importer.analyzeCorpus(
                    Files.writeString(folder.resolve("pairs.jsonl"), PAIRS),
                    () -> PretrainedDecoder.fetch(base.toString(), note -> {}));
            pairs = importer.whole(data);
            var design = new DpoFamily()
                    .design(new ModelFamily.Request(Map.of(), pairs, pairs.count(), Optional.of(base), 2));
            float[] start =
                    new DpoFamily().outline(design.manifest(), design.frozen()).initial(1);
            initial = new SavedModel(design.manifest(), design.frozen(), data.files(), Parameters.of(start))
                    .withPlainManifest();
        }
    }

    private float[] random(long seed) {
        return FloatMatrix.uniform(1, initial.manifest().parameterCount(), 0.3, new SplittableRandom(seed))
                .values();
    }

    private SavedModel tuned(long seed) {
        return DpoFamily.withoutPreferences(new SavedModel(
                initial.manifest(), initial.frozen(), initial.preprocessing(), Parameters.of(random(seed))));
    }

    @Test
    void theStartingModelIsTheReferenceAndTrainingRanksThePairs() {
        for (SavedModel start : List.of(initial, DpoFamily.continuing(tuned(1), pairs))) {
            TrainableModel model = start.open(1);
            Trainer.Measured before = model.evaluate(start.parameters().toArray(), pairs);
            assertThat(before.losses()).containsOnly(StrictMath.log(2));
            assertThat(before.metric()).isEqualTo(0.5);

            var plan = new TrainingPlan(start.manifest(), 1, 4, 3, 10_000, 4);
            TrainingPoint end = model.advance(
                            plan, TrainingPoint.start(start.parameters().toArray()), pairs)
                    .end();
            Trainer.Measured after = model.evaluate(end.parameters(), pairs);
            assertThat(after.loss()).isLessThan(before.loss());
            assertThat(after.metric()).isEqualTo(1);
        }
    }

    @Test
    void aCheckerWithOnlyTheBlobsReplaysALaterSegment() {
        SavedModel start = DpoFamily.withBeta(DpoFamily.continuing(tuned(1), pairs), 0.5f);
        var plan = new TrainingPlan(start.manifest(), 1, 4, 2, 10_000, 2);
        TrainableModel solver = start.open(1);
        TrainingPoint middle =
                solver.advance(plan, TrainingPoint.start(random(2)), pairs).end();

        DispatchingTrainer checker = DispatchingTrainer.withThreads(2);
        try {
            TrainingPoint replayed = checker.withBlobs(start.frozenSource())
                    .advance(plan, middle, pairs)
                    .toCompletableFuture()
                    .join();
            assertThat(replayed.parameters())
                    .isEqualTo(solver.advance(plan, middle, pairs).end().parameters())
                    .isNotEqualTo(middle.parameters());
        } finally {
            checker.shutDown();
        }
    }

    /** Records of earlier releases bind these bytes of config.json. */
    @Test
    void theSavedModelHasTheEmptyTargetOfEveryLanguageModel() throws IOException {
        ModelFolder.write(folder.resolve("saved"), DpoFamily.continuing(tuned(1), pairs), LocalModels.CARD);
        assertThat(folder.resolve("saved/config.json"))
                .content()
                .contains("\"target\" : { }")
                .doesNotContain("dpo_beta");
    }

    @Test
    void anAdapterThatOverflowsWinsNoPair() {
        float[] huge = new float[initial.manifest().parameterCount()];
        Arrays.fill(huge, 1e30f);
        assertThat(initial.open(1).evaluate(huge, pairs).losses()).containsOnly(64);
    }

    @Test
    void aPairWithASideOfOneTokenOrBeyondTheWindowIsRefused() {
        for (int length : new int[] {4, 64}) {
            assertThatThrownBy(() -> EncodedExamples.builder(pairs.schema())
                            .addTokens(new int[length], 1)
                            .build())
                    .hasMessageStartingWith("EXAMPLES_MALFORMED");
        }
    }

    @Test
    @Tag("models")
    void lossAccuracyAndGradientsEqualTrls() throws Exception {
        ModelFolder.write(folder.resolve("reference"), tuned(1), LocalModels.CARD);
        ModelFolder.write(folder.resolve("policy"), tuned(2), LocalModels.CARD);
        Iterator<JsonNode> results = JSON.readTree(
                        PythonPeer.run(Path.of("src/test/python/dpo_reference.py"), folder.toString()))
                .iterator();

        for (SavedModel start : List.of(initial, DpoFamily.withBeta(DpoFamily.continuing(tuned(1), pairs), 0.5f))) {
            JsonNode trl = results.next();
            var model = (DpoModel) start.open(1);
            float[] gradient = new float[start.manifest().parameterCount()];
            double loss = model.addGradient(random(2), pairs, new int[] {0, 1, 2}, gradient);

            assertThat(loss)
                    .isCloseTo(trl.required("loss").asDouble(), within(1e-5))
                    .isNotCloseTo(Math.log(2), within(1e-3));
            assertThat(model.evaluate(random(2), pairs).metric())
                    .isCloseTo(trl.required("accuracy").asDouble(), within(1e-6));
            for (ParameterLayout.Slot slot : model.language().layout().slots()) {
                JsonNode expected = trl.required("gradients").required(slot.name());
                float largest = (float) expected.valueStream()
                        .mapToDouble(value -> Math.abs(value.asDouble()))
                        .max()
                        .orElseThrow();
                assertThat(largest).isPositive();
                assertThat(slot.read(gradient).values())
                        .as(slot.name())
                        .containsExactly(JSON.treeToValue(expected, float[].class), within(1e-4f * largest));
            }
        }
    }
}
