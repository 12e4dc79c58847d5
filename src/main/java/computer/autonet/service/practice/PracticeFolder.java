package computer.autonet.service.practice;

import static computer.autonet.support.JsonMappers.JSON;
import static computer.autonet.support.JsonMappers.PRETTY_JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigUtil;
import computer.autonet.base.HostPort;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.file.WholeFile;
import computer.autonet.service.practice.PracticeLayout.Listener;
import computer.autonet.service.settings.LocalPaths;
import computer.autonet.support.UserError;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A practice network's folder: the files of {@code network create}, the nodes' settings and data, and {@code practice.json}. That
 * file is written last, so a folder without it is incomplete (START-01).
 */
public final class PracticeFolder implements AutoCloseable {
    private static final String LAYOUT = "practice.json";
    private static final String LOCK = "start.lock";
    private static final String SHARED = "network.conf";
    private static final String JOIN = "join.conf";
    private static final String GENERATED =
            "# network start rewrites this file. Add your own settings to " + SHARED + ".";

    /** Writes a new network's genesis, keys and {@code network.conf}. */
    public interface Creator {
        void write(Path folder) throws IOException;
    }

    private final Path path;
    private Optional<OwnedFile> lock = Optional.empty();

    public PracticeFolder(Path path) {
        this.path = path;
    }

    /**
     * Locks and checks the network in this folder.
     *
     * @return its layout at the last start; empty if the folder is missing or empty
     * @throws UserError if the network is running, or the folder holds anything but a whole practice network
     */
    public Optional<PracticeLayout> open() throws IOException {
        if (isEmpty()) {
            return Optional.empty();
        }
        if (isRunning(path)) {
            throw running();
        }
        PracticeLayout layout = readLayout();
        List<String> needed = new ArrayList<>(List.of("genesis.json", SHARED, "owner.p12", "owner.password"));
        layout.nodes().forEach(node -> needed.addAll(List.of(node + ".p12", node + ".password")));
        for (String name : needed) {
            // A node would replace a missing keystore with one that has no workers.
            if (!Files.isRegularFile(path.resolve(name)) || Files.size(path.resolve(name)) == 0) {
                throw incomplete(name + " is missing or empty");
            }
        }
        lock();
        return Optional.of(layout);
    }

    private boolean isEmpty() throws IOException {
        if (!Files.isDirectory(path)) {
            return Files.notExists(path);
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.findAny().isEmpty();
        }
    }

    private PracticeLayout readLayout() throws IOException {
        Path file = path.resolve(LAYOUT);
        if (!Files.exists(file)) {
            if (Files.exists(path.resolve(LOCK))) {
                throw incomplete("its creation was interrupted");
            }
            throw new UserError(
                    "NETWORK_EXISTS",
                    path + " exists, and network start did not write it",
                    "name a new folder; a network from network create runs with node --config");
        }
        try {
            JsonNode json = JSON.readTree(TextFile.readJson(file, TextFile.MAX_BYTES, "a network's layout"));
            List<String> nodes = new ArrayList<>();
            json.path("nodes").forEach(node -> nodes.add(node.asText()));
            return new PracticeLayout(nodes, json.path("port").asInt());
        } catch (JsonProcessingException | TextFile.NoTextException | UserError e) {
            throw incomplete(LAYOUT + " is damaged");
        }
    }

    private UserError incomplete(String why) {
        return new UserError(
                "NETWORK_INCOMPLETE",
                "the practice network in " + path + " cannot run, because " + why,
                "delete the folder to start afresh, or name another");
    }

    static boolean isRunning(Path folder) throws IOException {
        return OwnedFile.isOwned(folder.resolve(LOCK));
    }

    private UserError running() throws IOException {
        return new UserError(
                "NETWORK_RUNNING",
                "the network in " + path + " is already running, as process "
                        + OwnedFile.owner(path, LOCK).orElse("(unknown)"),
                "use it, or stop it first");
    }

    private void lock() throws IOException {
        lock = OwnedFile.take(path, LOCK);
        if (lock.isEmpty()) {
            throw running();
        }
    }

