package computer.autonet.service.train.federation;

import computer.autonet.ml.federation.LedgerOptions;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.PathNames;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds the user's one privacy ledger, and the ledgers beside keystores that are merged into it (FED-20). */
record UserLedger(ProfileStore profiles, Consumer<String> warnings) {
    static final String BESIDE_KEYSTORE = "privacy-ledger";

    /** No profile can have this name. */
    private static final String AMONG_PROFILES = ".privacy-ledger";

    private static final String CEILING = ".max-epsilon";
    private static final int MAX_CEILING_BYTES = 100;

    /** @param mirror the ledger beside the keystore in use, which survives where a home folder does not, as in a container */
    LedgerOptions options(Path mirror, TrainSettings settings) throws IOException {
        Path folder = profiles.root().resolve(AMONG_PROFILES);
        List<Path> others = ofProfiles();
        if (!isWritable(folder)) {
            warnings.accept(folder + " cannot be written, so only the ledger in " + mirror
                    + " records this study; set HOME or AUTONET_PROFILES");
            if (Files.isDirectory(folder)) {
                others.add(folder);
            }
            folder = mirror;
        }
        return new LedgerOptions(
                folder,
                mirror,
                others,
                settings.find(TrainOption.COHORT),
                Stream.concat(settings.find(TrainOption.MAX_EPSILON).stream(), savedCeiling().stream())
                        .min(Double::compare),
                true);
    }

    /** An unreadable ceiling is an error, because ignoring it would allow every study. */
    private Optional<Double> savedCeiling() throws IOException {
        Path file = profiles.root().resolve(CEILING);
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        // PowerShell's redirection writes UTF-16 with a byte order mark.
        String text = new String(
                        BoundedInput.read(file, MAX_CEILING_BYTES, "a ceiling for epsilon"),
                        StandardCharsets.ISO_8859_1)
                .replaceAll("^[\\x80-\\xFF]+|\\x00", "")
                .strip();
        if (!text.matches("\\d*\\.?\\d+")) {
            throw new UserError(
                    "FLAG_INVALID",
                    file + " does not hold a ceiling for epsilon",
                    "write one number in it, such as 2.5");
        }
        return Optional.of(Double.valueOf(text));
    }

    private List<Path> ofProfiles() throws IOException {
        List<Path> ledgers = new ArrayList<>();
        for (String name : profiles.folders()) {
            ledgers.add(profiles.folder(name).resolve(BESIDE_KEYSTORE));
            try {
                if (profiles.has(name)) {
                    profiles.read(name).keystore().ifPresent(keys -> ledgers.add(keys.resolveSibling(BESIDE_KEYSTORE)));
                }
            } catch (CliException damaged) {
                warnings.accept(
                        "the privacy ledger may lack the studies of profile " + name + ": " + damaged.problem());
            }
        }
        return ledgers;
    }

    private static boolean isWritable(Path folder) {
        Path existing = folder.toAbsolutePath();
        while (existing != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        return !PathNames.isInUnknownHome(folder)
                && existing != null
                && Files.isDirectory(existing)
                && Files.isWritable(existing);
    }
}
