package computer.autonet.ml.data.table;

import com.fasterxml.jackson.core.io.NumberInput;
import java.math.BigDecimal;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/** A convention for writing numbers. The other mark, a space or an apostrophe may separate thousands. */
public enum DecimalMark {
    POINT('.', ','),
    COMMA(',', '.');

    private static final int MAX_CHARS = 100;

    /** A double holds every integer of this many digits exactly, so one division rounds correctly. */
    static final int EXACT_DIGITS = 15;

    private static final double[] POWERS_OF_TEN =
            DoubleStream.iterate(1, power -> 10 * power).limit(EXACT_DIGITS + 1).toArray();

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
        int start = cell.charAt(0) == '-' ? 1 : 0;
        long digits = 0;
        int count = 0;
        int wholeDigits = -1;
        for (int i = start; i < length; i++) {
            char c = cell.charAt(i);
            if (c >= '0' && c <= '9') {
                digits = digits * 10 + (c - '0');
                count++;
            } else if (c == mark && wholeDigits < 0) {
                wholeDigits = count;
            } else if (c == other && (!hasGroupAfter(cell, i) || cell.charAt(start) == '0')) {
                return Double.NaN;
            } else if (c != other || count == 0 || count > 3 || wholeDigits >= 0 || !isLastGroup(cell, i)) {
                return parseAnyForm(cell);
            }
        }
        if (count > EXACT_DIGITS) {
            return NumberInput.parseDouble(cell.replace(mark, '.'), true) + 0.0;
        }
        return count == 0
                ? Double.NaN
                : (double) (digits * (1 - 2 * start)) / POWERS_OF_TEN[wholeDigits < 0 ? 0 : count - wholeDigits];
    }

    /** Exact up to {@link #EXACT_DIGITS}. */
    static double powerOfTen(int exponent) {
        return POWERS_OF_TEN[exponent];
    }

    private static boolean isLastGroup(String cell, int index) {
        int end = index + 1;
        while (end < cell.length() && cell.charAt(end) >= '0' && cell.charAt(end) <= '9') {
            end++;
        }
        return end == cell.length() && end == index + 4;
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
