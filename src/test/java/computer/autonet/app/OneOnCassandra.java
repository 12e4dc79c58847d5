package computer.autonet.app;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.node.Node;
import computer.autonet.service.settings.Settings;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.Local;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A network of one node, whose logs are in a Cassandra: for tests of what becomes of them. */
final class OneOnCassandra {
    /** Who has ATN to pay with. */
    static final SigningKey ALICE = Ed25519Key.ofSeed(Hash.digest("alice").toArray());

    static final Genesis GENESIS = FirstGenesis.of(
            "databases", 1, new TreeMap<>(Map.of(ALICE.identity(), Amount.ofTokens(10))), ALICE.identity(), List.of());

    private OneOnCassandra() {}

    /** @param folder takes the file, and the node's own folder, both named as the keyspace */
    static Path settings(Path folder, String keyspace, int port) throws IOException {
        return Files.writeString(
                folder.resolve(keyspace + ".conf"), """
                autonet {
                  data-dir = "%s"
                  journal = cassandra
                  cassandra { contact-points = ["127.0.0.1:%d"], keyspace = %s }
                  gateway.port = 0
                  operator.port = -1
                }
                """.formatted(folder.resolve(keyspace), port, keyspace));
    }

    static Node node(Path settings) {
        Node node = Node.start(
                Settings.load(Settings.parseFile(settings), Map.of(), Map.of()),
                GENESIS,
                new PyTorchTrainer(PyTorchTrainer.defaultCache()));
        Local.await(node.joined(), 60);
        return node;
    }
}
