package computer.autonet.ml.federation;

import computer.autonet.ml.data.dataset.ParsedColumn;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;

/**
 * A member's numeric column, with the range on which all members agree.
 *
 * @param absent how many rows of all members have no value of this kind
 * @param declared whether the study gives the range, so that only the moments count the absent rows
 */
record BoundedColumn(
        ParsedColumn cells, ParsedColumn.CellKind kind, double low, double high, double absent, boolean declared) {
    /** A row's value, clamped to the range and mapped to -1..1; 0 if it has none. */
    double unit(int row) {
        double value = cells.value(row, kind);
        return Double.isNaN(value) ? 0 : Math.max(-1, Math.min(1, (value - low) / halfWidth() - 1));
    }

    double halfWidth() {
        return (high - low) / 2;
    }

    /** For example {@code 0.5 to 2}. */
    String range() {
        return edge(low) + " to " + edge(high);
    }

    private String edge(double value) {
        return kind == ParsedColumn.CellKind.DATE
                ? LocalDate.ofInstant(Instant.ofEpochSecond((long) value), ZoneOffset.UTC)
                        .toString()
                : new BigDecimal(value, new MathContext(10))
                        .stripTrailingZeros()
                        .toPlainString();
    }
}
