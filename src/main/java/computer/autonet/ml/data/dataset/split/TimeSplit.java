package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.LineTally;
import computer.autonet.ml.data.dataset.encode.RawExample;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/** {@code --split-time}: holds out the latest rows. Rows of one time stay together, and those without one are trained on. */
public final class TimeSplit implements SplitRule {
    /** Sorts last, as if it were the earliest time. */
    private static final long UNDATED = -1;

    private final String place;
    private final ToDoubleFunction<TableRow> times;
    private final Consumer<String> notes;
    private final LineTally undated = new LineTally();
    private long offered;

    /** @param times NaN for a row without a time */
    public TimeSplit(TableFile table, int column, ToDoubleFunction<TableRow> times, Consumer<String> notes) {
        this.place = table.name() + ", column " + Cells.quote(table.columns().get(column));
        this.times = times;
        this.notes = notes;
    }

    /** A later time has a lower unsigned key. */
    @Override
    public long group(RawExample example) {
        TableRow row = example.row.orElseThrow();
        double time = times.applyAsDouble(row);
        if (Double.isNaN(time)) {
            undated.add(row.line());
            return UNDATED;
        }
        long bits = Double.doubleToLongBits(time == 0 ? 0 : time);
        return bits < 0 ? bits : Long.MAX_VALUE - bits;
    }

    @Override
    public Holdout choose(GroupIndex index, long target, long limit) {
        Holdout holdout = latest(index, target, limit);
        notes.accept(String.format(
                Locale.ROOT, "note: %s: the latest %,d examples are held out for validation", place, holdout.size()));
        return holdout;
    }

    /** The latest examples of the classes that also occur earlier. */
    Holdout latest(GroupIndex index, long target, long limit) {
        long[] classSizes = index.classSizes();
        long[] held = new long[classSizes.length];
        long dated = index.size() - undated.count();
        Set<Long> keys = new HashSet<>();
        index.forEach(group -> {
            long end = offered + group.size();
            if (end < dated && (offered == 0 || (offered + end <= 2 * target && end <= limit))) {
                keys.add(group.key());
                group.sizes().forEach((label, size) -> held[label] += size);
            }
            offered = end;
        });
        long latest = Arrays.stream(held).sum();
        Arrays.setAll(held, label -> held[label] == classSizes[label] ? 0 : held[label]);
        var holdout = new Holdout(held, keys::contains);
        if (holdout.size() == 0) {
            throw new DataException(
                    DataException.Reason.SPLIT_INVALID,
                    place
                            + (latest == 0
                                    ? " has fewer than two different times"
                                    : ": no class of the latest rows occurs earlier"),
                    "give --split-time another column, or leave it out");
        }
        if (undated.count() > 0) {
            notes.accept("note: " + place + ": " + undated.outOf(index.size(), "examples")
                    + " have no time, and are used for training");
        }
        if (holdout.size() < latest) {
            notes.accept(String.format(
                    Locale.ROOT,
                    "warning: %s: %,d of the latest examples are used for training, because their class does not occur earlier",
                    place,
                    latest - holdout.size()));
        }
        return holdout;
    }
}
