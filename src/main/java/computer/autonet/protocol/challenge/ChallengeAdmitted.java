package computer.autonet.protocol.challenge;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.process.Event;
import java.util.List;

/** The event with which a process accepts a {@link Challenge} and gives the court the facts (COURT-09). */
public interface ChallengeAdmitted extends Event {
    /** The trial's title. */
    String question();

    /** The addresses and owners that have a stake in the result, and cannot be jurors. */
    List<Hash> accused();

    /** When the contested result was published. Jurors who enlisted later are not drawn. */
    long raisedMillis();

    /** The only jurors that may be drawn; empty for all. */
    default List<Identity> jurors() {
        return List.of();
    }

    /** Whether parties show the evidence only to the jurors (TRIAL-07). */
    default boolean confidential() {
        return false;
    }

    /** The trial's parties besides the challenger. They can disclose evidence that the challenger withholds. */
    default List<Hash> defendants() {
        return List.of();
    }

    /** The command that the court returns with its verdict. */
    ChallengeRuling reply();
}
