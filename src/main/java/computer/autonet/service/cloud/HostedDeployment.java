package computer.autonet.service.cloud;

import computer.autonet.adapter.workload.SegmentCache;
import computer.autonet.adapter.workload.WorkloadManifest;
import computer.autonet.adapter.workload.WorkloadSettings;
import computer.autonet.adapter.workload.WorkloadSupervisor;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.Freshness;
import computer.autonet.client.Replica;
import computer.autonet.client.Subscription;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.workload.WorkloadException;
import computer.autonet.protocol.deployment.ActiveVersion;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.DeploymentRules;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.deployment.ReplicaLease;
import computer.autonet.protocol.deployment.ReplicaUsage;
import computer.autonet.protocol.process.Refusal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * A provider's part in one deployment: it follows the log, takes a lease, runs the replica and sends heartbeats. Only an entry of
 * the log, a lapsed {@link StartPermit} or the workload's own failure stops the replica, so it outlasts an outage of the network (CLOUD-14).
 */
final class HostedDeployment implements AutoCloseable {
    private static final long RETRY_MILLIS = 2_000;
    private static final long LEASE_ANSWER_MILLIS = 5_000;

    /** The pause before a version that failed or was declined is considered again. */
    private static final long BACKOFF_MILLIS = 600_000;

    private final ComputeProvider.Setup setup;
    private final CloudClient cloud;

    /** Reads at the newest checkpoint. Waiting for the next would delay the heartbeats of all replicas. */
    private final CloudClient recent;

    private final Identity me;
    private final ProcessId id;
    private final Replica log;
    private final Path folder;
    private final SegmentCache cache;
    private final SignedVersions signed;
    private Subscription watch;
    private @Nullable WorkloadSupervisor workload;
    private long runningLease;
    private ReplicaUsage reported = ReplicaUsage.NONE;

    /** The local copy of the log is stale until it has this many entries. */
    private long awaitedEntries;

    private long version;
    private long leaseAfterMillis;
    private long requestedUntilMillis;
    private long retryAfterMillis;
    private String lastEvent = "";

    HostedDeployment(ComputeProvider.Setup setup, ProcessId id) {
        this.setup = setup;
        this.cloud = setup.cloud().live();
        this.recent = new CloudClient(setup.cloud().network().at(Freshness.RECENT));
        this.me = setup.key().identity();
        this.id = id;
        this.log = Replica.of(id, cloud.result(cloud.network().genesis()));
        this.awaitedEntries = cloud.result(cloud.network().process(id, 0, 1)).nextSlot();
        this.folder = setup.folder(id);
        this.cache = new SegmentCache(folder.resolve("cache"), cloud::fetch);
        this.signed = new SignedVersions(id);
        this.watch = cloud.network().watch(id, 0, log::take);
    }

    private DeploymentState state() {
        return (DeploymentState) log.state();
    }

    private long now() {
        return cloud.network().timer().millis();
    }

    boolean isOccupying() {
        return state().leases().containsKey(me) || now() < requestedUntilMillis;
    }

    /** Does what is due. Returns false once the deployment has ended and its files are deleted. */
    boolean step(boolean hasRoom) {
        if (now() < retryAfterMillis) {
            return true;
        }
        try {
            if (watch.ended().toCompletableFuture().isDone()) {
                retryAfterMillis = now() + RETRY_MILLIS;
                watch.close();
                watch = cloud.network().watch(id, log.nextSlot(), log::take);
            }
            return log.nextSlot() < awaitedEntries || reconcile(state(), hasRoom);
        } catch (IOException | RuntimeException e) {
            retryAfterMillis = now() + RETRY_MILLIS;
            if (!Thread.currentThread().isInterrupted()) {
                say("will retry: " + IoFailure.reason(e));
            }
            return true;
        }
    }

    private boolean reconcile(DeploymentState state, boolean hasRoom) throws IOException {
        ReplicaLease lease = state.leases().get(me);
        if (workload != null && (lease == null || lease.number() != runningLease)) {
            stop();
            say("replica stopped: "
                    + (state.bills().containsKey(me) ? state.bill(me).lastEnd() : "the lease ended"));
        }
        if (state.active().isEmpty()) {
            Folders.delete(folder);
            return false;
        }
        if (state.version() != version) {
            setup.observe(id, state);
            version = state.version();
            leaseAfterMillis = 0;
        }
        try {
            if (lease == null) {
                if (hasRoom && now() >= Math.max(leaseAfterMillis, requestedUntilMillis)) {
                    requestLease(state);
                }
            } else if (workload == null) {
                start(state, lease, hasRoom);
            } else {
                report(state, lease, workload);
            }
        } catch (WorkloadException e) {
            giveUp(String.valueOf(e.getMessage()));
        }
        return true;
    }

    private StartPermit permit(DeploymentState state) throws IOException {
        ProcessId circle = state.circle().orElseThrow();
        if (!setup.offer().serves(circle)) {
            throw new WorkloadException(
                    "DECLINED", "the log names another circle than the gateway did", "use another gateway");
        }
        if (!setup.pinned().isEmpty()) {
            return Tables.at(setup.pinned(), circle).permit(id, state);
        }
        recent.circle(circle);
        ApprovedTerms terms = state.active().orElseThrow().terms();
        signed.catchUp(recent.network(), circle);
        if (!signed.contains(state.version(), terms)) {
            throw new WorkloadException(
                    "DECLINED",
                    "version " + state.version() + " was not approved by the signatures of named members",
                    "have the circle approve it with cloud propose --update");
        }
        return StartPermit.UNLIMITED;
    }

