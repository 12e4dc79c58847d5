package computer.autonet.service.practice;

import computer.autonet.port.file.OwnedFile;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.practice.PracticeLayout.Listener;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.profile.Profile;
import computer.autonet.terminal.profile.ProfilePins;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The profile of a practice network's owner. Its keys stay in the network's folder, so replacing it loses nothing (START-03). */
public record PracticeProfile(ProfileStore store, String name, PracticeFolder folder) {
    /** @throws UserError if the name belongs to a profile of the user's own, or to another running practice network */
    public void requireAvailable() throws IOException {
        try (OwnedFile unused = store.lock()) {
            check();
        }
    }

    private void check() throws IOException {
        if (!store.has(name)) {
            return;
        }
        Optional<Path> keys = store.read(name).keystore().map(Path::getParent);
        if (keys.equals(Optional.of(home()))) {
            return;
        }
        Optional<String> practice = ProfilePins.of(store, name).get(ProfilePins.PRACTICE);
        if (keys.isEmpty() || !practice.equals(keys.map(Path::toString))) {
            throw new UserError(
                    "PROFILE_EXISTS",
                    "there is already a profile '" + name + "', which network start did not save",
                    "give another name with --profile, or run " + Program.called() + " network profile delete " + name);
        }
        if (PracticeFolder.isRunning(keys.get())) {
            throw new UserError(
                    "NETWORK_RUNNING",
                    "the network in " + keys.get() + " is running with the profile '" + name + "'",
                    "stop it first, or add --profile NAME and --port 0");
        }
    }

    private Path home() {
        return folder.path().toAbsolutePath().normalize();
    }

    /** Saves the profile without a checkpoint, which may be stale after a long pause, and selects it until the folder is closed. */
    public void saveAndSelect(Genesis genesis, PracticeLayout layout) throws IOException {
        try (OwnedFile unused = store.lock()) {
            check();
            ProfilePins pins = ProfilePins.of(store, name);
            pins.reset(genesis.networkId(), false);
            pins.edit(saved -> saved.put(ProfilePins.PRACTICE, home().toString()));
            store.write(new Profile(
                    name,
                    layout.addresses(Listener.GATEWAY),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(home().resolve("owner.p12")),
                    Optional.of(home().resolve("owner.password")),
                    Optional.of("owner"),
                    Optional.empty(),
                    Optional.empty(),
                    NetworkCourt.of(genesis)));
            store.useWhileOwned(name, genesis.networkId(), folder.lockFile());
        }
    }
}
