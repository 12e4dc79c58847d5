package computer.autonet.engine.challenge;

import computer.autonet.protocol.challenge.ChallengeOutcome;

/**
 * What a computation found about a challenge.
 *
 * @param provisional whether it rests on a missing blob, which may yet appear
 */
public record Examination(ChallengeOutcome outcome, String reason, boolean provisional) {
    /** A juror waits with this result until the time for disclosures has passed. */
    public static final Examination NO_EVIDENCE =
            of(ChallengeOutcome.UNDECIDED, "no party has shown this juror the evidence");

    public static Examination of(ChallengeOutcome outcome, String reason) {
        return new Examination(outcome, reason, false);
    }

    public static Examination missing(ChallengeOutcome outcome, String reason) {
        return new Examination(outcome, reason, true);
    }
}
