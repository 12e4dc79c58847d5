package computer.autonet.engine.work.training.timing;

import computer.autonet.engine.work.training.evaluation.BountyEvaluator;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.PhaseTimes;

/** The time that a bounty's evaluation takes, and deadlines that allow for it (FIT-11). */
public final class BountyPhases {
    /** Longer than a participant waits for a missing blob. With less, an owner could make honest members miss their deadlines. */
    public static final long MIN_MILLIS = 30_000;

    /** The owner knows no holder's size. A holder with more rows checks its own time before it stakes. */
    private static final int ASSUMED_HOLDER_ROWS = 100_000;

    /** A worker uses at most half of a phase, and may be four times slower than the owner's machine. */
    private static final int MARGIN = 8;

    /** Generous allowances for all Newton steps, for one output of one row: its exponentials, and each pair of updates. */
    private static final double FIT_NANOS = 5_000;

    private static final double FIT_NANOS_PER_PAIR = 100;
    private static final double NANOS_PER_MILLI = 1e6;

    private BountyPhases() {}

    /**
     * Deadlines no shorter than {@code floor}, under which PROJ-29 admits the largest held-out set unless the law's longest phase is
     * too short for it.
     *
     * @param timing of the owner's machine
     */
    public static PhaseTimes of(
            Law law, TrainingPlan plan, ModelTiming timing, int solvers, int largestSet, PhaseTimes floor) {
        int testRows = (int) Math.max(largestSet, Law.FIRST.get(Parameter.TRUTH_EXAMPLES));
        var size = new DatasetSize(ASSUMED_HOLDER_ROWS, 0, ASSUMED_HOLDER_ROWS, 1);
        var holder = new DutyTimes(plan, size.withValidation(testRows, true), timing);
        var seat = new DutyTimes(plan, size.withValidation(testRows, false), timing);
        long longest = law.get(Parameter.LONGEST_PHASE);
        long seal = phase(floor.sealMillis(), voteMillis(seat, solvers), longest);
        long wanted = Math.min(largestSet, law.get(Parameter.TRUTH_EXAMPLES));
        while (seal < longest && PhaseTimes.each(seal).examples(law, plan.toRecipe(), solvers, 1) < wanted) {
            seal = Math.min(longest, seal + seal / 4 + 1);
        }
        return new PhaseTimes(
                floor.proposeMillis(),
                phase(floor.commitMillis(), holder.trainingMillis(), longest),
                phase(floor.revealMillis(), ownCheckMillis(holder), longest),
                seal,
                phase(floor.openMillis(), 0, longest),
                phase(floor.aggregateMillis(), 0, longest));
    }

    /** FIT-14: the same deadlines, with time for a holder to check the floor before it reveals. */
    public static PhaseTimes withFloorCheck(Law law, PhaseTimes phases, long checkMillis) {
        return new PhaseTimes(
                phases.proposeMillis(),
                phases.commitMillis(),
                phase(phases.revealMillis(), checkMillis, law.get(Parameter.LONGEST_PHASE)),
                phases.sealMillis(),
                phases.openMillis(),
                phases.aggregateMillis());
    }

    private static long phase(long floor, long workMillis, long longest) {
        return Math.min(longest, Math.max(Math.max(floor, MIN_MILLIS), MARGIN * workMillis));
    }

    /** A holder evaluates the base and its own update. */
    static long ownCheckMillis(DutyTimes times) {
        return times.validationMillis() + times.repeatedValidationMillis() + fitMillis(times, 1);
    }

    /** A vote that tries every alternative combination. */
    static long voteMillis(DutyTimes times, int solvers) {
        return times.validationMillis()
                + (BountyEvaluator.maxModels(solvers) - 1) * times.repeatedValidationMillis()
                + (solvers + 1) * fitMillis(times, solvers);
    }

    private static long fitMillis(DutyTimes times, int updates) {
        double values = times.size().validation() * outputs(times.plan().model());
        return Math.round(values * (FIT_NANOS + FIT_NANOS_PER_PAIR * updates * updates) / NANOS_PER_MILLI);
    }

    public static int outputs(ModelDefinition model) {
        return Math.max(1, model.schema().target().probabilities());
    }
}
