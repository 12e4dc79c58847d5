package computer.autonet.ml.data.column;

import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes columns that only number the rows. In a sorted table they give the label away, and they say nothing about new rows. */
public final class RunningNumbers {
    private static final Set<String> ALWAYS = Set.of("id", "index", "rowid", "row_id", "unnamed:_0");
    private static final Pattern WORD_BREAK = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})|[^\\p{L}#]+");
    private static final String ENTITY =
            "(cust|customer|client|user|member|patient|passenger|student|emp|employee|subject|person"
                    + "|account|order|invoice|ticket|transaction|loan|product|item|sample|case|record|row|serial"
                    + "|kunden|mitglieds|patienten|personal|konto|bestell|auftrags|rechnungs|vertrags|artikel|serien)";
    private static final Pattern IDENTIFIER =
            Pattern.compile("(.* )?(id( .*)?|uid|identifier|pk|key|" + ENTITY + " ?(id|no|nr|number|nummer|#))");
    private static final Pattern COUNTER = Pattern.compile(
            "(.* )?(s?no|num|number|n[uú]m[eé]ro|idx|index|row|serial|seq|record)|.*(nr|nummer|#)|unnamed|" + ENTITY);
    private static final Pattern MEASURE = Pattern.compile(
            "(.* )?(t|ts|time|timestamp|second|minute|hour|day|date|week|month|quarter|year|period|epoch|step|age|rank"
                    + "|temp|temperature|dose|size|length|width|height|depth|weight|mass|distance|area|speed|angle|level|score|price"
                    + "|amount|quantity|count|percent|duration|atomic|mg|kg|ml|mm|cm|km)s?( .*)?");
    /** Fewer rows are distinct by chance. */
    private static final int MIN_ROWS = 10;

    private RunningNumbers() {}

    /** Whether the name alone says so. */
    public static boolean isReservedName(String name) {
        return ALWAYS.contains(Cells.columnKey(name));
    }

    /** Whether the column has an identifier's name, and whole numbers that hardly repeat. */
    public static boolean isNamed(String name, ColumnProfile column, DecimalMark mark) {
        Extremes values = column.numbers().extremes(mark);
        if (!hasWholeNumbers(column, mark)) {
            return false;
        }
        boolean identifier = IDENTIFIER.matcher(words(name)).matches();
        boolean counter = COUNTER.matcher(words(name)).matches()
                && !MEASURE.matcher(words(name)).matches();
        // Neighbouring identifiers above 2^53 are one double.
        return (identifier && (values.repetition() < 1.5 || (column.overflowed() && values.min() > 0x1p53)))
                || (counter && values.repetition() < 1.05 && values.range() < 3.0 * values.count());
    }

    /** Whether the column counts through the table's rows, in any order, and its name is not that of a time or a measurement. */
    public static boolean isSequence(String name, ColumnProfile column, DecimalMark mark, long rows) {
        Extremes values = column.numbers().extremes(mark);
        return hasWholeNumbers(column, mark)
                && values.repetition() == 1
                && values.count() <= values.range() + 1
                && values.range() < 1.1 * rows
                && values.min() >= 0
                && values.min() < 0x1p24
                && values.count() >= (values.min() <= 1 ? 2 : 10) * (long) MIN_ROWS
                && !MEASURE.matcher(words(name)).matches();
    }

    private static boolean hasWholeNumbers(ColumnProfile column, DecimalMark mark) {
        return column.present() >= MIN_ROWS
                && !column.traits().hasDurations()
                && column.numbers().plain() == column.present()
                && column.numbers().isWhole(mark);
    }

    private static String words(String name) {
        return WORD_BREAK.matcher(name).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
    }
}
