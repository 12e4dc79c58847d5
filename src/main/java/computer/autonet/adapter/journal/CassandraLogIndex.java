package computer.autonet.adapter.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.typesafe.config.Config;
import computer.autonet.adapter.cassandra.KeyspaceTable;
import computer.autonet.base.Bytes;
import computer.autonet.port.journal.LogIndex;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.cassandra.query.javadsl.CassandraReadJournal;
import org.apache.pekko.persistence.query.PersistenceQuery;

/**
 * The index of a Cassandra journal (JRN-24). The table {@code logs} has the ids by kind, and {@code changes} has expiring rows by time.
 * One row of {@code logs} holds the cursors' origin, and exists only while both tables are complete.
 */
public final class CassandraLogIndex implements LogIndex {
    /** During a rolling upgrade, a node of release 0.6 discards the index beside a member without this cluster role. */
    public static final String ROLE = "log-index";

    /** Allows for ten seconds between the nodes' clocks. */
    static final long OVERLAP_MILLIS = ChangeMarks.MAX_AGE_MILLIS + 10_000;

    /** Enough for a weekly backup. */
    static final Duration CURSOR_LIFE = Duration.ofDays(8);

    /** The time span of one partition of {@code changes}. */
    private static final long BUCKET_MILLIS = 300_000;

    /** Buckets in one query, so that an old cursor needs few round trips. */
    private static final int BUCKETS_PER_QUERY = 12;

    private static final List<Integer> SHARDS = IntStream.range(0, 8).boxed().toList();
    private static final String ORIGIN_ROW = " WHERE kind = '|' AND shard = 0 AND id = 'origin'";
    private static final int PAGE_ROWS = 1_000;
    private static final int PARALLEL_WRITES = 32;

    /** A request waits this long for the index to be built, and then lists without it. */
    private static final long BUILD_WAIT_SECONDS = 2;

    private final ExtendedActorSystem system;
    private final CassandraReadJournal journal;
    private final String profile;
    private final KeyspaceTable logs;
    private final KeyspaceTable changes;
    private final InstantSource clock;
    private final ChangeMarks marks;
    private volatile Optional<JournalPosition.LastWrite> lastWrite = Optional.empty();
    private CompletableFuture<Optional<Long>> building = CompletableFuture.completedFuture(Optional.empty());

    CassandraLogIndex(ExtendedActorSystem system, CassandraReadJournal journal, InstantSource clock) {
        Config settings = system.settings().config().getConfig("pekko.persistence.cassandra.journal");
        String keyspace = settings.getString("keyspace");
        int copies = settings.getInt("replication-factor");
        this.system = system;
        this.journal = journal;
        this.clock = clock;
        this.profile = system.settings().config().getString("pekko.persistence.cassandra.write-profile");
        this.logs = new KeyspaceTable(
                journal.session()::underlying,
                keyspace,
                copies,
                "logs",
                "kind text, shard int, id text, origin bigint, PRIMARY KEY ((kind, shard), id)");
        this.changes = new KeyspaceTable(
                logs::ready,
                keyspace,
                copies,
                "changes",
                "bucket bigint, millis bigint, id text, PRIMARY KEY (bucket, millis, id)",
                "default_time_to_live = " + CURSOR_LIFE.plusDays(1).toSeconds() + " AND gc_grace_seconds = 86400"
                        + " AND compaction = {'class': 'TimeWindowCompactionStrategy'}");
        this.marks = new ChangeMarks(
                clock,
                (id, millis) -> execute(
                        "INSERT INTO " + changes.name() + " (bucket, millis, id) VALUES (?, ?, ?)",
                        millis / BUCKET_MILLIS,
                        millis,
                        id));
    }

    static CassandraLogIndex of(ActorSystem system) {
        return PersistenceQuery.get(system)
                .getReadJournalFor(CassandraRevisions.class, CassandraReadJournal.Identifier())
                .index();
    }

    /** Creates the tables if they are missing. */
    CompletionStage<CqlSession> ready() {
        return changes.ready();
    }

    /**
     * Completes when both the write and its index rows are stored.
     *
     * @param unlisted whether {@code logs} may lack the id
     */
    <T> CompletionStage<T> indexed(String id, boolean unlisted, CompletionStage<T> write) {
        if (!isCovered(id)) {
            return write;
        }
        return marks.marked(id, unlisted ? write.thenCombine(register(id), (result, row) -> result) : write);
    }

    /** Remembers a write that the database has confirmed. Cluster sharding deletes its own events, so those do not count. */
    void confirmed(JournalPosition.LastWrite write) {
        if (isCovered(write.log())) {
            lastWrite = Optional.of(write);
        }
    }

