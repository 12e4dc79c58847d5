package computer.autonet.cli.network;

import computer.autonet.base.Identity;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.terminal.Session;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The history of an invitation's mandate. It is read from the inviter's log, because the account's state names no receiver and
 * forgets a revoked mandate.
 *
 * @param claimant the receiver of the first payment
 * @param revoked whether that happened before the expiry
 * @param struck whether the inviter has removed its claimant from the member list
 */
record InvitationGrant(long number, Mandate mandate, Optional<Identity> claimant, boolean revoked, boolean struck) {
    enum Status {
        OPEN,
        CLAIMED,
        REVOKED,
        EXPIRED;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    Status status(long nowMillis) {
        if (claimant.isPresent()) {
            return Status.CLAIMED;
        }
        if (revoked) {
            return Status.REVOKED;
        }
        return nowMillis < mandate.untilMillis() ? Status.OPEN : Status.EXPIRED;
    }

    /** All that an identity has granted from a slot of its account's log on, oldest first. */
    static Collection<InvitationGrant> readAll(Session session, Identity inviter, long fromSlot) {
        Map<Long, InvitationGrant> grants = new ConcurrentSkipListMap<>();
        var next = new AtomicLong(fromSlot);
        session.await(session.client().entries(session.account(inviter.address()), next::get, entry -> {
            if (next.compareAndSet(entry.draft().slot(), entry.draft().slot() + 1)) {
                apply(entry.draft(), grants);
            }
        }));
        return List.copyOf(grants.values());
    }

    private static void apply(Draft entry, Map<Long, InvitationGrant> grants) {
        for (var event : entry.events()) {
            if (event instanceof AccountEvent.MandateGranted granted && NetworkInvitation.isGrant(granted.mandate())) {
                grants.put(
                        granted.number(),
                        new InvitationGrant(granted.number(), granted.mandate(), Optional.empty(), false, false));
            } else if (event instanceof AccountEvent.MandateGranted granted && granted.under() == 0) {
                // Only the inviter's own marks count, and not those that the holder of a mandate passes on.
                StrikeMark.in(granted.mandate())
                        .ifPresent(mark -> grants.replaceAll((number, grant) -> grant.marked(mark)));
            } else if (event instanceof AccountEvent.MandateRevoked revoked) {
                grants.computeIfPresent(revoked.number(), (number, grant) -> grant.revokedAt(entry.timestampMillis()));
            }
        }
        if (entry.input() instanceof Input.Signed signed
                && signed.command() instanceof AccountCommand.TransferUnder payment) {
            grants.computeIfPresent(payment.mandate(), (number, grant) -> grant.paidTo(new Identity(payment.to())));
        }
    }

    private InvitationGrant revokedAt(long millis) {
        return new InvitationGrant(number, mandate, claimant, millis < mandate.untilMillis(), struck);
    }

    private InvitationGrant marked(StrikeMark mark) {
        return mark.invitation().equals(mandate.holder())
                ? new InvitationGrant(number, mandate, claimant, revoked, mark.struck())
                : this;
    }

    InvitationGrant paidTo(Identity receiver) {
        return new InvitationGrant(number, mandate, Optional.of(claimant.orElse(receiver)), revoked, struck);
    }

    /** Empty if the network has no mandate for this invitation's key. */
    static Optional<InvitationGrant> of(Session session, NetworkInvitation invitation) {
        Mandate expected = invitation.mandate();
        return readAll(session, invitation.inviter(), invitation.fromSlot()).stream()
                .filter(grant -> grant.mandate().equals(expected))
                .findFirst();
    }
}
