package computer.autonet.service.kubernetes;

import computer.autonet.service.kubernetes.ReconcileDecision.Phase;
import computer.autonet.service.kubernetes.ReconcileDecision.Replace;
import computer.autonet.service.kubernetes.ReconcileDecision.Resize;
import computer.autonet.service.kubernetes.ReconcileDecision.Step;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A cluster of nodes as Kubernetes and the nodes tell it. What it needs next follows from that alone (KUBE-01 to KUBE-04).
 *
 * @param wanted how many nodes there are to be
 * @param quorum how many there are to be at least
 * @param replicas how many the StatefulSet keeps
 * @param available how many have been ready for as long as the StatefulSet asks for
 * @param nodes those that are there, in any order
 */
record Cluster(int wanted, int quorum, int replicas, int available, List<Node> nodes) {
    Cluster {
        nodes = nodes.stream()
                .sorted(Comparator.comparingInt(Node::number).reversed())
                .toList();
    }

    /** Whether a node serves. */
    enum Health {
        READY,
        NOT_READY,
        /** It was told to end, and does what it owes. */
        LEAVING
    }

    /**
     * One pod of the StatefulSet.
     *
     * @param number its place: the highest is removed first
     * @param updated whether it runs what the StatefulSet says now
     * @param lawful whether its program has the rules of every enacted law (LAW-07); empty while it does not tell
     * @param replicated whether other nodes are known to have all its blobs (BLOB-14), or the administrator accepts the risk
     */
    record Node(
            String name, int number, Health health, boolean updated, Optional<Boolean> lawful, boolean replicated) {}

    ReconcileDecision next() {
        // KUBE-02, also where the object was written before Kubernetes knew the rule.
        if (wanted < quorum) {
            return held("BELOW_QUORUM: replicas is " + wanted + " and quorum is " + quorum
                    + "; ask for at least as many nodes, or lower quorum first");
        }
        List<Node> missing =
                nodes.stream().filter(node -> node.health() != Health.READY).toList();
        if (nodes.size() != replicas || missing.size() > 1) {
            return waits(missing);
        }
        return missing.isEmpty() ? complete() : mend(missing.get(0));
    }

    /** KUBE-04: to remove or replace the only node that does not serve takes nothing away. */
    private ReconcileDecision mend(Node only) {
        if (only.health() == Health.NOT_READY && wanted < replicas && only.equals(nodes.get(0))) {
            return resize(replicas - 1);
        }
        if (only.health() == Health.NOT_READY && !only.updated()) {
            return replace(only, "is not ready");
        }
        return waits(List.of(only));
    }

    private ReconcileDecision complete() {
        if (available < replicas) {
            return waits(List.of());
        }
        if (wanted < replicas) {
            return onceReplicated(resize(replicas - 1));
        }
        Optional<Node> old = nodes.stream().filter(node -> !node.updated()).findFirst();
        if (old.isPresent()) {
            ReconcileDecision update = update(old.get());
            // A further node may be the only place for the missing copies.
            boolean needsRoom = wanted > replicas && update.step().isPresent() && !atRisk().isEmpty();
            return needsRoom ? resize(replicas + 1) : onceReplicated(update);
        }
        if (wanted > replicas) {
            return resize(replicas + 1);
        }
        return nodes.stream()
                .filter(Cluster::lacksLaws)
                .findFirst()
                .map(Cluster::lacking)
                .orElseGet(() ->
                        new ReconcileDecision(Phase.READY, "all " + replicas + " nodes are ready", Optional.empty()));
    }

    /** KUBE-03: the first node with a new version shows whether the others may have it. */
    private ReconcileDecision update(Node old) {
        List<Node> updated = nodes.stream().filter(Node::updated).toList();
        Optional<Node> silent =
                updated.stream().filter(node -> node.lawful().isEmpty()).findFirst();
        if (silent.isPresent()) {
            return new ReconcileDecision(
                    Phase.UPDATING,
                    silent.get().name() + " has not yet reported whether it supports all enacted rules versions",
                    Optional.empty());
        }
        Optional<Node> worse = updated.stream().filter(Cluster::lacksLaws).findFirst();
        return worse.isPresent() && !lacksLaws(old) ? lacking(worse.get()) : replace(old, "runs the previous revision");
    }

    /** KUBE-07: postpones a step that stops a ready node. */
    private ReconcileDecision onceReplicated(ReconcileDecision decision) {
        return decision.step().isEmpty() || atRisk().isEmpty()
                ? decision
                : new ReconcileDecision(
                        decision.phase(),
                        "waits for autonet_blobs_at_risk to be 0 on " + String.join(", ", atRisk()),
                        Optional.empty());
    }

    /** A single node has no place for copies, so waiting would never end. */
    private List<String> atRisk() {
        return nodes.stream()
                .filter(node -> replicas > 1 && !node.replicated())
                .map(Node::name)
                .toList();
    }

    private static boolean lacksLaws(Node node) {
        return !node.lawful().orElse(true);
    }

    private static ReconcileDecision lacking(Node node) {
        return held("VERSION_UNKNOWN: the program of " + node.name()
                + " lacks the rules of an enacted law; install the release that \"autonet law show\" names");
    }

    private static ReconcileDecision held(String why) {
        return new ReconcileDecision(Phase.HELD, why, Optional.empty());
    }

    private static ReconcileDecision doing(Phase phase, String why, Step step) {
        return new ReconcileDecision(phase, why, Optional.of(step));
    }

    private ReconcileDecision resize(int next) {
        return doing(Phase.SCALING, "from " + replicas + " nodes to " + next + " of " + wanted, new Resize(next));
    }

    private static ReconcileDecision replace(Node node, String because) {
        return doing(Phase.UPDATING, "replaces " + node.name() + ", which " + because, new Replace(node));
    }

    private ReconcileDecision waits(List<Node> missing) {
        Phase phase = nodes.stream().anyMatch(node -> !node.updated())
                ? Phase.UPDATING
                : wanted != replicas || nodes.size() != replicas ? Phase.SCALING : Phase.WAITING;
        String whom = missing.isEmpty()
                ? "all " + replicas + " nodes to be ready for a while"
                : missing.stream().map(Node::name).collect(Collectors.joining(", "));
        return new ReconcileDecision(phase, "waits for " + whom, Optional.empty());
    }
}
