package computer.autonet.adapter.work;

import computer.autonet.port.file.WholeFile;
import computer.autonet.port.journal.SnapshotStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A snapshot as one file, in a folder that exists. Workers with the same identity may share it. */
public record SnapshotFile(Path file) implements SnapshotStore {
    @Override
    public Optional<byte[]> load() {
        try {
            return Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be read: check its permissions", e);
        }
    }

    @Override
    public void replace(byte[] snapshot) {
        try {
            WholeFile.replaceShared(file, ByteBuffer.wrap(snapshot));
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be written: is the disk full?", e);
        }
    }
}
