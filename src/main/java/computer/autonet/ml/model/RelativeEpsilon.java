package computer.autonet.ml.model;

/**
 * Adam for short rounds that are averaged: epsilon is proportional to the root mean square of all gradients (KERNEL-10).
 *
 * <p>Moments restart in every round, so with a tiny epsilon a parameter moves by the full rate even if its gradient is rare or mostly
 * noise. This epsilon keeps such steps proportional to their gradients, so that an average of solvers behaves like a larger batch.
 */
record RelativeEpsilon(int micros) implements ClippedAdam.Variant {
    /** With the usual 0.9, a round's first gradients count several times and its last ones hardly at all. */
    @Override
    public float beta1() {
        return 0.5f;
    }

    @Override
    public float epsilon(float[] secondMoments) {
        double sum = 0;
        for (float moment : secondMoments) {
            sum += moment;
        }
        return (float) (micros / 1e6 * Math.sqrt(sum / secondMoments.length)) + ClippedAdam.EPSILON;
    }
}
