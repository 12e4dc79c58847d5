package computer.autonet.terminal.profile;

import static computer.autonet.support.JsonMappers.JSON;
import static computer.autonet.support.JsonMappers.PRETTY_JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.port.file.FileAccess;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.file.WholeFile;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The user's profiles on disk (INVITE-09). Each has a folder, and exists once that holds {@code profile.json}. Only the owner
 * can read these files and folders.
 */
public record ProfileStore(Path root) {
    /** Stands for "no profile" wherever one can be named. */
    public static final String NONE = "none";

    /** A profile's name is also a folder's name and a keystore name. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");

    private static final String SETTINGS = "profile.json";
    private static final String CURRENT = ".current";
    private static final String LOCK = ".lock";
    private static final int MAX_BYTES = 64 << 10;
    private static final Duration LOCK_PAUSE = Duration.ofMillis(20);
    private static final int LOCK_PAUSES = 250;

    /** The store that the property {@code autonet.profiles} or AUTONET_PROFILES names, else {@code ~/.autonet/profiles}. */
    public static ProfileStore ofUser() {
        return new ProfileStore(Optional.ofNullable(System.getProperty("autonet.profiles"))
                .or(() -> ProfileOption.variable("AUTONET_PROFILES"))
                .map(Path::of)
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".autonet", "profiles")));
    }

    public static boolean isName(String name) {
        return NAME.matcher(name).matches() && !name.equals(NONE);
    }

    /** The folder of this profile, which need not exist. */
    public Path folder(String name) {
        if (!isName(name)) {
            throw CliException.users(
                    "PROFILE_NAME_INVALID",
                    "'" + name + "' cannot name a profile",
                    "use up to 64 lower-case letters, digits, dots, dashes and underscores, and not '" + NONE + "'");
        }
        return root.toAbsolutePath().normalize().resolve(name);
    }

    public boolean has(String name) {
        return Files.exists(folder(name).resolve(SETTINGS));
    }

    /** The names of all folders in order, including those that hold only keys. */
    public List<String> folders() throws IOException {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(root)) {
            return children.map(child -> String.valueOf(child.getFileName()))
                    .filter(ProfileStore::isName)
                    .sorted()
                    .toList();
        }
    }

    /** The profile of a running practice network, or else the user's own choice. */
    public Optional<String> current() throws IOException {
        Optional<String> temporary = TemporarySelection.read(root).flatMap(TemporarySelection::profile);
        return temporary.isPresent() ? temporary : lasting();
    }

    private Optional<String> lasting() throws IOException {
        Path file = root.resolve(CURRENT);
        return Files.exists(file)
                ? Optional.of(TextFile.read(file, MAX_BYTES, "a profile's name").strip())
                        .filter(name -> !name.isEmpty())
                : Optional.empty();
    }

    /** @throws CliException PROFILE_UNKNOWN or PROFILE_DAMAGED */
    public Profile read(String name) throws IOException {
        require(name);
        Path folder = folder(name);
        Path file = folder.resolve(SETTINGS);
        try {
            JsonNode json = JSON.readTree(TextFile.read(file, MAX_BYTES, "a profile"));
            return new Profile(
                    name,
                    GatewayAddress.parse(
                            text(json, "gateway").orElseThrow(() -> damaged(file, "it names no gateway")), ""),
                    text(json, "ca").map(folder::resolve),
                    text(json, "clientCertificate").map(folder::resolve),
                    text(json, "keystore").map(folder::resolve),
                    text(json, "passwordFile").map(folder::resolve),
                    text(json, "identity"),
                    text(json, "checkpoint").map(Hash::ofHex),
                    text(json, "workDir").map(folder::resolve),
                    text(json, "court").map(hex -> new ProcessId(Kind.COURT, Hash.ofHex(hex))));
        } catch (JsonProcessingException e) {
            throw damaged(file, "it is not valid JSON");
        } catch (IllegalArgumentException e) {
            throw damaged(file, "it has an invalid path or id");
        } catch (CliException e) {
            throw e.code().equals("GATEWAY_INVALID") ? damaged(file, e.problem()) : e;
        }
    }

    private void require(String name) {
        if (!has(name)) {
            throw CliException.users(
                    "PROFILE_UNKNOWN",
                    "there is no profile '" + name + "' in " + root,
                    "choose one from " + Program.called() + " network profile list, or '" + NONE + "'");
        }
    }

    private static Optional<String> text(JsonNode json, String field) {
        return Optional.of(json.path(field).asText("")).filter(text -> !text.isEmpty());
    }

    private static CliException damaged(Path file, String why) {
        return CliException.users(
                "PROFILE_DAMAGED", file + " cannot be used: " + why, "correct it, or pass --profile " + NONE);
    }

    /** Excludes other writers until it is closed. Hold it while calling any method below. It waits while a command saves a checkpoint. */
    public OwnedFile lock() throws IOException {
        for (int pause = 0; pause < LOCK_PAUSES; pause++) {
            Optional<OwnedFile> lock = tryLock();
            if (lock.isPresent()) {
                return lock.get();
            }
            LockSupport.parkNanos(LOCK_PAUSE.toNanos());
        }
        return lockNow();
    }

    /** The same without waiting. */
    public OwnedFile lockNow() throws IOException {
        return tryLock()
                .orElseThrow(() -> CliException.users(
                        "PROFILE_BUSY", "another command is changing " + root, "retry when it has ended"));
    }

    private Optional<OwnedFile> tryLock() throws IOException {
        if (PathNames.isInUnknownHome(root)) {
            throw CliException.users(
                    "HOME_MISSING", "HOME is not set, so no profile can be saved", "set HOME or AUTONET_PROFILES");
        }
        createPrivate(root);
        try {
            Files.createFile(root.resolve(LOCK), WholeFile.ownerOnly(root));
        } catch (FileAlreadyExistsException e) {
            // An earlier writer has created it.
        }
        return OwnedFile.take(root, LOCK);
    }

    /** Creates a profile's folder if there is none. */
    public Path createFolder(String name) throws IOException {
        Path folder = folder(name);
        createPrivate(folder);
        WholeFile.sync(root);
        return folder;
    }

    private static void createPrivate(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        Files.createDirectories(folder, FileAccess.privateFolder(folder));
    }

    /** Files in the profile's own folder are named relative to it, so that the folder can be moved. */
    public void write(Profile profile) throws IOException {
        Path folder = createFolder(profile.name());
        ObjectNode json = JSON.createObjectNode().put("gateway", GatewayAddress.format(profile.gateways()));
        put(json, "ca", profile.authority(), folder);
        put(json, "clientCertificate", profile.clientCertificate(), folder);
        put(json, "keystore", profile.keystore(), folder);
        put(json, "passwordFile", profile.passwordFile(), folder);
        profile.identity().ifPresent(identity -> json.put("identity", identity));
        profile.checkpoint().ifPresent(id -> json.put("checkpoint", id.toHex()));
        put(json, "workDir", profile.workDir(), folder);
        profile.court().ifPresent(id -> json.put("court", id.hash().toHex()));
        WholeFile.replacePrivate(folder.resolve(SETTINGS), UTF_8.encode(PRETTY_JSON.writeValueAsString(json) + "\n"));
    }

    private static void put(ObjectNode json, String field, Optional<Path> value, Path folder) {
        value.map(path -> path.startsWith(folder) && !path.equals(folder) ? folder.relativize(path) : path)
                .ifPresent(path -> json.put(field, path.toString()));
    }

    /** Makes this profile the current one; {@link #NONE} leaves none. One of a running practice network stays so only while that runs. */
    public void use(String name) throws IOException {
        Optional<String> chosen = Optional.of(name).filter(any -> !name.equals(NONE));
        chosen.ifPresent(this::require);
        Optional<TemporarySelection> running = TemporarySelection.read(root);
        if (running.isPresent()) {
            Optional<String> network = Optional.of(running.get().network());
            Optional<String> temporary = chosen.filter(
                    any -> ProfilePins.of(this, name).get(ProfilePins.NETWORK).equals(network));
            running.get().of(temporary).write(root);
            if (temporary.isPresent()) {
                return;
            }
        }
        if (chosen.isEmpty()) {
            Files.deleteIfExists(root.resolve(CURRENT));
        } else {
            WholeFile.replacePrivate(root.resolve(CURRENT), UTF_8.encode(name + "\n"));
        }
    }

    /** Makes this profile of that network the current one for as long as the caller owns {@code lock}, an {@link OwnedFile}. */
    public void useWhileOwned(String name, Hash network, Path lock) throws IOException {
        new TemporarySelection(lock.toAbsolutePath(), network.toHex(), Optional.of(name)).write(root);
    }

    /** Deletes all of a profile's pins. */
    public void unpin(String name) throws IOException {
        Files.deleteIfExists(folder(name).resolve(SavedCheckpoint.CACHE));
        Files.deleteIfExists(folder(name).resolve(ProfilePins.FILE));
    }

    /**
     * Deletes a profile's settings, and never a key.
     *
     * @return its folder, if other files remain in it
     */
    public Optional<Path> delete(String name) throws IOException {
        require(name);
        Optional<TemporarySelection> running = TemporarySelection.read(root);
        if (running.isPresent() && running.get().profile().equals(Optional.of(name))) {
            running.get().of(Optional.empty()).write(root);
        }
        if (lasting().equals(Optional.of(name))) {
            Files.delete(root.resolve(CURRENT));
        }
        Path folder = folder(name);
        Files.delete(folder.resolve(SETTINGS));
        unpin(name);
        try {
            Files.delete(folder);
            return Optional.empty();
        } catch (DirectoryNotEmptyException e) {
            return Optional.of(folder);
        }
    }
}
