package computer.autonet.service.node;

import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.base.Kind;
import computer.autonet.engine.awareness.Awareness;
import computer.autonet.engine.survival.Survival;
import computer.autonet.process.host.HostMonitor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Whether a node serves, and why not (NODE-04, NODE-15).
 *
 * @param mayRecord whether the node's clock is within the validator set's time mark (HOST-26)
 * @param strangers the members of another cluster on this keyspace
 */
record Readiness(
        Awareness awareness,
        Survival survival,
        JournalWatch journal,
        BooleanSupplier mayRecord,
        HostMonitor processes,
        Supplier<List<String>> strangers) {
    private static final int PROCESSES_SHOWN = 10;

    /** Empty while the node serves. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (!awareness.fresh()) {
            Awareness.Surroundings cluster = awareness.surroundings();
            problems.add(
                    cluster.selfUp()
                            ? cluster.unreachable() + " of the " + cluster.members()
                                    + " nodes that host processes are unreachable"
                            : "this node has not joined its cluster, or is leaving it");
        }
        journal.problem().ifPresent(problems::add);
        survival.problem().ifPresent(problems::add);
        if (!mayRecord.getAsBoolean()) {
            problems.add("this node has no time mark of the validator set that covers its clock");
        }
        return problems;
    }

    /** What is wrong although the node may serve, each as {@code CODE: cause; remedy}. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>(journal.warnings());
        List<String> others = strangers.get();
        if (!others.isEmpty()) {
            warnings.add(MemberLease.warning(others));
        }
        processes.unrecovered().entrySet().stream()
                .limit(PROCESSES_SHOWN)
                .forEach(failed -> warnings.add(
                        "RECOVERY_FAILED: " + failed.getKey() + " cannot read its log (" + failed.getValue()
                                + "); repair the database, or restore a backup (docs/operate/recovery.md)"));
        return warnings;
    }

    void register(Metrics metrics) {
        metrics.expect(
                "autonet.recoveries.failed",
                "Failed attempts of processes to recover from the journal, by kind",
                "kind",
                Kind.all().stream().map(Kind::label).toArray(String[]::new));
        processes.observe(
                kind -> metrics.count("autonet.recoveries.failed", "kind", kind.label()),
                metrics.histogram(
                        "autonet.journal.write", "Time from a process's write to the journal's confirmation"));
        metrics.gauge(
                "autonet.processes.unrecovered",
                "Processes on this node whose last attempt to recover has failed",
                () -> processes.unrecovered().size());
        metrics.gauge(
                "autonet.cluster.strangers",
                "Nodes that use this keyspace as members of another cluster",
                () -> strangers.get().size());
    }
}
