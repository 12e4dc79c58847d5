package computer.autonet.engine.work.training;

/**
 * Limits a participant's retries for missing blobs (WORK-09). Blobs are read in sequence, so without a shared limit
 * ten solvers that upload nothing would make it miss its deadline.
 */
public final class MissingBlobBudget {
    /** About six seconds. */
    private static final int LOOKS = 6;

    /** A fifth of a second. */
    private static final int LOOKS_AFTER_A_MISS = 2;

    /** So it waits for a tenth of its time at most. */
    private static final long REMEMBERED_MILLIS = 60_000;

    private long patientFromMillis = Long.MIN_VALUE;

    /** Whether the blob counts as withheld after so many looks in vain. */
    synchronized boolean givesUp(int looks, long nowMillis) {
        if (looks >= LOOKS) {
            patientFromMillis = nowMillis + REMEMBERED_MILLIS;
            return true;
        }
        return looks >= LOOKS_AFTER_A_MISS && nowMillis < patientFromMillis;
    }
}
