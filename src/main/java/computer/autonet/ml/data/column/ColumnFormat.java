package computer.autonet.ml.data.column;

import computer.autonet.ml.data.table.DecimalMark;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How a file spells one column. A model keeps the formats of its training data, to read new data in the same way.
 *
 * @param decimal null if nothing shows it
 * @param unit as {@link Quantity#unit} gives it
 * @param dates null unless the column holds dates or times
 * @param missingWords the column's own words for a missing value, in lower case
 * @param optional whether values are missing, so that JSON rows may lack the key
 * @param respelled whether a category has several spellings
 */
public record ColumnFormat(
        @OmittedIfNull @Nullable DecimalMark decimal,
        String unit,
        @OmittedIfNull @Nullable Dates dates,
        List<String> missingWords,
        boolean optional,
        boolean respelled) {
    public static final ColumnFormat PLAIN = new ColumnFormat(null, "", null, List.of(), false, false);
    public static final ColumnFormat OPTIONAL = new ColumnFormat(null, "", null, List.of(), true, false);

    /**
     * How dates are spelled.
     *
     * @param order null if nothing shows it
     * @param dotted whether full stops separate day and month
     * @param lenient whether an invalid date is read as missing, because most are valid
     */
    public record Dates(@OmittedIfNull @Nullable DateOrder order, boolean dotted, boolean timeOnly, boolean lenient) {}

    public DecimalMark mark() {
        return Objects.requireNonNullElse(decimal, DecimalMark.POINT);
    }

    public DateOrder order() {
        return Optional.ofNullable(dates).map(Dates::order).orElse(DateOrder.DMY);
    }

    public ColumnFormat withDecimal(Optional<DecimalMark> mark) {
        return new ColumnFormat(mark.orElse(null), unit, dates, missingWords, optional, respelled);
    }

    public ColumnFormat withOrder(Optional<DateOrder> order, boolean lenient) {
        Dates ordered = dates == null
                ? null
                : new Dates(order.orElse(null), dates.dotted(), dates.timeOnly(), lenient || dates.lenient());
        return new ColumnFormat(decimal, unit, ordered, missingWords, optional, respelled);
    }
}
