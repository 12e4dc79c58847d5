package computer.autonet.service.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import computer.autonet.service.settings.Settings;
import java.nio.file.Path;
import java.util.Map;

/** Configurations for nodes that a command starts itself. */
public final class NodeConfig {
    private NodeConfig() {}

    /** A node of its own with an embedded journal, whose edges take any free port unless one is named, and which no stranger keeps busy. */
    public static Config embedded(Path dataDir, int gatewayPort) {
        return Settings.load(
                null,
                Map.of(
                        "journal",
                        "embedded",
                        "data-dir",
                        dataDir.toAbsolutePath().toString(),
                        "gateway.port",
                        ConfigValueFactory.fromAnyRef(gatewayPort, "flag --gateway-port"),
                        "gateway.messages-per-signer",
                        0,
                        "operator.port",
                        0),
                System.getenv());
    }
}
