package computer.autonet.cli.node;

import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.base.HostPort;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.file.WholeFile;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.support.UserError;
import computer.autonet.terminal.profile.Profile;
import computer.autonet.terminal.profile.ProfilePins;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The profile of a new network's owner. It has its own copies of the key and the CA, so that the network's folder can move. */
record OwnerProfile(ProfileStore store, String name) {
    /** Checks that the profile can be saved, before the network is created. */
    static OwnerProfile named(String name) throws IOException {
        var profile = new OwnerProfile(ProfileStore.ofUser(), name);
        try (OwnedFile unused = profile.store.lock()) {
            profile.requireNew();
        }
        return profile;
    }

    private void requireNew() {
        if (store.has(name)) {
            throw new UserError(
                    "PROFILE_EXISTS",
                    "there is already a profile '" + name + "'",
                    "give the new one another name with --profile, or run network profile delete " + name);
        }
    }

    /** Saves it as the current profile. */
    void save(Path network, Genesis genesis, List<HostPort> gateways) throws IOException {
        try (OwnedFile unused = store.lock()) {
            requireNew();
            Path folder = store.createFolder(name);
            // INVITE-07: a deleted profile of this name may have left another network's key here.
            String stem = "owner-" + genesis.networkId().brief();
            ProfilePins.of(store, name).reset(genesis.networkId(), false);
            store.write(new Profile(
                    name,
                    gateways,
                    Optional.of(copy(network.resolve(TlsAuthority.FOLDER).resolve("ca.crt"), folder.resolve("ca.crt"))),
                    Optional.empty(),
                    Optional.of(copy(network.resolve("owner.p12"), folder.resolve(stem + ".p12"))),
                    Optional.of(copy(network.resolve("owner.password"), folder.resolve(stem + ".password"))),
                    Optional.of(NetworkCommand.OWNER),
                    Optional.empty(),
                    Optional.empty(),
                    NetworkCourt.of(genesis)));
            store.use(name);
        }
    }

    private static Path copy(Path source, Path target) throws IOException {
        WholeFile.replacePrivate(target, ByteBuffer.wrap(Files.readAllBytes(source)));
        return target;
    }
}
