package computer.autonet.adapter.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchStatementBuilder;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.typesafe.config.Config;
import computer.autonet.adapter.cassandra.JournalSession;
import computer.autonet.adapter.cassandra.KeyspaceTable;
import computer.autonet.base.Bytes;
import computer.autonet.port.journal.ProcessSnapshot;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * The states of processes in the database, each a partition: what changes together in one is changed all or nothing, and seen
 * so. Removed rows are forgotten at the next compaction: a copy of the database that missed a removal and brings the row back is
 * found out by the state's roots, and the log is read.
 */
public final class CassandraCheckpointPlugin extends CheckpointPlugin implements CheckpointStore {
    /** Consistency and time limit are those of other snapshots. */
    private static final String PROFILE = "pekko-persistence-cassandra-snapshot-profile";

    private final KeyspaceTable table;

    /** Pekko creates it with the plugin's own settings. */
    public CassandraCheckpointPlugin(Config plugin) {
        table = new KeyspaceTable(
                JournalSession.of((ExtendedActorSystem) context().system(), plugin.getString("session")),
                plugin.getString("keyspace"),
                plugin.getInt("replication-factor"),
                "states",
                "id text, number bigint static, timestamp bigint static, rest blob static, key blob, row blob,"
                        + " PRIMARY KEY (id, key)",
                "gc_grace_seconds = 0");
    }

    @Override
    CheckpointStore store() {
        return this;
    }

    private SimpleStatement statement(String cql, @Nullable Object... values) {
        return SimpleStatement.newInstance(cql, values).setExecutionProfileName(PROFILE);
    }

    @Override
    public CompletionStage<Optional<Head>> head(String id) {
        return table.ready()
                .thenCompose(cql -> cql.executeAsync(
                        statement("SELECT number, timestamp, rest FROM " + table.name() + " WHERE id = ? LIMIT 1", id)))
                .thenApply(found -> Optional.ofNullable(found.one())
                        .filter(row -> !row.isNull("number"))
                        .map(row -> new Head(row.getLong("number"), row.getLong("timestamp"), bytes(row, "rest"))));
    }

    @Override
    public CompletionStage<List<ProcessSnapshot.Row>> rows(String id) {
        List<ProcessSnapshot.Row> rows = new ArrayList<>();
        return table.ready()
                .thenCompose(cql -> cql.executeAsync(
                        statement("SELECT key, row FROM " + table.name() + " WHERE id = ? AND key >= 0x", id)))
                .thenCompose(page -> read(page, rows));
    }

    private static CompletionStage<List<ProcessSnapshot.Row>> read(
            AsyncResultSet page, List<ProcessSnapshot.Row> rows) {
        for (Row row : page.currentPage()) {
            rows.add(new ProcessSnapshot.Row(bytes(row, "key"), bytes(row, "row")));
        }
        return page.hasMorePages()
                ? page.fetchNextPage().thenCompose(next -> read(next, rows))
                : CompletableFuture.completedFuture(rows);
    }

    private static Bytes bytes(Row row, String column) {
        ByteBuffer content = Objects.requireNonNull(row.getByteBuffer(column), column);
        byte[] bytes = new byte[content.remaining()];
        content.get(bytes);
        return Bytes.of(bytes);
    }

    private static ByteBuffer blob(Bytes bytes) {
        return ByteBuffer.wrap(bytes.toArray());
    }

    @Override
    public CompletionStage<Void> write(String id, List<Change> changes, @Nullable Head head) {
        return table.ready()
                .thenCompose(cql -> cql.prepareAsync("INSERT INTO " + table.name() + " (id, key, row) VALUES (?, ?, ?)")
                        .thenCombine(
                                cql.prepareAsync("DELETE FROM " + table.name() + " WHERE id = ? AND key = ?"),
                                (insert, delete) -> {
                                    BatchStatementBuilder batch = BatchStatement.builder(BatchType.UNLOGGED);
                                    for (Change change : changes) {
                                        batch.addStatement(
                                                change.content() == null
                                                        ? delete.bind(id, blob(change.key()))
                                                        : insert.bind(id, blob(change.key()), blob(change.content())));
                                    }
                                    return batch.addStatement(head(id, head))
                                            .setExecutionProfileName(PROFILE)
                                            .build();
                                })
                        .thenCompose(batch -> done(cql, batch)));
    }

    private SimpleStatement head(String id, @Nullable Head head) {
        return head == null
                ? statement("DELETE number, timestamp, rest FROM " + table.name() + " WHERE id = ?", id)
                : statement(
                        "INSERT INTO " + table.name() + " (id, number, timestamp, rest) VALUES (?, ?, ?, ?)",
                        id,
                        head.number(),
                        head.timestampMillis(),
                        blob(head.rest()));
    }

    private static CompletionStage<Void> done(CqlSession cql, BatchStatement batch) {
        return cql.executeAsync(batch).thenAccept(answer -> {});
    }

    @Override
    public CompletionStage<Void> clear(String id) {
        return table.ready()
                .thenCompose(cql -> cql.executeAsync(statement("DELETE FROM " + table.name() + " WHERE id = ?", id)))
                .thenAccept(answer -> {});
    }
}
