package computer.autonet.protocol.challenge;

import java.util.Arrays;
import java.util.Locale;

/** What jurors can find about a contested result. */
public enum ChallengeOutcome {
    /** There was no panel or no majority. As a vote: the juror cannot tell. */
    UNDECIDED(0),
    /** The result is correct, or the challenger's evidence does not show otherwise. */
    STANDS(1),
    FALSE(2),
    /** The accused has withheld something that jurors need. */
    UNAVAILABLE(3);

    private final int ruling;

    ChallengeOutcome(int ruling) {
        this.ruling = ruling;
    }

    public static ChallengeOutcome ofRuling(int ruling) {
        return Arrays.stream(values())
                .filter(outcome -> outcome.ruling == ruling)
                .findFirst()
                .orElseThrow();
    }

    /** Its number among the trial's rulings. */
    public int ruling() {
        return ruling;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the challenger wins. */
    public boolean upholds() {
        return this == FALSE || this == UNAVAILABLE;
    }
}
