package computer.autonet.ml.tensor;

/**
 * {@link #ROWS} consecutive rows of a {@link FrozenMatrix}, column by column, in the narrowest format that holds them exactly.
 *
 * <p>In a 16-bit format, {@code words[16 k + l]} has column {@code k} of row {@code l} in its low half, and that of row {@code 16 + l}
 * in its high half. In F32, {@code words[32 k + r]} has the bits of column {@code k} of row {@code r}.
 */
public record FrozenBlock(Format format, int[] words) {
    public static final int ROWS = 32;
    public static final int PAIRS = ROWS / 2;
    public static final int HIGH_HALF = 0xFFFF0000;

    /** Adding this to a shifted F16 exponent gives the binary32 exponent. */
    public static final int F16_REBIAS = (127 - 15) << 23;

    public static final int F16_MAGNITUDE = 0x7FFF << 13;
    public static final float F16_MIN_NORMAL = 0x1p-14f;

    private static final int F16_INFINITY = 0x7C00;

    /** The native kernels know a format by its position here. */
    public enum Format {
        BF16,
        F16,
        F32;

        @SuppressWarnings("EnumOrdinal")
        public // the comparison at start would notice another order
        int code() {
            return ordinal();
        }
    }

    /** Packs a row-major matrix of {@link #ROWS} rows. */
    static FrozenBlock of(float[] values) {
        int columns = values.length / ROWS;
        Format format = narrowestFormat(values);
        int[] words = new int[(format == Format.F32 ? ROWS : PAIRS) * columns];
        for (int row = 0; row < words.length / columns; row++) {
            switch (format) {
                case BF16 -> packBf16(values, row, columns, words);
                case F16 -> packF16(values, row, columns, words);
                case F32 -> packF32(values, row, columns, words);
            }
        }
        return new FrozenBlock(format, words);
    }

    private static Format narrowestFormat(float[] values) {
        int bits = 0;
        for (float value : values) {
            bits |= Float.floatToRawIntBits(value);
        }
        if ((bits & ~HIGH_HALF) == 0) {
            return Format.BF16;
        }
        for (float value : values) {
            if (!fitsF16(value)) {
                return Format.F32;
            }
        }
        return Format.F16;
    }

    static boolean fitsF16(float value) {
        int half = toF16(value);
        return (half & F16_INFINITY) != F16_INFINITY && fromF16(half << 16) == value;
    }

    private static void packBf16(float[] values, int row, int columns, int[] words) {
        for (int k = 0; k < columns; k++) {
            words[k * PAIRS + row] = (Float.floatToRawIntBits(values[row * columns + k]) >>> 16)
                    | Float.floatToRawIntBits(values[(PAIRS + row) * columns + k]);
        }
    }

    private static void packF16(float[] values, int row, int columns, int[] words) {
        for (int k = 0; k < columns; k++) {
            words[k * PAIRS + row] =
                    toF16(values[row * columns + k]) | (toF16(values[(PAIRS + row) * columns + k]) << 16);
        }
    }

    private static void packF32(float[] values, int row, int columns, int[] words) {
        for (int k = 0; k < columns; k++) {
            words[k * ROWS + row] = Float.floatToRawIntBits(values[row * columns + k]);
        }
    }

    /** Meaningful only for a value that F16 holds exactly. */
    static int toF16(float value) {
        int magnitude = (Float.floatToRawIntBits(Math.abs(value) * 0x1p-112f) & F16_MAGNITUDE) >>> 13;
        return ((Float.floatToRawIntBits(value) >>> 31) << 15) | magnitude;
    }

    /**
     * Widens the high half of a word. A subnormal value is first read as if it were normal, as x, and is then 2x - 2⁻¹⁴. For a normal
     * value that is at least x, so the minimum is right for both, without the slow arithmetic on subnormal floats.
     */
    private static float fromF16(int word) {
        float normal = Float.intBitsToFloat(((word >>> 3) & F16_MAGNITUDE) + F16_REBIAS);
        float magnitude = Math.min(normal, normal + normal - F16_MIN_NORMAL);
        return word < 0 ? -magnitude : magnitude;
    }

    public int wordsPerColumn() {
        return format == Format.F32 ? ROWS : PAIRS;
    }

    public float get(int row, int column) {
        if (format == Format.F32) {
            return Float.intBitsToFloat(words[column * ROWS + row]);
        }
        int word = words[column * PAIRS + row % PAIRS];
        int high = row < PAIRS ? word << 16 : word & HIGH_HALF;
        return format == Format.BF16 ? Float.intBitsToFloat(high) : fromF16(high);
    }
}