    /** Creates and locks a network in a folder that {@link #open} found empty. A failure leaves the folder empty. */
    public void create(PracticeLayout layout, Creator creator) throws IOException {
        lock();
        if (!contents().equals(List.of(path.resolve(LOCK)))) {
            throw new UserError("NETWORK_EXISTS", path + " has been written to meanwhile", "start again");
        }
        try {
            creator.write(path);
            for (Path file : contents()) {
                // Closing a second channel of the lock's file would release the lock.
                if (!file.endsWith(LOCK)) {
                    WholeFile.sync(file);
                }
            }
            configure(layout);
        } catch (IOException | RuntimeException e) {
            for (Path file : contents()) {
                Folders.delete(file);
            }
            throw e;
        }
    }

    private List<Path> contents() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.toList();
        }
    }

    /** Writes the nodes' settings, and saves the layout for the next start. */
    public void configure(PracticeLayout layout) throws IOException {
        if (layout.isCluster()) {
            write(joinFile(), clusterSettings(layout));
        }
        for (String node : layout.nodes()) {
            write(nodeFile(node), nodeSettings(layout, node));
        }
        ObjectNode json = JSON.createObjectNode().put("port", layout.firstPort());
        layout.nodes().forEach(json.putArray("nodes")::add);
        write(path.resolve(LAYOUT), List.of(PRETTY_JSON.writeValueAsString(json)));
    }

    private static List<String> clusterSettings(PracticeLayout layout) {
        return List.of(
                GENERATED,
                "# These are the settings that a node needs to join the cluster, besides its name and data-dir.",
                include(SHARED),
                "autonet.journal = cassandra",
                "autonet.cassandra.contact-points = " + list(List.of(layout.database())),
                "autonet.cluster.seeds = " + list(layout.addresses(Listener.CLUSTER)),
                "# The nodes share one machine's cores, so a busy one must not count as dead.",
                "autonet.cluster.stable-after = 8s",
                "autonet.gateway.port = 0",
                "autonet.operator.port = 0");
    }

    private static List<String> nodeSettings(PracticeLayout layout, String node) {
        List<String> lines = new ArrayList<>(List.of(
                GENERATED,
                include(layout.isCluster() ? JOIN : SHARED),
                "autonet.name = " + ConfigUtil.quoteString(node),
                "autonet.data-dir = " + LocalPaths.quote(node + ".data"),
                "autonet.keystore.file = " + LocalPaths.quote(node + ".p12"),
                "autonet.keystore.password-file = " + LocalPaths.quote(node + ".password"),
                "autonet.auto = true"));
        if (!node.equals(layout.nodes().get(0))) {
            lines.add("# One copy of the judges' model is enough for this machine.");
            lines.add("autonet.judge-courts = []");
        }
        for (Listener listener : Listener.values()) {
            lines.add("autonet." + listener.name().toLowerCase(Locale.ROOT) + ".port = "
                    + layout.address(node, listener).port());
        }
        return lines;
    }

    private static String include(String file) {
        return "include required(" + ConfigUtil.quoteString(file) + ")";
    }

    private static String list(List<HostPort> addresses) {
        return addresses.stream()
                .map(address -> ConfigUtil.quoteString(address.toString()))
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private static void write(Path file, List<String> lines) throws IOException {
        WholeFile.replace(file, UTF_8.encode(String.join("\n", lines) + "\n"));
    }

    /** As the user named it. */
    public Path path() {
        return path;
    }

    public Path joinFile() {
        return path.resolve(JOIN);
    }

    public Path nodeFile(String node) {
        return path.resolve(node + ".node.conf");
    }

    public Path dataFolder(String node) {
        return path.resolve(node + ".data");
    }

    /** Owned for as long as this folder is open. */
    Path lockFile() {
        return path.resolve(LOCK);
    }

    @Override
    public void close() throws IOException {
        if (lock.isPresent()) {
            lock.get().close();
        }
    }
}
