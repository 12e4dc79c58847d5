package computer.autonet.cli.cloud;

import computer.autonet.base.ProcessId;
import computer.autonet.cli.storage.ComputeEarnings;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.deployment.ActiveVersion;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.deployment.ReplicaEndpoint;
import computer.autonet.protocol.deployment.ReplicaLease;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The output of {@code cloud list} and {@code cloud show}. */
final class DeploymentReport {
    /** How many of the latest entries are searched for refused measures. */
    private static final int RECENT_ENTRIES = 1_000;

    private DeploymentReport() {}

    static Report summary(ProcessId id, DeploymentState state) {
        return new Report()
                .with("deployment", id)
                .with("circle", state.circle())
                .with("version", state.version())
                .with(
                        "status",
                        state.active().isPresent()
                                ? "active"
                                : state.version() == 0 ? "awaiting approval" : state.lastEnd())
                .with(
                        "ready",
                        state.leases().values().stream()
                                .filter(ReplicaLease::isReady)
                                .count())
                .with("target", state.active().map(ActiveVersion::target).orElse(0))
                .with("paid", state.paid());
    }

    static Object watcher(ApprovedTerms terms) {
        return terms.watcher()
                .<Object>map(key -> key)
                .orElse("none: providers are paid on their word, and nothing scales");
    }

    static Report details(Session session, ProcessId id) {
        DeploymentState state = new IdLookup(session).wholeState(id, DeploymentState.class);
        Report report = summary(id, state).with("returned", state.returned());
        state.active().ifPresent(active -> {
            ApprovedTerms terms = active.terms();
            report.with("remaining", active.remaining())
                    .with("manifest", terms.manifest())
                    .with("bounds", terms.minReplicas() + ".." + terms.maxReplicas())
                    .withCost("price", terms.price())
                    .with("period", Unit.TIME.write(terms.periodMillis()))
                    .with("until", Instant.ofEpochMilli(active.endMillis()))
                    .with("watcher", watcher(terms));
        });
        List<Report> replicas = new ArrayList<>();
        state.leases().forEach((provider, lease) -> {
            ReplicaEndpoint endpoint = state.bill(provider).endpoint();
            replicas.add(new Report()
                    .with("provider", provider)
                    .with("ready", lease.isReady())
                    .with("limits", endpoint.limits())
                    .with("url", endpoint.url(id)));
        });
        return report.with("refused measure", state.circle().flatMap(circle -> refusedMeasure(session, id, circle)))
                .with("replicas", replicas)
                .with(
                        "bill",
                        state.bills().entrySet().stream()
                                .map(row -> ComputeEarnings.addBill(
                                        new Report().with("provider", row.getKey()), row.getValue()))
                                .toList());
    }

    /** A proposal counts as done once its lock exists, even if the deployment then refuses it. */
    private static Optional<String> refusedMeasure(Session session, ProcessId id, ProcessId circle) {
        ProcessId treasury = session.account(circle.hash());
        long end = session.await(session.client().process(id, 0, 1)).nextSlot();
        return session.entries(id, Math.max(0, end - RECENT_ENTRIES)).stream()
                .map(SealedEntry::draft)
                .filter(entry -> entry.input() instanceof Input.FromProcess from
                        && from.source().equals(treasury))
                .reduce((earlier, later) -> later)
                .flatMap(Draft::bounced)
                .map(Refusal::toString);
    }
}
