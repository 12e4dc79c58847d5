package computer.autonet.terminal.profile;

import static computer.autonet.support.JsonMappers.JSON;
import static computer.autonet.support.JsonMappers.PRETTY_JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Hash;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.file.WholeFile;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What a profile has fixed, so that no gateway can change it: the network, whether it gives proofs, a bridge's contract, and the
 * processes behind names (INVITE-16). The pins have their own file, because earlier releases rewrite {@code profile.json} without
 * the fields that they do not know.
 */
public final class ProfilePins {
    public static final String NETWORK = "network";
    public static final String PROOFS = "proofs";

    /** The folder of the practice network for which {@code network start} saved the profile. */
    public static final String PRACTICE = "practice";

    static final String FILE = "pins.json";

    /** Present if the network's id came from an invitation or from its creation, and not from a gateway. */
    private static final String STATED = "stated";

    /** Several thousand pins. */
    private static final int MAX_BYTES = 1 << 20;

    /** Whether commands ask for proofs. */
    public enum ProofMode {
        REQUIRED,
        /** Becomes {@link #REQUIRED} when a command first verifies a recent checkpoint. */
        AUTO,
        OFF;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Optional<ProfileStore> store;
    private final String name;
    private final Consumer<String> notes;

    /** Pins that last only as long as this command. */
    private final Map<String, String> unsaved = new TreeMap<>();

    public ProfilePins(Optional<ProfileStore> store, String name, Consumer<String> notes) {
        this.store = store;
        this.name = name;
        this.notes = notes;
    }

    public static ProfilePins of(ProfileStore store, String name) {
        return new ProfilePins(Optional.of(store), name, note -> {});
    }

    /** For a command without a profile. */
    public static ProfilePins inMemory() {
        return new ProfilePins(Optional.empty(), ProfileStore.NONE, note -> {});
    }

    public synchronized Optional<String> get(String key) {
        return Optional.ofNullable(unsaved.get(key)).or(() -> Optional.ofNullable(read().get(key)));
    }

    /** An unknown value counts as the strictest. */
    public ProofMode proofs() {
        String saved = get(PROOFS).orElse(ProofMode.AUTO.toString());
        return Stream.of(ProofMode.values())
                .filter(mode -> mode.toString().equals(saved))
                .findFirst()
                .orElse(ProofMode.REQUIRED);
    }

    /** Whether the network was pinned on a gateway's word. */
    public boolean isFromFirstUse() {
        return get(NETWORK).isPresent() && get(STATED).isEmpty();
    }

    /**
     * Pins a value at its first use.
     *
     * @throws CliException PIN_CHANGED if another one is pinned
     */
    public void require(String key, String value) {
        String pinned = first(key, value);
        if (!pinned.equals(value)) {
            throw CliException.users(
                    "PIN_CHANGED",
                    "the gateway gives " + value + " for " + key + ", which is pinned to " + pinned,
                    "use another gateway" + (store.isEmpty() ? "" : ", or if the change is right, " + unpinning(key)));
        }
    }

    /** The pinned value, which is this one if there was none. Of concurrent commands the first to save wins. */
    synchronized String first(String key, String value) {
        if (get(key).isEmpty()) {
            change(pins -> pins.putIfAbsent(key, value));
        }
        return get(key).orElse(value);
    }

    /** Pins a value that the user has stated. */
    public synchronized void put(String key, String value) {
        if (!get(key).equals(Optional.of(value))) {
            unsaved.remove(key);
            change(pins -> pins.put(key, value));
        }
    }

    String unpinning(String key) {
        return "run " + Program.called() + " network profile save " + name + " --unpin " + key;
    }

    private void change(Consumer<Map<String, String>> change) {
        if (store.isPresent()) {
            try (OwnedFile unused = store.get().lock()) {
                if (store.get().has(name)) {
                    edit(change);
                    return;
                }
            } catch (IOException | CliException e) {
                notes.accept(
                        "note: profile '" + name + "' is read-only, busy or full, so new pins end with this command");
            }
        }
        change.accept(unsaved);
    }

    /** Changes the saved pins. The caller holds the store's lock. */
    public void edit(Consumer<Map<String, String>> change) throws IOException {
        Map<String, String> pins = read();
        change.accept(pins);
        write(pins);
    }

    /** Gives a new profile its first pins. The caller holds the store's lock. */
    public void reset(Hash network, boolean proofs) throws IOException {
        store.orElseThrow().createFolder(name);
        store.orElseThrow().unpin(name);
        ProofMode mode = proofs ? ProofMode.REQUIRED : ProofMode.AUTO;
        write(new TreeMap<>(Map.of(NETWORK, network.toHex(), STATED, NETWORK, PROOFS, mode.toString())));
    }

    private Path file() {
        return store.orElseThrow().folder(name).resolve(FILE);
    }

    private void write(Map<String, String> pins) throws IOException {
        var json = JSON.createObjectNode();
        pins.forEach(json::put);
        ByteBuffer bytes = UTF_8.encode(PRETTY_JSON.writeValueAsString(json) + "\n");
        if (bytes.remaining() > MAX_BYTES) {
            throw new IOException(file() + " is full");
        }
        WholeFile.replacePrivate(file(), bytes);
    }

    private Map<String, String> read() {
        Map<String, String> pins = new TreeMap<>();
        if (store.isEmpty() || Files.notExists(file())) {
            return pins;
        }
        try {
            JsonNode json = JSON.readTree(TextFile.read(file(), MAX_BYTES, "a profile's pins"));
            if (!json.isObject()) {
                throw damaged();
            }
            json.properties()
                    .forEach(pin -> pins.put(pin.getKey(), pin.getValue().asText()));
            return pins;
        } catch (JsonProcessingException e) {
            throw damaged();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private CliException damaged() {
        return CliException.users(
                "PROFILE_DAMAGED", file() + " is not a JSON object", "correct it, or " + unpinning(NETWORK));
    }
}
