package computer.autonet.protocol.task;

/**
 * Closes a phase soon after most of its members have answered (QUORUM-01).
 *
 * @param graceMillis the shortest wait for the other members
 * @param trainingMillis the expected duration of one training; without this floor, instant forgeries could exclude honest solvers
 * @param votingMillis the same floor for a seat's vote, so that fast seats cannot exclude slower ones (QUORUM-07); 0 for none
 */
public record Quorum(long graceMillis, long trainingMillis, long votingMillis) {

    /** Three quarters, rounded up; or two of three. */
    public static boolean isReached(int answered, int members) {
        return answered > 0 && (4 * answered >= 3 * members || (members == 3 && answered == 2));
    }

    /** The length of a phase that reached its quorum after {@code elapsedMillis}. */
    public long phaseMillis(long elapsedMillis) {
        return elapsedMillis + Math.max(graceMillis, elapsedMillis / 4);
    }

    /** The same for a phase in which members train. */
    public long trainingPhaseMillis(long elapsedMillis) {
        return phaseMillis(Math.max(elapsedMillis, trainingMillis));
    }

    /** The same for the phase in which seats compute their votes. */
    public long votingPhaseMillis(long elapsedMillis) {
        return phaseMillis(Math.max(elapsedMillis, votingMillis));
    }
}
