package computer.autonet.engine.work;

import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.work.training.SharedResults;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.project.ProjectAccess;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundPolicies;
import computer.autonet.protocol.project.Stage;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Releases the work files of projects that have ended, and erases those of confidential ones (RETAIN-11). */
final class WorkCleaner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkCleaner.class);
    private static final long INTERVAL_MILLIS = 60_000;

    private final NetworkClient network;
    private final WorkStore store;
    private final SharedResults caches;
    private final Executor executor;
    private final Set<ProcessId> retrying = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    WorkCleaner(NetworkClient network, WorkStore store, SharedResults caches, Executor executor) {
        this.network = network;
        this.store = store;
        this.caches = caches;
        this.executor = executor;
    }

    /** Follows a project until the store has nothing of it. The last look finds the files of a step that ended late. */
    void follow(ProcessId project) {
        if (closed || !store.projects().contains(project) || !retrying.add(project)) {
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
                        LOG.warn("{}", e.getMessage());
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
        boolean complete = state.stage() instanceof Stage.Complete;
        if (!state.nonFinal().pending().isEmpty()) {
            return;
        }
        if (access.isConfidential()) {
            if (complete) {
                caches.forgetKey(project, access);
                store.erase(project);
            }
        } else if (complete || state.stage() instanceof Stage.Paused) {
            store.release(project);
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
