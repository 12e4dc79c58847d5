package computer.autonet.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import java.nio.file.Path;
import java.time.Duration;

/** A real node with gRPC and HTTP, a published model, a market and one provider. */
public record TestMarket(LocalMarket local) implements AutoCloseable {
    public static final Amount PRICE = LocalMarket.PRICE;

    public static TestMarket start(Path folder, SavedModel model) {
        Config config = ConfigFactory.parseString("autonet.http.port = 0").withFallback(NodeConfig.embedded(folder, 0));
        return new TestMarket(new LocalMarket(config, model, Duration.ofMinutes(5), Duration.ofMinutes(10)));
    }

    public Node node() {
        return local.node();
    }

    public NetworkClient client() {
        return node().client();
    }

    public ProcessId market() {
        return local.market().id();
    }

    public ProcessId project() {
        return local.market().terms().project();
    }

    public Ed25519Key buyer() {
        return LocalMarket.key("buyer");
    }

    @Override
    public void close() {
        local.close();
    }
}