    Optional<JournalPosition.LastWrite> lastWrite() {
        return lastWrite;
    }

    static boolean isCovered(String id) {
        return id.indexOf('|') > 0;
    }

    private CompletionStage<AsyncResultSet> register(String id) {
        return execute(
                "INSERT INTO " + logs.name() + " (kind, shard, id) VALUES (?, ?, ?)",
                id.substring(0, id.indexOf('|')),
                Math.floorMod(id.hashCode(), SHARDS.size()),
                id);
    }

    @Override
    public CompletionStage<Bytes> cursor() {
        return origin().thenApply(found -> found.map(origin -> new ChangeCursor(origin, clock.millis()).bytes())
                .orElse(Bytes.EMPTY));
    }

    @Override
    public CompletionStage<Optional<Pages>> grownSince(Bytes cursor) {
        long now = clock.millis();
        Optional<ChangeCursor> recent = ChangeCursor.parse(cursor)
                .filter(then -> then.stamp() >= now - CURSOR_LIFE.toMillis() && then.stamp() <= now + OVERLAP_MILLIS);
        if (recent.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        ChangeCursor then = recent.get();
        return origin().thenApply(found -> found.filter(origin -> origin == then.origin())
                .map(origin -> between(then.stamp() - OVERLAP_MILLIS, now + OVERLAP_MILLIS)));
    }

    private Pages between(long fromMillis, long toMillis) {
        long first = fromMillis / BUCKET_MILLIS;
        long end = Math.min(first + BUCKETS_PER_QUERY, toMillis / BUCKET_MILLIS + 1);
        long nextMillis = end * BUCKET_MILLIS;
        return () -> execute(
                        "SELECT id FROM " + changes.name() + " WHERE bucket IN ? AND millis >= ?",
                        LongStream.range(first, end).boxed().toList(),
                        fromMillis)
                .thenApply(rows -> page(
                        rows, nextMillis > toMillis ? Optional.empty() : Optional.of(between(nextMillis, toMillis))));
    }

    @Override
    public CompletionStage<Optional<Pages>> named(String kind, String prefix) {
        String first = kind + "|" + prefix;
        Pages ids = () -> execute(
                        "SELECT id FROM " + logs.name() + " WHERE kind = ? AND shard IN ? AND id >= ? AND id < ?",
                        kind,
                        SHARDS,
                        first,
                        first + Character.toString(Character.MAX_CODE_POINT))
                .thenApply(rows -> page(rows, Optional.empty()));
        return origin().thenApply(found -> found.map(origin -> ids));
    }

    private static Page page(AsyncResultSet rows, Optional<Pages> afterwards) {
        List<String> ids = new ArrayList<>();
        rows.currentPage().forEach(row -> ids.add(Objects.requireNonNull(row.getString(0))));
        Pages rest = () -> rows.fetchNextPage().thenApply(next -> page(next, afterwards));
        return new Page(ids, rows.hasMorePages() ? Optional.of(rest) : afterwards);
    }

    /** Empty until the index is complete. Builds it if it is missing. */
    private CompletionStage<Optional<Long>> origin() {
        return execute("SELECT origin FROM " + logs.name() + ORIGIN_ROW).thenCompose(rows -> {
            Optional<Long> stored = Optional.ofNullable(rows.one()).map(row -> row.getLong(0));
            return stored.isEmpty()
                    ? build().completeOnTimeout(Optional.empty(), BUILD_WAIT_SECONDS, TimeUnit.SECONDS)
                    : CompletableFuture.completedFuture(stored);
        });
    }

    /** Copies Pekko's list of ids. The origin is written last, so an interrupted build starts again. */
    private synchronized CompletableFuture<Optional<Long>> build() {
        if (building.isDone()) {
            long origin = ChangeCursor.newOrigin();
            building = journal.currentPersistenceIds()
                    .filter(CassandraLogIndex::isCovered)
                    .mapAsyncUnordered(PARALLEL_WRITES, this::register)
                    .run(system)
                    .thenCompose(copied -> execute("UPDATE " + logs.name() + " SET origin = ?" + ORIGIN_ROW, origin))
                    .thenApply(written -> Optional.of(origin))
                    .toCompletableFuture();
        }
        return building.copy();
    }

    private CompletionStage<AsyncResultSet> execute(String statement, Object... values) {
        return ready().thenCompose(cql -> cql.executeAsync(SimpleStatement.newInstance(statement, values)
                .setExecutionProfileName(profile)
                .setPageSize(PAGE_ROWS)
                .setIdempotent(true)));
    }
}
