package computer.autonet.adapter.lease;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import computer.autonet.adapter.cassandra.KeyspaceTable;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rows of leases ({@code epoch}, and while one is held {@code holder} and {@code session}) and of sessions ({@code beat}, {@code alive}).
 * Statements have {@code %s} for the table's name.
 */
final class LeaseTable {
    private final KeyspaceTable table;

    LeaseTable(Supplier<CompletionStage<CqlSession>> database, String keyspace, int replicationFactor) {
        this.table = new KeyspaceTable(
                database,
                keyspace,
                replicationFactor,
                "leases",
                "name text PRIMARY KEY, epoch bigint, holder text, session text, beat bigint, alive boolean");
    }

    CompletionStage<AsyncResultSet> read(ConsistencyLevel level, String statement, @Nullable Object... values) {
        return table.ready()
                .thenCompose(
                        cql -> cql.executeAsync(SimpleStatement.newInstance(statement.formatted(table.name()), values)
                                .setConsistencyLevel(level)
                                .setSerialConsistencyLevel(DefaultConsistencyLevel.SERIAL)));
    }

    /** A lightweight transaction. */
    CompletionStage<AsyncResultSet> transact(String statement, @Nullable Object... values) {
        return read(DefaultConsistencyLevel.QUORUM, statement, values);
    }

    /** Whether the condition of a lightweight transaction held. */
    CompletionStage<Boolean> applied(String statement, @Nullable Object... values) {
        return transact(statement, values).thenApply(AsyncResultSet::wasApplied);
    }
}
