package computer.autonet.app.bench;

import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.protocol.learning.Optimization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;

/**
 * Measures how many serial steps several solvers need to reach the held-out loss of one tuned machine. {@code ./autonet soak tuning}
 * compares both recipes with their neighbours on the validation set.
 */
final class StepScaling {
    static final int BASELINE_STEPS = 4_096;
    static final int BATCH = 32;

    /** The result if solvers miss the baseline's loss even with its number of steps. */
    static final int NOT_REACHED = Integer.MAX_VALUE;

    private static final int ROUNDS = 32;

    /** Half the batch was best for one machine. Two of its steps count as one. */
    static final Hyperparameters BASELINE = new Hyperparameters(
            ROUNDS,
            2 * BASELINE_STEPS / ROUNDS,
            BATCH / 2,
            10_000,
            2 * BASELINE_STEPS / ROUNDS,
            new Optimization(0, 300_000, false));

    /** The rate decays over a whole run, so each length needs its own run. Lengths are multiples of this. */
    private static final int RESOLUTION = 96;

    private static final int SEEDS = 3;

    private record Run(int solvers, long seed) {}

    private final CharacterWorkload workload;
    private final Map<Long, Double> baselineLosses = new HashMap<>();
    private final Map<Run, Integer> steps = new HashMap<>();

    StepScaling(CharacterWorkload workload) {
        this.workload = workload;
    }

    /** The held-out loss of one machine after {@link #BASELINE_STEPS} uninterrupted steps. */
    double baselineLoss(long seed) {
        return baselineLosses.computeIfAbsent(
                seed, key -> workload.heldOutLoss(workload.rounds().uninterrupted(BASELINE, seed)));
    }

    /** The tuned recipe in which each solver takes {@code serialSteps} steps over all rounds. */
    Hyperparameters recipe(int solvers, int serialSteps) {
        int rounds = solvers >= 16 ? 48 : ROUNDS;
        int rate = solvers >= 16 ? 40_000 : 28_000;
        int momentum = solvers >= 8 ? 800_000 : solvers >= 4 ? 700_000 : 500_000;
        int perRound = serialSteps / rounds;
        return new Hyperparameters(
                rounds, perRound, BATCH, rate, perRound, new Optimization(momentum, 3_000_000, true));
    }

    /** The serial steps of a complete run that reaches {@link #baselineLoss} while the next shorter run does not. */
    int stepsToBaseline(int solvers, long seed) {
        double target = baselineLoss(seed);
        return steps.computeIfAbsent(
                new Run(solvers, seed),
                run -> shortest(
                        (int) (BASELINE_STEPS / Math.sqrt(solvers)),
                        length ->
                                workload.heldOutLoss(workload.rounds().averaged(recipe(solvers, length), solvers, seed))
                                        <= target));
    }

    /** Walks up or down from a guess to the length at which {@code reaches} becomes true. */
    static int shortest(int guess, IntPredicate reaches) {
        int length = (guess / RESOLUTION + 2) * RESOLUTION;
        if (reaches.test(length)) {
            while (length > RESOLUTION && reaches.test(length - RESOLUTION)) {
                length -= RESOLUTION;
            }
            return length;
        }
        do {
            length += RESOLUTION;
        } while (length <= BASELINE_STEPS && !reaches.test(length));
        return length <= BASELINE_STEPS ? length : NOT_REACHED;
    }

    /** {@code stepRatio8} and {@code stepRatio16}: the median over seeds 1 to 3 of the serial steps, divided by the baseline's. */
    SortedMap<String, Object> measure() {
        var figures = new TreeMap<String, Object>();
        for (int solvers : List.of(8, 16)) {
            int median = LongStream.rangeClosed(1, SEEDS)
                    .mapToInt(seed -> stepsToBaseline(solvers, seed))
                    .sorted()
                    .toArray()[SEEDS / 2];
            figures.put(
                    "stepRatio" + solvers, median == NOT_REACHED ? "not reached" : (double) median / BASELINE_STEPS);
        }
        return figures;
    }
}
