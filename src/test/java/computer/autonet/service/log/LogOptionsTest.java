package computer.autonet.service.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.support.UserError;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.Local;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class LogOptionsTest {
    @TempDir
    private Path folder;

    private Config config(String log) {
        return ConfigFactory.parseString("autonet { name = n1, log { " + log + " } }")
                .withFallback(NodeConfig.embedded(folder, -1));
    }

    /** Each line of the log about one process. */
    private static List<JsonNode> about(Path log, ProcessId process) throws Exception {
        List<JsonNode> lines = new ArrayList<>();
        for (String line : Files.readAllLines(log)) {
            JsonNode read = new ObjectMapper().readTree(line);
            if (read.path("process").asText().equals(process + "")) {
                lines.add(read);
            }
        }
        return lines;
    }

    @Test
    void node17AMessageIsFollowedByItsIdFromTheGatewayToTheLogsThatItLedTo() throws Exception {
        var alice = Ed25519Key.ofSeed(Hash.digest("alice").toArray());
        Genesis genesis = FirstGenesis.of(
                "logged", 1, new TreeMap<>(Map.of(alice.identity(), Amount.ofTokens(1))), alice.identity(), List.of());
        ProcessId payer = ProcessId.owned(
                Kind.ACCOUNT, genesis.networkId(), alice.identity().address());
        Hash bob = Hash.digest("bob");
        ProcessId payee = ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), bob);
        Path log = folder.resolve("node.log");
        try (Node node = Node.start(
                config("format = json, messages = true"), genesis, new PyTorchTrainer(PyTorchTrainer.defaultCache()))) {
            Local.await(node.client().submit(alice, payer, new AccountCommand.Transfer(bob, Amount.ofTokens(1))), 60);
            while (about(log, payee).isEmpty()) {
                Thread.onSpinWait();
            }
        }
        List<JsonNode> paid = about(log, payer);
        JsonNode taken = paid.get(0);
        JsonNode recorded = paid.get(paid.size() - 1);
        assertThat(taken.get("text").asText()).endsWith("was taken");
        assertThat(taken.get("node").asText()).isEqualTo("n1");
        assertThat(recorded.get("message")).isEqualTo(taken.get("message"));
        assertThat(recorded.get("slot").asLong()).isZero();
        assertThat(about(log, payee).get(0).get("source").asText()).isEqualTo(payer + "/0");
    }

    @Test
    void anUnknownFormIsRefused() {
        assertThatThrownBy(() -> LogOptions.of(config("format = xml")))
                .isInstanceOf(UserError.class)
                .hasMessage("CONFIG_INVALID: autonet.log.format is 'xml'; write text or json");
    }
}
