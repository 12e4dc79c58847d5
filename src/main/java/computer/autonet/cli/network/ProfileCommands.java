package computer.autonet.cli.network;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.CourtChoice;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.profile.Profile;
import computer.autonet.terminal.profile.ProfileOption;
import computer.autonet.terminal.profile.ProfilePins;
import computer.autonet.terminal.profile.ProfilePins.ProofMode;
import computer.autonet.terminal.profile.ProfileStore;
import computer.autonet.terminal.profile.ReplacedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet network profile}: manages saved connections. None of these commands contacts a network. */
@Command(
        name = "profile",
        mixinStandardHelpOptions = true,
        description = "Save, list, select and delete profiles: a network's gateways with your keys.")
public final class ProfileCommands implements Runnable {
    @Spec
    CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: save, list, use or delete");
    }

    /** The settings of {@code save}. Unlike other commands it reads no variables, which could replace a saved keystore unnoticed. */
    static final class SavedFlags {
        @Option(
                names = "--gateway",
                paramLabel = "HOST:PORT",
                description = "Gateways, comma-separated (default for a new profile: 127.0.0.1:9090).")
        @Nullable
        String gateway;

        @Option(names = "--ca", paramLabel = "FILE", description = "CA certificate of gateways that use TLS.")
        @Nullable
        Path authority;

        @Option(
                names = "--client-certificate",
                paramLabel = "DIR",
                description = "For mutual TLS: a folder with your tls.crt and tls.key.")
        @Nullable
        Path certificate;

        @Option(names = "--keystore", paramLabel = "FILE", description = "PKCS#12 file of identities.")
        @Nullable
        Path keystore;

        @Option(
                names = "--password-file",
                paramLabel = "FILE",
                description = "File whose first line is the keystore's password.")
        @Nullable
        Path passwordFile;

        @Option(names = "--as", paramLabel = "NAME", description = "Keystore name of the identity that signs.")
        @Nullable
        String identity;

        @Option(
                names = "--court",
                paramLabel = "ID",
                description = "Full id of the court for infer and worker --auto, or none.")
        @Nullable
        String court;

        @Option(names = "--checkpoint", paramLabel = "ID", description = "A trusted checkpoint, from committee show.")
        @Nullable
        String checkpoint;

        @Option(
                names = "--proofs",
                paramLabel = "MODE",
                description =
                        "required, off, or auto: required once the network gives them (default for a new profile).")
        @Nullable
        ProofMode proofs;

        @Option(
                names = "--unpin",
                paramLabel = "KEY",
                description = "Forget the pin that an error names; network forgets all, and the checkpoint.")
        List<String> unpin = new ArrayList<>();

        /** A script that saves its whole profile again may have recreated the network, so what a gateway once said does not bind it. */
        boolean startsAfresh(ProfilePins pins) {
            return unpin.contains(ProfilePins.NETWORK)
                    || (keystore != null && ReplacedNetwork.isShownBy(keystore, pins))
                    || (gateway != null && keystore != null && pins.isFromFirstUse());
        }

        void check(Profile profile, ProfilePins pins) {
            if (proofs == ProofMode.REQUIRED && profile.checkpoint().isEmpty()) {
                throw CliException.users("FLAG_INVALID", "--proofs required needs a checkpoint", "add --checkpoint ID");
            }
            for (String key : unpin) {
                if (!key.equals(ProfilePins.NETWORK) && pins.get(key).isEmpty()) {
                    throw CliException.users(
                            "FLAG_INVALID", "the profile has no pin '" + key + "'", "give a key of its pins.json");
                }
            }
        }

        void applyTo(Map<String, String> pins) {
            unpin.forEach(pins::remove);
            if (proofs != null) {
                pins.put(ProfilePins.PROOFS, proofs.toString());
            }
        }

        private Optional<Hash> checkpoint() {
            if (checkpoint != null && !checkpoint.matches("\\p{XDigit}{64}")) {
                throw CliException.users(
                        "CERTIFICATE_INVALID",
                        "--checkpoint '" + checkpoint + "' is not a checkpoint id",
                        "use the 64-digit id from committee show on a trusted node");
            }
            return Optional.ofNullable(checkpoint).map(id -> Hash.ofHex(id.toLowerCase(Locale.ROOT)));
        }

        Profile appliedTo(String name, Optional<Profile> old, boolean afresh) {
            List<HostPort> gateways = gateway != null
                    ? GatewayAddress.parse(gateway, "")
                    : old.map(Profile::gateways).orElseGet(new GatewayAddress()::addresses);
            Optional<Path> keys = file("--keystore", keystore).or(() -> old.flatMap(Profile::keystore));
            Optional<Profile> sameKeys = old.filter(saved -> saved.keystore().equals(keys));
            return new Profile(
                    name,
                    gateways,
                    file("--ca", authority).or(() -> old.flatMap(Profile::authority)),
                    Optional.ofNullable(certificate)
                            .map(folder -> folder.toAbsolutePath().normalize())
                            .or(() -> old.flatMap(Profile::clientCertificate)),
                    keys,
                    file("--password-file", passwordFile).or(() -> sameKeys.flatMap(Profile::passwordFile)),
                    Optional.ofNullable(identity).or(() -> sameKeys.flatMap(Profile::identity)),
                    checkpoint().or(() -> old.filter(saved -> !afresh).flatMap(Profile::checkpoint)),
                    old.flatMap(Profile::workDir),
                    court == null ? old.flatMap(Profile::court) : CourtChoice.trusted(court));
        }

        private static Optional<Path> file(String flag, @Nullable Path named) {
            return Optional.ofNullable(named).map(path -> savedFile(flag, path));
        }
    }

    /** The absolute path of a file that later commands will read, so neither a pipe nor a missing one. */
    static Path savedFile(String flag, Path file) {
        if (!Files.isRegularFile(file)) {
            throw CliException.users(
                    "FILE_MISSING", flag + " " + file + " is not a regular file", "name a file that will stay there");
        }
        return file.toAbsolutePath().normalize();
    }

    @Command(
            name = "save",
            mixinStandardHelpOptions = true,
            description = "Save these flags as a profile, or change them in an existing one. Files are not copied.",
            footer = {
                "Example: autonet network profile save owner --use --gateway a.example:9090 --ca ca.crt \\",
                "           --keystore owner.p12 --password-file owner.password --as owner"
            })
    int save(
            @Mixin OutputOptions output,
            @Mixin SavedFlags flags,
            @Option(names = "--use", description = "Also make it the current profile.") boolean use,
            @Parameters(paramLabel = "NAME", description = "Lower-case letters, digits, dots, dashes.") String name)
            throws IOException {
        ProfileStore store = ProfileStore.ofUser();
        try (OwnedFile unused = store.lock()) {
            Optional<Profile> old = store.has(name) ? Optional.of(store.read(name)) : Optional.empty();
            ProfilePins pins = ProfilePins.of(store, name);
            boolean afresh = old.isEmpty() || flags.startsAfresh(pins);
            Profile profile = flags.appliedTo(name, old, afresh);
            flags.check(profile, pins);
            var unusedContext = GatewayAddress.of(profile.gateways(), profile.authority(), profile.clientCertificate())
                    .tls();
            if (afresh) {
                store.unpin(name);
            }
            store.write(profile);
            pins.edit(flags::applyTo);
            if (afresh && old.isPresent()) {
                output.progress("note: the profile has forgotten its pins, and trusts the next answers of its gateway");
            }
            if (flags.gateway != null && flags.court == null && profile.court().isPresent()) {
                output.progress("note: the profile keeps its court; for another network, give --court ID or none");
            }
            if (use) {
                store.use(name);
            }
            output.print(row(profile, store)
                    .with("ca", profile.authority())
                    .with("client certificate", profile.clientCertificate())
                    .with("password file", profile.passwordFile())
                    .with("court", profile.court()));
        }
        return 0;
    }

    private static Report row(Profile profile, ProfileStore store) throws IOException {
        return new Report()
                .with("profile", profile.name())
                .with("current", store.current().equals(Optional.of(profile.name())))
                .with("gateways", GatewayAddress.format(profile.gateways()))
                .with(
                        "tls",
                        profile.authority().isPresent()
                                || profile.gateways().stream().allMatch(HostPort::https))
                .with("identity", profile.identity())
                .with("keystore", profile.keystore());
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List the profiles.",
            footer = "Example: autonet network profile list")
    int list(@Mixin OutputOptions output) throws IOException {
        ProfileStore store = ProfileStore.ofUser();
        List<Report> rows = new ArrayList<>();
        for (String name : store.folders()) {
            try {
                if (store.has(name)) {
                    rows.add(row(store.read(name), store));
                }
            } catch (CliException | IOException e) {
                output.progress("warning: profile '" + name + "' is left out: " + e.getMessage());
            }
        }
        output.print(new Report().with("folder", store.root()).with("profiles", rows));
        warnOfVariable(output);
        return 0;
    }

    private static void warnOfVariable(OutputOptions output) {
        ProfileOption.variable("AUTONET_PROFILE")
                .ifPresent(name -> output.progress("note: AUTONET_PROFILE=" + name + " overrides the current profile"));
    }

    @Command(
            name = "use",
            mixinStandardHelpOptions = true,
            description = "Select the profile that commands use without --profile.",
            footer = "Example: autonet network profile use bob")
    int use(
            @Mixin OutputOptions output,
            @Parameters(paramLabel = "NAME", description = "A profile, or none.") String name)
            throws IOException {
        ProfileStore store = ProfileStore.ofUser();
        try (OwnedFile unused = store.lock()) {
            store.use(name);
        }
        output.print(new Report().with("current", name));
        warnOfVariable(output);
        return 0;
    }

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            description = "Delete a profile. Its keys stay on disk.",
            footer = "Example: autonet network profile delete bob")
    int delete(@Mixin OutputOptions output, @Parameters(paramLabel = "NAME", description = "A profile.") String name)
            throws IOException {
        ProfileStore store = ProfileStore.ofUser();
        try (OwnedFile unused = store.lock()) {
            output.print(new Report().with("deleted", name).with("keys kept in", store.delete(name)));
        }
        return 0;
    }
}
