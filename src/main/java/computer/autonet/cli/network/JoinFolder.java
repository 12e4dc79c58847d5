package computer.autonet.cli.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.Password;
import computer.autonet.terminal.profile.Profile;
import computer.autonet.terminal.profile.ProfileOption;
import computer.autonet.terminal.profile.ProfilePins;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The folder of a profile while it is joining. The key is on disk before the claim, with a marker that names the invitation,
 * so that an interrupted join finds it again (INVITE-06).
 *
 * @param ownPassword the user's password file, if one is named
 */
record JoinFolder(ProfileStore store, String name, NetworkInvitation invitation, Optional<Path> ownPassword) {
    private static final String MARKER = "joining-";

    /** The profile that an interrupted join of this invitation began. */
    static Optional<String> interrupted(ProfileStore store, NetworkInvitation invitation) throws IOException {
        return store.folders().stream()
                .filter(name -> new JoinFolder(store, name, invitation, Optional.empty()).isInterrupted())
                .findFirst();
    }

    Path path() {
        return store.folder(name);
    }

    private Path marker() {
        return path().resolve(MARKER + invitation.key().identity().address().toHex());
    }

    private Path keystore() {
        return path().resolve("keys.p12");
    }

    private Path generatedPassword() {
        return path().resolve("password");
    }

    private boolean isInterrupted() {
        return Files.exists(marker());
    }

    /** Whether a finished profile has this name. */
    boolean isTaken() {
        return store.has(name) && !isInterrupted();
    }

    /** The key that an interrupted join or a deleted profile left here. */
    Optional<SigningKey> existingKey() {
        if (!Files.exists(keystore())) {
            return Optional.empty();
        }
        KeyFiles.Store keys = new Pkcs12KeyFiles().open(keystore(), password());
        return keys.names().contains(name) ? Optional.of(keys.signer(name)) : Optional.empty();
    }

    /** Marks the join as begun. */
    void begin() throws IOException {
        store.createFolder(name);
        WholeFile.replacePrivate(marker());
    }

    /** Without a password from the user, one is generated and stored beside the keystore, so that a worker starts unattended. */
    SigningKey createKey() throws IOException {
        boolean exists = Files.exists(keystore());
        if (!exists && hasOwnPassword()) {
            Files.deleteIfExists(generatedPassword());
        } else if (!exists) {
            WholeFile.replacePrivate(
                    generatedPassword(), UTF_8.encode(Secrets.random().toHex() + "\n"));
        }
        var files = new Pkcs12KeyFiles();
        KeyFiles.Store keys = exists ? files.open(keystore(), password()) : files.create(keystore(), password());
        SigningKey key = Ed25519Key.ofSeed(Secrets.random().toArray());
        keys.add(name, key);
        return key;
    }

    private boolean hasOwnPassword() {
        return ownPassword.isPresent()
                || ProfileOption.variable(KeystoreOptions.PASSWORD).isPresent();
    }

    /** The user's password comes first, because {@code key password} outdates a generated one. */
    private Optional<Path> passwordFile() {
        return hasOwnPassword() || !Files.exists(generatedPassword()) ? ownPassword : Optional.of(generatedPassword());
    }

    private char[] password() {
        return Password.find(
                passwordFile().orElse(null),
                KeystoreOptions.PASSWORD,
                "the keystore's",
                "Password of " + keystore() + ": ");
    }

    /** Saves the profile and makes it the current one. */
    Profile finish(List<HostPort> gateways, Optional<Path> clientCertificate, Optional<ProcessId> court)
            throws IOException {
        Path authority = path().resolve("ca.crt");
        if (invitation.authority().isPresent()) {
            WholeFile.replacePrivate(
                    authority, UTF_8.encode(invitation.authority().get()));
        }
        var profile = new Profile(
                name,
                gateways,
                invitation.authority().map(pem -> authority),
                clientCertificate,
                Optional.of(keystore()),
                passwordFile(),
                Optional.of(name),
                invitation.checkpoint(),
                Optional.of(path().resolve("worker-" + invitation.network().brief())),
                court);
        removeOtherMarkers();
        ProfilePins.of(store, name).reset(invitation.network(), invitation.proofs());
        store.write(profile);
        store.use(name);
        end();
        return profile;
    }

    /** INVITE-07: with its marker, an abandoned join of another invitation could resume here and replace the profile. */
    private void removeOtherMarkers() throws IOException {
        Path own = marker();
        try (DirectoryStream<Path> markers = Files.newDirectoryStream(path(), MARKER + "*")) {
            for (Path each : markers) {
                if (!each.equals(own)) {
                    Files.delete(each);
                }
            }
        }
    }

    /** Removes the marker. */
    void end() throws IOException {
        Files.deleteIfExists(marker());
    }
}
