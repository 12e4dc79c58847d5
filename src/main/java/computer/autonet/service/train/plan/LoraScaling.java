package computer.autonet.service.train.plan;

import computer.autonet.ml.model.llama.LlamaFamily;
import java.util.Collections;
import java.util.List;

/**
 * The measured steps in which solvers with {@code train}'s defaults reach the test loss of one tuned machine, for LoRA on SmolLM2-135M.
 * {@code ./autonet soak lora} trains these runs again, prints them, and fails if they differ. docs/measurements.md has the method.
 */
public record LoraScaling(int baselineSteps, double baselineLoss, List<Run> runs) {
    /** The values of {@code --max-tokens}, {@code --batch} and {@code --steps} in all runs. */
    public static final int WINDOW = 17;

    public static final int BATCH = 1;
    public static final int ROUND_STEPS = 24;

    /** In batches of this size, one machine reads the baseline's windows sooner, for a similar loss. The benchmark compares with that run. */
    public static final int FASTEST_BATCH = 8;

    public static final LoraScaling MEASURED = new LoraScaling(
            1_024,
            4.1986,
            List.of(
                    new Run(4, 4.1933, List.of(4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 0, 0, 0, 4, 4, 0, 4, 4, 4, 4, 4, 4)),
                    new Run(8, 4.1950, Collections.nCopies(10, 8)),
                    new Run(16, 4.1888, Collections.nCopies(8, 16))));

    /**
     * A run whose recipe and length were fixed before its test loss was computed.
     *
     * @param averaged for each round, the number of updates that passed validation
     */
    public record Run(int solvers, double loss, List<Integer> averaged) {
        public int rounds() {
            return averaged.size();
        }

        public int serialSteps() {
            return rounds() * ROUND_STEPS;
        }
    }

    /** If not, the run's steps are only a lower bound. */
    public boolean reachesBaseline(Run run) {
        return run.loss() <= baselineLoss;
    }

    /** Whether the job is of the measured kind: supervised LoRA with the outer momentum of long runs, and no shorter than they are. */
    boolean covers(TrainingJob job) {
        return job.initial().manifest().family().equals(LlamaFamily.NAME)
                && job.plan().optimization().momentumMicros() > 0
                && runs.stream()
                        .anyMatch(run -> run.serialSteps()
                                <= (long) job.rounds() * job.plan().steps());
    }

    /**
     * How many steps of one machine a serial step of these solvers replaces. It follows a power law between the runs that reached the
     * baseline, which are in ascending order of solvers, and does not grow after the last.
     */
    double stepGain(int solvers) {
        double fewer = 1;
        double gain = 1;
        for (Run run : runs.stream().filter(this::reachesBaseline).toList()) {
            double next = (double) baselineSteps / run.serialSteps();
            if (solvers <= run.solvers()) {
                return gain
                        * StrictMath.pow(
                                next / gain, StrictMath.log(solvers / fewer) / StrictMath.log(run.solvers() / fewer));
            }
            fewer = run.solvers();
            gain = next;
        }
        return gain;
    }
}
