package computer.autonet.service.local;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.journal.SnapshotDatabase;
import computer.autonet.client.GatewayApi;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.node.Node;
import computer.autonet.service.settings.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A full node that is its own cluster and opens no gateway. */
public final class NodeHost implements EmbeddedHost {
    private final Path folder;
    private final Node node;
    private Optional<Certifier> certifier = Optional.empty();

    public NodeHost(Path folder, Genesis genesis) {
        this.folder = folder;
        node = Node.start(config(folder), genesis, DispatchingTrainer.withLazyPyTorch(1));
        node.joined().toCompletableFuture().join();
    }

    /** Ignores the environment, whose settings are meant for a real node. A lone node hands nothing over when it stops. */
    private static Config config(Path folder) {
        return ConfigFactory.parseString("""
                pekko.coordinated-shutdown.phases.cluster-sharding-shutdown-region.timeout = 500 ms
                pekko.coordinated-shutdown.phases.cluster-exiting.timeout = 500 ms
                """)
                .withFallback(Settings.load(
                        null,
                        Map.of(
                                "journal",
                                "embedded",
                                "data-dir",
                                folder.toAbsolutePath().toString(),
                                "gateway.port",
                                -1,
                                "operator.port",
                                -1,
                                "gateway.messages-per-signer",
                                0),
                        Map.of()));
    }

    @Override
    public GatewayApi api() {
        return node.api();
    }

    @Override
    public void certifyWith(Supplier<List<SigningKey>> validators) {
        var snapshot = new SnapshotDatabase(folder.resolve("certified"));
        certifier = Optional.of(new Certifier(node.client(), validators, node.awareness()::fresh, snapshot).start());
    }

    @Override
    public void close() {
        certifier.ifPresent(Certifier::close);
        node.close();
    }
}
