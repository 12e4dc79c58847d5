package computer.autonet.app.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps the results of deterministic computations as JSON files, so that an interrupted measurement can resume. */
record SavedResults(Optional<Path> folder) {
    static final SavedResults NONE = new SavedResults(Optional.empty());

    private static final ObjectMapper JSON = new ObjectMapper();

    SavedResults under(String name) {
        return new SavedResults(folder.map(parent -> parent.resolve(name)));
    }

    <T> T get(String name, Class<T> type, Supplier<T> computation) {
        if (folder.isEmpty()) {
            return computation.get();
        }
        try {
            Path file = Files.createDirectories(folder.get()).resolve(name + ".json");
            if (Files.exists(file)) {
                return JSON.readValue(Files.readAllBytes(file), type);
            }
            T result = computation.get();
            Path partial = Files.write(folder.get().resolve(name + ".partial"), JSON.writeValueAsBytes(result));
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
