package computer.autonet.ml.data.column;

import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableRow;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The numbers of one column under each decimal mark, their units, and the evidence for a mark. */
public final class NumberProfile {
    /** A column with more suffixes holds codes, such as seats. */
    private static final int MAX_UNITS = 4;
    /** Fuel prices and exchange rates such as €1.732 have three decimals. */
    private static final int MAX_UNIT_PRICE = 3;

    private static final Set<String> POINT_CURRENCIES = Set.of("$", "£", "¥", "₹", "₩", "₱");

    private final ExactMoments pointMoments = new ExactMoments();
    private final ExactMoments commaMoments = new ExactMoments();
    private final Extremes pointExtremes = new Extremes();
    private final Extremes commaExtremes = new Extremes();
    private final SortedMap<String, Long> units = new TreeMap<>();
    private final CellTally ambiguous = new CellTally();
    private long count;
    private long plain;
    private long bounds;
    private long typed;
    private long zeros;
    private long pointOnly;
    private long commaOnly;
    private boolean ambiguousComma;
    private boolean trailingZero;
    private boolean euroThousands;
    private int longestInteger;

    /** The smallest size of an integer with more digits than the longest. */
    private double longerIntegers;

    /** How often each small integer occurred that the moments and extremes lack so far. Flags and counts repeat a few values. */
    private final int[] smallIntegers = new int[256];

    /** Returns false if the cell is a number under neither mark. */
    boolean add(long line, String cell, Quantity number) {
        double point = number.value(DecimalMark.POINT);
        double comma = number.value(DecimalMark.COMMA);
        if (Double.isNaN(point) && Double.isNaN(comma)) {
            return false;
        }
        add(point, pointMoments, pointExtremes);
        add(comma, commaMoments, commaExtremes);
        count++;
        plain += number.isPlain() ? 1 : 0;
        bounds += number.bound() ? 1 : 0;
        typed += number.typed() && point != 0 ? 1 : 0;
        zeros += point == 0 && number.unit().isEmpty() ? 1 : 0;
        if (!number.unit().isEmpty() && !hasCodes()) {
            units.merge(number.unit(), 1L, Long::sum);
        }
        if (Double.isNaN(comma)) {
            pointOnly++;
        } else if (Double.isNaN(point)) {
            commaOnly++;
        } else if (point != comma) {
            ambiguous.add(line, cell);
            ambiguousComma |= number.digits().contains(",");
            euroThousands |= cell.endsWith("€") || Math.abs(point) >= MAX_UNIT_PRICE;
            trailingZero |= number.digits().endsWith("0");
        } else if (!number.typed() && !isLimitOrPlaceholder(point)) {
            longestInteger = Math.max(longestInteger, number.digits().length() - (point < 0 ? 1 : 0));
            longerIntegers = Math.pow(10, longestInteger);
        }
        return true;
    }

    /**
     * The same for a {@link TableRow#decimal plain decimal}, without its text. Returns false, and changes nothing, if the text is needed:
     * as an example of an ambiguous cell, or for the length of the longest integer.
     */
    boolean addDecimal(double value, int scale) {
        double size = Math.abs(value);
        if (scale == 0) {
            if (size >= longerIntegers && !isLimitOrPlaceholder(value)) {
                return false;
            }
            addInteger(value);
        } else if (scale == 3 && size >= 1 && size < 1_000) {
            if (!ambiguous.isFull()) {
                return false;
            }
            double thousands = Math.rint(value * 1_000);
            add(value, pointMoments, pointExtremes);
            add(thousands, commaMoments, commaExtremes);
            ambiguous.addUnnamed();
            euroThousands |= size >= MAX_UNIT_PRICE;
            trailingZero |= (int) thousands % 10 == 0;
        } else {
            add(value, pointMoments, pointExtremes);
            pointOnly++;
        }
        count++;
        plain++;
        zeros += value == 0 ? 1 : 0;
        return true;
    }

