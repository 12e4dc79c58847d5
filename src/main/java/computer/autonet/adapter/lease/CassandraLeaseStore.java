package computer.autonet.adapter.lease;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The leases of one process as rows that change by lightweight transactions. Each names the session that keeps it (LEASE-12), whose
 * time the database counts, so that no client's clock decides (LEASE-03).
 */
final class CassandraLeaseStore implements LeaseStore {
    private record Holding(String lease, String holder) {}

    /** A row that may be taken, with the ended session that it still names. */
    private record Free(long epoch, @Nullable String session) {}

    private final LeaseTable table;
    private final Sessions sessions;

    /** The session that each row of this process is known to name. */
    private final Map<Holding, String> held = new ConcurrentHashMap<>();

    CassandraLeaseStore(Supplier<CompletionStage<CqlSession>> database, String keyspace, int replicationFactor) {
        this.table = new LeaseTable(database, keyspace, replicationFactor);
        this.sessions = new Sessions(table);
    }

    @Override
    public CompletionStage<OptionalLong> take(String lease, String holder, Duration ttl) {
        return free(lease)
                .thenCompose(free -> free.isEmpty()
                        ? completedFuture(OptionalLong.empty())
                        : sessions.prolonged(ttl)
                                .thenCompose(session -> swap(new Holding(lease, holder), free.get(), session)));
    }

    private CompletionStage<Optional<Free>> free(String lease) {
        return table.read(DefaultConsistencyLevel.SERIAL, "SELECT epoch, session FROM %s WHERE name = ?", lease)
                .thenCompose(found -> {
                    Row row = found.one();
                    if (row == null) {
                        return create(lease, 0).thenApply(created -> Optional.of(new Free(0, null)));
                    }
                    String session = row.getString("session");
                    var free = Optional.of(new Free(row.getLong("epoch"), session));
                    return session == null
                            ? completedFuture(free)
                            : sessions.end(session).thenApply(ended -> free.filter(any -> ended));
                });
    }

    private CompletionStage<Boolean> create(String lease, long epoch) {
        return table.applied("INSERT INTO %s (name, epoch) VALUES (?, ?) IF NOT EXISTS", lease, epoch);
    }

    private CompletionStage<OptionalLong> swap(Holding holding, Free free, String session) {
        return sessions.risking(() -> set(holding.lease, free, free.epoch + 1, holding.holder, session), () -> true)
                .thenApply(applied -> {
                    if (!applied) {
                        return OptionalLong.empty();
                    }
                    held.put(holding, session);
                    return OptionalLong.of(free.epoch + 1);
                });
    }

    /** If the row is still as it was read. */
    private CompletionStage<Boolean> set(
            String lease, Free free, long epoch, @Nullable String holder, @Nullable String session) {
        return table.applied(
                "UPDATE %s SET epoch = ?, holder = ?, session = ? WHERE name = ? IF epoch = ? AND session = ?",
                epoch, holder, session, lease, free.epoch, free.session);
    }

    @Override
    public CompletionStage<Boolean> renew(String lease, String holder, long epoch, Duration ttl) {
        var holding = new Holding(lease, holder);
        return sessions.prolonged(ttl).thenCompose(session -> {
            String named = held.get(holding);
            return named == null || named.equals(session)
                    ? completedFuture(named != null)
                    : move(holding, epoch, session);
        });
    }

    /** To a later session. Each new holding has a new epoch, so one that is unchanged shows that nobody else held the lease. */
    private CompletionStage<Boolean> move(Holding holding, long epoch, String session) {
        return sessions.risking(
                        () -> table.transact(
                                "UPDATE %s SET session = ? WHERE name = ? IF holder = ? AND epoch = ? AND session <= ?",
                                session, holding.lease, holding.holder, epoch, session),
                        () -> !held.containsKey(holding))
                .thenApply(result -> {
                    if (result.wasApplied()) {
                        held.replace(holding, session);
                        return true;
                    }
                    Row row = result.one();
                    // A later renewal was faster, and its session lives longer.
                    boolean kept = row != null
                            && row.getColumnDefinitions().contains("holder")
                            && holding.holder.equals(row.getString("holder"))
                            && row.getLong("epoch") == epoch;
                    if (!kept) {
                        held.remove(holding);
                    }
                    return kept;
                });
    }

    @Override
    public CompletionStage<Boolean> release(String lease, String holder, long epoch) {
        held.remove(new Holding(lease, holder));
        return sessions.risking(
                () -> table.applied(
                        "UPDATE %s SET holder = null, session = null WHERE name = ? IF holder = ? AND epoch = ?",
                        lease, holder, epoch),
                () -> true);
    }

    /**
     * Lets the next holding have an epoch above this one.
     *
     * @return false if somebody holds the lease
     */
    CompletionStage<Boolean> raise(String lease, long epoch) {
        return create(lease, epoch)
                .thenCompose(created -> created
                        ? completedFuture(true)
                        : free(lease)
                                .thenCompose(free -> free.map(
                                                row -> set(lease, row, Math.max(row.epoch, epoch), null, null))
                                        .orElse(completedFuture(false))));
    }

    /** Every lease that somebody holds, as far as a majority of the database's copies knows. */
    CompletionStage<List<LeaseHolding>> holdings() {
        return table.read(
                        DefaultConsistencyLevel.QUORUM,
                        "SELECT name, epoch, holder, session, writetime(alive) AS written FROM %s")
                .thenCompose(page -> rows(page, new ArrayList<>()))
                .thenApply(CassandraLeaseStore::holdings);
    }

    private static CompletionStage<List<Row>> rows(AsyncResultSet page, List<Row> found) {
        page.currentPage().forEach(found::add);
        return page.hasMorePages()
                ? page.fetchNextPage().thenCompose(next -> rows(next, found))
                : completedFuture(found);
    }

    private static List<LeaseHolding> holdings(List<Row> rows) {
        long nowMicros = TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
        Map<String, Duration> prolonged = new HashMap<>();
        for (Row row : rows) {
            if (!row.isNull("written")) {
                // The clocks of the database and of this machine may differ a little.
                long micros = Math.max(0, nowMicros - row.getLong("written"));
                prolonged.put(row.getString("name"), Duration.of(micros, ChronoUnit.MICROS));
            }
        }
        List<LeaseHolding> found = new ArrayList<>();
        for (Row row : rows) {
            String holder = row.getString("holder");
            Duration since = prolonged.get(row.getString("session"));
            if (holder != null && since != null) {
                found.add(new LeaseHolding(
                        String.valueOf(row.getString("name")), Leases.owner(holder), row.getLong("epoch"), since));
            }
        }
        return found;
    }
}
