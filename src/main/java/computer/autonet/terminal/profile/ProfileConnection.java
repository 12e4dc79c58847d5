package computer.autonet.terminal.profile;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Timer;
import computer.autonet.client.TrustedCheckpoint;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.Verification;
import computer.autonet.client.VerifiedCheckpoint;
import computer.autonet.client.Witness;
import computer.autonet.protocol.process.Code;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayNotes;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.profile.ProfilePins.ProofMode;
import computer.autonet.v1.GetNetworkRequest;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes the client for one connection under a profile: chooses its mode (INVITE-17), and saves what it learns. */
public final class ProfileConnection implements Verification.Listener {
    /** Each write locks all profiles, and a worker verifies a checkpoint every few seconds. */
    private static final long SAVE_MILLIS = 60_000;

    /** A connection before any check. */
    public record Link(GatewayApi raw, HostPort address, Duration timeout, Witness witness, Timer timer) {
        public Session session(NetworkClient client, ProfilePins pins, Runnable onClose) {
            return new Session(client, pins, address, timeout, onClose);
        }
    }

    private final Link link;
    private final ProfilePins pins;
    private final SavedCheckpoint saved;
    private final GatewayNotes notes;
    private volatile @Nullable Hash network;
    private volatile boolean stale;
    private long nextSaveMillis = Long.MIN_VALUE;

    public ProfileConnection(Link link, ProfilePins pins, SavedCheckpoint saved, GatewayNotes notes) {
        this.link = link;
        this.pins = pins;
        this.saved = saved;
        this.notes = notes;
    }

    /** @param stated replaces the profile's checkpoint */
    public NetworkClient client(Optional<Hash> stated) {
        Optional<TrustedCheckpoint> known = saved.trusted()
                .filter(own -> stated.map(own.id()::equals).orElse(true))
                .or(() -> stated.map(TrustedCheckpoint::of));
        return switch (pins.proofs()) {
            case REQUIRED ->
                verifying(known.orElseThrow(() -> CliException.users(
                        "PROFILE_DAMAGED",
                        "the profile requires proofs and has no checkpoint",
                        "give it a trusted one with network profile save NAME --checkpoint ID")));
            case AUTO -> upgraded(known);
            case OFF -> unverified("the profile has --proofs off");
        };
    }

    /** A client that checks only the network's id and clock. */
    public NetworkClient unverified(String why) {
        notes.note(unverifiedNote(link.address(), why));
        return from(Optional.empty());
    }

    public static String unverifiedNote(HostPort gateway, String why) {
        return "note: trusting " + gateway + " for balances and other network state, because " + why;
    }

    private NetworkClient from(Optional<TrustedCheckpoint> checkpoint) {
        return new NetworkClient(
                link.raw(),
                link.witness(),
                link.timer(),
                new Verification(link.address().toString(), checkpoint, this));
    }

    /** A missing proof does not stop it here: a command that needs one meets the same failure itself. */
    private NetworkClient verifying(TrustedCheckpoint known) {
        NetworkClient client = from(Optional.of(known));
        if (saved.isDue(link.timer().millis())) {
            try {
                Session session = reached(client);
                // The client reports a newer checkpoint itself. The same one is saved for its time.
                session.await(client.proofs().checkpoint())
                        .filter(newest -> newest.id().equals(known.id()))
                        .ifPresent(newest -> advanced(newest.number(), newest.trusted()));
            } catch (CliException | RefusedException | UnreachableException e) {
                warnUnlessLie(e);
            }
        }
        return client;
    }

    /** Requires proofs from now on, if the network gives them. */
    private NetworkClient upgraded(Optional<TrustedCheckpoint> known) {
        try {
            Session session = reached(from(Optional.empty()));
            Optional<VerifiedCheckpoint> newest = session.recentCheckpoint();
            if (newest.isPresent() && known.isPresent()) {
                newest = session.await(from(known).proofs().checkpoint());
            }
            if (stale) {
                return unverified("the profile's checkpoint is too old");
            }
            if (newest.isEmpty()) {
                return isOwnPracticeNetwork() ? from(Optional.empty()) : unverified("it gives no recent proof of them");
            }
            if (save(newest.get().number(), newest.get().trusted())) {
                pins.put(ProfilePins.PROOFS, ProofMode.REQUIRED.toString());
                notes.note("note: the network gives proofs, so the profile requires them from now on");
            } else if (known.isEmpty()) {
                return unverified("the profile cannot save its first checkpoint");
            }
            return from(Optional.of(newest.get().trusted()));
        } catch (CliException | RefusedException | UnreachableException e) {
            warnUnlessLie(e);
            return unverified("no checkpoint could be verified");
        }
    }

    /** The user runs that gateway, and a new network has no validators until its first training. */
    private boolean isOwnPracticeNetwork() {
        return link.address().isLoopback() && pins.get(ProfilePins.PRACTICE).isPresent();
    }

    /** An honest gateway can fail in all other ways, for example after a restore. */
    private void warnUnlessLie(RuntimeException failure) {
        if (failure instanceof RefusedException refused
                && (refused.is(Code.WRONG_NETWORK) || refused.code().equals("GATEWAY_LIED"))) {
            throw failure;
        }
        notes.note("warning: the profile's checkpoint is not advanced: " + failure.getMessage());
    }

    /** Asks once without retries, so that a gateway that is down delays the command's own error only briefly. */
    private Session reached(NetworkClient client) {
        Session session = link.session(client, pins, () -> {});
        var unused = session.await(link.raw().getNetwork(GetNetworkRequest.getDefaultInstance()));
        network(session.await(client.network()).id());
        return session;
    }

    @Override
    public void network(Hash id) {
        if (Objects.equals(id, network)) {
            return;
        }
        String pinned = pins.first(ProfilePins.NETWORK, id.toHex());
        if (!pinned.equals(id.toHex())) {
            throw new RefusedException(
                    Code.WRONG_NETWORK.name(),
                    "gateway " + link.address() + " serves network " + id.brief() + ", and the profile is for "
                            + pinned,
                    "use another gateway, or if the network was replaced, " + pins.unpinning(ProfilePins.NETWORK));
        }
        network = id;
    }

    @Override
    public synchronized void advanced(long number, TrustedCheckpoint checkpoint) {
        notes.checkpointArrived();
        if (link.timer().millis() >= nextSaveMillis && pins.proofs() == ProofMode.REQUIRED) {
            save(number, checkpoint);
        }
    }

    private synchronized boolean save(long number, TrustedCheckpoint checkpoint) {
        Hash id = network;
        long now = link.timer().millis();
        nextSaveMillis = now + SAVE_MILLIS;
        return id != null && saved.advance(id, number, checkpoint, now);
    }

    @Override
    public void waiting(String subject) {
        notes.waiting(subject, link.timer().millis());
    }

    @Override
    public void stale(String why) {
        stale = true;
        notes.note("warning: " + why
                + "; save a newer one from a trusted source with network profile save NAME --checkpoint ID");
    }
}
