package computer.autonet.cli.federation;

import computer.autonet.base.HostPort;
import computer.autonet.client.NetworkClient;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.service.local.LocalFederation;
import computer.autonet.service.node.Node;
import computer.autonet.service.settings.Settings;
import computer.autonet.testkit.Local;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A real node for the members of {@link LocalFederation}, which keeps its address when it restarts. */
final class RestartableNode implements AutoCloseable {
    private final Map<String, Object> settings;
    private final int members;
    private final int port;
    private Node node;

    RestartableNode(Path folder, int members) throws IOException {
        this(folder, members, Map.of());
    }

    RestartableNode(Path folder, int members, Map<String, Object> more) throws IOException {
        this.settings = new HashMap<>(more);
        this.members = members;
        this.port = Local.freePort();
        settings.putAll(Map.of("data-dir", folder.toString(), "gateway.port", port, "operator.port", -1));
        this.node = start();
    }

    private Node start() {
        Node started = Node.start(
                Settings.load(null, settings, Map.of()),
                LocalFederation.genesis(members),
                DispatchingTrainer.withThreads(1));
        Local.await(started.joined(), 60);
        return started;
    }

    HostPort address() {
        return new HostPort("127.0.0.1", port);
    }

    synchronized NetworkClient client() {
        return node.client();
    }

    synchronized void restart() {
        node.close();
        node = start();
    }

    @Override
    public synchronized void close() {
        node.close();
    }
}
