package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.column.ColumnProfile.Occurrence;
import computer.autonet.ml.data.column.ValueAdjustment;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.SchemaInference;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TableInput;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableRow;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/** Restores what the usual encoding of a table would hide from trees: the order of numbers (DATA-30), and rare categories (DATA-31). */
public final class TreeEncoding {
    private static final int MAX_SAMPLE_ROWS = 8_192;
    private static final int MAX_SAMPLE_CELLS = 1 << 22;

    /** Of all columns together. With {@link #MAX_MEANS_BYTES}, it keeps the preprocessing within the 4 MiB that a gateway reads. */
    private static final int MAX_INTERVALS = 25_000;

    private static final int MAX_MEANS_BYTES = 2 << 20;
    private static final int BYTES_PER_NUMBER = 10;

    /** A workbook and its CSV export agree in these digits. */
    private static final MathContext DIGITS = new MathContext(15);

    /** A column with any ranks is read without rounding to a float. */
    private static final RankScale ANY_RANKS = new RankScale(List.of(0.0, 1.0));

    private final DataAnalysis data;
    private final Consumer<String> progress;
    private final Map<String, String> remarks = new HashMap<>();

    public TreeEncoding(DataAnalysis data, Consumer<String> progress) {
        this.data = data;
        this.progress = progress;
    }

    /** Reads the table once more. Columns that lose nothing keep their encoding. */
    public DataAnalysis apply() {
        if (!(data.preprocessing().input() instanceof TableInput table)) {
            return data;
        }
        var input = new TableInput(
                ranked(table.numeric()),
                table.categorical().stream().map(this::withMeans).toList());
        return data.with(data.preprocessing().withInput(input), data.summary().withRemarks(remarks));
    }

    private List<NumericColumn> ranked(List<NumericColumn> columns) {
        if (columns.isEmpty()) {
            return columns;
        }
        List<double[]> sample = sample(columns);
        Map<Integer, double[]> collapsed = new TreeMap<>();
        for (int index = 0; index < columns.size(); index++) {
            double[] values = sortedColumn(sample, index);
            // Decimal rounding is slow, and most columns pass without it.
            if (collapses(columns.get(index), values)) {
                Arrays.setAll(values, i -> new BigDecimal(values[i], DIGITS).doubleValue());
                if (collapses(columns.get(index), values)) {
                    collapsed.put(index, values);
                }
            }
        }
        List<NumericColumn> result = new ArrayList<>(columns);
        int intervals = Math.min(RankScale.INTERVALS, MAX_INTERVALS / Math.max(1, collapsed.size()));
        int window = data.preprocessing().revision().minStoredRows();
        collapsed.forEach((index, values) -> RankScale.of(values, intervals, window)
                .ifPresent(ranks -> result.set(index, withRanks(columns.get(index), ranks))));
        return result;
    }

    private NumericColumn withRanks(NumericColumn column, RankScale ranks) {
        remarks.put(column.column(), "by rank");
        ValueAdjustment adjustment = column.adjusted();
        if (adjustment.min() != null || adjustment.max() != null) {
            progress.accept("note: trees read " + Cells.quote(column.column())
                    + " by rank instead, so its outliers are not clipped");
        }
        return column.withRanks(ranks);
    }

    private static boolean collapses(NumericColumn column, double[] sorted) {
        return RankScale.isNeeded(sorted, value -> column.standardize(column.cycles() == null ? (float) value : value));
    }

    private static double[] sortedColumn(List<double[]> rows, int index) {
        return rows.stream()
                .mapToDouble(row -> row[index])
                .filter(Double::isFinite)
                .sorted()
                .toArray();
    }

    /** The rows with the lowest hashes, which do not depend on the file's order. Of equal rows, two are kept. */
    private List<double[]> sample(List<NumericColumn> columns) {
        var source = (TableSource) data.source;
        List<ToDoubleFunction<TableRow>> readers = columns.stream()
                .map(column -> source.numbers(column.withRanks(ANY_RANKS)))
                .toList();
        int size = Math.min(MAX_SAMPLE_ROWS, MAX_SAMPLE_CELLS / columns.size());
        var lowest = new TreeMap<Long, double[]>();
        source.forEachLabelled(row -> {
            double[] values = new double[readers.size()];
            long hash = 0;
            for (int i = 0; i < values.length; i++) {
                values[i] = readers.get(i).applyAsDouble(row);
                hash = new SplittableRandom(hash + Double.doubleToLongBits(values[i])).nextLong();
            }
            if (lowest.size() == size && hash > lowest.lastKey()) {
                return;
            }
            lowest.put(lowest.containsKey(hash) ? hash + 1 : hash, values);
            if (lowest.size() > size) {
                lowest.pollLastEntry();
            }
        });
        return List.copyOf(lowest.values());
    }

    /** A category of a single row has no other row to take a mean from. */
    private CategoricalColumn withMeans(CategoricalColumn column) {
        List<Occurrence> values = data.cutCategories.getOrDefault(column.column(), List.of());
        int width = CategoryStatistics.width(data.preprocessing().target().schema());
        List<String> kept = new ArrayList<>();
        long bytes = 0;
        for (Occurrence value : values) {
            bytes += value.value().getBytes(StandardCharsets.UTF_8).length + BYTES_PER_NUMBER * (width + 1L);
            if (value.count() > 1 && bytes <= MAX_MEANS_BYTES / data.cutCategories.size()) {
                kept.add(value.value());
            }
        }
        noteLoss(
                column.column(),
                values,
                Math.max(kept.size(), column.categories().size()),
                "");
        if (kept.size() <= column.categories().size()) {
            return column;
        }
        remarks.put(column.column(), "the mean label of " + kept.size() + " values");
        return column.withMeans(LabelMeans.unfitted(kept, width));
    }

    /** Names the columns whose rare categories another family loses. */
    public void noteLosses() {
        String remedy = data.preprocessing().input() instanceof TableInput
                ? "; --model trees also learns from rare values"
                : "";
        data.cutCategories.forEach((name, values) -> noteLoss(name, values, SchemaInference.MAX_CATEGORIES, remedy));
    }

    private void noteLoss(String column, List<Occurrence> values, int kept, String remedy) {
        if (kept < values.size()) {
            progress.accept(String.format(
                    Locale.ROOT,
                    "note: the rarest %,d of the %,d values of %s are read as missing, in %,d of the rows%s",
                    values.size() - kept,
                    values.size(),
                    Cells.quote(column),
                    values.stream().skip(kept).mapToLong(Occurrence::count).sum(),
                    remedy));
        }
    }
}
