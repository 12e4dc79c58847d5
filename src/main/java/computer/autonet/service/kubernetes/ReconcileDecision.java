package computer.autonet.service.kubernetes;

import java.util.Optional;

/**
 * A cluster's observed status and the operator's next action.
 *
 * @param why for people
 */
record ReconcileDecision(Phase phase, String why, Optional<Step> step) {
    /** As the status of an AutonetCluster names it. */
    enum Phase {
        READY("Ready"),
        SCALING("Scaling"),
        UPDATING("Updating"),
        /** A node is not ready that is there and runs what it should. */
        WAITING("Waiting"),
        /** Nothing goes on until somebody changes something. */
        HELD("Held");

        final String label;

        Phase(String label) {
            this.label = label;
        }
    }

    sealed interface Step {}

    /** Tells the StatefulSet how many nodes to keep: one more or one less. */
    record Resize(int replicas) implements Step {}

    /** Ends a node, so that Kubernetes starts it as the StatefulSet says now. */
    record Replace(Cluster.Node node) implements Step {}
}
