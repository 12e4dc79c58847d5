package computer.autonet.ml.prediction;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.port.training.ColumnRange;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainingColumns;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Measures the training rows' columns, against which later inputs are checked. */
public final class ColumnStatistics {
    /** Exact shares would count single rows. */
    private static final int PERCENT_STEP = 5;

    /** Fewer rows do not show what is ordinary. */
    private static final int MIN_ROWS = 20;

    private ColumnStatistics() {}

    /** By numeric column, if it has enough values. */
    public static SortedMap<String, ColumnRange> ranges(
            Preprocessing.TableInput table, List<EncodedExamples> training) {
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
    private static int[] inputs(Preprocessing.TableInput table) {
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

    /** See {@link TrainingColumns#gaps}. */
    static SortedMap<String, Integer> gaps(Preprocessing.TableInput table, List<EncodedExamples> training) {
        int[] inputs = inputs(table);
        List<String> sources = table.sources();
        List<Preprocessing.CategoricalColumn> categorical = table.categorical();
        int[] flagged = IntStream.range(0, inputs.length)
                .filter(i -> table.numeric().get(i).missingFlag())
                .toArray();
        int[] unknown = categorical.stream()
                .mapToInt(column -> column.categories().size())
                .toArray();
        int[] means = categorical.stream()
                .mapToInt(column -> column.means() == null ? -1 : sources.indexOf(column.column()))
                .toArray();
        long[] missing = new long[inputs.length + unknown.length];
        long rows = 0;
        // Each access to a shard reads it from disk, so all columns share one pass.
        for (EncodedExamples set : flagged.length + unknown.length == 0 ? List.<EncodedExamples>of() : training) {
            Cancellation.check();
            rows += set.count();
            for (int row = 0; row < set.count(); row++) {
                for (int i : flagged) {
                    missing[i] += set.numeric(row, inputs[i] + 1) == 0 ? 0 : 1;
                }
                for (int i = 0; i < unknown.length; i++) {
                    boolean gap =
                            set.category(row, i) == unknown[i] && (means[i] < 0 || set.numeric(row, means[i]) == 0);
                    missing[inputs.length + i] += gap ? 1 : 0;
                }
            }
        }
        SortedMap<String, Integer> gaps = new TreeMap<>();
        for (int i = 0; i < missing.length; i++) {
            gaps.put(
                    i < inputs.length
                            ? table.numeric().get(i).column()
                            : categorical.get(i - inputs.length).column(),
                    missing[i] == 0 ? 0 : PERCENT_STEP * (int) Math.ceil(100.0 / PERCENT_STEP * missing[i] / rows));
        }
        return gaps;
    }
}
