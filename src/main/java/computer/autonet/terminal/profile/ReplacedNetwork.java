package computer.autonet.terminal.profile;

import computer.autonet.base.Hash;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.TextFile;
import computer.autonet.terminal.profile.ProfilePins.ProofMode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Recognises from local files, never from a gateway, that the user has replaced a profile's network (INVITE-16). */
public final class ReplacedNetwork {
    private ReplacedNetwork() {}

    /** Whether the keystore lies beside the genesis of another network than the pinned one. */
    public static boolean isShownBy(Path keystore, ProfilePins pins) {
        return networkBeside(keystore)
                .flatMap(id -> pins.get(ProfilePins.NETWORK).filter(pinned -> !pinned.equals(id.toHex())))
                .isPresent();
    }

    private static Optional<Hash> networkBeside(Path keystore) {
        try {
            String json = TextFile.readJson(keystore.resolveSibling("genesis.json"), TextFile.MAX_BYTES, "a genesis");
            return Optional.of(GenesisCodec.fromJson(json).networkId());
        } catch (IOException | RuntimeException e) {
            // The user did not name this file, so it may be missing or another program's.
            return Optional.empty();
        }
    }

    /** Pins a new network in the profiles that had their keystore in an earlier folder at its path. */
    public static void repin(ProfileStore store, Path folder, Hash network, Consumer<String> notes) {
        try {
            for (String name : store.folders()) {
                if (hasKeystoreIn(store, name, folder)) {
                    repin(store, name, network);
                    notes.accept(
                            "note: profile '" + name + "' has its keys in " + folder + ", so it now pins this network");
                }
            }
        } catch (IOException | CliException e) {
            notes.accept("warning: profiles may still pin an earlier network: " + e.getMessage());
        }
    }

    private static void repin(ProfileStore store, String name, Hash network) throws IOException {
        try (OwnedFile unused = store.lock()) {
            ProfilePins pins = ProfilePins.of(store, name);
            ProofMode mode = pins.proofs() == ProofMode.OFF ? ProofMode.OFF : ProofMode.AUTO;
            store.unpin(name);
            store.write(store.read(name).withCheckpoint(Optional.empty()));
            pins.edit(saved -> {
                saved.put(ProfilePins.NETWORK, network.toHex());
                saved.put(ProfilePins.PROOFS, mode.toString());
            });
        }
    }

    private static boolean hasKeystoreIn(ProfileStore store, String name, Path folder) {
        try {
            return store.read(name)
                    .keystore()
                    .filter(keys -> keys.startsWith(folder.toAbsolutePath().normalize()))
                    .isPresent();
        } catch (IOException | CliException e) {
            // A deleted or damaged profile must not stop the others.
            return false;
        }
    }
}
