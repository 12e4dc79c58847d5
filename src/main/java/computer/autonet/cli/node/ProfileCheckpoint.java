package computer.autonet.cli.node;

import computer.autonet.base.Hash;
import computer.autonet.client.Timer;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.profile.Profile;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves verified checkpoints in the profile, so that a new work folder does not start from the invitation's (SYNC-09). */
final class ProfileCheckpoint implements Consumer<Hash> {
    private static final Logger LOG = LoggerFactory.getLogger(ProfileCheckpoint.class);

    /** Each write locks all profiles against the user's own commands. */
    static final long PAUSE_MILLIS = 60_000;

    private final ProfileStore store;
    private final Optional<Profile> used;
    private final LongSupplier clock;
    private long dueMillis = Long.MIN_VALUE;

    /** A gateway that is not the profile's may serve another network, so its checkpoints are not saved. A verifying client saves its own. */
    ProfileCheckpoint(GatewayAddress gateway) {
        this(
                ProfileStore.ofUser(),
                gateway.profile()
                        .filter(profile ->
                                profile.gateways().containsAll(gateway.addresses()) && !gateway.requiresProofs()),
                Timer.MACHINE::millis);
    }

    ProfileCheckpoint(ProfileStore store, Optional<Profile> used, LongSupplier clock) {
        this.store = store;
        this.used = used;
        this.clock = clock;
    }

    /** A profile that is busy, read-only, deleted or pointed elsewhere stays as it is: the work folder has the checkpoint, too. */
    @Override
    public void accept(Hash checkpoint) {
        if (used.isEmpty() || clock.getAsLong() < dueMillis) {
            return;
        }
        try {
            OwnedFile lock = store.lockNow();
            try (lock) {
                Profile saved = store.read(used.get().name());
                if (saved.gateways().equals(used.get().gateways())) {
                    store.write(saved.withCheckpoint(checkpoint));
                }
            }
            dueMillis = clock.getAsLong() + PAUSE_MILLIS;
        } catch (IOException | CliException e) {
            LOG.debug("the profile keeps its checkpoint", e);
        }
    }
}
