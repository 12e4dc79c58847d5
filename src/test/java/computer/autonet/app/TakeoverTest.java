package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.client.NodeGateway;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes that are killed in turn and come back: each time the others answer for all processes, and nothing is lost. The first
 * to be killed is the oldest, which places the shards, and at rest; the next is one that only hosts them, just before a shard
 * moves from it to the node that has come back; and so on.
 */
@Tag("cassandra")
@Tag("alone")
class TakeoverTest {
    private static final Duration ANSWER_AGAIN = Duration.ofSeconds(Patience.seconds(20));
    private static final long TRAFFIC_SECONDS = 60;

    /** What says that a shard of accounts moves, and how long after it the next one does (rebalance-interval). */
    private static final String MOVES = "account: Starting rebalance for shards";

    private static final Duration BETWEEN_MOVES = Duration.ofSeconds(4);

    /** A node is dead before the next move and not yet known to be: that takes over four seconds. */
    private static final Duration BEFORE_A_MOVE = Duration.ofMillis(1_500);

    @TempDir
    private Path folder;

    @Test
    void nodesKilledInTurnAreTakenOverAndJoinAgainAndAllLeaveAtOnce() throws Exception {
        System.out.println(run(folder, "takeover", 2));
    }

    @Test
    void host28ShardsThatArePlacedAsANodeDiesDoNotWaitForIt() throws Exception {
        Path changed = Files.createDirectory(folder.resolve("changed"));
        // Longer than the test waits.
        Files.writeString(changed.resolve("application.conf"), "pekko.cluster.sharding.updating-state-timeout = 10m");
        var usual = new ThreeNodes.Place("127.0.0.1", List.of());
        var oldest = new ThreeNodes.Place("127.0.0.1", List.of(), List.of(changed));
        String cassandra = "127.0.0.1:" + TestCassandra.shared().port();
        try (ThreeNodes cluster = ThreeNodes.start(folder, cassandra, "placing", List.of(oldest, usual, usual), false);
                var stranger = new Local()) {
            cluster.whole();
            var client = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(0)));
            var first = new Payments(client, cluster.keys(0).signer("proposer"));
            first.await(1, TRAFFIC_SECONDS);
            first.stop();
            List<SigningKey> payers = Stream.of(
                            "proposer", "aggregator", "solver-1", "solver-2", "coordinator-1", "coordinator-2")
                    .<SigningKey>map(cluster.keys(1)::signer)
                    .toList();

            long killed = System.nanoTime();
            cluster.nodes.get(2).kill();
            List<Payments> fromNewShards =
                    payers.stream().map(payer -> new Payments(client, payer)).toList();
            for (Payments payments : fromNewShards) {
                payments.await(1, 15);
            }
            Payments.stop(fromNewShards);
            System.out.println("new shards answered after "
                    + Payments.longest(fromNewShards, killed).toMillis() + " ms");
        }
    }

    /** From each kill until all processes answered again, and from the signal until all had left. */
    record Measured(List<Long> answeredMillis, long leftMillis) {
        long medianMillis() {
            List<Long> sorted = answeredMillis.stream().sorted().toList();
            return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
        }

        @Override
        public String toString() {
            return "entities answered again after " + answeredMillis + " ms, median " + medianMillis()
                    + ", all left after " + leftMillis + " ms";
        }
    }

    /** @param takeovers how many nodes are killed, one after the other */
    static Measured run(Path folder, String keyspace, int takeovers) throws Exception {
        var telling = new ThreeNodes.Place("127.0.0.1", List.of("env", "AUTONET_LOG=INFO"));
        String cassandra = "127.0.0.1:" + TestCassandra.shared().port();
        try (ThreeNodes cluster =
                        ThreeNodes.start(folder, cassandra, keyspace, List.of(telling, telling, telling), false);
                var stranger = new Local()) {
            List<Payments> payments = new ArrayList<>();
            for (int i = 0; i < ThreeNodes.NAMES.size(); i++) {
                var client = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(i)));
                payments.add(new Payments(client, cluster.keys(i).signer("proposer")));
            }
            List<Long> millis = new ArrayList<>();
            List<Integer> byAge = new ArrayList<>(List.of(0, 1, 2));
            long moves = 0;
            for (int round = 0; round < takeovers; round++) {
                boolean oldest = round % 2 == 0;
                int victim = byAge.remove(oldest ? 0 : 1);
                byAge.add(victim);
                if (oldest) {
                    for (Payments each : payments) {
                        each.await(each.count() + 20, TRAFFIC_SECONDS);
                    }
                } else {
                    // Those that come back get their shards in two moves.
                    assertThat(cluster.awaitMore(MOVES, moves, Duration.ofSeconds(Patience.seconds(30))))
                            .as("a shard has moved to the node that came back")
                            .isTrue();
                    new CountDownLatch(1)
                            .await(BETWEEN_MOVES.minus(BEFORE_A_MOVE).toMillis(), TimeUnit.MILLISECONDS);
                }
                long killed = System.nanoTime();
                cluster.nodes.get(victim).kill();
                Duration answered = cluster.answerAgain(stranger, victim, killed, Payments::payees);
                millis.add(answered.toMillis());
                assertThat(answered).isLessThan(ANSWER_AGAIN);
                cluster.start(victim);
                moves = cluster.said(MOVES);
                cluster.joined(victim);
                assertThat(cluster.nodes.get(victim).text())
                        .as("it counts those that were there before")
                        .contains("nodes are up")
                        .doesNotContain("1 node is up");
            }
            payments.forEach(Payments::stop);

            var gateway = stranger.gateway("127.0.0.1", cluster.gateways.get(0));
            Payments.check(
                    GatewayLogSource.of(new NodeGateway(gateway, stranger.materializer())),
                    folder.resolve("export"),
                    payments);
            return new Measured(millis, cluster.leave().toMillis());
        }
    }
}
