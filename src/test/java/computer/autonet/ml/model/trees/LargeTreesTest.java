package computer.autonet.ml.model.trees;

import static computer.autonet.ml.model.trees.SampleTrees.manifest;
import static computer.autonet.ml.model.trees.SampleTrees.table;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The layouts and rules that make large tables fast. */
class LargeTreesTest {
    private static final TreeSettings ADAPTIVE = new TreeSettings(12, 3, 256, 500, 50, 60, 50, 0, true);

    private static Gradients gradients(int rows, IntToDoubleFunction gradient, IntToDoubleFunction hessian) {
        float[] gradients = new float[rows];
        float[] hessians = new float[rows];
        for (int row = 0; row < rows; row++) {
            gradients[row] = (float) gradient.applyAsDouble(row);
            hessians[row] = (float) hessian.applyAsDouble(row);
        }
        return Gradients.quantize(gradients, hessians, new long[rows]);
    }

    /** The hashes without the setting {@code adaptive} are those of the code before it existed. */
    @ParameterizedTest
    @CsvSource({
        "false, 1, 0d865e0f12560b98", "false, 2, de572698db004256", "false, 3, 0e0de68b8cd5448e",
        "true, 1, 1d611540803d0221", "true, 2, f22c0699a012367b", "true, 3, ccda728cd1df7637"
    })
    void aLargeTrainingKeepsItsBitsOnAnyThreads(boolean adaptive, int outputs, String hash) {
        EncodedExamples table = table(50_001, outputs, 1);
        ModelManifest manifest = manifest(table, adaptive ? ADAPTIVE : SampleTrees.SAMPLED, 3);
        for (int threads : new int[] {1, 3}) {
            TrainableModel model = new TreesFamily().open(manifest, Map.of(), threads);
            float[] trees = model.advance(
                            new TrainingPlan(manifest, 1, 3, 1, 300_000, 3),
                            TrainingPoint.start(model.initial(0)),
                            table)
                    .end()
                    .parameters();
            assertThat(Parameters.of(trees).id().toString()).startsWith(hash);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "63, 2", "65, 31", "16384, 5", "16450, 256"})
    void everyRowReachesTheLeafThatItsBinsLeadTo(int rows, int leaves) {
        var random = new SplittableRandom(rows);
        List<BinnedColumn> columns = new ArrayList<>();
        for (int binCount : new int[] {3, 4, 5, 17, 64, 65, 256}) {
            for (int kind = 0; kind < 3; kind++) {
                byte[] bins = new byte[rows];
                for (int row = 0; row < rows; row++) {
                    bins[row] = (byte) random.nextInt(kind % 2, binCount);
                }
                columns.add(new BinnedColumn(
                        2 * columns.size(), kind == 2, new float[binCount - (kind == 2 ? 1 : 2)], bins));
            }
        }
        List<SplitSearch.Split> splits = new ArrayList<>();
        float[] expected = new float[rows];
        for (int leaf = 1; leaf < leaves; leaf++) {
            BinnedColumn column = columns.get(random.nextInt(columns.size()));
            int bin = 1 + random.nextInt(column.thresholds().length);
            var split = new SplitSearch.Split(
                    random.nextInt(leaf), column, bin, !column.categorical() && random.nextBoolean(), 0, 0);
            splits.add(split);
            byte[] goesLeft = split.goesLeft();
            for (int row = 0; row < rows; row++) {
                if (expected[row] == split.leaf() && goesLeft[column.bins()[row] & 0xff] == 0) {
                    expected[row] = leaf;
                }
            }
        }
        float[] numbers = new float[leaves];
        IntStream.range(0, leaves).forEach(leaf -> numbers[leaf] = leaf);
        var assigned = new RowLeaves(new BitPlanes(columns, rows), rows, leaves);
        float[] found = new float[rows];

        assigned.assign(splits);
        assigned.addToScores(numbers, found);

        assertThat(found).isEqualTo(expected);
    }

