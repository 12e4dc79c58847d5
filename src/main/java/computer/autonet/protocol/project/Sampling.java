package computer.autonet.protocol.project;

/** Defaults for sampled replay, and the risk that it leaves (OWNED-12). No rule decides by the defaults. */
public final class Sampling {
    /** With two samples, three seats together replay a quarter of the solvers' steps. */
    private static final int SEGMENTS = 24;

    private static final int SAMPLES = 2;

    /** Hashing and sending the optimiser's state would outweigh a shorter segment. */
    private static final int MIN_SEGMENT_STEPS = 4;

    /** Forward multiply-adds per trainable parameter from which a single step far outweighs that hashing and sending. */
    private static final long EXPENSIVE_STEP = 5_000;

    private Sampling() {}

    /** The default segment length for a training of this many steps. */
    public static int segmentSteps(int steps) {
        return Math.max(MIN_SEGMENT_STEPS, (steps + SEGMENTS - 1) / SEGMENTS);
    }

    /** The default segment length when a step's forward pass takes {@code stepCost} multiply-adds. */
    public static int segmentSteps(int steps, long stepCost, int parameters) {
        return stepCost >= EXPENSIVE_STEP * parameters ? (steps + SEGMENTS - 1) / SEGMENTS : segmentSteps(steps);
    }

    /** The default number of samples: 0, which means full replay, unless sampling saves at least five sixths of it. */
    public static int defaultSamples(Recipe recipe) {
        return 2 * recipe.segments() >= SEGMENTS ? SAMPLES : 0;
    }

    /** The probability that a committee replays none of the forged segments of one training. */
    public static double escapeProbability(int segments, int samples, int forged) {
        int replayed = samples == 0 ? segments : Math.min(samples, segments);
        double escapes = 1;
        for (int drawn = 0; drawn < replayed; drawn++) {
            escapes *= (double) Math.max(0, segments - forged - drawn) / (segments - drawn);
        }
        return escapes;
    }
}
