package computer.autonet.gateway;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.ListProjectsResponse;
import computer.autonet.v1.ProjectSummary;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Lists projects from summaries in memory (HTTP-14). Requests share one refresh, which reads only the projects whose log or escrow
 * has changed. A node that nobody asks does no work for it.
 */
final class ProjectIndex {
    private static final int MAX_PROJECTS = 100_000;
    private static final int MAX_ROWS = 100;
    private static final int DEFAULT_ROWS = 20;
    private static final int MAX_SEARCH = 200;
    private static final int PARALLEL_READS = 8;

    /** The least pause between refreshes. A refresh that took longer is followed by a pause of its own length. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** How long a request waits for a refresh before it answers with the projects read so far. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** What a summary depends on. A revision of 0 is unknown (JRN-20). */
    private record Version(long project, long escrow, Law law) {}

    private record Position(long createdMillis, Hash project) {}

    private record Row(ProcessId project, ProjectSummary summary, Set<Hash> members) {}

    /** @param complete whether every project was read */
    private record Refresh(boolean complete, long nextNanos) {}

    private final ProcessAccess log;
    private final ProjectSummaries summaries;
    private final Supplier<Law> law;
    private final Materializer materializer;
    private final Map<ProcessId, Version> versions = new ConcurrentHashMap<>();
    private final Map<Position, Row> rows = new ConcurrentSkipListMap<>(
            Comparator.comparingLong(Position::createdMillis).reversed().thenComparing(Position::project));
    private CompletableFuture<Refresh> last = CompletableFuture.completedFuture(new Refresh(false, System.nanoTime()));

    /** @param law in force now */
    ProjectIndex(ProcessAccess log, ProjectSummaries summaries, Supplier<Law> law, Materializer materializer) {
        this.log = log;
        this.summaries = summaries;
        this.law = law;
        this.materializer = materializer;
    }

    CompletionStage<ListProjectsResponse> list(ListProjectsRequest request) {
        if (request.getFromRow() < 0 || request.getMaxRows() < 0) {
            throw Problem.of(Code.INVALID_ARGUMENT, "from_row or max_rows is negative", "count rows from 0");
        }
        Predicate<Row> filter = filter(request);
        return refreshed()
                .thenApply(Refresh::complete)
                .completeOnTimeout(false, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .thenApplyAsync(complete -> page(request, filter, complete));
    }

    private ListProjectsResponse page(ListProjectsRequest request, Predicate<Row> filter, boolean complete) {
        List<Row> matches = rows.values().stream().filter(filter).toList();
        return ListProjectsResponse.newBuilder()
                .addAllProjects(matches.stream()
                        .skip(request.getFromRow())
                        .limit(request.getMaxRows() == 0 ? DEFAULT_ROWS : Math.min(request.getMaxRows(), MAX_ROWS))
                        .map(Row::summary)
                        .toList())
                .setRows(matches.size())
                .setPartial(!complete)
                .build();
    }

    private static Predicate<Row> filter(ListProjectsRequest request) {
        if (request.getSearch().length() > MAX_SEARCH || request.getProjectsCount() > MAX_ROWS) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT,
                    "the search has more than " + MAX_SEARCH + " characters, or names more than " + MAX_ROWS
                            + " projects",
                    "ask for less");
        }
        String search = request.getSearch().strip().toLowerCase(Locale.ROOT);
        Optional<Hash> member = Optional.of(request.getMember())
                .filter(bytes -> !bytes.isEmpty())
                .map(Ids::hash);
        Set<ProcessId> named = request.getProjectsList().stream()
                .map(project -> Queries.idOf(Kind.PROJECT, project))
                .collect(Collectors.toSet());
        return row -> (named.isEmpty() || named.contains(row.project()))
                && (!request.getOpen() || row.summary().getOpen())
                && member.map(row.members()::contains).orElse(true)
                && (search.isEmpty() || matches(row, search));
    }

    private static boolean matches(Row row, String search) {
        return row.summary().getName().toLowerCase(Locale.ROOT).contains(search)
                || row.project().hash().toHex().startsWith(search.replace("project:", ""))
                || Ids.hash(row.summary().getOwner()).toHex().startsWith(search);
    }

    private synchronized CompletableFuture<Refresh> refreshed() {
        long started = System.nanoTime();
        if (last.isCompletedExceptionally()
                || (last.isDone() && started - last.join().nextNanos() >= 0)) {
            last = refresh()
                    .thenApply(complete -> {
                        long ended = System.nanoTime();
                        return new Refresh(complete, ended + Math.max(PAUSE.toNanos(), ended - started));
                    })
                    .toCompletableFuture();
        }
        return last;
    }

    private CompletionStage<Boolean> refresh() {
        Law now = law.get();
        return log.processIds()
                .filter(id -> id.kind() == Kind.PROJECT)
                .take(MAX_PROJECTS)
                .runWith(Sink.seq(), materializer)
                .thenCompose(projects -> revisions(projects)
                        .thenCompose(revisions -> Source.from(projects)
                                .mapAsyncUnordered(PARALLEL_READS, project -> update(project, revisions, now))
                                .runFold(projects.size() < MAX_PROJECTS, Boolean::logicalAnd, materializer)));
    }

    /** Of these projects and their escrows. An escrow without a log is left out. */
    private CompletionStage<Map<ProcessId, Long>> revisions(List<ProcessId> projects) {
        Set<ProcessId> wanted = new HashSet<>(projects);
        projects.forEach(project -> wanted.add(summaries.escrowOf(project)));
        return log.revisions()
                .filter(found -> wanted.contains(found.getKey()))
                .runWith(Sink.seq(), materializer)
                .thenApply(found ->
                        found.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max)));
    }

    /** Returns whether the project's row is current. One project that does not answer must not hide the others. */
    private CompletionStage<Boolean> update(ProcessId project, Map<ProcessId, Long> revisions, Law now) {
        var version = new Version(
                revisions.getOrDefault(project, 0L), revisions.getOrDefault(summaries.escrowOf(project), -1L), now);
        if (version.project() != 0 && version.escrow() != 0 && version.equals(versions.get(project))) {
            return CompletableFuture.completedFuture(true);
        }
        return summaries
                .read(project, now)
                .thenApply(read -> {
                    Set<Hash> members = read.state().roster().keySet().stream()
                            .map(key -> key.identity().address())
                            .collect(Collectors.toUnmodifiableSet());
                    rows.put(
                            new Position(read.summary().getCreatedMillis(), project.hash()),
                            new Row(project, read.summary(), members));
                    versions.put(project, version);
                    return true;
                })
                .exceptionally(failure -> {
                    boolean unfounded = Problems.of(failure).reason().equals(Code.NO_SUCH_PROCESS.name());
                    if (unfounded) {
                        versions.put(project, version);
                    }
                    return unfounded;
                });
    }
}
