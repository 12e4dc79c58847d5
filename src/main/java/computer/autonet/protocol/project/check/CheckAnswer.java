package computer.autonet.protocol.project.check;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import java.util.Optional;

/** A member's answer in the check of an update. {@link CheckJob} builds these. An empty proof says that the update is forged. */
public sealed interface CheckAnswer {
    /** A checker's result. */
    record Report(Optional<Hash> proof) implements CheckAnswer {}

    /** A checker or panel seat cannot read the owner's data. */
    record Decline() implements CheckAnswer {}

    /** A panel seat's commitment to its vote. */
    record Seal(Hash seal) implements CheckAnswer {}

    /** A panel seat's vote. */
    record Open(Optional<Hash> proof, Hash salt) implements CheckAnswer {
        Hash seal(UpdateCheck check, Identity seat) {
            return Commitment.tagged("autonet/panel-vote/1")
                    .with(check.commitment())
                    .with(check.panels())
                    .with(seat.address())
                    .withAll(proof.stream().toList())
                    .with(salt)
                    .hash();
        }
    }

    /** Whether the loser of the first verdict wants a second panel. */
    record Plead(boolean appeals) implements CheckAnswer {}
}
