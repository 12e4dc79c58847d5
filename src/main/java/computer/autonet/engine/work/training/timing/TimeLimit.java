package computer.autonet.engine.work.training.timing;

import computer.autonet.base.Durations;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.TrainingSource;
import computer.autonet.engine.work.training.replay.OpenedTrace;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Quorum;
import java.util.ArrayList;
import java.util.List;

/**
 * One deadline or quorum of a role, and what a machine needs for it (WORK-25).
 *
 * @param allowedMillis the most with which a participant stakes
 * @param cause explains a need above that, for people
 */
public record TimeLimit(long neededMillis, long allowedMillis, String cause) {
    /** The part of a quorum's wait that is left for messages. */
    private static final long MESSAGE_MILLIS = 2_000;

    private static final long MIN_SHARE_MILLIS = 10_000;
    private static final long UPLOAD_BYTES_PER_MILLI = 6_000;
    private static final long DOWNLOAD_BYTES_PER_MILLI = 12_500;

    public boolean isMissed() {
        return neededMillis > allowedMillis;
    }

    /** The limits on a role's computation. */
    public static List<TimeLimit> ofComputation(ProjectTerms terms, Role role, DutyTimes times) {
        return switch (role) {
            case SOLVER -> ofSolver(terms, times);
            case COORDINATOR -> ofCoordinator(terms, times);
            case PROPOSER ->
                terms.taskProposers().stream()
                        .map(proposers -> deadline(
                                times.hiddenTasks(proposers).proposerMillis(),
                                "to screen tasks",
                                terms.phases().proposeMillis(),
                                "propose"))
                        .toList();
            case AGGREGATOR -> List.of();
        };
    }

    /** A check has the limits of a training (CHECK-04, QUORUM-04). A head start shortens neither. */
    private static List<TimeLimit> ofSolver(ProjectTerms terms, DutyTimes times) {
        List<TimeLimit> limits = new ArrayList<>(ofTraining(terms, times, "commit"));
        if (TrainingSource.of(terms).fitsWeights()) {
            limits.add(deadline(
                    BountyPhases.ownCheckMillis(times),
                    "to test its update",
                    terms.phases().revealMillis(),
                    "reveal"));
        }
        if (RoundPolicies.verification(terms).bondedSamples() > 0) {
            // OWNED-20: after a restart it has to train again.
            limits.add(deadline(
                    times.trainingMillis(),
                    steps(terms.recipe().steps()),
                    terms.phases().revealMillis(),
                    "show sampled segments"));
        }
        return limits;
    }

    /** With checkers, a coordinator also replays as a checker and on panels, within the time to commit (CHECK-04, CHECK-05). */
    private static List<TimeLimit> ofCoordinator(ProjectTerms terms, DutyTimes times) {
        if (TrainingSource.of(terms).fitsWeights()) {
            return List.of(deadline(
                    BountyPhases.voteMillis(times, terms.solvers()),
                    "to weigh a round's updates",
                    terms.phases().sealMillis(),
                    "seal a vote"));
        }
        boolean checks = !RoundPolicies.verification(terms).seatsReplay();
        List<TimeLimit> limits = new ArrayList<>(checks ? ofTraining(terms, times, "check an update") : List.of());
        limits.add(deadline(
                times.longestVoteMillis(terms),
                checks ? "to validate a round" : steps(terms.repeatedSteps()),
                terms.phases().sealMillis(),
                "seal a vote"));
        // Without a floor, the time for a vote depends only on the other seats, whose speed is unknown.
        RoundPolicies.quorum(terms)
                .filter(quorum -> quorum.votingMillis() > 0)
                .ifPresent(quorum -> limits.add(quorum(
                        times.usualVoteMillis(terms), "for a vote", quorum, quorum.votingMillis(), "seal a vote")));
        return limits;
    }