    /** The same for a {@link CellInterpreter#typedNumber typed number}, which is no evidence for a mark. */
    void addTyped(double value) {
        add(value, pointMoments, pointExtremes);
        add(value, commaMoments, commaExtremes);
        count++;
        plain++;
        typed += value == 0 ? 0 : 1;
        zeros += value == 0 ? 1 : 0;
    }

    private void addInteger(double value) {
        if (value >= 0 && value < smallIntegers.length) {
            smallIntegers[(int) value]++;
        } else {
            add(value, pointMoments, pointExtremes);
            add(value, commaMoments, commaExtremes);
        }
    }

    private void settleSmallIntegers() {
        for (int value = 0; value < smallIntegers.length; value++) {
            int times = smallIntegers[value];
            if (times > 0) {
                pointMoments.add(value, times);
                commaMoments.add(value, times);
                pointExtremes.add(value, times);
                commaExtremes.add(value, times);
                smallIntegers[value] = 0;
            }
        }
    }

    /** People write 100 and -999 without decimals even among fractions. */
    private static boolean isLimitOrPlaceholder(double value) {
        return value == 100 || Math.abs(value) == 999;
    }

    private void add(double value, ExactMoments moments, Extremes extremes) {
        if (!Double.isNaN(value)) {
            moments.add(value);
            extremes.add(value);
        }
    }

    long count() {
        return count;
    }

    /** The number of cells without a unit that are no bounds. */
    long plain() {
        return plain;
    }

    long bounds() {
        return bounds;
    }

    int distinct() {
        return Math.max(
                extremes(DecimalMark.POINT).distinct(),
                extremes(DecimalMark.COMMA).distinct());
    }

    int unitCount() {
        return units.size();
    }

    boolean hasCodes() {
        return units.size() > MAX_UNITS;
    }

    /** The prevailing unit; empty if most numbers have none. A currency or the percent sign of typed numbers is often lost. */
    public String unit() {
        return units.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .filter(unit -> Quantity.isCurrency(unit.getKey())
                        || unit.getValue() > plain - zeros - (unit.getKey().equals("%") ? typed : 0))
                .map(Map.Entry::getKey)
                .orElse("");
    }

    boolean hasUniformUnit() {
        return units.isEmpty() || (units.size() == 1 && (plain == zeros || Quantity.isCurrency(units.firstKey())));
    }

    /** The cells such as {@code 1,234} or {@code 1.234}. */
    public CellTally ambiguous() {
        return ambiguous;
    }

    public boolean hasAmbiguousComma() {
        return ambiguousComma;
    }

    /** The mark of most cells that allow only one. */
    public Optional<DecimalMark> evidentMark() {
        return pointOnly + commaOnly == 0
                ? Optional.empty()
                : Optional.of(commaOnly > pointOnly ? DecimalMark.COMMA : DecimalMark.POINT);
    }

    /**
     * The mark under which the ambiguous cells have thousands, if that is the only sensible reading. No format writes the fraction
     * 2.200 beside 500, and neither $1,234 nor 1.234 € has three decimals.
     */
    public Optional<DecimalMark> likelyMark() {
        boolean money = ambiguousComma ? POINT_CURRENCIES.contains(unit()) : euroThousands && unit().equals("€");
        return ambiguous.count() > 0 && evidentMark().isEmpty() && (money || (trailingZero && longestInteger == 3))
                ? Optional.of(ambiguousComma ? DecimalMark.POINT : DecimalMark.COMMA)
                : Optional.empty();
    }

    public boolean isWhole(DecimalMark mark) {
        return moments(mark).isIntegral();
    }

    ExactMoments moments(DecimalMark mark) {
        settleSmallIntegers();
        return mark == DecimalMark.POINT ? pointMoments : commaMoments;
    }

    Extremes extremes(DecimalMark mark) {
        settleSmallIntegers();
        return mark == DecimalMark.POINT ? pointExtremes : commaExtremes;
    }
}
