package computer.autonet.app;

import com.typesafe.config.Config;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.service.node.Node;
import computer.autonet.service.settings.Settings;
import computer.autonet.support.UserError;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Nodes of one network in the test's JVM, each with a settings file and a data folder of its name. */
final class LocalMembers implements AutoCloseable {
    private static final Hash PAYEE = Hash.digest("payee");
    private static final long SECONDS = 30;

    private final Path folder;
    private final String shared;
    private final List<Node> started = new ArrayList<>();

    /** @param shared settings below {@code autonet} */
    LocalMembers(Path folder, String shared) throws IOException {
        this.folder = folder;
        this.shared = shared;
        Files.writeString(folder.resolve("genesis.json"), GenesisCodec.toJson(OneOnCassandra.GENESIS));
    }

    static LocalMembers onCassandra(Path folder, String keyspace) throws IOException, InterruptedException {
        return new LocalMembers(
                folder,
                "journal = cassandra, cassandra { keyspace = %s, contact-points = [\"127.0.0.1:%d\"] }"
                        .formatted(keyspace, TestCassandra.shared().port()));
    }

    static String seeds(int... ports) {
        return IntStream.of(ports)
                .mapToObj(port -> "\"127.0.0.1:" + port + "\"")
                .collect(Collectors.joining(",", "cluster.seeds = [", "]"));
    }

    static int port(Node node) {
        return node.address().getPort().orElseThrow();
    }

    Path data(String name) {
        return folder.resolve(name);
    }

    Path settings(String name, String... own) throws IOException {
        return Files.writeString(folder.resolve(name + ".conf"), """
                autonet {
                  genesis = "{here}/genesis.json", data-dir = "{here}/%s", cluster.stable-after = 20s
                  gateway.port = 0, operator.port = -1, metrics.port = 0
                  %s
                  %s
                }
                """.formatted(name, shared, String.join("\n", own)));
    }

    /** Returns a node that may not have joined yet. */
    Node start(String name, String... own) throws IOException {
        Config config = Settings.load(Settings.parseFile(settings(name, own)), Map.of(), Map.of());
        Node node = Node.start(config, OneOnCassandra.GENESIS, DispatchingTrainer.withLazyPyTorch(1));
        synchronized (started) {
            started.add(node);
        }
        return node;
    }

    Node join(String name, String... own) throws IOException {
        Node node = start(name, own);
        Local.await(node.joined(), SECONDS);
        return node;
    }

    /** The error with which such a node ends, at its start or when it asks to join. */
    String refusal(String name, String... own) throws IOException {
        try {
            return end(start(name, own));
        } catch (UserError e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Waits for a node to end by itself, and returns its error, if any. */
    String end(Node node) {
        Optional<UserError> error = Local.await(node.ended(), SECONDS);
        stop(node);
        return error.map(UserError::getMessage).orElse("");
    }

    void stop(Node node) {
        started.remove(node);
        node.close();
    }

    String restoreInPlace(String name) throws IOException {
        return Printed.by("restore", "--in-place", "--config", settings(name) + "");
    }

    /** Pays one ATN, and waits until the payee has this many. */
    static void pay(Node node, int total) {
        ProcessId payer = ProcessId.owned(
                Kind.ACCOUNT,
                OneOnCassandra.GENESIS.networkId(),
                OneOnCassandra.ALICE.identity().address());
        Local.await(
                node.client()
                        .submit(OneOnCassandra.ALICE, payer, new AccountCommand.Transfer(PAYEE, Amount.ofTokens(1))),
                SECONDS);
        long deadline = Patience.until(SECONDS);
        while (!Local.await(node.client().account(PAYEE), SECONDS)
                .state()
                .balance()
                .equals(Amount.ofTokens(total))) {
            Patience.pauseBefore(deadline, "the payee has " + total + " ATN");
        }
    }

    /** Waits until a page of the metrics port has this text. */
    static void awaitPage(Node node, String page, String text) throws IOException, InterruptedException {
        URI uri = URI.create(
                "http://127.0.0.1:" + node.metricsAddress().orElseThrow().getPort() + page);
        long deadline = Patience.until(SECONDS);
        for (String body = ThreeNodes.read(uri); !body.contains(text); body = ThreeNodes.read(uri)) {
            Patience.pauseBefore(deadline, text + " in " + body);
        }
    }

    @Override
    public void close() {
        started.forEach(Node::close);
    }
}
