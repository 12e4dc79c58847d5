package computer.autonet.cli.network;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Code;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Connector;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.Session;
import computer.autonet.v1.GetNetworkRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The network's side of joining: checks an invitation against the inviter's account, and claims its grant. Each step can be repeated. */
record InvitationClaim(Session session, HostPort gateway, NetworkInvitation invitation, Duration timeout)
        implements AutoCloseable {
    private static final long POLL_MILLIS = 100;
    private static final String ASK_AGAIN = "ask the inviter for a new one";

    /** Connects to the first gateway that serves the invitation's network. If none does, the first failure that is not silence counts. */
    static InvitationClaim connect(
            Connector connector, NetworkInvitation invitation, GatewayAddress place, Duration timeout) {
        place.boundClock();
        CliException failure = null;
        do {
            try {
                Session session = verified(connector, invitation, place, timeout);
                return new InvitationClaim(session, place.address(), invitation, timeout);
            } catch (CliException e) {
                failure = failure == null || failure.isUnanswered() ? e : failure;
            }
        } while (place.next());
        throw failure;
    }

    private static Session verified(
            Connector connector, NetworkInvitation invitation, GatewayAddress place, Duration timeout) {
        Session session = null;
        try {
            session = connector.connect(place, timeout);
            // The first question has no retries. The client signs for the network that the second one names.
            var unused = gatewayMillis(session);
            Hash served = session.await(session.client().network()).id();
            if (!served.equals(invitation.network())) {
                throw foreign(invitation, place.address() + " serves network " + served.brief());
            }
            return session;
        } catch (RuntimeException e) {
            if (session != null) {
                session.close();
            }
            throw e instanceof CliException known ? explained(known, invitation, place) : e;
        }
    }

    private static long gatewayMillis(Session session) {
        return session.await(session.gateway().getNetwork(GetNetworkRequest.getDefaultInstance()))
                .getNowMillis();
    }

    /** SELL-01: the court that the invitation names through its network's id, if that network has one. */
    Optional<ProcessId> court() {
        return NetworkCourt.of(session.await(session.client().genesis()))
                .filter(NetworkCourt.id(invitation.network())::equals);
    }

    /** The usual remedies name flags that {@code network join} takes from the invitation. */
    private static CliException explained(CliException failure, NetworkInvitation invitation, GatewayAddress place) {
        if (failure.isUnanswered() && !failure.problem().startsWith("the proxy ")) {
            return CliException.unanswered(
                    failure.code(),
                    failure.problem(),
                    "retry, or ask the inviter for the gateway's address (--gateway) and whether it needs"
                            + " --client-certificate");
        }
        boolean otherAuthority = failure.code().equals("CONNECTION_INSECURE")
                && invitation.authority().isPresent()
                && failure.problem().contains("unknown CA");
        return otherAuthority
                ? foreign(invitation, place.address() + " has a certificate from another CA, or a proxy inspects TLS")
                : failure;
    }

    private static CliException foreign(NetworkInvitation invitation, String found) {
        return CliException.users(
                "INVITATION_FOREIGN",
                "the invitation is for network " + invitation.network().brief() + ", but " + found,
                "name a gateway of its network with --gateway, or ask for an invitation to this one");
    }

    /** The grant as the network has it now. */
    InvitationGrant grant() {
        // Without validators nothing can be proved. A false grant then only gets the claim refused.
        return grant(invitation.proofs() && session.recentCheckpoint().isPresent());
    }

    private InvitationGrant grant(boolean proved) {
        Session reader = invitation
                .checkpoint()
                .filter(id -> proved)
                .map(session::verifiedFrom)
                .orElse(session);
        return InvitationGrant.of(reader, invitation)
                .orElseThrow(() -> CliException.users(
                        "INVITATION_ALTERED",
                        "the network has no grant for this invitation: it was changed, or its grant was never recorded",
                        ASK_AGAIN));
    }

    /** INVITE-04: why nobody can claim this grant any more; empty if it is open. */
    Optional<CliException> refusal(InvitationGrant grant) {
        return switch (grant.status(gatewayMillis(session))) {
            case OPEN -> Optional.empty();
            case CLAIMED ->
                Optional.of(CliException.users(
                        "INVITATION_USED",
                        "the grant was already claimed by " + grant.claimant().orElseThrow(),
                        "if that was you, network profile list shows your profile; otherwise " + ASK_AGAIN));
            case REVOKED ->
                Optional.of(
                        CliException.users("INVITATION_REVOKED", "the inviter has revoked this invitation", ASK_AGAIN));
            case EXPIRED ->
                Optional.of(CliException.users(
                        "INVITATION_EXPIRED",
                        "the invitation expired at " + Instant.ofEpochMilli(invitation.expiresMillis()),
                        ASK_AGAIN));
        };
    }

    void requireFunds() {
        if (!account(invitation.inviter()).balance().covers(invitation.grant())) {
            throw unfunded();
        }
    }

    private CliException unfunded() {
        return CliException.users(
                "INVITATION_UNFUNDED",
                "the inviter's balance does not cover the grant of " + invitation.grant() + " ATN",
                "ask the inviter to add funds, and run this command again");
    }

    /**
     * Asks for the whole grant, so that the mandate's cap refuses any other claim (INVITE-01).
     *
     * @return the grant afterwards, which is not open, and may have gone to somebody else
     */
    InvitationGrant claim(InvitationGrant open, Identity receiver) {
        try {
            session.submit(
                    invitation.key(),
                    session.account(invitation.inviter().address()),
                    new AccountCommand.TransferUnder(open.number(), receiver.address(), invitation.grant()));
            return open.paidTo(receiver);
        } catch (RefusedException e) {
            // INVITE-07: a lost claim deletes the new key, so the gateway's word is not enough.
            InvitationGrant after = grant(invitation.proofs());
            if (refusal(after).isPresent()) {
                return after;
            }
            throw e.is(Code.INSUFFICIENT_FUNDS) ? unfunded() : e;
        } catch (CliException e) {
            throw unfinished(e.problem());
        }
    }

    /** Waits for the grant to arrive, and registers the encryption key by which owners can name this identity as a member. */
    void register(SigningKey key) {
        long deadline = session.client().timer().millis() + timeout.toMillis();
        AccountState account = account(key.identity());
        while (account.owner().isEmpty()) {
            if (session.client().timer().millis() > deadline) {
                throw unfinished("the grant is claimed, but has not yet reached your account");
            }
            session.pause(POLL_MILLIS);
            account = account(key.identity());
        }
        if (account.keys(KeyUse.ENCRYPTION).changes().isEmpty()) {
            try {
                session.submit(
                        key, AccountCommand.RegisterKey.derived(KeyUse.ENCRYPTION, key, invitation.network(), 0));
            } catch (CliException e) {
                throw unfinished(e.problem());
            }
        }
    }

    private static CliException unfinished(String why) {
        return CliException.ours("JOIN_UNFINISHED", why, "run the same command again, which never claims twice");
    }

    private AccountState account(Identity owner) {
        return session.await(session.client().account(owner.address())).state();
    }

    @Override
    public void close() {
        session.close();
    }
}
