package computer.autonet.ml.device;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** The kinds of operands in a comparison. Most faults of a device show only outside the ordinary ones. */
enum SampleValues {
    ORDINARY,
    /** Large enough to saturate exponentials. */
    PEAKED,
    /** Their products are subnormal. */
    UNDERFLOWING,
    SUBNORMAL,
    /** Their products are zeros of both signs. */
    ZEROS,
    /** Some rows have an infinity, a NaN or another extreme. */
    EDGES,
    /** Rows that round to nearly the same extreme level throughout, which gives a group's largest sums. */
    SATURATED;

    private static final float[] EDGE_VALUES = {
        0f,
        -0f,
        Float.MIN_VALUE,
        -Float.MIN_NORMAL,
        Float.MAX_VALUE,
        Float.POSITIVE_INFINITY,
        Float.NEGATIVE_INFINITY,
        Float.NaN,
        1,
        -50,
        2
    };

    /** Its quotient by 127 is a BF16 value, so 8-bit weights reach their highest level. */
    private static final float PEAK = 127f / 128;

    FloatMatrix matrix(int rows, int columns, SplittableRandom random) {
        FloatMatrix matrix = FloatMatrix.uniform(rows, columns, 1, random);
        float[] x = matrix.values();
        for (int i = 0; i < x.length; i++) {
            x[i] = switch (this) {
                case ORDINARY -> x[i];
                case PEAKED -> x[i] * 70;
                case UNDERFLOWING -> x[i] * 0x1p-66f;
                case SUBNORMAL -> random.nextInt(8) == 0 ? x[i] : x[i] * 0x1p-128f;
                case ZEROS -> x[i] * (random.nextBoolean() ? 0 : 0x1p-100f);
                case EDGES -> random.nextInt(2 * columns) == 0 ? EDGE_VALUES[random.nextInt(EDGE_VALUES.length)] : x[i];
                case SATURATED -> saturated(i / columns, i % columns, x[i]);
            };
        }
        return matrix;
    }

    /** An encoder's input levels count from the group's lowest value, so every third row has one zero in each group. */
    private static float saturated(int row, int column, float noise) {
        if (row % 3 == 2 && column % 128 == 0) {
            return 0;
        }
        return (row % 2 == 0 ? 1 : -1) * (PEAK - Math.abs(noise) * 0x1p-9f);
    }

    /** A matrix that is not quantized, with each value passed through {@code rounding}. */
    FrozenMatrix frozen(int rows, int columns, UnaryOperator<Float> rounding, SplittableRandom random) {
        float[] values = matrix(rows, columns, random).values();
        return new FrozenMatrix(rows, columns, (row, target, offset) -> {
            for (int i = 0; i < columns; i++) {
                target[offset + i] = rounding.apply(values[row * columns + i]);
            }
        });
    }

    static float toBf16(float value) {
        return Float.intBitsToFloat(Float.floatToIntBits(value) & 0xFFFF0000);
    }

    /** Any value becomes one that F16 holds, of a magnitude from subnormal to 1. */
    static float toF16(float value) {
        int bits = Float.floatToIntBits(value);
        int exponent = Math.max(0, ((bits >>> 11) & 31) - 18);
        return Math.scalb((float) (bits % 2_048), exponent - 24);
    }
}
