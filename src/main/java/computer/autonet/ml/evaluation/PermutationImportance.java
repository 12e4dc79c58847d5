package computer.autonet.ml.evaluation;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.support.ProgressMeter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Ranks a table's columns by how much the loss rises when their values are shuffled between rows.
 *
 * <p>A wide table is searched in blocks of columns, of which only the most important are divided further. So the number of passes
 * grows with the logarithm of the width.
 */
public final class PermutationImportance {
    /** The blocks that each level keeps, and the most columns in a result. */
    private static final int KEPT = 16;

    private static final int BLOCKS_PER_LEVEL = 64;
    private static final int MIN_ROWS = 100;
    private static final int MAX_ROWS = 2_000;

    /** How often a small set's rows are repeated, each time with other values. */
    private static final int MAX_REPEATS = 4;

    /** Multiply-adds of one level. */
    private static final long BUDGET = 500_000_000;

    /** Copying and checking one input takes about as long as this many multiply-adds. */
    private static final int COST_PER_INPUT = 50;

    /** A column, and the rise in mean loss that shuffling it causes. */
    public record ColumnEffect(String column, ConfidenceInterval lossIncrease) {}

    private record Block(List<String> columns, ConfidenceInterval lossIncrease) {}

    private final EncodedExamples examples;
    private final List<String> sources;
    private final Function<EncodedExamples, double[]> losses;
    private final int[] rows;
    private final double[] weights;
    private final int[] donors;
    private final double[] intactLosses;

    private PermutationImportance(
            EncodedExamples examples, List<String> sources, int rowCount, Function<EncodedExamples, double[]> losses) {
        this.examples = examples;
        this.sources = sources;
        this.losses = losses;
        var random = new SplittableRandom(0);
        var sample = new WeightedRows(examples, rowCount, random);
        this.rows = sample.rows;
        this.weights = sample.weights;
        this.donors = random.ints(rowCount, 0, examples.count()).toArray();
        this.intactLosses = losses.apply(examples.select(rows));
    }

    /**
     * The most important columns, in descending order.
     *
     * @param sources the column behind each numeric input, each category code and any text; a column's inputs move together
     * @param costPerExample multiply-adds of one prediction, which decide how many rows are used
     * @param losses gives the model's loss on each example
     */
    public static List<ColumnEffect> measure(
            EncodedExamples examples,
            List<String> sources,
            long costPerExample,
            Function<EncodedExamples, double[]> losses) {
        List<String> columns = sources.stream().distinct().toList();
        long affordable = BUDGET
                / Math.min(BLOCKS_PER_LEVEL, columns.size())
                / (costPerExample + (long) COST_PER_INPUT * sources.size());
        int rowCount =
                (int) Math.min(Math.max(MIN_ROWS, affordable), Math.min(MAX_ROWS, MAX_REPEATS * examples.count()));
        return new PermutationImportance(examples, sources, rowCount, losses).rank(columns);
    }

    private List<ColumnEffect> rank(List<String> columns) {
        int count = Math.min(BLOCKS_PER_LEVEL, columns.size());
        List<Block> blocks = new ArrayList<>();
        ProgressMeter.forEach(
                "ranking the columns",
                IntStream.range(0, count).boxed().toList(),
                "shuffles",
                i -> blocks.add(
                        shuffle(columns.subList(i * columns.size() / count, (i + 1) * columns.size() / count))));
        List<Block> best = blocks.stream()
                .sorted(Comparator.comparingDouble(
                        block -> -block.lossIncrease().value()))
                .limit(KEPT)
                .toList();
        if (count < columns.size()) {
            return rank(best.stream().flatMap(block -> block.columns().stream()).toList());
        }
        return best.stream()
                .map(block -> new ColumnEffect(block.columns().get(0), block.lossIncrease()))
                .toList();
    }

    private Block shuffle(List<String> columns) {
        double[] shuffled = losses.apply(withShuffled(Set.copyOf(columns)));
        var increase = new RunningMoments();
        for (int i = 0; i < rows.length; i++) {
            increase.add(weights[i] * (shuffled[i] - intactLosses[i]));
        }
        int distinctRows = Math.min(rows.length, examples.count());
        return new Block(columns, ConfidenceInterval.normal(increase.mean(), increase.variance(), distinctRows));
    }

    private EncodedExamples withShuffled(Set<String> columns) {
        int[][] origins = sources.stream()
                .map(source -> columns.contains(source) ? donors : rows)
                .toArray(int[][]::new);
        ExampleSchema.Features features =
                examples.schema().input().featurePart().orElseThrow();
        float[] numbers = new float[features.numeric()];
        int[] codes = new int[features.categories().size()];
        EncodedExamples.Builder builder = EncodedExamples.builder(examples.schema());
        for (int i = 0; i < rows.length; i++) {
            for (int input = 0; input < numbers.length; input++) {
                numbers[input] = examples.numeric(origins[input][i], input);
            }
            for (int input = 0; input < codes.length; input++) {
                codes[input] = examples.category(origins[numbers.length + input][i], input);
            }
            builder.withTargetOf(examples, rows[i]);
            if (examples.schema().input().textPart().isPresent()) {
                int[] tokens = examples.tokens(origins[origins.length - 1][i]);
                builder.addTextAndFeatures(
                        numbers,
                        IntStream.concat(IntStream.of(codes), IntStream.of(tokens))
                                .toArray(),
                        0);
            } else {
                builder.addFeatures(numbers, codes, 0);
            }
            builder.weigh(examples.weight(rows[i]));
        }
        return builder.build();
    }
}
