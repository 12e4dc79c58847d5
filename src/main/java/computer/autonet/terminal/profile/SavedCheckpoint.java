package computer.autonet.terminal.profile;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.client.TrustedCheckpoint;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.file.WholeFile;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/**
 * A profile's trusted checkpoint, which commands advance (INVITE-18). Its id is in {@code profile.json}. A cache beside that has its
 * number and validators, and counts only if it names the same id.
 */
public final class SavedCheckpoint {
    static final String CACHE = "checkpoint.json";

    /** How often a command that needs no proof verifies the newest checkpoint. */
    static final long REFRESH_MILLIS = 600_000;

    private static final int MAX_BYTES = 4 << 20;

    private final ProfileStore store;
    private final String name;

    /** The id that this command last read or wrote there. */
    private Optional<Hash> savedId;

    private Optional<TrustedCheckpoint> trusted;
    private long verifiedMillis;

    public SavedCheckpoint(ProfileStore store, Profile profile) {
        this.store = store;
        this.name = profile.name();
        load(profile);
    }

    private void load(Profile profile) {
        this.savedId = profile.checkpoint();
        Optional<ObjectNode> cache = savedId.flatMap(this::cache);
        this.trusted = savedId.map(id ->
                new TrustedCheckpoint(id, cache.map(SavedCheckpoint::validators).orElse(Bytes.EMPTY)));
        this.verifiedMillis =
                cache.map(json -> json.path("verifiedMillis").asLong()).orElse(0L);
    }

    /** A server that began without one takes the first checkpoint that another command has saved since. */
    synchronized Optional<TrustedCheckpoint> trusted() {
        if (trusted.isEmpty() && Files.exists(file())) {
            try {
                load(store.read(name));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return trusted;
    }

    synchronized boolean isDue(long nowMillis) {
        return Math.abs(nowMillis - verifiedMillis) >= REFRESH_MILLIS;
    }

    /**
     * Saves a verified checkpoint. A profile that is busy, read-only or deleted stays as it is, and so does one that has meanwhile
     * got another network, a newer checkpoint, or one that the user has stated.
     *
     * @return whether it was saved
     */
    synchronized boolean advance(Hash network, long number, TrustedCheckpoint next, long nowMillis) {
        trusted = Optional.of(next);
        verifiedMillis = nowMillis;
        try (OwnedFile unused = store.lockNow()) {
            Profile profile = store.read(name);
            boolean follows = profile.checkpoint().equals(savedId)
                    || profile.checkpoint()
                            .flatMap(this::cache)
                            .filter(other -> other.path("number").asLong() <= number)
                            .isPresent();
            if (!follows
                    || !ProfilePins.of(store, name).get(ProfilePins.NETWORK).equals(Optional.of(network.toHex()))) {
                return false;
            }
            ObjectNode cache = JSON.createObjectNode()
                    .put("id", next.id().toHex())
                    .put("number", number)
                    .put("verifiedMillis", nowMillis)
                    .put(
                            "validators",
                            Base64.getEncoder().encodeToString(next.validators().toArray()));
            WholeFile.replacePrivate(file(), UTF_8.encode(cache + "\n"));
            store.write(profile.withCheckpoint(next.id()));
            savedId = Optional.of(next.id());
            return true;
        } catch (IOException | CliException e) {
            return false;
        }
    }

    private Path file() {
        return store.folder(name).resolve(CACHE);
    }

    private Optional<ObjectNode> cache(Hash id) {
        try {
            return JSON.readTree(TextFile.read(file(), MAX_BYTES, "a checkpoint")) instanceof ObjectNode json
                            && json.path("id").asText().equals(id.toHex())
                    ? Optional.of(json)
                    : Optional.empty();
        } catch (IOException | CliException e) {
            return Optional.empty();
        }
    }

    private static Bytes validators(ObjectNode cache) {
        try {
            return Bytes.of(Base64.getDecoder().decode(cache.path("validators").asText()));
        } catch (IllegalArgumentException e) {
            return Bytes.EMPTY;
        }
    }
}
