package computer.autonet.gateway;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.LawCodec;
import computer.autonet.process.access.ChangedLogs;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.ListProjectsResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.NotUsed;
import org.apache.pekko.dispatch.Dispatchers;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Lists projects from summaries in memory (HTTP-14). Requests share one refresh, which reads only the projects whose log or escrow
 * has changed. A node that nobody asks does no work for it.
 */
final class ProjectIndex {

    private static final int PARALLEL_READS = 8;

    /** How often the cursor is saved while no project changes. */
    private static final Duration SAVE_INTERVAL = Duration.ofMinutes(10);

    /** How long a request waits for a refresh before it answers with the projects read so far. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final ProcessAccess log;
    private final ProjectSummaries summaries;
    private final Supplier<Law> law;
    private final Materializer materializer;
    private final Executor blocking;
    private final ProjectRows rows;
    private final Map<ProcessId, ProjectRow> unsaved = new ConcurrentHashMap<>();
    private volatile Optional<ProjectIndexFile> file = Optional.empty();

    private final AtomicLong started = new AtomicLong();

    /** The number of the latest refresh that has listed the journal's changes; 0 before the first. */
    private volatile long listed;

    /** The latest refresh, which may still wait for the one before it. */
    private CompletableFuture<Boolean> last = CompletableFuture.completedFuture(false);

    private boolean lastHasStarted = true;

    // Only the running refresh uses these.
    private boolean loaded;
    private Bytes cursor = Bytes.EMPTY;
    private Bytes lawHash = Bytes.EMPTY;
    private long nextSaveNanos = System.nanoTime();

    /** @param law in force now */
    ProjectIndex(ProcessAccess log, ProjectSummaries summaries, Supplier<Law> law, Materializer materializer) {
        this.log = log;
        this.summaries = summaries;
        this.law = law;
        this.materializer = materializer;
        this.blocking = materializer.system().dispatchers().lookup(Dispatchers.DefaultBlockingDispatcherId());
        this.rows = new ProjectRows(summaries::escrowOf);
    }

    void keepIn(Path path) {
        file = Optional.of(new ProjectIndexFile(path));
    }

    /** GATE-41: the projects that are unfinished or unread, or have one of these members. All, if the refresh is held up. */
    Source<ProcessId, NotUsed> unfinished(Set<Hash> members) {
        long earlier = started.get();
        return Source.lazyCompletionStage(this::refreshed)
                .mapError(CompletionException.class, Causes::of)
                .flatMapConcat(complete -> listed > earlier
                        ? Source.from(rows.unfinished(members))
                        : log.processIds(Set.of(Kind.PROJECT), ""));
    }

    CompletionStage<ListProjectsResponse> list(ListProjectsRequest request) {
        ProjectQuery query = ProjectQuery.of(request);
        return refreshed()
                .thenApplyAsync(
                        complete -> rows.page(query).setPartial(!complete).build());
    }

    /** Waits for a refresh that starts after this call, and returns whether every project was read in time. */
    private synchronized CompletionStage<Boolean> refreshed() {
        if (lastHasStarted) {
            lastHasStarted = false;
            last = last.exceptionally(failure -> false).thenComposeAsync(before -> refresh(), blocking);
        }
        return last.copy().completeOnTimeout(false, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private CompletionStage<Boolean> refresh() {
        synchronized (this) {
            lastHasStarted = true;
            started.incrementAndGet();
        }
        load();
        Law now = law.get();
        Bytes hash = Hash.digest(LawCodec.toProto(now).toByteArray()).bytes();
        if (!hash.equals(lawHash)) {
            rows.lawChanged();
            lawHash = hash;
        }
        return log.changedLogs(cursor, Set.of(Kind.PROJECT, Kind.ACCOUNT))
                .thenCompose(this::markStale)
                .thenCompose(marked -> Source.from(rows.stale())
                        .mapAsyncUnordered(PARALLEL_READS, project -> update(project, now))
                        .runFold(true, Boolean::logicalAnd, materializer))
                .thenApplyAsync(
                        allRead -> {
                            if (allRead) {
                                save();
                            }
                            return rows.isComplete();
                        },
                        blocking);
    }

    private void load() {
        if (!loaded) {
            loaded = true;
            file.ifPresent(saved -> saved.read(update -> {
                update.rows().forEach(rows::put);
                cursor = update.cursor();
                lawHash = update.law();
            }));
        }
    }

    private void save() {
        if (!unsaved.isEmpty() || System.nanoTime() - nextSaveNanos >= 0) {
            file.ifPresent(saved -> saved.write(new ProjectIndexFile.Update(cursor, lawHash, unsaved.values()), rows));
            unsaved.clear();
            nextSaveNanos = System.nanoTime() + SAVE_INTERVAL.toNanos();
        }
    }

    private CompletionStage<Void> markStale(ChangedLogs changed) {
        if (changed.everything() && listed == 0) {
            // The file may describe another journal, such as the one before a restore.
            rows.all().forEach(row -> rows.remove(row.project()));
            file.ifPresent(ProjectIndexFile::discard);
            cursor = Bytes.EMPTY;
        }
        return changed.revisions()
                .runForeach(next -> rows.changed(next.getKey(), next.getValue()), materializer)
                .thenRun(() -> {
                    cursor = changed.cursor();
                    listed = started.get();
                });
    }

    /** Returns whether the project's row is current. One project that does not answer must not hide the others. */
    private CompletionStage<Boolean> update(ProcessId project, Law now) {
        return summaries
                .read(project, now)
                .thenCompose(read -> summaries.withPaid(project, read, rows.find(project)))
                .thenApply(read -> {
                    Set<Hash> members = read.state().roster().keySet().stream()
                            .map(key -> key.identity().address())
                            .collect(Collectors.toUnmodifiableSet());
                    var row = new ProjectRow(project, read.summary(), members);
                    rows.put(row);
                    unsaved.put(project, row);
                    return true;
                })
                .exceptionally(failure -> {
                    boolean unfounded = Problems.of(failure).reason().equals(Code.NO_SUCH_PROCESS.name());
                    if (unfounded) {
                        rows.remove(project);
                    }
                    return unfounded;
                });
    }
}