    /** A seat's whole vote on solvers' data. PROJ-29 gives evaluation up to half of the phase, so less than half can stay free. */
    static TimeLimit ofEvaluation(ProjectTerms terms, Law law, DutyTimes times) {
        long needed = times.longestVoteMillis(terms) + times.heldOutMillis(terms, law);
        long given = terms.phases().sealMillis();
        return new TimeLimit(
                needed,
                given * 3 / 4,
                "this machine needs " + Durations.format(needed)
                        + " for a vote on the largest held-out sets, which is more than three quarters of the "
                        + Durations.format(given) + " that the project gives to seal a vote");
    }

    private static List<TimeLimit> ofTraining(ProjectTerms terms, DutyTimes times, String act) {
        String work = steps(terms.recipe().steps());
        TimeLimit deadline =
                deadline(times.trainingMillis(), work, terms.phases().commitMillis(), act);
        return RoundPolicies.quorum(terms)
                .map(quorum ->
                        List.of(deadline, quorum(times.trainingMillis(), work, quorum, quorum.trainingMillis(), act)))
                .orElse(List.of(deadline));
    }

    private static String steps(long count) {
        return "for the " + count + " steps of a round";
    }

    /** A miss is charged, so half of the phase is left for transfers and for whatever else the machine does. */
    private static TimeLimit deadline(long needed, String work, long given, String act) {
        return new TimeLimit(
                needed,
                given / 2,
                "this machine needs " + Durations.format(needed) + " " + work + ", which is more than half of the "
                        + Durations.format(given) + " that the project gives to " + act);
    }

    /** The phase at its shortest, when the other members answer at once. */
    private static TimeLimit quorum(long needed, String work, Quorum quorum, long floorMillis, String act) {
        long shortest = quorum.phaseMillis(floorMillis);
        long safe = shortest - Math.min(MESSAGE_MILLIS, quorum.graceMillis() / 2);
        return new TimeLimit(
                needed,
                safe,
                "this machine needs " + Durations.format(needed) + " " + work
                        + ", plus messages, and a quorum can end the time to " + act + " after "
                        + Durations.format(shortest));
    }

    /** The limits on a role's transfers. A link's speed is assumed, so they are the same for every machine. */
    public static List<TimeLimit> ofTransfers(ProjectTerms terms, Role role, int parameters) {
        Recipe recipe = terms.recipe();
        PhaseTimes phases = terms.phases();
        long update = Recipes.updateFormat(Recipes.toTrainer(recipe)
                        .withOptimization(terms.scalingOrNone().optimization()))
                .updateSize(parameters);
        long fetch = terms.solvers() * update / DOWNLOAD_BYTES_PER_MILLI;
        TimeLimit publish = transfer(
                Parameters.size(parameters) / UPLOAD_BYTES_PER_MILLI, phases.openMillis(), "upload the average");
        int samples = RoundPolicies.verification(terms).bondedSamples();
        long share = samples == 0
                ? 0
                : MIN_SHARE_MILLIS + OpenedTrace.size(recipe.segments(), samples, parameters) / UPLOAD_BYTES_PER_MILLI;
        return switch (role) {
            case SOLVER ->
                List.of(
                        transfer(
                                update / UPLOAD_BYTES_PER_MILLI,
                                Math.min(phases.commitMillis(), phases.revealMillis()),
                                "upload an update"),
                        transfer(share, phases.revealMillis(), "show sampled segments"));
            case COORDINATOR ->
                List.of(
                        transfer(
                                fetch,
                                Math.min(phases.sealMillis(), phases.aggregateMillis()),
                                "fetch a round's updates"),
                        publish);
            case AGGREGATOR -> List.of(transfer(fetch, phases.aggregateMillis(), "fetch a round's updates"), publish);
            case PROPOSER -> List.of();
        };
    }

    private static TimeLimit transfer(long needed, long given, String act) {
        return new TimeLimit(
                needed,
                given,
                "the project gives " + Durations.format(given) + " to " + act + ", and an ordinary link needs "
                        + Durations.format(needed));
    }
}
