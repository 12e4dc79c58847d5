package computer.autonet.adapter.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.typesafe.config.Config;
import computer.autonet.adapter.cassandra.JournalSession;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.ExtendedActorSystem;

/**
 * The tables of a keyspace that follow from its logs. A Cassandra snapshot takes its tables one after another, so after a restore
 * these may be ahead of the logs or behind them (JRN-29). Calls block, and no node may run.
 */
public final class CassandraDerivedData {
    /** A truncation first flushes the table on every node of the database. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final CqlSession cql;
    private final Config settings;
    private final String keyspace;
    private final String messages;
    private final String states;

    public CassandraDerivedData(ExtendedActorSystem system) {
        this.cql = JournalSession.of(system, "pekko.persistence.cassandra")
                .get()
                .toCompletableFuture()
                .join();
        this.settings = system.settings().config().getConfig("pekko.persistence.cassandra");
        this.keyspace = settings.getString("journal.keyspace");
        this.messages = keyspace + "." + settings.getString("journal.table");
        this.states = system.settings().config().getString("autonet.cassandra-states.keyspace");
    }

    /** The persistence ids that have events, read from the events themselves. */
    public SortedSet<String> logs() {
        SortedSet<String> ids = new TreeSet<>();
        partitions().forEach(row -> ids.add(String.valueOf(row.getString(0))));
        return ids;
    }

    private ResultSet partitions() {
        return execute("SELECT DISTINCT persistence_id, partition_nr FROM " + messages);
    }

    /** Drops saved states, the index and what cluster sharding remembers, and lists the logs again. It can be repeated. */
    public void rebuild() {
        String ids = settings.getString("journal.all-persistence-ids-table");
        truncate(states, "states");
        truncate(settings.getString("snapshot.keyspace"), settings.getString("snapshot.table"));
        for (String table : List.of(settings.getString("journal.metadata-table"), ids, "logs", "changes")) {
            truncate(keyspace, table);
        }
        for (Row partition : partitions()) {
            String id = String.valueOf(partition.getString(0));
            if (CassandraLogIndex.isCovered(id)) {
                execute("INSERT INTO " + keyspace + "." + ids + " (persistence_id) VALUES (?)", id);
            } else {
                delete(id, partition.getLong(1));
            }
        }
    }

    /** With the timestamp of its newest event: by this machine's clock, the deletion could hide what a node writes next. */
    private void delete(String id, long partition) {
        String where = " WHERE persistence_id = ? AND partition_nr = ?";
        Row newest = execute("SELECT max(writetime(writer_uuid)) FROM " + messages + where, id, partition)
                .one();
        execute(
                "DELETE FROM " + messages + " USING TIMESTAMP ?" + where,
                Objects.requireNonNull(newest).getLong(0),
                id,
                partition);
    }

    private void truncate(String space, String table) {
        boolean exists = execute(
                                "SELECT table_name FROM system_schema.tables WHERE keyspace_name = ? AND table_name = ?",
                                space.toLowerCase(Locale.ROOT),
                                table)
                        .one()
                != null;
        if (exists) {
            execute("TRUNCATE " + space + "." + table);
        }
    }

    private ResultSet execute(String statement, Object... values) {
        return cql.execute(SimpleStatement.newInstance(statement, values)
                .setConsistencyLevel(DefaultConsistencyLevel.QUORUM)
                .setTimeout(PATIENCE));
    }
}
