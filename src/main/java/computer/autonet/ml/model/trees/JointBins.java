package computer.autonet.ml.model.trees;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the members of a federation agree on before their first tree: the bins of each input, and the rows of each class (FEDT-02). */
public final class JointBins {
    /** The most values that one numeric input takes in a sum. */
    public static final int MAX_CELLS = QuantileGrid.MAX_CELLS;

    /** Adds one vector of counts of every member. */
    public interface Counter {
        long[] sum(String name, int length, Supplier<long[]> own) throws InterruptedException;
    }

    private final ExampleSchema.Features features;
    private final Optional<EncodedExamples> own;
    /** A regression has one class. */
    private final int classes;

    private final List<QuantileGrid> grids;
    /** Of all members: the rows in each grid's cells, then those of each class. */
    private final List<long[]> counts;

    /** Runs two sums. A member's {@code own} training rows are absent if it has none. */
    public JointBins(ExampleSchema schema, Optional<EncodedExamples> own, Counter counter) throws InterruptedException {
        this.own = own;
        features = (ExampleSchema.Features) schema.input();
        classes = schema.target() instanceof ExampleSchema.Classes target ? target.count() : 1;
        grids = sum(counter, "coarse quantiles", Collections.nCopies(features.numeric(), QuantileGrid.COARSE)).stream()
                .limit(features.numeric())
                .map(QuantileGrid.COARSE::refined)
                .toList();
        counts = sum(counter, "fine quantiles", grids);
    }

    private List<long[]> sum(Counter counter, String name, List<QuantileGrid> cells) throws InterruptedException {
        int[] lengths = IntStream.concat(cells.stream().mapToInt(QuantileGrid::cells), IntStream.of(classes))
                .toArray();
        long[] total = counter.sum(name, Arrays.stream(lengths).sum(), () -> ownCounts(cells));
        List<long[]> parts = new ArrayList<>();
        int from = 0;
        for (int length : lengths) {
            // Counts decide the sizes of arrays, and a faulty member can make a total anything.
            parts.add(Arrays.stream(total, from, from + length)
                    .map(count -> Math.max(0, Math.min(Integer.MAX_VALUE, count)))
                    .toArray());
            from += length;
        }
        return parts;
    }

    private long[] ownCounts(List<QuantileGrid> cells) {
        long[] byClass = new long[classes];
        for (int row = 0; row < ownRows(); row++) {
            byClass[classes == 1 ? 0 : own.orElseThrow().label(row)]++;
        }
        Stream<long[]> byCell = IntStream.range(0, cells.size())
                .mapToObj(input -> cells.get(input).count(values(input)));
        return Stream.concat(byCell, Stream.of(byClass))
                .flatMapToLong(Arrays::stream)
                .toArray();
    }

    private float[] values(int input) {
        float[] values = new float[ownRows()];
        own.ifPresent(examples -> TreeScorer.readColumn(examples, input, 0, values));
        return values;
    }

    Optional<EncodedExamples> own() {
        return own;
    }

    int ownRows() {
        return own.map(EncodedExamples::count).orElse(0);
    }

    /** The training rows of all members; at least 1. */
    long rows() {
        return Math.max(1, Arrays.stream(counts.get(grids.size())).sum());
    }

    /** An output's best constant score, as in {@link BoostingLoss#priors}. */
    float prior(int output) {
        long[] rows = counts.get(grids.size());
        return switch (classes) {
            case 1 -> 0;
            case 2 -> (float) StrictMath.log((rows[1] + 0.5) / (rows[0] + 0.5));
            default -> (float) StrictMath.log((rows[output] + 0.5) / rows());
        };
    }

    /** The bins of all inputs together, if a numeric one has at most {@code maxBins}. */
    int size(int maxBins) {
        return inputs().map(input -> column(input, maxBins, new float[0]).binCount())
                .sum();
    }

    /** This member's rows in the joint bins. */
    List<BinnedColumn> columns(int maxBins) {
        return inputs().mapToObj(input -> column(input, maxBins, values(input))).toList();
    }

    private IntStream inputs() {
        return IntStream.range(0, features.numeric() + features.categories().size());
    }

    private BinnedColumn column(int input, int maxBins, float[] values) {
        boolean categorical = input >= features.numeric();
        float[] thresholds = categorical
                ? codes(features.categories().get(input - features.numeric()))
                : grids.get(input).thresholds(counts.get(input), maxBins);
        byte[] bins = new byte[values.length];
        for (int row = 0; row < bins.length; row++) {
            int found = Arrays.binarySearch(thresholds, values[row]);
            boolean missing = categorical ? found < 0 : values[row] == 0;
            bins[row] = (byte) (missing ? 0 : 1 + (found < 0 ? ~found : found));
        }
        return new BinnedColumn(input, categorical, thresholds, bins);
    }

    private static float[] codes(int categories) {
        float[] codes = new float[Math.min(categories, BinnedColumn.MAX_BINS - 1)];
        for (int code = 0; code < codes.length; code++) {
            codes[code] = code;
        }
        return codes;
    }
}
