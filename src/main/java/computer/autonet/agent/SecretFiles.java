package computer.autonet.agent;

import computer.autonet.terminal.CliException;
import computer.autonet.terminal.profile.Profile;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises secrets by where they are: in the user's settings, or by the names that Autonet gives them. */
public final class SecretFiles {
    /** The third alternative is a federation's work folder. */
    private static final Pattern NAME = Pattern.compile(
            "(?i).*\\.(p12|pfx|jks|key|password|invite|work|work-draft)|passwords?\\.txt|\\p{XDigit}{16}-\\p{XDigit}{8}|privacy-ledger");

    private final List<Path> known;

    /** @param named the keystore and password file of this command */
    public SecretFiles(ProfileStore profiles, List<Path> named) throws IOException {
        List<Path> paths = new ArrayList<>(named);
        paths.add(profiles.root());
        for (String name : profiles.folders()) {
            paths.add(profiles.folder(name));
            try {
                Profile profile = profiles.read(name);
                Stream.of(profile.keystore(), profile.passwordFile(), profile.clientCertificate(), profile.workDir())
                        .flatMap(Optional::stream)
                        .forEach(paths::add);
            } catch (CliException unfinishedOrDamaged) {
                // It names no files, and its own folder is protected.
            }
        }
        known = paths.stream().map(path -> path.toAbsolutePath().normalize()).toList();
    }

    /** Whether this file, or everything in this folder, is secret. */
    boolean isProtected(Path path) throws IOException {
        if (known.contains(path) || hasSecretName(String.valueOf(path.getFileName()))) {
            return true;
        }
        if (!Files.exists(path)) {
            return false;
        }
        for (Path secret : known) {
            if (Files.exists(secret) && Files.isSameFile(secret, path)) {
                return true;
            }
        }
        Path settings = path.resolve("profile.json");
        return Files.isDirectory(path) && Files.isRegularFile(settings) && SecretContent.isIn(settings, false);
    }

    static boolean hasSecretName(String name) {
        return NAME.matcher(name).matches();
    }
}
