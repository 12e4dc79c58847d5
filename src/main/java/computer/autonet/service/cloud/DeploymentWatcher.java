package computer.autonet.service.cloud;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.deployment.ActiveVersion;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.deployment.ReplicaLease;
import computer.autonet.protocol.process.Code;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Probes a deployment's replicas, reports those that are down, and scales with the load. For one thread. */
public final class DeploymentWatcher {

    private final CloudClient cloud;
    private final SigningKey key;
    private final ProcessId id;
    private final double ratePerReplica;
    private final Consumer<String> events;
    private final ReplicaProbe probe = new ReplicaProbe();

    private final OutageDetector outages;

    // By lease number.
    private final Map<Long, Long> served = new HashMap<>();

    private long windowStartMillis;
    private double windowRequests;

    /** Whether a turn in this window counted no replica, or not all: the load is then only a lower bound. */
    private boolean windowHasGaps;

    private String lastSummary = "";

    /** @param ratePerReplica the requests per second that one replica should serve; 0 for no scaling */
    public DeploymentWatcher(
            CloudClient cloud, SigningKey key, ProcessId id, double ratePerReplica, Consumer<String> events) {
        this(cloud, key, id, ratePerReplica, false, events);
    }

    /** @param trustsProbes whether replicas are reported even if half or more cannot be reached */
    public DeploymentWatcher(
            CloudClient cloud,
            SigningKey key,
            ProcessId id,
            double ratePerReplica,
            boolean trustsProbes,
            Consumer<String> events) {
        this.outages = new OutageDetector(trustsProbes);
        this.cloud = cloud;
        this.key = key;
        this.id = id;
        this.ratePerReplica = ratePerReplica;
        this.events = events;
        this.windowStartMillis = cloud.nowMillis();
    }

    /** Probes each ready replica once. Returns false if no version is active. */
    public boolean turn() {
        DeploymentState state = cloud.state(id);
        if (state.active().isEmpty()) {
            events.accept(state.lastEnd() + "; spent " + state.paid().brief() + " ATN");
            return false;
        }
        Map<Identity, CompletableFuture<Optional<String>>> probes = new TreeMap<>();
        state.leases().forEach((provider, lease) -> {
            if (lease.isReady()) {
                probes.put(provider, probe.get(cloud.endpoint(id, state, provider), id, ReplicaRoute.HEALTH, Map.of()));
            }
        });
        List<String> up = new ArrayList<>();
        SortedMap<Long, Identity> missed = new TreeMap<>();
        probes.forEach((provider, answer) -> {
            long lease = Tables.at(state.leases(), provider).number();
            Optional<Long> count = CloudClient.await(answer)
                    .filter(text -> text.matches("\\d{1,18}"))
                    .map(Long::valueOf);
            if (count.isPresent()) {
                answered(lease, count.get());
                up.add(provider.brief());
            } else {
                missed.put(lease, provider);
            }
        });
        long period = state.active().get().period();
        Set<Long> silent = state.leases().values().stream()
                .filter(lease -> lease.heardPeriod() < period - 1)
                .map(ReplicaLease::number)
                .collect(Collectors.toSet());
        outages.observe(missed.keySet(), up.size(), silent)
                .forEach(lease -> reportDown(Tables.at(missed, lease), lease));
        windowHasGaps |= up.isEmpty() || up.size() < probes.size();
        List<Long> current =
                state.leases().values().stream().map(ReplicaLease::number).toList();
        served.keySet().retainAll(current);
        String summary = up.size() + " of " + state.active().get().target() + " up " + up
                + (outages.mayBeCutOff()
                        ? "; this watcher may be cut off, so it reports none (see --trust-probes)"
                        : "");
        if (!summary.equals(lastSummary)) {
            lastSummary = summary;
            events.accept(summary + "; spent " + state.paid().brief() + " ATN");
        }
        scale(state.active().get());
        return true;
    }

    private void answered(long lease, long count) {
        windowRequests += Math.max(0, count - served.getOrDefault(lease, count));
        served.put(lease, count);
    }

    private void reportDown(Identity provider, long lease) {
        try {
            cloud.submit(key, id, new DeploymentCommand.ReportDown(provider, lease));
            events.accept(provider.brief() + " is down; its place is free");
        } catch (RefusedException e) {
            if (!e.is(Code.NOT_A_MEMBER)) {
                throw e;
            }
        }
    }

    /** Once a period: up at once, and down by one replica, because a start takes time. Unmeasured load is not low load. */
    private void scale(ActiveVersion active) {
        long elapsed = cloud.nowMillis() - windowStartMillis;
        ApprovedTerms terms = active.terms();
        if (ratePerReplica == 0 || elapsed < terms.periodMillis()) {
            return;
        }
        int needed = (int) Math.ceil(windowRequests * 1_000 / elapsed / ratePerReplica);
        int fewest = windowHasGaps ? active.target() : active.target() - 1;
        int target = Math.min(terms.maxReplicas(), Math.max(terms.minReplicas(), Math.max(needed, fewest)));
        windowStartMillis += elapsed;
        windowRequests = 0;
        windowHasGaps = false;
        if (target != active.target()) {
            cloud.submit(key, id, new DeploymentCommand.Scale(target));
            events.accept("scaled to " + target);
        }
    }
}
