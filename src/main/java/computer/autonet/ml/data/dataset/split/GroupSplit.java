package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.column.CategoryMatcher;
import computer.autonet.ml.data.dataset.LineTally;
import computer.autonet.ml.data.dataset.encode.RawExample;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Consumer;

/** {@code --split-by}: stratified, with the rows of each value of a column on one side. */
public final class GroupSplit implements SplitRule {
    private final String place;
    private final int column;
    private final long seed;
    private final Consumer<String> notes;
    private final LineTally ungrouped = new LineTally();

    public GroupSplit(TableFile table, int column, long seed, Consumer<String> notes) {
        this.place = table.name() + ", column " + Cells.quote(table.columns().get(column));
        this.column = column;
        this.seed = seed;
        this.notes = notes;
    }

    @Override
    public long group(RawExample example) {
        TableRow row = example.row.orElseThrow();
        String value = CategoryMatcher.key(Cells.category(row.cell(column)), row.type(column), DecimalMark.POINT);
        if (value.isEmpty()) {
            ungrouped.add(row.line());
        }
        return SeededShuffle.key(seed, value.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public boolean holdsOutGroups() {
        return true;
    }

    @Override
    public Holdout choose(GroupIndex index, long target, long limit) {
        var groups = new StratifiedGroups(index);
        Holdout holdout = groups.choose(target, limit);
        if (holdout.size() == 0) {
            throw new DataException(
                    DataException.Reason.SPLIT_INVALID,
                    place
                            + (groups.groups() == 1
                                    ? " has a single group"
                                    : ": holding out a group would take a whole class or most rows from training"),
                    "give --split-by a column with more groups, or use --validation");
        }
        if (ungrouped.count() > 0) {
            notes.accept("note: " + place + ": " + ungrouped.outOf(index.size(), "examples")
                    + " have no value, and form one group");
        }
        notes.accept(String.format(
                Locale.ROOT,
                "note: %s: %,d of %,d groups are held out for validation",
                place,
                groups.heldGroups(),
                groups.groups()));
        return holdout;
    }
}