    @Test
    void tree09ASampleHasEveryRowOfARareClassAndEstimatesTheSumsOfTheOthers() {
        int count = 50_000;
        Gradients all = gradients(count, row -> row % 100 == 0 ? -0.99 : 0.01, row -> 0.0099);
        var sampler = new GradientSampler(count, 5_000);
        int[] rows = new int[count];

        int drawn = sampler.draw(all, new SplittableRandom(1), rows);
        Gradients weighted = sampler.weigh(all, rows, drawn);

        assertThat(drawn).isLessThanOrEqualTo(5_000);
        assertThat(Arrays.stream(rows, 0, drawn).filter(row -> row % 100 == 0)).hasSize(500);
        long common = Arrays.stream(rows, 0, drawn)
                .filter(row -> row % 100 != 0)
                .mapToLong(row -> weighted.packed()[row])
                .sum();
        assertThat(Gradients.gradient(common) * weighted.gradientUnit()).isCloseTo(495, within(5.0));
        assertThat(Gradients.hessian(common) * weighted.hessianUnit()).isCloseTo(490, within(5.0));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 1_000})
    void tree09NoSumOfASampleOverflows(int wanted) {
        var random = new SplittableRandom(wanted);
        for (int trial = 0; trial < 100; trial++) {
            int count = wanted + random.nextInt(1_000);
            double tail = random.nextInt(30);
            Gradients all = gradients(
                    count,
                    row -> Math.exp(tail * random.nextDouble()) - 1,
                    row -> Math.exp(tail * random.nextDouble()));
            var sampler = new GradientSampler(count, wanted);
            int[] rows = new int[count];
            int drawn = sampler.draw(all, random, rows);
            long[] weighted = sampler.weigh(all, rows, drawn).packed();

            assertThat(Arrays.stream(rows, 0, drawn)
                            .mapToLong(row -> Gradients.gradient(weighted[row]))
                            .sum())
                    .isBetween(0L, (long) Integer.MAX_VALUE);
            assertThat(Arrays.stream(rows, 0, drawn)
                            .mapToLong(row -> Gradients.hessian(weighted[row]))
                            .sum())
                    .isBetween((long) drawn, (long) Integer.MAX_VALUE);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tree10TheCoarseSearchFindsAStepAtEveryThreshold(boolean missingLeft) {
        byte[] bins = new byte[BinnedColumn.MAX_BINS];
        IntStream.range(0, bins.length).forEach(row -> bins[row] = (byte) row);
        var column = new BinnedColumn(0, false, new float[bins.length - 2], bins);
        for (int bin = 1; bin <= column.thresholds().length; bin++) {
            int last = bin;
            Gradients step = gradients(bins.length, row -> (row == 0 ? missingLeft : row <= last) ? 1 : -1, row -> 1);
            var layout = new Histograms(List.of(column), step, ParallelLoop.SERIAL);
            var search = new SplitSearch(
                    layout, step.packed(), Arrays.stream(step.packed()).sum(), 0, 0);

            search.tryCoarseThenFine(0);

            assertThat(search.best(0))
                    .extracting(SplitSearch.Split::bin, SplitSearch.Split::missingLeft)
                    .containsExactly(bin, missingLeft);
        }
    }

    /** Half the difference between the leaves of a stump, for labels of ±effect plus noise of ±1. */
    private static double learnedEffect(int rows, float effect) {
        var table = EncodedExamples.builder(SampleTrees.schema(1, List.of(), 1));
        for (int row = 0; row < rows; row++) {
            int side = 2 * (row % 2) - 1;
            table.addFeatures(new float[] {side}, new int[0], side * effect + (row % 4 < 2 ? 1 : -1));
        }
        EncodedExamples built = table.build();
        ModelManifest manifest = manifest(built, new TreeSettings(2, 1, 256, 1, 100, 100, 0, 0, true), 1);
        var tree = TreeEnsemble.parse(SampleTrees.train(manifest, built, 1, 1_000_000))
                .trees()
                .get(0);
        return (tree.value(1) - tree.value(0)) / 2;
    }

    @Test
    void tree11ASplitKeepsMoreOfItsEffectWithMoreEvidence() {
        assertThat(learnedEffect(400, 0.1f)).isCloseTo(0.021, within(0.005));
        assertThat(learnedEffect(16_000, 0.1f)).isCloseTo(0.091, within(0.005));
    }

    @Test
    void tree11ATreeMovesThePredictionsByASmallShareOfTheError() {
        assertThat(learnedEffect(4_000, 10)).isCloseTo(Math.sqrt(101) / 8, within(0.01));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void anAdaptiveModelAlsoLearnsFromASmallTable(int outputs) {
        EncodedExamples small = table(300, outputs, 1);
        ModelManifest manifest = manifest(small, new TreeSettings(12, 20, 256, 500, 5, 60, 10, 0, true), 20);
        TrainableModel model = SampleTrees.open(manifest);
        EncodedExamples unseen = table(300, outputs, 2);

        double first = model.evaluate(SampleTrees.train(manifest, small, 1, 300_000), unseen)
                .loss();
        double last = model.evaluate(SampleTrees.train(manifest, small, 20, 300_000), unseen)
                .loss();

        assertThat(last).isLessThan(0.9 * first);
    }
}
