package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.adapter.training.PyTorchTrainer;
import computer.autonet.app.node.Node;
import computer.autonet.app.node.NodeConfig;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An empty machine grows a network from one small file. */
@Tag("faults")
@Tag("alone")
class SporeGrowTest {
    private static final long LIMIT_SECONDS = 90;
    private static final SigningKey ALICE =
            Ed25519Key.ofSeed(Hash.digest("alice").toArray());
    private static final Genesis GENESIS = FirstGenesis.of(
            "spread", 1, new TreeMap<>(Map.of(ALICE.identity(), Amount.ofTokens(10))), ALICE.identity(), List.of());

    @TempDir
    private Path folder;

    @Test
    void audit13AnEmptyMachineFetchesWhatIsMissingAndStartsANode() throws Exception {
        Path file = folder.resolve("network.spore");
        Path settings = Files.writeString(folder.resolve("ports.conf"), """
                autonet { cluster.port = 0, gateway.port = 0, operator.port = -1, metrics.port = -1 }
                """);
        String[] grow = {"spore", "grow", file + "", "--out", folder.resolve("grown") + "", "--config", settings + ""};
        JsonNode before;
        try (Node first = Node.start(
                NodeConfig.embedded(folder.resolve("first"), 0),
                GENESIS,
                new PyTorchTrainer(PyTorchTrainer.defaultCache()))) {
            Local.await(first.joined(), 60);
            var payments = new Payments(first.client(), ALICE, 1);
            payments.await(5, 60);
            payments.stop();
            String gateway = "127.0.0.1:" + first.gateway().orElseThrow().getPort();
            Printed.by("spore", "make", "--gateway", gateway, "--out", file + "");
            assertThat(SingleNode.refused("spore", "make", "--gateway", gateway, "--out", file + ""))
                    .startsWith("FILE_EXISTS: ");
            before = account(gateway);
            try (Forked grown = Forked.start(folder.resolve("grown.log"), List.of(), grow)) {
                grown.await("joined", LIMIT_SECONDS);
                assertThat(grown.text()).contains("fetching from " + gateway);
                assertThat(account(grown.await("gateway", LIMIT_SECONDS))).isEqualTo(before);
                grown.terminate();
                assertThat(grown.status(LIMIT_SECONDS)).isZero();
            }
        }
        assertThat(SingleNode.refused(grow)).contains("\nJOURNAL_NOT_EMPTY: ");
        grow[4] = folder.resolve("late") + "";
        assertThat(Main.run(grow)).as("nobody has the logs any more").isEqualTo(1);
    }

    private static JsonNode account(String gateway) throws Exception {
        return new ObjectMapper()
                .readTree(Printed.by("account", "show", ALICE.identity().toString(), "--gateway", gateway, "--json"));
    }
}
