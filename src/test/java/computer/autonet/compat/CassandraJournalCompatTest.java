package computer.autonet.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import computer.autonet.adapter.cassandra.CassandraServer;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.node.Node;
import computer.autonet.service.settings.Settings;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.TestCassandra;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node continues from a keyspace that the release wrote. The dump has the schema and every row, including snapshots, leases and
 * the state of cluster sharding. In it alice began with 10,000 ATN, granted carol a mandate over 100 of which 30 are spent, funded
 * a project with 500, and paid bob 1 ATN 21 times.
 */
@Tag("compat")
@Timeout(900)
class CassandraJournalCompatTest {
    private static final Path RECORDED = Released.A7C07034.file("cassandra");
    private static final SigningKey ALICE =
            Ed25519Key.ofSeed(Hash.digest("alice").toArray());
    private static final SigningKey CAROL =
            Ed25519Key.ofSeed(Hash.digest("carol").toArray());

    @TempDir
    private Path folder;

    @Test
    void proc15TheReleasedKeyspaceOpensWithTheSameStateRootsAndAcceptsNewCommands() throws Exception {
        CassandraServer database = TestCassandra.shared();
        load(database);
        Genesis genesis = GenesisCodec.fromJson(Files.readString(RECORDED.resolve("genesis.json")));
        Path settings =
                Files.writeString(folder.resolve("node.conf"), """
                autonet {
                  data-dir = "%s"
                  journal = cassandra
                  cassandra { contact-points = ["127.0.0.1:%d"], keyspace = recorded }
                  gateway.port = 0
                  operator.port = -1
                }
                """.formatted(folder.resolve("data"), database.port()));
        Config config = Settings.load(Settings.parseFile(settings), Map.of(), Map.of());

        try (Node node = Node.start(config, genesis, new PyTorchTrainer(PyTorchTrainer.defaultCache()))) {
            Local.await(node.joined(), 120);
            assertThat(logs(export(node, "before"))).containsAll(logs(RECORDED));

            Released.runClientExample(folder, node.gateway().orElseThrow().getPort());
            Hash alice = ALICE.identity().address();
            var rest = new AccountCommand.TransferUnder(1, CAROL.identity().address(), Amount.ofTokens(70), Asset.ATN);
            Local.await(
                    node.client().submit(CAROL, ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), alice), rest), 120);

            assertThat(Local.await(node.client().account(alice), 120).state().balance())
                    .isEqualTo(Amount.ofTokens(10_000 - 100 - 500 - 22));
            assertThat(new Verifier(new ExportFolder(export(node, "after")))
                            .verify()
                            .problem())
                    .isEmpty();
        }
    }

    private static void load(CassandraServer database) throws IOException {
        try (CqlSession session = database.session();
                var dump = new GZIPInputStream(Files.newInputStream(RECORDED.resolve("keyspace.cql.gz")))) {
            new String(dump.readAllBytes(), UTF_8)
                    .lines()
                    .forEach(statement -> session.execute(
                            SimpleStatement.newInstance(statement).setTimeout(Duration.ofMinutes(2))));
        }
    }

    private Path export(Node node, String name) {
        Path export = folder.resolve(name);
        new Exporter(GatewayLogSource.of(node.api()), progress -> {}).write(export);
        return export;
    }

    /** The length, last hash and state root of each log. */
    private static List<JsonNode> logs(Path export) throws IOException {
        return new ObjectMapper()
                .readTree(export.resolve("manifest.json").toFile())
                .path("processes")
                .valueStream()
                .toList();
    }
}
