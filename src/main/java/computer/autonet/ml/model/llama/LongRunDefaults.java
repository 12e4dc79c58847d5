package computer.autonet.ml.model.llama;

import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.protocol.learning.Optimization;

/** The outer optimiser for LoRA with many solvers and rounds. {@code ./autonet soak lora} prints the comparisons behind the numbers. */
final class LongRunDefaults {
    private static final int MIN_SOLVERS = 4;

    /** Momentum takes a few rounds to build up. */
    private static final int MIN_ROUNDS = 6;

    private static final Optimization OPTIMIZATION = new Optimization(700_000, 300_000, true);
    private static final int RATE_MICROS = 7_000;

    /** The rate was tuned for this run. It falls with the root of any further noise, from more serial steps or from fewer solvers. */
    private static final double TUNED_STEPS = 240;

    private static final double TUNED_SOLVERS = 8;

    private LongRunDefaults() {}

    static Hyperparameters adapt(Hyperparameters planned, int solvers) {
        if (solvers < MIN_SOLVERS || planned.rounds() < MIN_ROUNDS) {
            return planned;
        }
        double serialSteps = (double) planned.rounds() * planned.steps();
        double share = Math.sqrt(Math.min(1, TUNED_STEPS / serialSteps) * Math.min(1, solvers / TUNED_SOLVERS));
        return new Hyperparameters(
                planned.rounds(),
                planned.steps(),
                planned.batch(),
                (int) Math.ceil(share * RATE_MICROS),
                planned.segmentSteps(),
                OPTIMIZATION);
    }
}
