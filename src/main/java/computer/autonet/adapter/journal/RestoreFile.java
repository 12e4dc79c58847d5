package computer.autonet.adapter.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.port.file.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The note as a file in an embedded journal's directory, whose lock must be held. */
record RestoreFile(Path file) implements RestoreMark {
    static RestoreFile in(Path directory) {
        return new RestoreFile(directory.resolve("restore"));
    }

    @Override
    public CompletionStage<Optional<String>> read() {
        try {
            return CompletableFuture.completedFuture(
                    Files.exists(file) ? Optional.of(Files.readString(file, UTF_8)) : Optional.empty());
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private interface Change {
        void run() throws IOException;
    }

    private static CompletionStage<Void> done(Change change) {
        try {
            change.run();
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletionStage<Void> write(String note) {
        return done(() -> WholeFile.replace(file, UTF_8.encode(note)));
    }

    @Override
    public CompletionStage<Void> clear() {
        return done(() -> {
            Files.deleteIfExists(file);
            WholeFile.sync(file.resolveSibling(""));
        });
    }
}
