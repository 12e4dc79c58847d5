package computer.autonet.service.migrate;

import computer.autonet.adapter.journal.JournalScan;
import computer.autonet.codec.EarlierReleaseException;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/** Recognises the files of the earlier release before anything is written beside them (MIGRATE-01). */
public final class EarlierRelease {
    private EarlierRelease() {}

    /** @throws EarlierReleaseException if a node or demo of the earlier release wrote the folder */
    public static void refuseDataFolder(Path folder) {
        if (LegacyNodeFolder.hasJournal(folder) && !hasCurrentLayout(folder) && beginsWithLegacyEntry(folder)) {
            throw new EarlierReleaseException(folder.toString());
        }
    }

    /** @throws EarlierReleaseException if the file is a genesis of the earlier release */
    public static void refuseGenesis(Path file) throws IOException {
        if (Files.isRegularFile(file) && GenesisCodec.isOfEarlierRelease(TextFile.read(file))) {
            throw new EarlierReleaseException(file.toString());
        }
    }

    /** Every node since then creates this folder, so a normal start does not read its journal twice. */
    static boolean hasCurrentLayout(Path folder) {
        return Files.isDirectory(folder.resolve("shard-records"));
    }

    /** The first entry of a log names the version of its rules in a field that now holds a message. */
    private static boolean beginsWithLegacyEntry(Path folder) {
        var legacy = new AtomicBoolean();
        try {
            JournalScan.entries(folder.resolve("journal"), entry -> {
                byte[] input = LegacyMessage.parse("Entry", entry).bytes("input");
                legacy.set(LegacyMessage.parse("EntryInput", input).number("rules_version") != 0);
                return false;
            });
            return legacy.get();
        } catch (IOException | IllegalArgumentException e) {
            // A current entry need not parse with the earlier schema, and opening the journal reports any damage.
            return false;
        }
    }
}
