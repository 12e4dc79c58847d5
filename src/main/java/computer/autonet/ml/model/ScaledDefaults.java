package computer.autonet.ml.model;

import computer.autonet.port.training.ModelFamily.Hyperparameters;

/** Adapts a family's plain defaults to many solvers. LEARN-09 in docs/spec/learning.md explains the numbers. */
public final class ScaledDefaults {
    /** The plain defaults are tuned for three solvers. */
    private static final int MIN_SOLVERS = 4;

    /** Plain averaging already fits a small data set, where momentum overshoots and further rounds only cost money. */
    private static final int MIN_EXAMPLES = 5_000;

    /** Momentum needs many rounds, so each plain round is divided into this many. */
    private static final int ROUND_PARTS = 4;

    private static final int RELATIVE_EPSILON_MICROS = 3_000_000;

    private ScaledDefaults() {}

    /** Plain averaging, with eight-bit updates if there are many solvers. */
    static Hyperparameters compressed(Hyperparameters plain, int solvers) {
        return solvers < MIN_SOLVERS ? plain : plain.withEightBitUpdates();
    }

    /**
     * The same work in shorter rounds with the outer optimiser, if there are enough solvers and examples.
     *
     * @param learningRateMicros the family's rate for the relative epsilon
     */
    public static Hyperparameters withMomentum(
            Hyperparameters plain, long exampleCount, int solvers, int learningRateMicros) {
        if (solvers < MIN_SOLVERS || exampleCount < MIN_EXAMPLES) {
            return compressed(plain, solvers);
        }
        return new Hyperparameters(
                        plain.rounds() * ROUND_PARTS,
                        part(plain.steps()),
                        plain.batch(),
                        learningRateMicros,
                        part(plain.segmentSteps()))
                .withOuterOptimizer(solvers < 8 ? 700_000 : 800_000, RELATIVE_EPSILON_MICROS)
                .withEightBitUpdates();
    }

    private static int part(int steps) {
        return (steps + ROUND_PARTS - 1) / ROUND_PARTS;
    }
}
