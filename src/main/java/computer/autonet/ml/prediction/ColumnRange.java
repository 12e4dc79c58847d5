package computer.autonet.ml.prediction;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.dataset.Preprocessing;
import computer.autonet.port.training.EncodedExamples;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * How far a numeric column reached below and above its mean in {@code rows} training rows, in standard deviations. Both are rounded
 * up to 2, 3, 4, 6, 8, 12 and so on, so that they give no row's value.
 */
public record ColumnRange(double below, double above, long rows) {
    /** Fewer rows do not show what is ordinary. */
    private static final int MIN_ROWS = 20;

    static SortedMap<String, ColumnRange> measure(Preprocessing.TableInput table, List<EncodedExamples> training) {
        int[] inputs = inputs(table);
        float[] lowest = new float[inputs.length];
        float[] highest = new float[inputs.length];
        long[] present = new long[inputs.length];
        Consumer<EncodedExamples> scan = set -> {
            Cancellation.check();
            for (int row = 0; row < set.count(); row++) {
                for (int i = 0; i < inputs.length; i++) {
                    float value = set.numeric(row, inputs[i]);
                    lowest[i] = Math.min(lowest[i], value);
                    highest[i] = Math.max(highest[i], value);
                    present[i] += value == 0 ? 0 : 1;
                }
            }
        };
        if (inputs.length > 0) {
            training.forEach(scan);
        }
        SortedMap<String, ColumnRange> ranges = new TreeMap<>();
        for (int i = 0; i < inputs.length; i++) {
            if (present[i] >= MIN_ROWS) {
                ranges.put(
                        table.numeric().get(i).column(),
                        new ColumnRange(roundedUp(-lowest[i]), roundedUp(highest[i]), present[i]));
            }
        }
        return ranges;
    }

    /** For each numeric column, the input with its value. A missing flag and calendar cycles follow that input. */
    static int[] inputs(Preprocessing.TableInput table) {
        List<String> sources = table.sources();
        return IntStream.range(0, sources.size())
                .filter(i -> i == 0 || !sources.get(i).equals(sources.get(i - 1)))
                .limit(table.numeric().size())
                .toArray();
    }

    private static double roundedUp(double reach) {
        double step = Math.scalb(0.5, Math.getExponent(Math.max(2, reach)));
        return Math.max(2, Math.ceil(reach / step) * step);
    }

    boolean excludes(float value) {
        return Math.abs(value) > reach(value);
    }

    /** A short sample and a long tail both make new extremes likely, so both widen the margin. */
    boolean isFarFrom(float value) {
        double reach = reach(value);
        return Math.abs(value) > Math.max(reach + 2 + 20 / Math.sqrt((double) rows), reach * reach / 2);
    }

    private double reach(float value) {
        return value < 0 ? below : above;
    }
}
