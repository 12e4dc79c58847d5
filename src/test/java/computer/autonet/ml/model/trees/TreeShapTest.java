package computer.autonet.ml.model.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares {@link TreeShap} with Shapley's definition, a sum over all subsets of the inputs. */
class TreeShapTest {
    private static final int NUMBERS = 4;
    private static final int INPUTS = 6;
    private static final int OUTPUTS = 3;
    private static final int LEAVES = 24;
    private static final int[] COLUMNS = {0, 1, 1, 2, 3, 4};

    private final SplittableRandom random = new SplittableRandom(1);
    private final EncodedExamples rows = rows();
    private final TreeEnsemble ensemble = new TreeEnsemble(
            new TreeEnsemble.Shape(OUTPUTS, LEAVES, INPUTS, 8),
            IntStream.rangeClosed(1, LEAVES).mapToObj(this::tree).toList());

    /** Few distinct values, so that many are missing or equal to a threshold. */
    private EncodedExamples rows() {
        var table = EncodedExamples.builder(new ExampleSchema(
                new ExampleSchema.Features(NUMBERS, List.of(3, 3)), new ExampleSchema.Classes(OUTPUTS)));
        for (int row = 0; row < 300; row++) {
            float[] numbers = new float[NUMBERS];
            for (int i = 0; i < NUMBERS; i++) {
                numbers[i] = random.nextInt(-3, 4);
            }
            table.addFeatures(numbers, random.ints(2, 0, 3).toArray(), 0);
        }
        return table.build();
    }

    /** Every other tree is one long path, which tests each input several times. */
    private Tree tree(int leaves) {
        var tree = new Tree.Builder(LEAVES);
        float[] values = new float[leaves];
        for (int leaf = 0; leaf < leaves; leaf++) {
            values[leaf] = (float) random.nextDouble(-1, 1);
            if (leaf > 0) {
                int input = random.nextInt(INPUTS);
                tree.split(
                        leaves % 2 == 0 ? leaf - 1 : random.nextInt(leaf),
                        input,
                        random.nextInt(input < NUMBERS ? -3 : 0, 3),
                        random.nextBoolean());
            }
        }
        return tree.build(values);
    }

    @Test
    void contributionsAreTheShapleyValuesAndAddUpToTheScore() {
        List<int[]> covers = ensemble.trees().stream()
                .map(tree -> random.ints(tree.splits() + 1, 1, 500).toArray())
                .toList();
        var shap = new TreeShap(ensemble, covers, COLUMNS);
        double[][][] found = shap.contributions(rows, new ParallelLoop(2));
        float[][] scores = scores();
        for (int row = 0; row < rows.count(); row += 13) {
            double[][] expected = new double[OUTPUTS][5];
            for (int i = 0; i < covers.size(); i++) {
                addShapley(ensemble.trees().get(i), covers.get(i), row, expected[i % OUTPUTS]);
            }
            for (int output = 0; output < OUTPUTS; output++) {
                assertThat(found[row][output]).containsExactly(expected[output], within(1e-12));
                assertThat(shap.bases()[output]
                                + Arrays.stream(found[row][output]).sum())
                        .isCloseTo(scores[output][row], within(1e-5));
            }
        }
    }

    @Test
    void withTheRowsOwnCountsTheBaseIsTheirMeanScore() {
        float[] scores = scores()[1];
        assertThat(new TreeShap(ensemble, TreeShap.leafCounts(ensemble, rows), COLUMNS).bases()[1])
                .isCloseTo(
                        IntStream.range(0, scores.length)
                                        .mapToDouble(row -> scores[row])
                                        .sum()
                                / scores.length,
                        within(1e-6));
    }

    @Test
    void theQuadratureIsExactForTheDeepestPossibleTree() {
        assertThat(GaussLegendre.rule(128).stream()
                        .mapToDouble(point -> point.weight() * Math.pow(point.position(), 255))
                        .sum())
                .isCloseTo(1.0 / 256, within(1e-14));
    }

    private float[][] scores() {
        float[][] scores = new float[OUTPUTS][rows.count()];
        TreeScorer.add(ensemble.trees(), rows, scores, new ParallelLoop(1));
        return scores;
    }

    private void addShapley(Tree tree, int[] covers, int row, double[] sums) {
        double[] worth = new double[1 << INPUTS];
        Arrays.setAll(worth, known -> expectation(tree, covers, tree.splits() == 0 ? ~0 : 0, row, known));
        for (int input = 0; input < INPUTS; input++) {
            for (int known = 0; known < worth.length; known++) {
                int size = Integer.bitCount(known);
                sums[COLUMNS[input]] += (worth[known | (1 << input)] - worth[known])
                        * factorial(size)
                        * factorial(INPUTS - size - 1)
                        / factorial(INPUTS);
            }
        }
    }

    private double expectation(Tree tree, int[] covers, int node, int row, int known) {
        if (node < 0) {
            return tree.value(~node);
        }
        double left = (known & (1 << tree.input(node))) == 0
                ? cover(tree, covers, tree.left(node)) / cover(tree, covers, node)
                : goesLeft(tree, node, row) ? 1 : 0;
        return left * expectation(tree, covers, tree.left(node), row, known)
                + (1 - left) * expectation(tree, covers, tree.right(node), row, known);
    }

    private boolean goesLeft(Tree tree, int node, int row) {
        if (tree.input(node) >= NUMBERS) {
            return rows.category(row, tree.input(node) - NUMBERS) == (int) tree.threshold(node);
        }
        float value = rows.numeric(row, tree.input(node));
        return value == 0 ? tree.missingLeft(node) : value <= tree.threshold(node);
    }

    private static double cover(Tree tree, int[] covers, int node) {
        return node < 0 ? covers[~node] : cover(tree, covers, tree.left(node)) + cover(tree, covers, tree.right(node));
    }

    private static double factorial(int n) {
        return n < 2 ? 1 : n * factorial(n - 1);
    }
}
