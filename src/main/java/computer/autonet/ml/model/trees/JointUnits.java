package computer.autonet.ml.model.trees;

/**
 * The units in which the members of a federation add gradients and Hessians, both in one value of 55 bits (FEDT-03).
 *
 * <p>A member adds its rows in its own finer units, and rounds only running totals. So the error of a range of bins stays below one unit
 * however many rows it has, and all columns of a histogram have the same total.
 */
record JointUnits(double gradient, double hessian) {
    private static final int BITS = 27;
    private static final long MAX = (1L << BITS) - 1;

    /** The mean magnitude of the gradients is at most about 1, and a Hessian at most {@code maxHessian}. Both get a spare bit. */
    static JointUnits of(long rows, double maxHessian) {
        double unit = Math.scalb((double) rows, 1 - BITS);
        return new JointUnits(unit, unit * maxHessian);
    }

    /** Converts a range of packed sums of a member's {@code own} gradients, in place. */
    void encode(long[] sums, int from, int to, Gradients own) {
        double gradientScale = own.gradientUnit() / gradient;
        double hessianScale = own.hessianUnit() / hessian;
        long running = 0;
        long sentGradient = 0;
        long sentHessian = 0;
        for (int i = from; i < to; i++) {
            if (sums[i] != 0) {
                running += sums[i];
                long g = limited(Math.round(Gradients.gradient(running) * gradientScale) - sentGradient);
                long h = limited(Math.round(Gradients.hessian(running) * hessianScale) - sentHessian);
                sums[i] = (g << BITS) + h;
                sentGradient += g;
                sentHessian += h;
            }
        }
    }

    private static long limited(long units) {
        return Math.max(-MAX, Math.min(MAX, units));
    }

    /** Repacks the members' total of encoded values as {@link Gradients} does, in these units. */
    static long decode(long total) {
        return ((total >> BITS) << Integer.SIZE) + (total & MAX);
    }

    /** Gives the meaning of decoded totals. It has no rows. */
    Gradients asGradients() {
        return new Gradients(new long[0], gradient, hessian);
    }
}
