package computer.autonet.service.kubernetes;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.service.kubernetes.Cluster.Health;
import computer.autonet.service.kubernetes.Cluster.Node;
import computer.autonet.service.kubernetes.ReconcileDecision.Phase;
import computer.autonet.service.kubernetes.ReconcileDecision.Replace;
import computer.autonet.service.kubernetes.ReconcileDecision.Resize;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterDecisionTest {
    private static final Optional<Boolean> LAWFUL = Optional.of(true);
    private static final Optional<Boolean> LACKS_A_LAW = Optional.of(false);

    private static Node node(int number, Health health, boolean updated, Optional<Boolean> lawful) {
        return new Node("autonet-" + number, number, health, updated, lawful, true);
    }

    private static Node good(int number) {
        return node(number, Health.READY, true, LAWFUL);
    }

    private static Node old(int number) {
        return node(number, Health.READY, false, LAWFUL);
    }

    private static ReconcileDecision next(int wanted, Node... nodes) {
        int ready = (int) List.of(nodes).stream()
                .filter(node -> node.health() == Health.READY)
                .count();
        return new Cluster(wanted, 2, nodes.length, ready, List.of(nodes)).next();
    }

    @Test
    void kube01OneNodeIsAddedOrRemovedAtATimeAndOnlyWhileAllAreReady() {
        assertThat(next(5, good(0), good(1), good(2)).step()).contains(new Resize(4));
        assertThat(next(2, good(0), good(1), good(2), good(3)).step()).contains(new Resize(3));
        assertThat(next(3, good(0), good(1), good(2)).phase()).isEqualTo(Phase.READY);
        ReconcileDecision waiting = next(5, good(0), node(1, Health.NOT_READY, true, LAWFUL), good(2));
        assertThat(waiting.step()).isEmpty();
        assertThat(waiting.why()).isEqualTo("waits for autonet-1");
        assertThat(new Cluster(5, 2, 4, 3, List.of(good(0), good(1), good(2))).next())
                .as("the fourth is not there yet")
                .matches(decision -> decision.step().isEmpty() && decision.phase() == Phase.SCALING);
        assertThat(new Cluster(5, 2, 3, 2, List.of(good(0), good(1), good(2)))
                        .next()
                        .step())
                .as("one has only just become ready")
                .isEmpty();
    }

    @Test
    void kube01OnlyPodsOfTheStatefulSetAreNodes() {
        assertThat(List.of("autonet-0", "autonet-12")).allMatch(pod -> ClusterKeeper.isNode(pod, "autonet"));
        assertThat(List.of(
                        "autonet-debug", "autonet-", "autonet-01", "autonet-copy-1", "other-1", "autonet-99999999999"))
                .noneMatch(pod -> ClusterKeeper.isNode(pod, "autonet"));
    }

    @Test
    void kube02FewerNodesThanTheQuorumAreRefused() {
        ReconcileDecision refused = next(1, good(0), good(1), good(2));
        assertThat(refused.phase()).isEqualTo(Phase.HELD);
        assertThat(refused.step()).isEmpty();
        assertThat(refused.why()).startsWith("BELOW_QUORUM: replicas is 1 and quorum is 2; ask for at least");
    }

    @Test
    void kube03OtherNodesGetANewVersionOnlyWhenTheFirstShowsThatItHasAllLaws() {
        assertThat(next(3, old(0), old(1), old(2)).step()).contains(new Replace(old(2)));
        assertThat(next(3, old(0), old(1), good(2)).step()).contains(new Replace(old(1)));
        ReconcileDecision unknown = next(3, old(0), old(1), node(2, Health.READY, true, Optional.empty()));
        assertThat(unknown.step()).isEmpty();
        assertThat(unknown.why()).startsWith("autonet-2 has not yet reported");
        ReconcileDecision lacking = next(3, old(0), old(1), node(2, Health.READY, true, LACKS_A_LAW));
        assertThat(lacking.phase()).isEqualTo(Phase.HELD);
        assertThat(lacking.step()).isEmpty();
        assertThat(lacking.why())
                .startsWith("VERSION_UNKNOWN: the program of autonet-2 lacks the rules of an enacted law; install");
        assertThat(next(5, old(0), old(1), node(2, Health.READY, true, LACKS_A_LAW))
                        .step())
                .as("a further node would have that version, too")
                .isEmpty();
    }

    @Test
    void kube03TheWayBackFromAVersionIsOpenAlsoWhereTheOneOfBeforeLacksLaws() {
        Node back = node(0, Health.READY, true, LACKS_A_LAW);
        Node newer = node(1, Health.READY, false, LACKS_A_LAW);
        assertThat(next(2, back, newer).step()).contains(new Replace(newer));
        assertThat(next(2, back, good(1)).phase()).isEqualTo(Phase.HELD);
    }

    @Test
    void kube04TheOnlyNodeThatDoesNotServeIsReplacedOrRemoved() {
        Node broken = node(2, Health.NOT_READY, false, Optional.empty());
        assertThat(next(3, old(0), old(1), broken).step())
                .as("a version that does not start is mended by the next")
                .contains(new Replace(broken));
        assertThat(next(2, good(0), good(1), node(2, Health.NOT_READY, true, LAWFUL))
                        .step())
                .contains(new Resize(2));
        assertThat(next(2, good(0), node(1, Health.NOT_READY, true, LAWFUL), good(2))
                        .step())
                .as("the one that serves would go")
                .isEmpty();
        assertThat(next(3, old(0), old(1), node(2, Health.LEAVING, false, LAWFUL))
                        .step())
                .as("it goes already")
                .isEmpty();
        assertThat(next(3, old(0), node(1, Health.NOT_READY, false, LAWFUL), broken)
                        .step())
                .isEmpty();
    }

    /** Whatever nodes do and people ask for: no step leaves fewer serving than all but one, and each wish is fulfilled in the end. */
    @Test
    void kube01NoOrderOfEventsTakesTwoNodesAtOnce() {
        for (long seed = 1; seed <= 100; seed++) {
            var random = new SplittableRandom(seed);
            int replicas = 3;
            int wanted = 3;
            List<Node> nodes = new ArrayList<>(List.of(good(0), good(1), good(2)));
            for (int turn = 0; turn < 400; turn++) {
                boolean calm = turn > 200;
                if (!calm && random.nextInt(20) == 0) {
                    wanted = random.nextInt(2, 7);
                }
                if (!calm && random.nextInt(30) == 0) {
                    nodes.replaceAll(node -> node(node.number(), node.health(), false, node.lawful()));
                }
                if (!calm && random.nextInt(20) == 0) {
                    int fails = random.nextInt(nodes.size());
                    nodes.set(
                            fails,
                            node(fails, Health.NOT_READY, nodes.get(fails).updated(), LAWFUL));
                }
                int ready = (int) nodes.stream()
                        .filter(node -> node.health() == Health.READY)
                        .count();
                ReconcileDecision decision = new Cluster(wanted, 2, replicas, ready, nodes).next();
                if (decision.step().isPresent()) {
                    boolean takesOneThatServes;
                    if (decision.step().get() instanceof Resize resize) {
                        takesOneThatServes = resize.replicas() < replicas
                                && nodes.get(nodes.size() - 1).health() == Health.READY;
                        replicas = resize.replicas();
                    } else {
                        Node node = ((Replace) decision.step().get()).node();
                        takesOneThatServes = node.health() == Health.READY;
                        nodes.set(node.number(), node(node.number(), Health.LEAVING, false, LAWFUL));
                    }
                    assertThat(takesOneThatServes && ready < nodes.size())
                            .as("seed %d, turn %d: %s", seed, turn, decision)
                            .isFalse();
                }
                // Kubernetes and the nodes, in their own time.
                if (random.nextInt(3) == 0) {
                    kubernetes(nodes, replicas);
                }
            }
            assertThat(nodes).as("seed %d", seed).hasSize(wanted).allMatch(Node::updated);
        }
    }

    private static void kubernetes(List<Node> nodes, int replicas) {
        if (nodes.size() > replicas) {
            nodes.remove(nodes.size() - 1);
        } else if (nodes.size() < replicas) {
            nodes.add(node(nodes.size(), Health.NOT_READY, true, LAWFUL));
        } else {
            IntStream.range(0, nodes.size())
                    .filter(i -> nodes.get(i).health() != Health.READY)
                    .findFirst()
                    .ifPresent(i -> nodes.set(
                            i,
                            nodes.get(i).health() == Health.LEAVING
                                    ? node(i, Health.NOT_READY, true, LAWFUL)
                                    : node(i, Health.READY, nodes.get(i).updated(), LAWFUL)));
        }
    }

    private static Node atRisk(int number, boolean updated) {
        return new Node("autonet-" + number, number, Health.READY, updated, LAWFUL, false);
    }

    @Test
    void kube07NoReadyNodeIsStoppedWhileBlobsAreAtRisk() {
        assertThat(List.of(next(2, atRisk(0, true), good(1), good(2)), next(3, atRisk(0, false), old(1), good(2))))
                .allSatisfy(decision -> {
                    assertThat(decision.step()).isEmpty();
                    assertThat(decision.why()).isEqualTo("waits for autonet_blobs_at_risk to be 0 on autonet-0");
                });
        assertThat(next(3, atRisk(0, true), good(1)).step()).contains(new Resize(3));
        assertThat(next(3, atRisk(0, false), old(1)).step()).contains(new Resize(3));
        assertThat(new Cluster(1, 1, 1, 1, List.of(atRisk(0, false))).next().step())
                .as("a single node")
                .isPresent();
    }

    @Test
    void kube07ASilentOrUncheckedNodeCountsAsAtRisk() {
        assertThat(List.of("", "autonet_blobs_at_risk NaN", "autonet_blobs_at_risk 2.0"))
                .noneMatch(text -> NodeFigures.parse(text).replicated());
        assertThat(List.of("autonet_blobs_at_risk 0.0", "autonet_law_ready 1.0"))
                .allMatch(text -> NodeFigures.parse(text).replicated());
    }

    /** The next step of an update, while the first pod has a blob at risk and the second is silent. */
    private static ReconcileDecision ignoring(String pods) throws IOException {
        List<String> exempt = ClusterKeeper.exemptPods(JSON.readTree("""
                {"metadata": {"annotations": {"autonet.computer/ignore-blobs-at-risk": "%s"}}}
                """.formatted(pods)));
        JsonNode set = JSON.readTree("{\"status\": {\"updateRevision\": \"next\"}}");
        List<Node> nodes = new ArrayList<>();
        for (String metrics : List.of("autonet_blobs_at_risk 1.0", "")) {
            JsonNode pod = JSON.readTree("""
                    {"metadata": {"name": "autonet-%d"}, "status": {"conditions": [{"type": "Ready", "status": "True"}]}}
                    """.formatted(nodes.size()));
            nodes.add(ClusterKeeper.node(pod, set, NodeFigures.parse(metrics), exempt));
        }
        return next(3, nodes.get(0), nodes.get(1), old(2));
    }

    @Test
    void kube07AnAnnotationEndsTheWaitForTheNamedPodsOnly() throws IOException {
        assertThat(ClusterKeeper.exemptPods(JSON.createObjectNode())).isEmpty();
        assertThat(ignoring("").why()).endsWith("to be 0 on autonet-1, autonet-0");
        assertThat(ignoring("autonet-0,autonet-10").why()).endsWith("to be 0 on autonet-1");
        assertThat(ignoring("autonet-1, autonet-0").step()).contains(new Replace(old(2)));
    }
}
