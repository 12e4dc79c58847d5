package computer.autonet.service.train.plan;

import computer.autonet.engine.work.training.EarlyTraining;
import computer.autonet.engine.work.training.timing.HiddenTaskTime;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.task.Quorum;

/**
 * The computation and the bytes of one round, from which its deadlines follow. Times are those of the reference machine, and links are
 * assumed to carry 20 Mbit/s up and 100 Mbit/s down.
 *
 * @param trainingMillis of one solver
 * @param validationMillis of one model on the validation set
 * @param updateBytes that one solver uploads
 * @param shardBytes of one data shard
 */
public record RoundWork(
        int solvers, long trainingMillis, long validationMillis, int parameters, long updateBytes, long shardBytes) {
    public static final long MIN_PHASE_MILLIS = 60_000;
    /** Participants stake only if they need at most half of a phase, so deadlines allow for a third of the reference's speed. Quorums can be stricter. */
    static final int MARGIN = 6;

    /** Covers a cold JVM or a long garbage collection, so that a healthy member is not cut off. */
    private static final long GRACE_MILLIS = 8_000;
    /** Covers a worker's scan, its turn (JOIN-12) and its messages. */
    private static final long MIN_JOINING_MILLIS = 10_000;

    /** A node from {@code network create} runs this number of solvers, one after the other. */
    private static final int SOLVERS_PER_NODE = 3;
    /** Assumed time for a round's messages and beacons. */
    private static final long SIGNALLING_MILLIS = 2_000;

    /** A shorter validation is not worth the traffic of a head start. */
    private static final long MIN_OVERLAP_MILLIS = 1_000;

    private static final long UP_BYTES_PER_MILLI = 2_500;
    private static final long DOWN_BYTES_PER_MILLI = 12_500;
    private static final long NODE_BYTES_PER_MILLI = 125_000;

    /**
     * The time to commit allows for a training and a check, however many solvers there are. The time to vote allows for the worst
     * case, in which the committee replays every update and validates each alone.
     *
     * @param sharing how many projects compete for each machine, at least 1
     */
    public PhaseTimes deadlines(int sharing, Law law) {
        long model = Parameters.size(parameters);
        long training = downloadMillis(2 * model + shardBytes) + trainingMillis;
        long updates = downloadMillis(2 * model + solvers * updateBytes);
        long commit = phase(law, sharing, 2 * training + uploadMillis(updateBytes));
        long replay = solvers * (downloadMillis(shardBytes) + trainingMillis);
        long vote = phase(law, sharing, updates + replay + (solvers + 3L) * validationMillis);
        long average = phase(law, sharing, updates + uploadMillis(2 * model));
        return new PhaseTimes(
                MIN_PHASE_MILLIS, commit, commit, vote, phase(law, sharing, uploadMillis(model)), average);
    }

    /** PROPOSE-10: adds the time to screen hidden tasks and to measure them. */
    static PhaseTimes withHiddenTasks(PhaseTimes times, HiddenTaskTime hidden, Law law) {
        return new PhaseTimes(
                phase(law, 1, hidden.proposerMillis()),
                times.commitMillis(),
                times.revealMillis(),
                phase(law, 1, times.sealMillis() / MARGIN + hidden.seatMillis()),
                times.openMillis(),
                times.aggregateMillis());
    }

    private static long phase(Law law, int sharing, long millis) {
        return Math.min(law.get(Parameter.LONGEST_PHASE), Math.max(MIN_PHASE_MILLIS, MARGIN * millis * sharing));
    }

    /** A project small enough for two nodes waits until a node, at half the owner's speed, could have run all its solvers. */
    public Quorum quorum(int sharing, PhaseTimes deadlines, Law law) {
        long least = Math.max(GRACE_MILLIS, law.get(Parameter.SHORTEST_PHASE));
        long grace = Math.max(least, Math.min(validationMillis, trainingMillis / 4));
        long turns = (solvers <= 2 * SOLVERS_PER_NODE ? 2L * Math.min(solvers, SOLVERS_PER_NODE) : 1) * sharing;
        return new Quorum(grace, Math.min(deadlines.commitMillis(), turns * trainingMillis), 0);
    }

    /**
     * The quorum with a floor for votes (QUORUM-07).
     *
     * @param voteMillis a seat's usual computation
     * @param mixed whether much faster members are expected. They reach a quorum at once, so the wait after it is the others' whole margin
     */
    Quorum quorum(int sharing, PhaseTimes deadlines, long voteMillis, boolean mixed, Law law) {
        Quorum plain = quorum(sharing, deadlines, law);
        long vote = Math.max(1, sharing * (2 * voteMillis + downloadMillis(solvers * updateBytes)));

        long training = trainingMillis + downloadMillis(2 * Parameters.size(parameters)) + uploadMillis(updateBytes);
        long margin = mixed ? sharing * training : 0;
        return new Quorum(
                Math.min(law.get(Parameter.LONGEST_PHASE), plain.graceMillis() + margin),
                plain.trainingMillis(),
                Math.min(deadlines.sealMillis(), vote));
    }

    /** The time in which every solver fetches every update, from a node with 1 Gbit/s. */
    private long exchangeMillis() {
        long updates = solvers * updateBytes;
        return Math.max(downloadMillis(updates), solvers * updates / NODE_BYTES_PER_MILLI);
    }

    /** AHEAD-07: whether validation takes longer than the downloads that a head start adds. */
    boolean gainsFromHeadStart() {
        return solvers * updateBytes <= EarlyTraining.MAX_DOWNLOAD_BYTES
                && validationMillis >= Math.max(MIN_OVERLAP_MILLIS, exchangeMillis());
    }

    /** What a head start takes off {@link #expectedMillis} in each round after the first, if checkers have their own machines. */
    long headStartSavingMillis() {
        long waiting = expectedMillis(0) - SIGNALLING_MILLIS - uploadMillis(updateBytes);
        return Math.max(0, Math.min(trainingMillis, waiting - exchangeMillis()));
    }

    /** PROJ-33: the time in which a worker can find the project, fetch its data and frozen base, time a training and stake. */
    long joiningMillis(long baseBytes, Law law) {
        long preparation = downloadMillis(baseBytes + Parameters.size(parameters) + solvers * shardBytes)
                + Math.min(trainingMillis, MIN_PHASE_MILLIS);
        return Math.min(law.get(Parameter.LONGEST_PHASE), MIN_JOINING_MILLIS + preparation);
    }

    /** The expected length of a round that has {@code trainings} trainings or replays on its critical path. */
    long expectedMillis(double trainings) {
        long model = Parameters.size(parameters);
        return SIGNALLING_MILLIS
                + Math.round(trainings * trainingMillis)
                + validationMillis
                + uploadMillis(updateBytes + model)
                + downloadMillis(model + solvers * updateBytes);
    }

    static long uploadMillis(long bytes) {
        return bytes / UP_BYTES_PER_MILLI;
    }

    static long downloadMillis(long bytes) {
        return bytes / DOWN_BYTES_PER_MILLI;
    }
}
