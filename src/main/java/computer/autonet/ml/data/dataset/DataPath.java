package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.image.ImageFolder;
import computer.autonet.ml.data.table.PartFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Data that exists and can be read more than once.
 *
 * @param name what messages call it
 */
public record DataPath(Path file, String name) {
    private static final int MAX_PIPED_BYTES = 256 << 20;

    /** Copies a pipe, or standard input for {@code -}, to {@code scratch}, and unpacks an archive there. */
    static DataPath of(DataFile source, ScratchFolder scratch) {
        DataPath stored = stored(source, scratch);
        if (!Files.isRegularFile(stored.file)) {
            return stored;
        }
        try {
            DataFile content = ArchiveContent.of(source.at(stored.file, stored.name), scratch);
            return new DataPath(content.path(), content.name());
        } catch (IOException e) {
            throw DataException.unreadable(stored.name, e);
        }
    }

    private static DataPath stored(DataFile source, ScratchFolder scratch) {
        Path path = source.path();
        String name = source.name();
        try {
            if (name.equals("-")) {
                return new DataPath(scratch.spool(System.in, "standard input", MAX_PIPED_BYTES), "standard input");
            }
            if (Files.isRegularFile(path) || Files.isDirectory(path) || DataSets.isIdx(path)) {
                return new DataPath(path, name);
            }
            if (Files.notExists(path)) {
                throw new DataException(
                        Reason.DATASET_NOT_FOUND, "there is no file or folder " + name, "check the path");
            }
            try (InputStream pipe = Files.newInputStream(path)) {
                return new DataPath(scratch.spool(pipe, name, MAX_PIPED_BYTES), name);
            }
        } catch (IOException e) {
            throw DataException.unreadable(name, e);
        }
    }

    boolean hasImages() {
        return Files.isRegularFile(file) ? ImageFolder.hasImageContent(file) : !PartFiles.holdsTables(file);
    }
}
