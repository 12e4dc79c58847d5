package computer.autonet.service.migrate;

import computer.autonet.base.Hash;
import computer.autonet.support.UserError;
import computer.autonet.v1.ExportManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A folder of the earlier release, opened for reading only. */
public sealed interface LegacySource extends AutoCloseable permits LegacyExport, LegacyNodeFolder {
    /** Receives the stored bytes of entries. */
    interface EntrySink {
        void accept(byte[] entry) throws IOException;
    }

    /** @param genesisFile the network's genesis file, if the user has named it */
    static LegacySource open(Path folder, Optional<Path> genesisFile) throws IOException {
        if (Files.exists(folder.resolve(LegacyExport.MANIFEST))) {
            return LegacyExport.open(folder, genesisFile);
        }
        for (Path data : List.of(folder, folder.resolve("data"))) {
            if (LegacyNodeFolder.hasJournal(data)) {
                return LegacyNodeFolder.open(data, genesisFile);
            }
        }
        throw new UserError(
                "NOTHING_TO_MIGRATE",
                folder + " is neither an export nor a data folder with an embedded journal",
                "name one of these; if the journal is in Cassandra, export it with the earlier release first");
    }

    static UserError alreadyCurrent(Path folder) {
        return new UserError("NOTHING_TO_MIGRATE", folder + " is in the current format", "use it as it is");
    }

    static UserError otherNetwork(Path genesisFile, Hash network) {
        return new UserError(
                "GENESIS_INVALID",
                genesisFile + " is not the genesis of network " + network,
                "name the file that its nodes were started with");
    }

    /** The visible files in a folder, sorted; none if it is absent. File managers leave hidden ones such as .DS_Store. */
    static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !file.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        }
    }

    Path folder();

    LegacyGenesis genesis();

    /** Where {@code network create} wrote the genesis and the keystores, if that is known. */
    Optional<Path> networkFolder();

    /** What an export says that it contains. */
    Optional<ExportManifest> manifest() throws IOException;

    /** The files of all blobs, each named after its hash. */
    List<Path> blobs() throws IOException;

    /** Visits one log after the other, each in stored order. */
    void forEachEntry(EntrySink sink) throws IOException;

    @Override
    void close() throws IOException;
}
