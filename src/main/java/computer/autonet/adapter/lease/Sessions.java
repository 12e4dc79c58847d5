package computer.autonet.adapter.lease;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps all leases of one process alive by one row, its session, and ends the sessions of silent processes (LEASE-12), as Chubby
 * does (Burrows 2006). A session's cell {@code alive} has a time to live. A session without it can still be prolonged; one whose
 * row is deleted has ended for ever.
 *
 * <p>A later session of a process has a greater name, and begins after every call that an earlier one answered. So a lease that
 * only ever moves to a greater name is in a session that lives at least as long as its holder was promised.
 */
final class Sessions {
    /** How long a prolongation waits for the one before: two at a time contend, but that one may be lost. */
    private static final long WAIT_MILLIS = 1_000;

    /** After so long the request that begins a session may be lost, and another one is begun. */
    private static final long BEGIN_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final String ALIVE = " UPDATE %1$s USING TTL ? SET alive = true WHERE name = ?; APPLY BATCH";

    private final LeaseTable table;
    private final String prefix = "session/" + UUID.randomUUID() + "/";

    /** Those of others that are being ended. All leases of a dead node are wanted at the same time. */
    private final Map<String, CompletableFuture<Boolean>> ending = new HashMap<>();

    private long begun;
    private long begunNanos;
    private long beats;
    private int ttlSeconds;
    private @Nullable CompletableFuture<String> current;
    private CompletableFuture<String> underWay = CompletableFuture.completedFuture("");
    private @Nullable CompletableFuture<String> next;

    Sessions(LeaseTable table) {
        this.table = table;
    }

    /** The name of this process's session, which lives for {@code ttl} from a moment after this call. Calls share requests. */
    CompletionStage<String> prolonged(Duration ttl) {
        var answer = new CompletableFuture<String>();
        CompletableFuture<String> before;
        synchronized (this) {
            ttlSeconds = Math.max(ttlSeconds, Math.toIntExact(ttl.toSeconds()));
            if (next != null) {
                return next;
            }
            next = answer;
            before = underWay;
        }
        var unused = before.copy()
                .completeOnTimeout("", WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .whenComplete((any, failed) -> send(answer));
        return answer;
    }

    private void send(CompletableFuture<String> answer) {
        synchronized (this) {
            next = null;
            underWay = answer;
        }
        prolong().whenComplete((name, failure) -> {
            if (failure == null) {
                answer.complete(name);
            } else {
                answer.completeExceptionally(failure);
            }
        });
    }

    private synchronized CompletionStage<String> prolong() {
        CompletableFuture<String> known = current;
        if (known == null
                || known.isCompletedExceptionally()
                || !known.isDone() && System.nanoTime() - begunNanos > BEGIN_NANOS) {
            begunNanos = System.nanoTime();
            current = begin(prefix + HexFormat.of().toHexDigits(++begun)).toCompletableFuture();
            return current;
        }
        return known.thenCompose(this::beat).thenCompose(exists -> {
            if (exists) {
                return known;
            }
            abandon(known);
            return prolong();
        });
    }

    private CompletionStage<String> begin(String name) {
        return table.applied(
                        "BEGIN BATCH INSERT INTO %1$s (name, beat) VALUES (?, 0) IF NOT EXISTS;" + ALIVE,
                        name,
                        ttlSeconds,
                        name)
                .thenApply(applied -> {
                    if (!applied) {
                        throw new IllegalStateException(name + " was begun twice");
                    }
                    return name;
                });
    }

    /**
     * Says whether the session still exists. Beats are numbered, since one that is applied after a later one would shorten
     * the time that the later one was promised.
     */
    private synchronized CompletionStage<Boolean> beat(String name) {
        long beat = ++beats;
        return table.transact(
                        "BEGIN BATCH UPDATE %1$s SET beat = ? WHERE name = ? IF beat < ?;" + ALIVE,
                        beat,
                        name,
                        beat,
                        ttlSeconds,
                        name)
                .thenApply(result -> {
                    Row row = result.wasApplied() ? null : result.one();
                    return row == null || row.getColumnDefinitions().contains("beat") && !row.isNull("beat");
                });
    }

    /**
     * Sends a request that changes a lease. If no answer comes, the session that the row may name now runs out, and with it
     * every lease that is not moved to the next one (LEASE-13).
     *
     * @param unwanted whether nobody here will renew that lease
     */
    <T> CompletionStage<T> risking(Supplier<CompletionStage<T>> request, BooleanSupplier unwanted) {
        CompletableFuture<String> risked;
        synchronized (this) {
            risked = current;
        }
        return request.get().whenComplete((answer, failure) -> {
            if (failure != null && risked != null && unwanted.getAsBoolean()) {
                abandon(risked);
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // this very attempt, whatever it comes to
    private synchronized void abandon(CompletableFuture<String> session) {
        if (session == current) {
            current = null;
        }
    }

    /** Ends a session unless it is alive, and says whether it has ended. */
    CompletionStage<Boolean> end(String name) {
        // No transaction as long as it is alive: that would contend with its holder's.
        return table.read(DefaultConsistencyLevel.QUORUM, "SELECT alive FROM %s WHERE name = ?", name)
                .thenCompose(found -> {
                    Row row = found.one();
                    return row != null && row.isNull("alive")
                            ? delete(name)
                            : CompletableFuture.completedFuture(row == null);
                });
    }

    private synchronized CompletionStage<Boolean> delete(String name) {
        ending.values().removeIf(CompletableFuture::isDone);
        return ending.computeIfAbsent(
                name,
                any -> table.applied("DELETE FROM %s WHERE name = ? IF alive = null", name)
                        .toCompletableFuture());
    }
}
