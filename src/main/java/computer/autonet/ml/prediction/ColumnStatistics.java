package computer.autonet.ml.prediction;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.port.training.ColumnRange;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainingColumns;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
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
        SortedMap<String, Integer> gaps = new TreeMap<>();
        int[] inputs = inputs(table);
        for (int i = 0; i < inputs.length; i++) {
            Preprocessing.NumericColumn column = table.numeric().get(i);
            int flag = inputs[i] + 1;
            gaps.put(
                    column.column(),
                    column.missingFlag() ? percent(training, (set, row) -> set.numeric(row, flag) != 0) : 0);
        }
        List<String> sources = table.sources();
        for (int i = 0; i < table.categorical().size(); i++) {
            Preprocessing.CategoricalColumn column = table.categorical().get(i);
            int code = i;
            int mean = sources.indexOf(column.column());
            gaps.put(
                    column.column(),
                    percent(
                            training,
                            (set, row) -> set.category(row, code)
                                            == column.categories().size()
                                    && (column.means() == null || set.numeric(row, mean) == 0)));
        }
        return gaps;
    }

    private static int percent(List<EncodedExamples> training, BiPredicate<EncodedExamples, Integer> gap) {
        long rows = 0;
        long gaps = 0;
        for (EncodedExamples set : training) {
            Cancellation.check();
            rows += set.count();
            gaps += IntStream.range(0, set.count())
                    .filter(row -> gap.test(set, row))
                    .count();
        }
        return PERCENT_STEP * (int) Math.ceil(100.0 / PERCENT_STEP * gaps / rows);
    }
}
