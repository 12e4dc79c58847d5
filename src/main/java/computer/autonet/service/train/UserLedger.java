package computer.autonet.service.train;

import computer.autonet.ml.federation.LedgerOptions;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.ProfileStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Finds the user's one privacy ledger, and the ledgers beside keystores that are merged into it (FED-20). */
record UserLedger(ProfileStore profiles, Consumer<String> warnings) {
    static final String BESIDE_KEYSTORE = "privacy-ledger";

    /** No profile can have this name. */
    private static final String AMONG_PROFILES = ".privacy-ledger";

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
                settings.find(TrainOption.MAX_EPSILON),
                true);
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
        // Java calls an unknown home "?".
        return !folder.startsWith("?") && existing != null && Files.isDirectory(existing) && Files.isWritable(existing);
    }
}
