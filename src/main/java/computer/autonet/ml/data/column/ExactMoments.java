package computer.autonet.ml.data.column;

import java.math.BigInteger;

/** Mean and standard deviation of finite floats. The sums are exact, so the order of the values does not matter. */
final class ExactMoments {
    private static final int EXPONENTS = 255;
    private static final int MANTISSA_BITS = 24;

    /** A float is its integer mantissa times two to the power of its exponent field minus this. */
    private static final int BIAS = 150;

    // Sums of mantissas and of the two halves of their squares, by exponent.
    private final long[] sums = new long[EXPONENTS];
    private final long[] lowSquares = new long[EXPONENTS];
    private final long[] highSquares = new long[EXPONENTS];
    private long count;
    private boolean integral = true;

    /** Adds the nearest float. */
    void add(double exact) {
        add(exact, 1);
    }

    void add(double exact, long times) {
        float value = (float) exact;
        int bits = Float.floatToRawIntBits(value);
        int field = (bits >>> 23) & 0xFF;
        long mantissa = (bits & 0x7FFFFF) | (field == 0 ? 0 : 0x800000);
        int exponent = Math.max(1, field);
        sums[exponent] += times * (bits < 0 ? -mantissa : mantissa);
        lowSquares[exponent] += times * ((mantissa * mantissa) & ((1 << MANTISSA_BITS) - 1));
        highSquares[exponent] += times * ((mantissa * mantissa) >>> MANTISSA_BITS);
        integral = integral && value == Math.rint(value) && Math.abs(exact - Math.rint(exact)) < 1e-6;
        count += times;
    }

    boolean isIntegral() {
        return integral;
    }

    double mean() {
        return Math.scalb(total(sums, 1).doubleValue() / count, -BIAS);
    }

    /** The population standard deviation. */
    double deviation() {
        BigInteger squares = total(highSquares, 2).shiftLeft(MANTISSA_BITS).add(total(lowSquares, 2));
        BigInteger spread = squares.multiply(BigInteger.valueOf(count))
                .subtract(total(sums, 1).pow(2));
        return Math.scalb(Math.sqrt(spread.doubleValue()) / count, -BIAS);
    }

    private static BigInteger total(long[] byExponent, int power) {
        BigInteger total = BigInteger.ZERO;
        for (int exponent = 0; exponent < EXPONENTS; exponent++) {
            total = total.add(BigInteger.valueOf(byExponent[exponent]).shiftLeft(power * exponent));
        }
        return total;
    }
}
