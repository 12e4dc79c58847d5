package computer.autonet.cli.train;

import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.PhaseTimes;

/**
 * The computation and the bytes of one round, from which its deadlines follow. Times are those of the owner's machine, and links are
 * assumed to carry 20 Mbit/s up and 100 Mbit/s down.
 *
 * @param trainingMillis of one solver
 * @param validationMillis of one model on the validation set
 * @param updateBytes that one solver uploads
 * @param shardBytes of one data shard
 */
public record RoundWork(
        int solvers, long trainingMillis, long validationMillis, int parameters, long updateBytes, long shardBytes) {
    private static final long MIN_PHASE_MILLIS = 60_000;
    /** Participants stake only if they need at most half of a phase, so this admits machines three times slower than the owner's. */
    private static final int MARGIN = 6;

    private static final long UP_BYTES_PER_MILLI = 2_500;
    private static final long DOWN_BYTES_PER_MILLI = 12_500;

    /**
     * The time to commit allows for a training and a check, however many solvers there are. The time to vote allows for the worst
     * case, in which the committee replays every update and validates each alone.
     *
     * @param sharing how many projects compete for each machine, at least 1
     */
    public PhaseTimes deadlines(int sharing) {
        long model = Parameters.size(parameters);
        long training = downloadMillis(2 * model + shardBytes) + trainingMillis;
        long updates = downloadMillis(2 * model + solvers * updateBytes);
        long commit = phase(sharing, 2 * training + uploadMillis(updateBytes));
        long replay = solvers * (downloadMillis(shardBytes) + trainingMillis);
        long vote = phase(sharing, updates + replay + (solvers + 3L) * validationMillis);
        long average = phase(sharing, updates + uploadMillis(2 * model));
        return new PhaseTimes(MIN_PHASE_MILLIS, commit, commit, vote, phase(sharing, uploadMillis(model)), average);
    }

    private static long phase(int sharing, long millis) {
        return Math.max(MIN_PHASE_MILLIS, MARGIN * millis * sharing);
    }

    static long uploadMillis(long bytes) {
        return bytes / UP_BYTES_PER_MILLI;
    }

    static long downloadMillis(long bytes) {
        return bytes / DOWN_BYTES_PER_MILLI;
    }
}
