package computer.autonet.engine.work;

/**
 * How often a participant looks for a blob that is nowhere (WORK-09). It reads one after the other, so with the same patience for
 * each, ten solvers that upload nothing would make it miss its deadline.
 */
final class Misses {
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
