package computer.autonet.terminal;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.cli.Shell;
import computer.autonet.client.NodeGateway;
import computer.autonet.protocol.law.Law;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.stream.Materializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BridgeOptionTest {
    @Test
    void underRulesVersion1BridgeCommandsSayHowToUpgrade(@TempDir Path folder) throws IOException {
        try (var shell = new Shell(folder, List.of(), Law.FIRST);
                var session = new Session(
                        new NodeGateway(shell.network, Materializer.createMaterializer(shell.system)),
                        Shell.NOWHERE,
                        Duration.ofMinutes(1),
                        () -> {})) {
            assertThatThrownBy(() -> new BridgeOption().find(session))
                    .hasMessageContainingAll("a bridge needs version 2", "rules-version=2");
        }
    }
}
