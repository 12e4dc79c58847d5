package computer.autonet.protocol.challenge;

import computer.autonet.base.ProcessId;
import java.time.Duration;

/**
 * How a project's published rounds can be contested (CHAL-01).
 *
 * @param windowMillis how long after its publication a round can be challenged
 * @param openData whether solvers publish the keys of their data, so that anyone can replay their training
 */
public record ChallengeTerms(ProcessId court, long windowMillis, boolean openData) {
    /** The first version of the rules with challenges. */
    public static final int RULES_VERSION = 2;

    /** Bounds a project's state, and the work that one conviction can undo. */
    public static final int MAX_PENDING_ROUNDS = 16;

    /** Stakes are locked long enough for a trial of this length, with all appeals. */
    public static final long MAX_TRIAL_MILLIS = Duration.ofDays(30).toMillis();

    /** Trials without a ruling extend a window to at most this multiple of its length. */
    private static final int MAX_WINDOWS = 4;

    public long longestWindowMillis() {
        return MAX_WINDOWS * windowMillis;
    }

    /** How long after a round a stake may still be slashed for it. */
    public long liabilityMillis() {
        return longestWindowMillis() + MAX_TRIAL_MILLIS;
    }
}
