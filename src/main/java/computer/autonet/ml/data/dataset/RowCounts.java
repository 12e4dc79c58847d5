package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.column.CellTally;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Accounts for every row of a table: used, without a label, or skipped by its reader. */
public final class RowCounts {
    private final LineTally unlabelled = new LineTally();
    private final CellTally markers = new CellTally();
    private long used;

    public void use() {
        used++;
    }

    public void leaveOut(TableRow row, int label) {
        unlabelled.add(row.line());
        if (!row.cell(label).isEmpty()) {
            markers.add(row.line(), row.cell(label));
        }
    }

    public long used() {
        return used;
    }

    long total() {
        return used + unlabelled.count();
    }

    /** One phrase for each cause. */
    public List<String> leftOut(TableFile table) {
        List<String> causes = new ArrayList<>();
        if (unlabelled.count() > 0) {
            causes.add(unlabelled.count() + " more without a label left out (" + unlabelled.lines() + ")"
                    + (markers.count() == 0 ? "" : ", counting " + markers.describe() + " as missing"));
        }
        table.skipped().forEach(rows -> causes.add(rows.describe()));
        return causes;
    }

    public DataSummary summary(TableFile table, List<DataSummary.ColumnUse> columns) {
        return new DataSummary(summary(table), columns, contents(table));
    }

    private String contents(TableFile table) {
        var parts = new StringJoiner("; ").add(String.format(Locale.ROOT, "%,d rows", used));
        if (unlabelled.count() > 0) {
            parts.add(unlabelled.count() + " more without a label left out");
        }
        table.skipped().stream()
                .filter(rows -> !rows.cause().isLayout())
                .forEach(rows -> parts.add(rows.withoutLines()));
        return parts.toString();
    }

    public String summary(TableFile table) {
        return String.format(Locale.ROOT, "%,d rows (%s)", used, table.format())
                + leftOut(table).stream().map(cause -> "; " + cause).collect(Collectors.joining());
    }
}
