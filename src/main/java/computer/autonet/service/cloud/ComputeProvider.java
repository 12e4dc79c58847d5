package computer.autonet.service.cloud;

import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.workload.Sandbox;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.deployment.ReplicaEndpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** Finds deployments that a provider serves, and drives a {@link HostedDeployment} for each. */
public final class ComputeProvider implements AutoCloseable {
    private static final long STEP_MILLIS = 200;
    private static final long DISCOVERY_MILLIS = 3_000;

    /**
     * The parts of a provider.
     *
     * @param address where callers reach the ingress
     * @param certified how many entries of a followed log a trusted checkpoint covers; absent to trust the gateway
     * @param pinned empty, or one for each circle of the offer
     */
    public record Setup(
            CloudClient cloud,
            SigningKey key,
            Sandbox sandbox,
            ReplicaIngress ingress,
            HostPort address,
            ComputeOffer offer,
            Path workDir,
            Optional<ToLongFunction<ProcessId>> certified,
            Map<ProcessId, PinnedCircle> pinned,
            Consumer<String> events) {
        public ReplicaEndpoint endpoint() {
            return new ReplicaEndpoint(address.toString(), ingress.tlsKey(), sandbox.hasCgroups());
        }

        /** CLOUD-17: a signed version supersedes earlier ones even if this provider does not run it. */
        void observe(ProcessId deployment, DeploymentState state) throws IOException {
            PinnedCircle circle = pinned.get(state.circle().orElseThrow());
            if (circle != null && state.active().isPresent() && state.version() > circle.newestVersion(deployment)) {
                circle.observe(deployment, state);
            }
        }

        /** Where a deployment's cached and unpacked files are. */
        Path folder(ProcessId deployment) {
            return workDir.resolve(deployment.hash().toHex());
        }
    }

    private final Setup setup;
    private final Map<ProcessId, HostedDeployment> hosted = new ConcurrentHashMap<>();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final Set<ProcessId> undeletable = new HashSet<>();

    /** The deployments to look at: changed, hosted, or with files that could not be removed. */
    private final Set<ProcessId> pending = new LinkedHashSet<>();

    private Bytes cursor = Bytes.EMPTY;
    private boolean unreachable;

    public ComputeProvider(Setup setup) {
        this.setup = setup;
    }

    public ComputeProvider start() {
        var unusedDiscovery =
                threads.scheduleWithFixedDelay(this::discover, 0, DISCOVERY_MILLIS, TimeUnit.MILLISECONDS);
        var unusedSteps = threads.scheduleWithFixedDelay(this::step, 0, STEP_MILLIS, TimeUnit.MILLISECONDS);
        return this;
    }

    private void discover() {
        try {
            followCircles();
            Changes changes = setup.cloud().changedDeployments(cursor);
            pending.addAll(changes.revisions().keySet());
            cursor = changes.cursor();
            for (ProcessId id : List.copyOf(pending)) {
                if (!hosted.containsKey(id)) {
                    Optional<DeploymentState> found = setup.cloud().live().find(id);
                    if (found.isPresent()) {
                        consider(id, found.get());
                    }
                    if (found.filter(this::isCandidate).isEmpty() && !undeletable.contains(id)) {
                        pending.remove(id);
                    }
                }
            }
            unreachable = false;
        } catch (IOException | RuntimeException e) {
            if (!unreachable && !threads.isShutdown()) {
                setup.events().accept("cannot list deployments (" + IoFailure.reason(e) + "); replicas keep running");
            }
            unreachable = true;
        }
    }

    private void followCircles() throws IOException {
        for (PinnedCircle circle : setup.pinned().values()) {
            circle.catchUp();
        }
    }

    private void consider(ProcessId id, DeploymentState state) throws IOException {
        setup.observe(id, state);
        if (isCandidate(state)) {
            hosted.put(id, new HostedDeployment(setup, id));
        } else if (state.version() > 0 && state.active().isEmpty()) {
            removeEnded(id);
        }
    }

    /** Deletes the files of a deployment that ended while this provider did not follow it (CLOUD-14). */
    private void removeEnded(ProcessId id) {
        Path folder = setup.folder(id);
        if (!Files.exists(folder)) {
            return;
        }
        try {
            Folders.delete(folder);
            undeletable.remove(id);
            setup.events().accept(id.brief() + ": ended; its files were removed");
        } catch (IOException | UncheckedIOException e) {
            if (undeletable.add(id)) {
                setup.events()
                        .accept(id.brief() + ": ended, but " + folder + " cannot be removed: " + IoFailure.reason(e));
            }
        }
    }

    private boolean isCandidate(DeploymentState state) {
        return setup.offer().serves(state.circle().orElseThrow())
                && state.active()
                        .filter(active -> active.terms().allows(setup.key().identity()))
                        .isPresent();
    }

    private void step() {
        hosted.forEach((id, deployment) -> {
            long others = hosted.values().stream()
                    .filter(other -> other != deployment && other.isOccupying())
                    .count();
            if (!deployment.step(others < setup.offer().replicas())) {
                deployment.close();
                hosted.remove(id);
            }
        });
    }

    /** Stops, and gives up all leases so that other providers take them at once. */
    public void leave() {
        close();
        hosted.values().forEach(deployment -> deployment.vacate("the provider stopped"));
    }

    /** Stops without telling the network. */
    @Override
    public void close() {
        threads.shutdownNow();
        try {
            var unused = threads.awaitTermination(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        hosted.values().forEach(HostedDeployment::close);
    }
}
