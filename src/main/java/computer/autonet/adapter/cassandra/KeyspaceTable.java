package computer.autonet.adapter.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates a table, and its keyspace, if it does not exist. Of a database's nodes two can make the same table at the same time,
 * which then are two with one name; so its id follows from the name.
 */
public final class KeyspaceTable {
    private final Supplier<CompletionStage<CqlSession>> session;
    private final String name;
    private final String keyspace;
    private final int replicationFactor;
    private final String createTable;
    private @Nullable CompletableFuture<CqlSession> ready;

    /**
     * @param replicationFactor copies of each row, if the keyspace is made
     * @param columns as in {@code CREATE TABLE}
     * @throws IllegalArgumentException if the keyspace's name is none
     */
    public KeyspaceTable(
            Supplier<CompletionStage<CqlSession>> session,
            String keyspace,
            int replicationFactor,
            String table,
            String columns) {
        this(session, keyspace, replicationFactor, table, columns, "");
    }

    /** @param options as behind {@code WITH} in {@code CREATE TABLE}; or none */
    public KeyspaceTable(
            Supplier<CompletionStage<CqlSession>> session,
            String keyspace,
            int replicationFactor,
            String table,
            String columns,
            String options) {
        if (!keyspace.matches("[a-zA-Z][a-zA-Z0-9_]{0,47}")) {
            throw new IllegalArgumentException(
                    "'" + keyspace + "' is not a valid keyspace name: use letters, digits and _");
        }
        this.session = session;
        this.name = keyspace + "." + table;
        this.keyspace = keyspace;
        this.replicationFactor = replicationFactor;
        this.createTable = "CREATE TABLE IF NOT EXISTS " + name + " (" + columns + ") WITH ID = '"
                + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)) + "'"
                + (options.isEmpty() ? "" : " AND " + options);
    }

    /** With its keyspace, as statements write it. */
    public String name() {
        return name;
    }

    /** The session once the table is there; tried again after a failure. */
    public synchronized CompletionStage<CqlSession> ready() {
        if (ready == null || ready.isCompletedExceptionally()) {
            ready = session.get()
                    .thenCompose(cql -> Keyspaces.createIfMissing(cql, keyspace, replicationFactor)
                            .thenCompose(any -> Schema.agreed(cql))
                            .thenCompose(any -> cql.executeAsync(createTable))
                            .thenCompose(any -> Schema.agreed(cql)))
                    .toCompletableFuture();
        }
        return ready;
    }
}
