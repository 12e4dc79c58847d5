package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Flood;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Namespaces;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.v1.GatewayServiceClient;
import io.grpc.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Three nodes with a network namespace each, of which one is cut off from the others, as often as a test wants. */
final class CutCluster implements AutoCloseable {
    private static final long DECISION_SECONDS = 60;

    /** Longer than a first seed of Pekko's waits for the others before it founds a cluster. */
    private static final long FOUNDING_SECONDS = 12;

    /** The node that a stranger floods, and how many payments each node is to acknowledge meanwhile. */
    private static final int FLOODED = 0;

    private static final int MEANWHILE = 20;

    private static final String GIVEN_UP = "could not reach this node and removed it";

    private final Path folder;
    private final Namespaces lan;
    private final ThreeNodes cluster;
    private final Local stranger = new Local();
    private final List<Payments> paid = new ArrayList<>();

    private CutCluster(Path folder, Namespaces lan, ThreeNodes cluster) {
        this.folder = folder;
        this.lan = lan;
        this.cluster = cluster;
    }

    /** @param keyspace of its own */
    static CutCluster start(Path folder, String keyspace) throws Exception {
        assumeTrue(Namespaces.permitted(), "left out: this machine does not permit network namespaces (ip netns add)");
        Namespaces lan = Namespaces.make();
        try {
            String database = lan.relay(TestCassandra.shared().port());
            List<ThreeNodes.Place> places = lan.places();
            places.set(FLOODED, limited(places.get(FLOODED)));
            return new CutCluster(folder, lan, ThreeNodes.start(folder, database, keyspace, places, false));
        } catch (Exception | AssertionError e) {
            lan.close();
            throw e;
        }
    }

    /** A client pays at most seven times a second. This is well above that, and less than a stranger can on a busy machine. */
    private static ThreeNodes.Place limited(ThreeNodes.Place place) {
        List<String> prefix = new ArrayList<>(place.prefix());
        prefix.addAll(List.of("env", "AUTONET_GATEWAY_REQUESTS_PER_ADDRESS=20"));
        return new ThreeNodes.Place(place.host(), prefix);
    }

    /**
     * Cuts a node off while all three are paid at, heals the network, and finds everything that was ever acknowledged.
     *
     * @param bothWays false where only what it sends is lost
     * @return how much was acknowledged at each gateway
     */
    List<Integer> cut(int node, boolean bothWays) throws Exception {
        List<Payments> payments = pay(stranger::client);
        List<Payments> others = new ArrayList<>(payments);
        Payments own = others.remove(node);
        await(payments, 10);

        Forked alone = cluster.nodes.get(node);
        long given = alone.said(GIVEN_UP);
        long joined = alone.lines("joined");
        for (int other = 0; other < ThreeNodes.NAMES.size(); other++) {
            if (other != node) {
                lan.cut(node, other);
                if (bothWays) {
                    lan.cut(other, node);
                }
            }
        }
        alone.awaitWords(GIVEN_UP, given + 1, DECISION_SECONDS);
        assertThat(alone.text()).doesNotContain("INTERNAL");
        await(others, 10);

        // While it is still cut off, also the first seed must not found a cluster of its own (LEASE-08).
        if (alone.ends(FOUNDING_SECONDS, TimeUnit.SECONDS)) {
            // Its connections may not end, and then the program does (NODE-02): whoever looks after it starts it again.
            assertThat(alone.text()).contains("CUT_OFF: ");
            alone = cluster.fork(node);
            cluster.nodes.set(node, alone);
            alone.silent("joined", FOUNDING_SECONDS);
            joined = 0;
        }
        assertThat(alone.lines("joined")).as(alone.text()).isEqualTo(joined);
        for (int other = 0; other < ThreeNodes.NAMES.size(); other++) {
            if (other != node) {
                lan.heal(node, other);
                if (bothWays) {
                    lan.heal(other, node);
                }
            }
        }
        alone.await("joined", joined + 1, DECISION_SECONDS);
        cluster.whole();
        await(List.of(own), 5);
        payments.forEach(Payments::stop);

        var gateway = stranger.gateway(lan.host(1), cluster.gateways.get(1));
        Payments.check(
                GatewayLogSource.of(new NodeGateway(gateway, stranger.materializer())),
                folder.resolve("export-" + paid.size()),
                paid);
        return payments.stream().map(Payments::count).toList();
    }

    /**
     * A stranger asks a node as much as it can, and is refused by the limit of its address, while clients pay at all three.
     * Each of their payments is acknowledged, and no limit refuses any of their calls.
     *
     * @return within which time 99 of 100 payments were acknowledged before, and meanwhile
     */
    List<Duration> flood() throws Exception {
        // A client repeats what a limit refuses, so its payments alone would not show that.
        Queue<Status> failures = new ConcurrentLinkedQueue<>();
        List<Payments> payments =
                pay(gateway -> stranger.client(gateway, failure -> failures.add(Status.fromThrowable(failure))));
        await(payments, 1);
        long calm = System.nanoTime();
        await(payments, MEANWHILE);
        Duration before = Payments.almostAll(payments, calm);
        try (Forked flood = Forked.start(
                folder.resolve("flood.txt"),
                lan.stranger(),
                Flood.class,
                lan.host(FLOODED),
                cluster.gateways.get(FLOODED) + "")) {
            flood.awaitWords("refused: ", DECISION_SECONDS);
            long flooded = System.nanoTime();
            long refused = flood.said("refused: ");
            await(payments, MEANWHILE);
            flood.awaitWords("refused: ", refused + 1, DECISION_SECONDS);
            Payments.stop(payments);
            assertThat(flood.text().lines())
                    .allSatisfy(line -> assertThat(line)
                            .contains(
                                    "TOO_MANY_REQUESTS", "requests a second", "autonet.gateway.requests-per-address"));
            assertThat(cluster.metrics(FLOODED))
                    .containsPattern("(?m)^autonet_requests_refused_total\\{limit=\"address\"} [1-9]");
            assertThat(payments).extracting(Payments::failed).containsOnly(0);
            assertThat(failures)
                    .as("calls of others that a limit refused")
                    .noneMatch(failure -> failure.getCode() == Status.Code.RESOURCE_EXHAUSTED);
            return List.of(before, Payments.almostAll(payments, flooded));
        }
    }

    /** From now on, at all three. */
    private List<Payments> pay(Function<GatewayServiceClient, NetworkClient> clients) {
        List<Payments> payments = new ArrayList<>();
        for (int i = 0; i < ThreeNodes.NAMES.size(); i++) {
            var client = clients.apply(stranger.gateway(lan.host(i), cluster.gateways.get(i)));
            payments.add(new Payments(client, cluster.keys(i).signer("proposer")));
        }
        paid.addAll(payments);
        return payments;
    }

    private static void await(List<Payments> all, int more) throws InterruptedException {
        for (Payments payments : all) {
            payments.await(payments.count() + more, DECISION_SECONDS);
        }
    }

    @Override
    public void close() throws Exception {
        stranger.close();
        cluster.close();
        lan.close();
    }
}
