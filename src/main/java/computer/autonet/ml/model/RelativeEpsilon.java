package computer.autonet.ml.model;

/**
 * An epsilon for Adam that is proportional to the root mean square of all gradients (KERNEL-10).
 *
 * <p>Moments restart in every round, so with a tiny epsilon a parameter moves by the full rate even if its gradient is rare or mostly
 * noise. This epsilon keeps such steps proportional to their gradients, so that an average of solvers behaves like a larger batch.
 */
record RelativeEpsilon(int micros) implements ClippedAdam.Epsilon {
    @Override
    public float of(float[] secondMoments) {
        double sum = 0;
        for (float moment : secondMoments) {
            sum += moment;
        }
        return (float) (micros / 1e6 * Math.sqrt(sum / secondMoments.length)) + ClippedAdam.EPSILON;
    }
}