    private WorkloadManifest admit(DeploymentState state) throws IOException {
        ApprovedTerms terms = state.active().orElseThrow().terms();
        WorkloadManifest manifest = cache.manifest(terms.manifest());
        setup.offer().check(me, setup.endpoint(), terms, manifest);
        return manifest;
    }

    private void requestLease(DeploymentState state) throws IOException {
        Optional<Refusal> against = state.againstLease(me, me.address(), cloud.nowMillis());
        if (against.isPresent()) {
            say("standing by: " + against.get().detail());
            return;
        }
        if (recent.network().verifies() && !isCertified(state)) {
            say("standing by: no checkpoint covers version " + version + " yet");
            return;
        }
        // A request can bounce for good, as for a second provider of one owner, so there is at most one per period.
        leaseAfterMillis = now()
                + Math.min(BACKOFF_MILLIS, state.active().orElseThrow().terms().periodMillis());
        if (setup.certified().isPresent() && !cloud.hasValidators()) {
            // The replica could not start, and its lease would keep other providers out.
            say("standing by: the network has no validators");
            return;
        }
        permit(state);
        admit(state);
        cloud.submit(setup.key(), DeploymentCommand.TakeLease.lock(id, state, setup.endpoint()));
        requestedUntilMillis = now() + LEASE_ANSWER_MILLIS;
    }

    /** Whether a checkpoint shows the terms for which a bond would be locked. */
    private boolean isCertified(DeploymentState state) {
        ActiveVersion shown = state.active().orElseThrow();
        return recent.find(id)
                .filter(proved -> proved.circle().equals(state.circle()) && proved.version() == state.version())
                .flatMap(DeploymentState::active)
                .filter(proved -> proved.terms().equals(shown.terms()) && proved.untilMillis() == shown.untilMillis())
                .isPresent();
    }

    private void start(DeploymentState state, ReplicaLease lease, boolean hasRoom) throws IOException {
        requestedUntilMillis = 0;
        if (!hasRoom || !state.bill(me).endpoint().equals(setup.endpoint())) {
            vacate("the provider's capacity or address changed");
            return;
        }
        // The certified entry vouches for the lease only once the local chain has reached it.
        long certified =
                setup.certified().map(entries -> entries.applyAsLong(id)).orElseGet(log::nextSlot);
        if (certified <= lease.number() || certified > log.nextSlot()) {
            say("leased version " + version + "; waiting for the validators' checkpoint");
            return;
        }
        StartPermit permit = permit(state);
        WorkloadSettings settings = admit(state).settings();
        // A provider that was killed has left its unpacked files here.
        Path unpacked = folder.resolve("unpacked");
        Folders.delete(unpacked);
        workload = new WorkloadSupervisor(
                        permit.guard(setup.sandbox()),
                        cache,
                        state.active().orElseThrow().terms().manifest(),
                        unpacked,
                        Optional.ofNullable(setup.offer().folders().get(settings.folder())))
                .start();
        runningLease = lease.number();
        reported = ReplicaUsage.NONE;
        setup.ingress()
                .add(new ReplicaRoute(
                        setup.cloud(),
                        me,
                        id,
                        state.circle().orElseThrow(),
                        settings,
                        workload,
                        new Semaphore(ReplicaRoute.SLOTS)));
    }

    private void report(DeploymentState state, ReplicaLease lease, WorkloadSupervisor running) {
        ActiveVersion active = state.active().orElseThrow();
        running.failure().ifPresent(this::giveUp);
        if (running.isReady() && !lease.hasReported(active.period())) {
            say("verified " + active.terms().manifest().hash().brief() + "; replica started at " + setup.address());
            ReplicaUsage total = running.usage();
            send(new DeploymentCommand.ReportAlive(lease.number(), total.minus(reported)));
            reported = total;
        }
    }

    private void giveUp(String reason) {
        say(reason);
        leaseAfterMillis = now() + BACKOFF_MILLIS;
        vacate(reason);
        stop();
    }

    void vacate(String reason) {
        ReplicaLease lease = state().leases().get(me);
        if (lease != null) {
            send(new DeploymentCommand.Vacate(
                    lease.number(), reason.substring(0, Math.min(reason.length(), DeploymentRules.MAX_REASON))));
        }
    }

    private void send(DeploymentCommand command) {
        awaitedEntries = cloud.submit(setup.key(), id, command).slot() + 1;
    }

    /** The route stays, so that members can read the log of a failed workload. */
    private void stop() {
        if (workload != null) {
            workload.close();
            workload = null;
        }
    }

    private void say(String event) {
        if (!event.equals(lastEvent)) {
            lastEvent = event;
            setup.events().accept(id.brief() + ": " + event);
        }
    }

    @Override
    public void close() {
        watch.close();
        setup.ingress().remove(id);
        stop();
    }
}
