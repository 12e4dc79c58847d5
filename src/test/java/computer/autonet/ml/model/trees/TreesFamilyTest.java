package computer.autonet.ml.model.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** TREE-08 */
class TreesFamilyTest {
    private final TreesFamily family = new TreesFamily();
    private final EncodedExamples table = SampleTrees.table(100, 2, 1);
    private final ModelManifest manifest = SampleTrees.manifest(table, SampleTrees.SAMPLED, 3);

    private static ModelFamily.Request request(long rows, int inputs, int outputs) {
        return new ModelFamily.Request(
                Map.of(),
                RandomExamples.of(SampleTrees.schema(inputs, List.of(), outputs), 1, 1),
                rows,
                Optional.empty(),
                0);
    }

    @Test
    void concurrentTrainingsGiveTheTreesOfSeparateOnes() {
        TrainableModel shared = family.open(manifest, Map.of(), 4);
        List<Parameters> together = IntStream.range(0, 32)
                .parallel()
                .mapToObj(seed -> grownInSegments(shared, seed))
                .toList();
        assertThat(together)
                .isEqualTo(IntStream.range(0, 32)
                        .mapToObj(seed -> grownInSegments(SampleTrees.open(manifest), seed))
                        .toList());
    }

    private Parameters grownInSegments(TrainableModel model, int seed) {
        var plan = new TrainingPlan(manifest, seed, 3, 1, 200_000, 1);
        TrainingPoint point = TrainingPoint.start(model.initial(0));
        while (point.step() < plan.steps()) {
            point = model.advance(plan, point, table).end();
        }
        return Parameters.of(point.parameters());
    }

    @ParameterizedTest
    @CsvSource({
        "8, 1, 2",
        "300, 7, 3",
        "20, 4, 30",
        "60, 10000, 2",
        "1000000, 10000, 1",
        "100000000, 20, 2",
        "20000, 16, 26",
        "200000, 50, 256"
    })
    void everyDesignOpensAndItsScheduleFitsAVector(long rows, int inputs, int outputs) {
        ModelFamily.Request request = request(rows, inputs, outputs);
        List<ModelManifest> designs = Stream.concat(
                        Stream.of(family.design(request)), family.variants(request).stream())
                .map(ModelFamily.Design::manifest)
                .toList();
        assertThat(designs).doesNotHaveDuplicates().allSatisfy(design -> {
            assertThat(SampleTrees.open(design).tensors().stream()
                            .mapToInt(TrainableModel.TensorShape::size)
                            .sum())
                    .isEqualTo(design.parameterCount());
            for (int solvers : new int[] {1, 3, 64}) {
                ModelFamily.Hyperparameters schedule = family.defaults(design, rows, solvers);
                assertThat(solvers * schedule.rounds() * schedule.steps())
                        .isBetween(1, TreesFamily.maxCapacity(design));
            }
        });
    }

    @ParameterizedTest
    @CsvSource({
        "1000, 5, 257, at most 256 classes",
        "1000, 10001, 2, at most 10000 inputs",
        "1000000, 5, 200, too many for trees"
    })
    void aTableBeyondTheLimitsIsRefusedWithARemedy(long rows, int inputs, int outputs, String problem) {
        assertThatThrownBy(() -> family.design(request(rows, inputs, outputs)))
                .hasMessageContainingAll("RECIPE_INVALID", problem, "--model mlp");
    }

    @ParameterizedTest
    @CsvSource({
        "leaves, 13, 0, parameter count",
        "bins, 257, 0, setting bins",
        "depth, 3, 0, unknown",
        "leaves, 12, 1, cost"
    })
    void anInconsistentManifestIsRefused(String name, String value, int extraCost, String problem) {
        var settings = new TreeMap<>(manifest.settings());
        settings.put(name, value);
        var changed = new ModelManifest(
                TreesFamily.NAME,
                manifest.schema(),
                settings,
                Map.of(),
                Map.of(),
                manifest.parameterCount(),
                manifest.costPerExample() + extraCost);
        assertThatThrownBy(() -> SampleTrees.open(changed)).hasMessageContainingAll("RECIPE_INVALID", problem);
    }

    @ParameterizedTest
    @CsvSource({"6, 0, cycle", "4, 8, input index", "2, 8, does not match the manifest"})
    void malformedTreesAreNeitherRunNorTrained(int index, float value, String problem) {
        float[] trees = SampleTrees.train(manifest, table, 1, 100_000);
        trees[index] = value;
        TrainableModel model = SampleTrees.open(manifest);
        assertThatThrownBy(() -> model.predict(trees, table)).hasMessageContainingAll("PARAMETERS_MISMATCH", problem);
        assertThatThrownBy(() -> model.evaluate(trees, table)).hasMessageContaining(problem);
        assertThatThrownBy(
                        () -> model.advance(new TrainingPlan(manifest, 1, 1, 1, 1), TrainingPoint.start(trees), table))
                .hasMessageContaining(problem);
    }

    @Test
    void classesOfFewRowsAreFittedWithinTheDefaultSchedule() {
        var builder = EncodedExamples.builder(SampleTrees.schema(1, List.of(), 7));
        for (int row = 0; row < 56; row++) {
            builder.addFeatures(new float[] {1 + row % 7}, new int[0], row % 7);
        }
        EncodedExamples tiny = builder.build();
        ModelManifest design = family.design(RandomExamples.request(tiny, 0)).manifest();
        ModelFamily.Hyperparameters schedule = family.defaults(design, tiny.count(), 1);
        float[] trees =
                SampleTrees.train(design, tiny, schedule.rounds() * schedule.steps(), schedule.learningRateMicros());
        assertThat(Arrays.stream(SampleTrees.open(design).evaluate(trees, tiny).losses()))
                .allMatch(loss -> loss < 0.001);
    }

    @Test
    void aResizedModelKeepsItsPredictionsAndCannotLoseTrees() {
        float[] trees = SampleTrees.train(manifest, table, 2, 100_000);
        var model = new SavedModel(manifest, Map.of(), Map.of(), Parameters.of(trees));
        SavedModel larger = TreesFamily.withCapacity(model, 10);
        assertThat(TreesFamily.shape(larger.manifest()).capacity()).isEqualTo(10);
        assertThat(larger.open(1).predict(larger.parameters().toArray(), table))
                .isDeepEqualTo(model.open(1).predict(trees, table));
        assertThatThrownBy(() -> TreesFamily.withCapacity(model, 1)).hasMessageContaining("2 to 10000 boosting steps");
    }
}
