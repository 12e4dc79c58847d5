package computer.autonet.ml.model.trees;

import java.util.SplittableRandom;

/**
 * Samples rows with chances that grow with their gradients, and divides their gradients by those chances (TREE-09). Sums over a small
 * sample then estimate those of all rows well, also if a class is rare.
 */
final class GradientSampler {
    private static final long CERTAIN = 1L << 32;

    /** A row's importance is its Hessian plus this many times its gradient's magnitude, both in units. */
    private static final int GRADIENT_WEIGHT = 4;

    /** The sample's units are this much larger, so that no sum overflows an int even if only small gradients are drawn. */
    private static final int UNIT_FACTOR = 8;

    private final long[] weighted;

    /** The chance per unit of importance, in units of 2⁻³⁴. */
    private final long scale;

    /** @param wanted the rows in a sample if no chance reaches 1 */
    GradientSampler(int rows, int wanted) {
        weighted = new long[rows];
        scale = (long) (wanted * 0x1p34 / ((GRADIENT_WEIGHT + 1) * Gradients.TOTAL_UNITS));
    }

    /**
     * Lays the chances end to end from a random start, and takes each row that reaches a whole number. Returns how many it wrote to
     * {@code rows}.
     */
    int draw(Gradients all, SplittableRandom random, int[] rows) {
        long[] packed = all.packed();
        long position = random.nextLong() >>> 32;
        for (int row = 0; row < packed.length; row++) {
            rows[(int) (position >>> 32)] = row;
            position += chance(packed[row]);
        }
        return (int) (position >>> 32);
    }

    /** The gradients of the first {@code count} of {@code rows}. They are valid until the next call, and those of other rows are arbitrary. */
    Gradients weigh(Gradients all, int[] rows, int count) {
        long[] packed = all.packed();
        for (int i = 0; i < count; i++) {
            long own = packed[rows[i]];
            double factor = (double) CERTAIN / UNIT_FACTOR / (double) chance(own);
            weighted[rows[i]] = Gradients.pack(Gradients.gradient(own) * factor, Gradients.hessian(own) * factor);
        }
        return new Gradients(weighted, UNIT_FACTOR * all.gradientUnit(), UNIT_FACTOR * all.hessianUnit());
    }

    /** From 1 to {@link #CERTAIN}, without a branch. */
    private long chance(long packed) {
        long importance = (long) GRADIENT_WEIGHT * Math.abs(Gradients.gradient(packed)) + Gradients.hessian(packed);
        long excess = ((importance * scale) >> 2) + 1 - CERTAIN;
        return CERTAIN + (excess & (excess >> 63));
    }
}
