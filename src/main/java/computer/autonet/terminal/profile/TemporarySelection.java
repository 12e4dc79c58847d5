package computer.autonet.terminal.profile;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.file.WholeFile;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A choice of profile that hides the user's own for as long as a process owns a file. The operating system releases that file
 * however the process ends, so nothing has to be restored (START-04).
 *
 * @param network the id of the network whose profiles are selected in this way, in hex
 * @param profile empty after the user has selected a profile of another network
 */
record TemporarySelection(Path lock, String network, Optional<String> profile) {
    private static final String FILE = ".temporary";
    private static final int MAX_BYTES = 64 << 10;

    /** Empty if there is none, or it has ended. */
    static Optional<TemporarySelection> read(Path root) throws IOException {
        Path file = root.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            JsonNode json = JSON.readTree(TextFile.read(file, MAX_BYTES, "a selection"));
            var selection = new TemporarySelection(
                    Path.of(json.path("lock").asText()),
                    json.path("network").asText(),
                    Optional.of(json.path("profile").asText()).filter(ProfileStore::isName));
            return OwnedFile.isOwned(selection.lock()) ? Optional.of(selection) : Optional.empty();
        } catch (JsonProcessingException | TextFile.NoTextException | InvalidPathException e) {
            // A running network has written a whole file, so this one is left over.
            return Optional.empty();
        }
    }

    TemporarySelection of(Optional<String> other) {
        return new TemporarySelection(lock, network, other);
    }

    void write(Path root) throws IOException {
        JsonNode json = JSON.createObjectNode()
                .put("lock", lock.toString())
                .put("network", network)
                .put("profile", profile.orElse(""));
        WholeFile.replacePrivate(root.resolve(FILE), UTF_8.encode(json + "\n"));
    }
}
