package computer.autonet.cli.bridge;

import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.GrpcConnector;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node in its own JVM, which keeps its gateway's port across restarts. */
final class BridgeHost implements AutoCloseable {
    final HostPort gateway;
    private @Nullable Forked node;
    private final Path folder;
    private final Path genesis;
    private int starts;

    BridgeHost(Path folder, Path genesis) throws IOException {
        this.folder = folder;
        this.genesis = genesis;
        this.gateway = new HostPort("127.0.0.1", Local.freePort());
    }

    Forked node() {
        return Objects.requireNonNull(node);
    }

    Session connect() {
        return new GrpcConnector().connect(GatewayAddress.of(gateway), Duration.ofMinutes(2));
    }

    /** Kills the node if it runs, and starts it. The prefix comes before {@code java}. */
    void restart(List<String> prefix, String... flags) throws Exception {
        close();
        node = Forked.start(
                folder.resolve("node-" + ++starts),
                prefix,
                Stream.concat(
                                Stream.of(
                                        "node",
                                        "--genesis=" + genesis,
                                        "--data-dir=" + folder.resolve("data"),
                                        "--gateway-port=" + gateway.port(),
                                        "--cluster-port=" + Local.freePort(),
                                        "--operator-port=-1",
                                        "--metrics-port=0",
                                        "--http-port=0"),
                                Stream.of(flags))
                        .toArray(String[]::new));
        node.awaitWords("joined", 120);
    }

    void await(ProcessId bridge, Predicate<BridgeState> reached) throws IOException {
        try (Session session = connect()) {
            var log = new BridgeLog(new GatewayLogSource(session), bridge);
            long deadline = Patience.until(60);
            while (!reached.test(log.read())) {
                Patience.pauseBefore(deadline, log.last() + node().text());
            }
        }
    }

    /** Waits until the first withdrawal is in a checkpoint of this status. */
    void awaitWithdrawal(ProcessId bridge, AnchorStatus status) throws IOException {
        await(
                bridge,
                state -> state.checkpoints().values().stream()
                        .anyMatch(checkpoint -> checkpoint.leaves() > 0 && checkpoint.status() == status));
    }

    @Override
    public void close() throws InterruptedException {
        if (node != null) {
            node.kill();
        }
    }
}
