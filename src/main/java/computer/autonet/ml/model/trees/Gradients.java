package computer.autonet.ml.model.trees;

/**
 * Each row's gradient and Hessian for one tree, as two fixed-point numbers in one long (TREE-05). One addition sums both, and sums
 * are exact, so neither their order nor histogram subtraction changes a bit.
 *
 * @param packed the gradient in the upper half, and the positive Hessian in the lower half
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Gradients(long[] packed, double gradientUnit, double hessianUnit) {
    /** The units of all rows together. Rounding adds at most one per row, so no sum overflows an int. */
    static final double TOTAL_UNITS = 1 << 30;

    /** Keeps the units positive when every row is fitted exactly. */
    private static final double MIN_TOTAL = 1e-20;

    /** Adding it rounds as {@link Math#rint} does, and leaves the integer in the low bits. */
    private static final double ROUNDER = 0x1.8p52;

    /** Overwrites {@code packed}, which the result then uses. */
    static Gradients quantize(float[] gradients, float[] hessians, long[] packed) {
        double gradientTotal = MIN_TOTAL;
        double hessianTotal = MIN_TOTAL;
        for (int row = 0; row < packed.length; row++) {
            gradientTotal += Math.abs(gradients[row]);
            hessianTotal += hessians[row];
        }
        double gradientScale = TOTAL_UNITS / gradientTotal;
        double hessianScale = TOTAL_UNITS / hessianTotal;
        for (int row = 0; row < packed.length; row++) {
            packed[row] = pack(gradients[row] * gradientScale, hessians[row] * hessianScale);
        }
        return new Gradients(packed, gradientTotal / TOTAL_UNITS, hessianTotal / TOTAL_UNITS);
    }

    /** Rounds a row's gradient to the nearest unit, and its Hessian to the next higher one. */
    static long pack(double gradient, double hessian) {
        return (Double.doubleToRawLongBits(gradient + ROUNDER) << 32) + (int) hessian + 1;
    }

    /** The gradient of a packed sum, in units. */
    static int gradient(long sum) {
        return (int) (sum >> 32);
    }

    /** The Hessian of a packed sum, in units; 0 only for a sum of no rows. */
    static int hessian(long sum) {
        return (int) sum;
    }

    /** The change of score that minimizes the second-order loss of a sum's rows, with an L2 penalty. */
    double newtonStep(long sum, double penalty) {
        return -gradient(sum) * gradientUnit / (hessian(sum) * hessianUnit + penalty);
    }
}
