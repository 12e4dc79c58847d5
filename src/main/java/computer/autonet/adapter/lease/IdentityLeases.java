package computer.autonet.adapter.lease;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.typesafe.config.Config;
import computer.autonet.adapter.cassandra.JournalSession;
import computer.autonet.adapter.cassandra.KeyspaceTable;
import computer.autonet.base.Hash;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * The identities that one node acts as, each a row in Cassandra that no second node can enter (LEASE-10). Two nodes with one key
 * would use up each other's nonces and commit to two updates where one counts. The rows guard against that mistake and decide
 * nothing: logs are safe without them, so they have no epochs, and a node whose row ran out goes on unless another entered it.
 */
public final class IdentityLeases {
    /** After so long without renewal another node may act as the identity. */
    private static final Duration TTL = Duration.ofSeconds(20);

    /** A renewal writes the row, which shows to a node that waits for it that the holder is alive. */
    private static final Duration RENEWAL = Duration.ofSeconds(5);

    /** Between two looks at a row that another node has. */
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final KeyspaceTable table;
    private final String where;
    private final String self;
    private final Duration ttl;
    private final Duration renewal;
    private final LeaseTime time;
    private final BiConsumer<Hash, String> lost;
    private final Set<Hash> held = ConcurrentHashMap.newKeySet();
    private volatile boolean released;

    /**
     * @param where this node runs; whoever was there before has ended, since an address is one program's
     * @param life distinguishes this run of the node from earlier ones
     * @param lost runs if another node took an identity, with where it runs; it can only after this one was silent
     */
    IdentityLeases(
            KeyspaceTable table,
            String where,
            String life,
            Duration ttl,
            Duration renewal,
            LeaseTime time,
            BiConsumer<Hash, String> lost) {
        this.table = table;
        this.where = where;
        this.self = where + Leases.OWNER_END + life;
        this.ttl = ttl;
        this.renewal = renewal;
        this.time = time;
        this.lost = lost;
    }

    /** Those of an actor system whose journal is in Cassandra, which gives them back when it ends. */
    public static IdentityLeases of(ExtendedActorSystem system, String where, BiConsumer<Hash, String> lost) {
        Config config = system.settings().config().getConfig("autonet.lease");
        var leases = new IdentityLeases(
                table(
                        JournalSession.of(system, config.getString("session")),
                        config.getString("keyspace"),
                        config.getInt("replication-factor")),
                where,
                Leases.get(system).life(),
                TTL,
                RENEWAL,
                Leases.get(system).time(),
                lost);
        CoordinatedShutdown.get(system)
                .addTask(
                        CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
                        "autonet-identities",
                        () -> leases.release().handle((given, failure) -> Done.getInstance()));
        return leases;
    }

    static KeyspaceTable table(Supplier<CompletionStage<CqlSession>> session, String keyspace, int replicationFactor) {
        return new KeyspaceTable(
                session, keyspace, replicationFactor, "identities", "address text PRIMARY KEY, holder text");
    }

    /**
     * Makes this node the one that acts as an identity. Where another one has it, waits until that one is seen to live, or until
     * its time is over.
     *
     * @return where the identity is at work, if another node has it; open for as long as the database cannot tell
     */
    public CompletionStage<Optional<String>> take(Hash address) {
        var answer = new CompletableFuture<Optional<String>>();
        take(address, Optional.empty(), answer);
        return answer;
    }

    /** @param first when the row was written, at the first look at it */
    private void take(Hash address, Optional<Long> first, CompletableFuture<Optional<String>> answer) {
        if (released) {
            return;
        }
        enter(address, null).thenCombine(written(address), Standing::new).whenComplete((standing, failure) -> {
            if (failure == null && standing.holder.equals(self)) {
                held.add(address);
                renewLater(address);
                answer.complete(Optional.empty());
            } else if (failure == null
                    && first.isPresent()
                    && standing.written.filter(at -> at > first.get()).isPresent()) {
                answer.complete(Optional.of(place(standing.holder)));
            } else {
                Optional<Long> seen = first.isPresent() || failure != null ? first : standing.written;
                time.after(LOOK, () -> take(address, seen, answer));
            }
        });
    }

