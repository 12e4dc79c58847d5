package computer.autonet.terminal;

import computer.autonet.base.Hash;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.terminal.profile.Profile;
import computer.autonet.terminal.profile.ProfileOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags that locate the user's keystore and its password. */
@Topic("Keystore")
public final class KeystoreOptions {
    public static final String PASSWORD = "AUTONET_KEYSTORE_PASSWORD";

    private static final Pattern HEX = Pattern.compile("[0-9a-fA-F]{64}");

    @Option(
            names = "--keystore",
            paramLabel = "FILE",
            defaultValue = "${env:AUTONET_KEYSTORE:-${sys:user.home}/.autonet/keys.p12}",
            description = "PKCS#12 file of identities (default: ~/.autonet/keys.p12; AUTONET_KEYSTORE).")
    public Path keystore = Path.of("keys.p12");

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description =
                    "File whose first line is the keystore's password; else " + PASSWORD + ", else you are asked.")
    @Nullable
    Path passwordFile;

    private KeyFiles.@Nullable Store opened;
    private Optional<String> savedIdentity = Optional.empty();

    private @Nullable String password;
    private boolean belongsToProfile;

    /** Takes the place of {@link #PASSWORD} for this command. Call it before the profile is applied. */
    public void usePassword(String given) {
        password = given;
    }

    /** Takes from the profile what neither a flag nor a variable sets. Its password and identity fit only its own keystore. */
    public void fill(Profile saved, GivenFlags given) {
        if (!ProfileOption.isSet(given, "--keystore", "AUTONET_KEYSTORE")) {
            keystore = saved.keystore().orElse(keystore);
        } else if (!isKeystoreOf(saved)) {
            return;
        }
        if (password == null && !ProfileOption.isSet(given, "--password-file", PASSWORD)) {
            passwordFile = saved.passwordFile().orElse(null);
        }
        savedIdentity = saved.identity();
        belongsToProfile = isKeystoreOf(saved) || savedIdentity.isPresent();
    }

    public boolean isKeystoreOf(Profile saved) {
        return saved.keystore().equals(Optional.of(keystore.toAbsolutePath().normalize()));
    }

    /** The identity that {@code --as} names, or else the profile's. */
    public Optional<String> identity(@Nullable String named) {
        return named == null ? savedIdentity : Optional.of(named);
    }

    /** Once per command, however many identities it names: a user types the password once. */
    public KeyFiles.Store open(KeyFiles files) {
        KeyFiles.Store known = opened;
        if (known == null) {
            known = openAnew(files);
            opened = known;
        }
        return known;
    }

    /** Java calls a home that it does not know {@code ?}: keys would go into a folder of that name, wherever one stands. */
    private void requireHome() {
        if (PathNames.isInUnknownHome(keystore)) {
            throw CliException.users(
                    "HOME_MISSING",
                    "HOME is not set, so the default keystore cannot be located",
                    "set HOME, or name the file with --keystore");
        }
    }

    private KeyFiles.Store openAnew(KeyFiles files) {
        requireHome();
        if (Files.notExists(keystore)) {
            throw CliException.users(
                    "FILE_MISSING",
                    "there is no keystore at " + keystore,
                    belongsToProfile
                            ? "restore it from a backup, or name it with --keystore; a new key cannot open the old account, so without a backup ask for a new invitation"
                            : "make one with " + Program.called() + " key create NAME, or name yours with --keystore"
                                    + "; if yours is lost, restore a backup, because a new key has an empty account");
        }
        if (password != null && passwordFile == null) {
            return files.open(keystore, Password.notEmpty(password, "the caller"));
        }
        return files.open(
                keystore, Password.find(passwordFile, PASSWORD, "the keystore's", "Password of " + keystore + ": "));
    }

    /** Drops the opened keystore, so that a long-running command keeps only the keys that it took. */
    public void forgetKeys() {
        opened = null;
    }

    /** The keystore, and its password's file if there is one. */
    public List<Path> files() {
        return passwordFile == null ? List.of(keystore) : List.of(keystore, passwordFile);
    }

    /** Opens the keystore, or makes one. */
    public KeyFiles.Store openOrCreate(KeyFiles files) throws IOException {
        requireHome();
        if (Files.exists(keystore)) {
            return open(files);
        }
        Path folder = keystore.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        String prompt = "Password for the new keystore " + keystore + ": ";
        return files.create(
                keystore, Password.choose(passwordFile, "--password-file", PASSWORD, "the keystore's", prompt));
    }

    public SigningKey signer(KeyFiles files, String name) {
        return open(files).signer(name);
    }

    /**
     * What a user means by an owner: {@code kind:HEX} of a process, the 64 digits of an address or its 43 letters as programs
     * write it, or a name in the keystore.
     */
    public Hash owner(KeyFiles files, String text) {
        if (text.contains(":")) {
            return Parse.process(text).hash();
        }
        if (Session.isShort(text)
                && ProgramState.id(text).isEmpty()
                && !open(files).names().contains(text)) {
            // Anyone can make a key whose address starts with eight given digits.
            throw CliException.users(
                    "NAME_UNKNOWN",
                    "'" + text + "' is neither a name in " + keystore + " nor a whole address",
                    "write all 64 digits, as --json prints them");
        }
        return HEX.matcher(text).matches()
                ? Hash.ofHex(text)
                : ProgramState.id(text)
                        .orElseGet(() -> signer(files, text).identity().address());
    }

    /** An owner that may also be a short process id, which the gateway completes. */
    public Hash owner(CliContext context, GatewayOptions gateway, String text) {
        return owner(context.keyFiles(), gateway.completeOwner(context.connector(), text));
    }

    /** The only identity that the keystore holds. */
    public String onlyName(KeyFiles files) {
        List<String> names = open(files).names();
        if (names.size() != 1) {
            throw CliException.users(
                    "NAME_MISSING", keystore + " holds " + names.size() + " identities", "name one of " + names);
        }
        return names.get(0);
    }
}
