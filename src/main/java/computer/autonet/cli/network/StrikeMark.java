package computer.autonet.cli.network;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.account.Right;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Records in the inviter's log that an invitation is struck or restored (INVITE-20). It is a mandate that allows nothing, so it
 * works under every rules version, and every machine with the inviter's key reads the same list.
 *
 * @param invitation the invitation's one-time key
 */
record StrikeMark(Identity invitation, boolean struck) {
    /** No key has these addresses. */
    private static final Identity STRIKES = new Identity(Hash.digest("autonet/invitation/struck/1"));

    private static final Identity RESTORES = new Identity(Hash.digest("autonet/invitation/restored/1"));

    /** Outlasts the message that grants it. */
    private static final Duration LIFE = Duration.ofHours(1);

    static Optional<StrikeMark> in(Mandate mandate) {
        return mandate.receiver()
                .filter(key -> List.of(STRIKES, RESTORES).contains(mandate.holder()))
                .map(key -> new StrikeMark(new Identity(key), mandate.holder().equals(STRIKES)));
    }

    Mandate mandate(long nowMillis) {
        return new Mandate(
                struck ? STRIKES : RESTORES,
                List.of(Right.TRANSFER),
                Optional.of(invitation.address()),
                Amount.ZERO,
                0,
                nowMillis + LIFE.toMillis(),
                0,
                Asset.ATN);
    }
}