    /** @param written when, by the database's clock in microseconds */
    private record Standing(String holder, Optional<Long> written) {}

    /**
     * Enters this node where nobody else stands.
     *
     * @param before who is expected there
     * @return who stands there now
     */
    private CompletionStage<String> enter(Hash address, @Nullable String before) {
        return transact(
                        "UPDATE " + table.name() + " USING TTL ? SET holder = ? WHERE address = ? IF holder = ?",
                        Math.toIntExact(ttl.toSeconds()),
                        self,
                        address.toHex(),
                        before)
                .thenCompose(result -> {
                    if (result.wasApplied()) {
                        return CompletableFuture.completedFuture(self);
                    }
                    if (released) {
                        // A renewal that was under way must not take again what has been given back.
                        return CompletableFuture.failedFuture(new IllegalStateException("this node has ended"));
                    }
                    Row row = result.one();
                    String found = row != null && row.getColumnDefinitions().contains("holder")
                            ? row.getString("holder")
                            : null;
                    return found == null || place(found).equals(where)
                            ? enter(address, found)
                            : CompletableFuture.completedFuture(found);
                });
    }

    /** HOST:PORT of the node that acts as an identity, if one does. */
    public CompletionStage<Optional<String>> holder(Hash address) {
        return table.ready()
                .thenCompose(cql -> cql.executeAsync(SimpleStatement.newInstance(
                                "SELECT holder FROM " + table.name() + " WHERE address = ?", address.toHex())
                        .setConsistencyLevel(DefaultConsistencyLevel.QUORUM)))
                .thenApply(result -> Optional.ofNullable(result.one())
                        .map(row -> row.getString("holder"))
                        .map(IdentityLeases::place));
    }

    private static String place(String holder) {
        return Leases.owner(holder);
    }

    private CompletionStage<Optional<Long>> written(Hash address) {
        return table.ready()
                .thenCompose(cql -> cql.executeAsync(SimpleStatement.newInstance(
                                "SELECT writetime(holder) AS written FROM " + table.name() + " WHERE address = ?",
                                address.toHex())
                        .setConsistencyLevel(DefaultConsistencyLevel.SERIAL)))
                .thenApply(result -> Optional.ofNullable(result.one())
                        .filter(row -> !row.isNull("written"))
                        .map(row -> row.getLong("written")));
    }

    private void renewLater(Hash address) {
        time.after(renewal, () -> {
            if (held.contains(address)) {
                enter(address, self).whenComplete((holder, failure) -> renewed(address, holder));
            }
        });
    }

    /** @param holder none if the database did not answer, which ends nothing */
    private void renewed(Hash address, @Nullable String holder) {
        if (holder == null || holder.equals(self)) {
            renewLater(address);
        } else if (held.remove(address)) {
            lost.accept(address, place(holder));
        }
    }

    /** Lets other nodes act as what this one held. */
    CompletionStage<Void> release() {
        released = true;
        var given = held.stream()
                .map(address -> transact(
                                "UPDATE " + table.name() + " SET holder = null WHERE address = ? IF holder = ?",
                                address.toHex(),
                                self)
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        held.clear();
        return CompletableFuture.allOf(given);
    }

    private CompletionStage<AsyncResultSet> transact(String statement, @Nullable Object... values) {
        return table.ready()
                .thenCompose(cql -> cql.executeAsync(SimpleStatement.newInstance(statement, values)
                        .setConsistencyLevel(DefaultConsistencyLevel.QUORUM)
                        .setSerialConsistencyLevel(DefaultConsistencyLevel.SERIAL)));
    }
}
