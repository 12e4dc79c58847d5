package computer.autonet.service.practice;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.adapter.cassandra.CassandraServer;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Starts, watches and stops the nodes and the database of a practice network (START-02). */
public final class PracticeProcesses implements AutoCloseable {
    /** A node may finish its duties for a minute, and then hands over its data and leaves. */
    private static final Duration STOP_PATIENCE = Duration.ofMinutes(2);

    /** Receives what the nodes print. Any thread may call it. */
    public interface Listener {
        /** Whether the nodes are to write their events as JSON. */
        boolean json();

        /** A step of the start, or a node's warning. */
        void progress(String line);

        /** A node's event as text. */
        void event(String line);

        /** A node's event as JSON, with the node's name. */
        void event(ObjectNode fields);

        /** A node has ended while others continue. */
        void ended(String node, int status);
    }

    private sealed interface Change {}

    private record Ready() implements Change {}

    private record NodeEnded(String node, int status) implements Change {}

    private record DatabaseEnded(Path log, int status) implements Change {}

    private final PracticeFolder folder;
    private final PracticeLayout layout;
    private final Listener listener;
    private final List<NodeProcess> nodes = new ArrayList<>();
    private final BlockingQueue<Change> changes = new LinkedBlockingQueue<>();
    private Optional<CassandraServer> database = Optional.empty();

    public PracticeProcesses(PracticeFolder folder, PracticeLayout layout, Listener listener) {
        this.folder = folder;
        this.layout = layout;
        this.listener = listener;
    }

    /** Returns when Cassandra answers. */
    public void startDatabase(Path library) throws InterruptedException {
        listener.progress("starting Cassandra");
        try {
            CassandraServer server = CassandraServer.start(
                    library,
                    folder.path().resolve("cassandra"),
                    layout.database().port());
            database = Optional.of(server);
            var unused = server.ended().thenAccept(status -> changes.add(new DatabaseEnded(server.log(), status)));
        } catch (IOException e) {
            throw new UserError("CASSANDRA_FAILED", String.valueOf(e.getMessage()), "fix that and start again", e);
        }
    }

    /**
     * Returns when all nodes are in the cluster and take work.
     *
     * @param main the program's entry
     * @param judges whether to wait for the first node's judges too, which are not drawn for a proposal that is older than their stake
     * @return the nodes' process ids by name
     */
    public Map<String, Long> startNodes(Class<?> main, boolean judges) throws IOException, InterruptedException {
        listener.progress("starting " + (layout.isCluster() ? "nodes " : "node ") + String.join(", ", layout.nodes()));
        Map<String, Long> ids = new LinkedHashMap<>();
        for (String name : layout.nodes()) {
            var node =
                    new NodeProcess(main, name, folder.nodeFile(name), layout.isCluster() ? name + "  " : "", listener);
            nodes.add(node);
            ids.put(name, node.pid());
            var unusedReady = (judges && nodes.size() == 1 ? node.readyToJudge() : node.ready())
                    .thenRun(() -> changes.add(new Ready()));
            var unusedEnd = node.ended().thenAccept(status -> changes.add(new NodeEnded(name, status)));
        }
        for (int ready = 0; ready < nodes.size(); ready++) {
            if (next() instanceof NodeEnded ended) {
                throw failure(ended, " while it was starting");
            }
        }
        return ids;
    }

    /** Shows the nodes' events until the last node has ended. The others continue without one that is killed or drained. */
    public void watch() throws InterruptedException {
        nodes.forEach(NodeProcess::showEvents);
        int running = nodes.size();
        while (running > 0) {
            if (next() instanceof NodeEnded ended) {
                running--;
                if (ended.status() != 0 && running == 0) {
                    throw failure(ended, "");
                }
                if (running > 0) {
                    listener.ended(ended.node(), ended.status());
                }
            }
        }
    }

    private Change next() throws InterruptedException {
        Change change = changes.take();
        if (change instanceof DatabaseEnded ended) {
            throw CliException.ours(
                    "CASSANDRA_ENDED",
                    "Cassandra ended with " + ended.status(),
                    "see " + ended.log() + " and start the network again");
        }
        return change;
    }

    private CliException failure(NodeEnded ended, String when) {
        return CliException.ours(
                "NODE_ENDED",
                "node " + ended.node() + " ended with status " + ended.status() + when,
                "correct what it printed above or in "
                        + folder.dataFolder(ended.node()).resolve("node.log") + ", and start the network again");
    }

    /** Stops the nodes, and then the database that they need to stop in order. */
    @Override
    public void close() throws InterruptedException {
        nodes.forEach(node -> node.stop(STOP_PATIENCE));
        var unused = database.map(server -> server.ended().thenRun(() -> nodes.forEach(NodeProcess::kill)));
        nodes.forEach(node -> node.ended().join());
        if (database.isPresent()) {
            // An interruption asks for this very stop.
            var unusedFlag = Thread.interrupted();
            database.get().stop();
        }
    }
}
