package computer.autonet.ml.data.column;

import java.math.BigDecimal;

/** Minimum, mean and standard deviation of numbers that have more digits than a float. The sums are exact. */
final class DecimalMoments {
    private BigDecimal min = BigDecimal.ZERO;
    private BigDecimal sum = BigDecimal.ZERO;
    private BigDecimal squares = BigDecimal.ZERO;
    private long count;

    void add(BigDecimal value) {
        min = count++ == 0 ? value : min.min(value);
        sum = sum.add(value);
        squares = squares.add(value.multiply(value));
    }

    BigDecimal min() {
        return min;
    }

    double meanAbove(BigDecimal offset) {
        return sum.subtract(offset.multiply(BigDecimal.valueOf(count))).doubleValue() / count;
    }

    /** The population standard deviation. */
    double deviation() {
        return Math.sqrt(squares.multiply(BigDecimal.valueOf(count))
                        .subtract(sum.multiply(sum))
                        .doubleValue())
                / count;
    }
}
