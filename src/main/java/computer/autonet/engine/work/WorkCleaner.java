package computer.autonet.engine.work;

import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.work.training.SharedResults;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.project.OpenProjects;
import computer.autonet.protocol.project.ProjectAccess;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.support.LateLogger;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** Releases the work files of projects that have ended or are dormant, and erases those of confidential ones (RETAIN-11). */
final class WorkCleaner implements AutoCloseable {
    private static final long INTERVAL_MILLIS = 60_000;

    /** Longer than a search pauses a trial, or an owner usually takes to add funds. */
    private static final long DORMANT_MILLIS = Duration.ofDays(1).toMillis();

    /** The time at which a project was first seen waiting before this attempt. */
    private record Wait(int round, int attempt, long sinceMillis) {}

    private final NetworkClient network;
    private final WorkStore store;
    private final SharedResults caches;
    private final Executor executor;
    private final Set<ProcessId> retrying = ConcurrentHashMap.newKeySet();
    private final Map<ProcessId, Wait> waits = new ConcurrentHashMap<>();
    private final Predicate<ProcessId> hasParticipant;
    private volatile boolean closed;

    WorkCleaner(
            NetworkClient network,
            WorkStore store,
            SharedResults caches,
            Executor executor,
            Predicate<ProcessId> hasParticipant) {
        this.hasParticipant = hasParticipant;
        this.network = network;
        this.store = store;
        this.caches = caches;
        this.executor = executor;
    }

    /** Follows a project until the store has nothing of it. The last look finds the files of a step that ended late. */
    void follow(ProcessId project) {
        if (closed || !store.projects().contains(project)) {
            waits.remove(project);
            return;
        }
        if (!retrying.add(project)) {
            return;
        }
        network.project(project)
                .thenAcceptAsync(
                        seen -> {
                            if (!closed && seen.state() instanceof ProjectState.Founded founded) {
                                clean(project, founded);
                            }
                        },
                        executor)
                .whenComplete((cleaned, failure) -> {
                    if (failure != null && Causes.of(failure) instanceof UncheckedIOException e) {
                        LateLogger.of(WorkCleaner.class).warn("{}", e.getMessage());
                    }
                    // The timer must not keep a discarded engine's caches in memory.
                    var self = new WeakReference<>(this);
                    network.timer()
                            .after(INTERVAL_MILLIS)
                            .execute(
                                    () -> Optional.ofNullable(self.get()).ifPresent(cleaner -> cleaner.retry(project)));
                });
    }

    private void retry(ProcessId project) {
        retrying.remove(project);
        follow(project);
    }

    private void clean(ProcessId project, ProjectState.Founded state) {
        ProjectAccess access = RoundPolicies.access(state);
        if (!state.nonFinal().pending().isEmpty()
                || !(state.stage() instanceof Stage.Complete || isDormant(project, state))) {
            return;
        }
        if (access.isConfidential()) {
            caches.forgetKey(project, access);
            store.erase(project);
        } else {
            store.release(project);
        }
    }

    /** A participant that waits keeps its files, unless the project is both confidential and paused. */
    private boolean isDormant(ProcessId project, ProjectState.Founded state) {
        boolean overridesParticipants = state.stage() instanceof Stage.Paused
                && RoundPolicies.access(state).isConfidential();
        if (OpenProjects.isRunning(state) || (hasParticipant.test(project) && !overridesParticipants)) {
            waits.remove(project);
            return false;
        }
        var now = new Wait(state.round(), state.attempt(), network.timer().millis());
        Wait first = waits.getOrDefault(project, now);
        Wait current = first.round() == now.round() && first.attempt() == now.attempt() ? first : now;
        waits.put(project, current);
        return now.sinceMillis() - current.sinceMillis() >= DORMANT_MILLIS;
    }

    @Override
    public void close() {
        closed = true;
    }
}
