package computer.autonet.ml.data.table;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/** A convention for writing numbers. The other mark, a space or an apostrophe may separate thousands. */
public enum DecimalMark {
    POINT('.', ','),
    COMMA(',', '.');

    private static final int MAX_CHARS = 100;

    /** A double holds every integer of this many digits exactly, so one division rounds correctly. */
    private static final int EXACT_DIGITS = 15;

    private final char mark;
    private final char other;
    private final Pattern plain;
    private final Pattern grouped;
    private final Pattern separator;

    DecimalMark(char mark, char other) {
        this.mark = mark;
        this.other = other;
        this.plain = Pattern.compile("[+-]?(\\d+(\\" + mark + "\\d*)?|\\" + mark + "\\d+)([eE][+-]?\\d+)?");
        this.separator = Pattern.compile("[" + other + "'\\x{2019}\\h]");
        this.grouped = Pattern.compile("[+-]?[1-9]\\d{0,2}(" + separator + "\\d{3})+(\\" + mark + "\\d+)?");
    }

    /** The value of a cell; NaN if it is not a number under this convention, infinite if it overflows a float. */
    public float parse(String cell) {
        // Adding zero turns -0 into 0.
        return (float) parseDouble(cell) + 0f;
    }

    /** Whether the cell is a number under this convention. */
    boolean accepts(String cell) {
        return !Double.isNaN(parseDouble(cell));
    }

    /** All digits of a cell whose value is finite. */
    public BigDecimal parseExact(String cell) {
        return parseDouble(cell) == 0
                ? BigDecimal.ZERO
                : new BigDecimal(ungrouped(cell).replace(mark, '.'));
    }

    /** Writes a number that has a decimal point with this mark. */
    public String spell(String number) {
        return number.replace('.', mark);
    }

    /** As {@link #parse}, in double precision. */
    public double parseDouble(String cell) {
        int length = cell.length();
        if (length == 0 || length > MAX_CHARS || Character.isLetter(cell.charAt(0))) {
            return Double.NaN;
        }
        boolean negative = cell.charAt(0) == '-';
        long digits = 0;
        int count = 0;
        long divisor = 0;
        for (int i = negative ? 1 : 0; i < length; i++) {
            char c = cell.charAt(i);
            if (c >= '0' && c <= '9' && count < EXACT_DIGITS) {
                digits = digits * 10 + (c - '0');
                divisor *= 10;
                count++;
            } else if (c == mark && divisor == 0) {
                divisor = 1;
            } else if (c == other && !hasGroupAfter(cell, i)) {
                return Double.NaN;
            } else {
                return parseAnyForm(cell);
            }
        }
        return count == 0 ? Double.NaN : (double) (negative ? -digits : digits) / Math.max(1, divisor);
    }

    private static boolean hasGroupAfter(String cell, int index) {
        int end = index + 4;
        return end == cell.length() || (end < cell.length() && !Character.isDigit(cell.charAt(end)));
    }

    private String ungrouped(String cell) {
        String number = cell.replace('−', '-');
        return grouped.matcher(number).matches() ? separator.matcher(number).replaceAll("") : number;
    }

    private double parseAnyForm(String cell) {
        String number = ungrouped(cell);
        return plain.matcher(number).matches() ? Double.parseDouble(number.replace(mark, '.')) + 0.0 : Double.NaN;
    }
}
