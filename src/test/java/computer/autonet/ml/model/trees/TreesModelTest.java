package computer.autonet.ml.model.trees;

import static computer.autonet.ml.model.trees.SampleTrees.SAMPLED;
import static computer.autonet.ml.model.trees.SampleTrees.STUMPS;
import static computer.autonet.ml.model.trees.SampleTrees.manifest;
import static computer.autonet.ml.model.trees.SampleTrees.open;
import static computer.autonet.ml.model.trees.SampleTrees.schema;
import static computer.autonet.ml.model.trees.SampleTrees.table;
import static computer.autonet.ml.model.trees.SampleTrees.train;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.model.ClassWeights;
import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TreesModelTest {
    private static EncodedExamples column(int outputs, float[] values, float... targets) {
        var table = EncodedExamples.builder(schema(1, List.of(), outputs));
        for (int row = 0; row < values.length; row++) {
            table.addFeatures(new float[] {values[row]}, new int[0], targets[row]);
        }
        return table.build();
    }

    private static Tree stump(EncodedExamples table) {
        return TreeEnsemble.parse(train(manifest(table, STUMPS, 1), table, 1, 1_000_000))
                .trees()
                .get(0);
    }

    private static double meanLoss(ModelManifest manifest, float[] parameters, EncodedExamples table) {
        return Arrays.stream(open(manifest).evaluate(parameters, table).losses())
                .average()
                .orElseThrow();
    }

    /** TREE-03, one row at a time. */
    private static float walk(Tree tree, EncodedExamples table, int row) {
        int numeric = ((ExampleSchema.Features) table.schema().input()).numeric();
        int node = tree.splits() == 0 ? ~0 : 0;
        while (node >= 0) {
            int input = tree.input(node);
            boolean left = input >= numeric
                    ? table.category(row, input - numeric) == (int) tree.threshold(node)
                    : table.numeric(row, input) == 0
                            ? tree.missingLeft(node)
                            : table.numeric(row, input) <= tree.threshold(node);
            node = left ? tree.left(node) : tree.right(node);
        }
        return tree.value(~node);
    }

    @Test
    void predictionsKeepTheirBitsInLaterBatchesAndFollowChangedParameters() {
        EncodedExamples table = table(300, 3, 1);
        var manifest = SampleTrees.manifest(table, SampleTrees.SAMPLED, 4);
        float[] parameters = SampleTrees.train(manifest, table, 4, 100_000);
        var model = SampleTrees.open(manifest);
        float[][] first = model.predict(parameters, table);
        for (int rows = 0; rows < TreePredictor.ROWS_BEFORE_BITSETS; rows += table.count()) {
            assertThat(model.predict(parameters, table)).isDeepEqualTo(first);
        }

        float[] other = SampleTrees.train(manifest, table, 2, 100_000);
        System.arraycopy(other, 0, parameters, 0, other.length);
        assertThat(model.predict(parameters, table))
                .isDeepEqualTo(SampleTrees.open(manifest).predict(other, table));
    }

    /** The larger tables are scored by bitsets, the last one in two batches. */
    @ParameterizedTest
    @CsvSource({"1100, 12, 1", "8200, 12, 1", "8200, 256, 3"})
    void anyValidTreesScoreAsIfEachRowWalkedThem(int rows, int leaves, int outputs) {
        var random = new SplittableRandom(1);
        float[] thresholds = {-1e4f, -1, -0.25f, -0f, 0, Float.MIN_VALUE, 0.25f, 1, 1.5f, 2, 1e4f};
        List<Tree> trees = new ArrayList<>();
        for (int i = 0; i < 120; i++) {
            var tree = new Tree.Builder(leaves);
            for (int split = 0; split < 17 * i % leaves; split++) {
                tree.split(
                        random.nextInt(split + 1),
                        random.nextInt(7),
                        thresholds[random.nextInt(thresholds.length)],
                        random.nextBoolean());
            }
            trees.add(tree.build(FloatMatrix.uniform(1, leaves, 1, random).values()));
        }
        EncodedExamples table = table(rows, outputs, 1);
        float[][] expected = new float[outputs][rows];
        for (int i = 0; i < trees.size(); i++) {
            for (int row = 0; row < rows; row++) {
                expected[i % outputs][row] += walk(trees.get(i), table, row);
            }
        }
        float[][] scores = new float[outputs][rows];
        TreeScorer.add(trees, table, scores, new ParallelLoop(3));
        assertThat(scores).isDeepEqualTo(expected);
    }

    /** TREE-06 */
    @Test
    void aSplitLiesBetweenTheRowsAndItsLeavesAreTheirMeans() {
        Tree tree = stump(column(1, new float[] {1, 2, 4, 5}, -1, -3, 4, 6));
        assertThat(tree.threshold(0)).isEqualTo(3);
        assertThat(new float[] {tree.value(0), tree.value(1)}).containsExactly(new float[] {-2, 5}, within(0.01f));
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0, 0, 1", "0, 0, 0, 1, 1", "0, 0, 0, 0, 1", "1, 0, 0, 0, 0"})
    void oneSplitSendsMissingValuesToEitherSideOrSetsThemApart(float a, float b, float c, float d, float missing) {
        EncodedExamples table = column(1, new float[] {-2, -1, 1, 2, 0}, a, b, c, d, missing);
        Tree tree = stump(table);
        for (int row = 0; row < table.count(); row++) {
            assertThat(walk(tree, table, row)).isCloseTo(table.target(row), within(0.01f));
        }
    }

    @Test
    void oneSplitSetsACategoryApart() {
        var table = EncodedExamples.builder(schema(0, List.of(1_000), 1));
        IntStream.range(0, 1_020)
                .map(row -> row < 1_000 ? row : 700)
                .forEach(code -> table.addFeatures(new float[0], new int[] {code}, code == 700 ? 1 : 0));
        Tree tree = stump(table.build());
        assertThat(tree.threshold(0)).isEqualTo(700);
        assertThat(tree.value(0)).isCloseTo(1, within(0.01f));
    }

    /** TREE-04 */
    @Test
    void aFrequentValueLeavesTheOtherBinsToTheRareOnes() {
        float[] values = new float[10_000];
        for (int row = 0; row < values.length; row++) {
            values[row] = Math.min(row + 1, 1_000);
        }
        BinnedColumn binned = BinnedColumn.of(column(1, values, values), 64, new ParallelLoop(1))
                .get(0);
        assertThat(binned.binCount()).isBetween(50, 64);
        assertThat(binned.bins()[998]).isLessThan(binned.bins()[999]);
    }

    /** TREE-05 */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void eachLossFallsOnUnseenRows(int outputs) {
        EncodedExamples table = table(1_000, outputs, 1);
        EncodedExamples unseen = table(500, outputs, 2);
        ModelManifest manifest = manifest(table, SAMPLED, 40);
        assertThat(meanLoss(manifest, train(manifest, table, 40, 200_000), unseen))
                .isLessThan(0.4 * meanLoss(manifest, train(manifest, table, 1, 1), unseen));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void withoutASignalItPredictsTheClassFrequenciesOrEqualOnesIfBalanced(int classes) {
        float[] labels = new float[200];
        Arrays.fill(labels, 0, 20, 1);
        Arrays.fill(labels, 0, 10, classes - 1);
        EncodedExamples table = column(classes, new float[200], labels);
        ModelManifest plain = manifest(table, SAMPLED, 5);
        ModelManifest balanced = ClassWeights.balanced(classes == 2 ? new long[] {180, 20} : new long[] {180, 10, 10})
                .applyTo(plain);
        float[] unweighted = train(plain, table, 5, 100_000);
        float[] weighted = train(balanced, table, 5, 100_000);
        assertThat(open(plain).predict(unweighted, table)[0][0]).isCloseTo(0.9f, within(0.02f));
        assertThat(open(balanced).predict(weighted, table)[0][0]).isCloseTo(1f / classes, within(0.02f));
        assertThat(meanLoss(balanced, weighted, table)).isLessThan(meanLoss(balanced, unweighted, table));
    }

    /** TREE-07: one run updates scores through bins, the second takes them from the cache, and the third recomputes them. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void segmentsAndCachedScoresChangeNoBit(int outputs) {
        EncodedExamples table = table(600, outputs, 1);
        EncodedExamples otherShard = table(600, outputs, 2);
        ModelManifest manifest = manifest(table, SAMPLED, 10);
        TrainableModel shared = open(manifest);
        TrainingPoint point = TrainingPoint.start(shared.initial(0));
        TrainedSegment whole = open(manifest).advance(new TrainingPlan(manifest, 1, 10, 1, 300_000, 10), point, table);
        var plan = new TrainingPlan(manifest, 1, 10, 1, 300_000, 1);
        for (float loss : whole.losses()) {
            float[] rival =
                    shared.advance(plan.withSeed(2), point, otherShard).end().parameters();
            assertThat(shared.evaluate(rival, table).losses())
                    .isEqualTo(open(manifest).evaluate(rival, table).losses());
            TrainedSegment cached = shared.advance(plan, point, table);
            assertThat(cached.end().root())
                    .isEqualTo(open(manifest).advance(plan, point, table).end().root());
            assertThat(cached.losses()).containsExactly(loss);
            point = cached.end();
        }
        assertThat(point.root()).isEqualTo(whole.end().root());
    }

    @Test
    void threadsChangeNoBitOfALargeTable() {
        EncodedExamples table = RandomExamples.of(schema(41, List.of(5), 2), 12_000, 1);
        var run = new KnownAnswer(new ModelFamily.Design(manifest(table, SAMPLED, 2), Map.of()), table, "");
        assertThat(run.compute(new TreesFamily(), 3)).isEqualTo(run.compute(new TreesFamily(), 1));
    }

    @Test
    void aStepsLossAlsoDependsOnTheSplitsThatWereDiscarded() {
        List<TrainedSegment> runs = Stream.of(new float[] {1, 2, 4, 5}, new float[] {2, 2, 4, 4})
                .map(values -> {
                    EncodedExamples table = column(1, values, -1, -3, 4, 6);
                    ModelManifest manifest = manifest(table, STUMPS, 1);
                    return open(manifest)
                            .advance(
                                    new TrainingPlan(manifest, 1, 1, 1, 1),
                                    TrainingPoint.start(open(manifest).initial(0)),
                                    table);
                })
                .toList();
        assertThat(runs.get(0).end().root()).isEqualTo(runs.get(1).end().root());
        assertThat(runs.get(0).losses()[0])
                .isNotEqualTo(runs.get(1).losses()[0])
                .isCloseTo(15.5f, within(0.01f));
    }

    @Test
    void aFullVectorGrowsNoMoreTrees() {
        EncodedExamples table = table(100, 3, 1);
        ModelManifest manifest = manifest(table, SAMPLED, 2);
        assertThat(train(manifest, table, 5, 100_000)).isEqualTo(train(manifest, table, 2, 100_000));
    }

    @Test
    void degenerateTablesGiveValidTrees() {
        float[] values = {-Float.MAX_VALUE, 1, Float.MAX_VALUE};
        for (EncodedExamples table : List.of(
                column(1, values, values),
                column(1, values, 0, 0, 0),
                column(2, values, 0, 1, 1),
                column(5, values, 2, 2, 2),
                column(2, new float[] {1}, 1))) {
            for (TreeSettings settings : List.of(STUMPS, SAMPLED)) {
                ModelManifest manifest = manifest(table, settings, 50);
                assertThat(meanLoss(manifest, train(manifest, table, 50, 1_000_000), table))
                        .isFinite();
            }
        }
    }
}
