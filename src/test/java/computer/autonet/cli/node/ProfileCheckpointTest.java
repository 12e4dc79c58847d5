package computer.autonet.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.terminal.profile.Profile;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProfileCheckpointTest {
    private static final Hash FIRST = Hash.digest("first");
    private static final Hash SECOND = Hash.digest("second");

    @TempDir
    private Path folder;

    private long nowMillis;

    private static Profile profile(int port) {
        return new Profile(
                "lab",
                List.of(new HostPort("127.0.0.1", port)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of("me"),
                Optional.empty(),
                Optional.empty(),
                Optional.of(NetworkCourt.id(FIRST)));
    }

    @Test
    void sync09AProfileFollowsVerifiedCheckpointsOnceAMinute() throws IOException {
        var store = new ProfileStore(folder);
        store.write(profile(1));
        var follower = new ProfileCheckpoint(store, Optional.of(profile(1)), () -> nowMillis);
        follower.accept(FIRST);
        follower.accept(SECOND);
        assertThat(store.read("lab")).isEqualTo(profile(1).withCheckpoint(FIRST));
        nowMillis += ProfileCheckpoint.PAUSE_MILLIS;
        follower.accept(SECOND);
        assertThat(store.read("lab").checkpoint()).contains(SECOND);
    }

    @Test
    void sync09AProfileThatIsBusyDeletedOrPointedElsewhereStaysAsItIs() throws IOException {
        var store = new ProfileStore(folder);
        var follower = new ProfileCheckpoint(store, Optional.of(profile(1)), () -> nowMillis);
        follower.accept(FIRST);
        assertThat(store.has("lab")).isFalse();

        store.write(profile(1));
        OwnedFile lock = store.lock();
        try (lock) {
            follower.accept(FIRST);
        }
        assertThat(store.read("lab")).isEqualTo(profile(1));

        store.write(profile(2));
        follower.accept(FIRST);
        assertThat(store.read("lab")).isEqualTo(profile(2));
    }
}
