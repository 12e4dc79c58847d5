package computer.autonet.adapter.journal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import computer.autonet.base.Hash;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.journal.SigningStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/** Signing records as files that are named after their networks. The first write creates the folder. */
final class SigningFolder implements SigningStore {
    private final Path folder;
    private boolean closed;

    SigningFolder(Path folder) {
        this.folder = folder;
    }

    private Path file(Hash network) {
        return folder.resolve(network.toHex());
    }

    @Override
    public String location(Hash network) {
        return file(network).toString();
    }

    @Override
    public Optional<String> read(Hash network) {
        try {
            return Optional.of(Files.readString(file(network), ISO_8859_1));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public synchronized void update(Hash network, Function<Optional<String>, String> change) {
        if (closed) {
            throw new IllegalStateException(folder + " is closed");
        }
        try {
            OwnedFile lock =
                    OwnedFile.take(folder, "lock").orElseThrow(() -> new IOException("another program uses it"));
            try (lock) {
                Optional<String> before = read(network);
                if (before.isEmpty()) {
                    WholeFile.sync(folder.toAbsolutePath().resolveSibling(""));
                }
                WholeFile.replace(file(network), ISO_8859_1.encode(change.apply(before)));
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private UncheckedIOException failure(IOException cause) {
        return new UncheckedIOException("SIGNING_RECORD_UNUSABLE: " + IoFailure.of(cause, folder), cause);
    }

    /** Waits for a running write, and refuses later ones. */
    synchronized void close() {
        closed = true;
    }
}
