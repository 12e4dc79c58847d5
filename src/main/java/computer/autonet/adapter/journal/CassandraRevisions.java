package computer.autonet.adapter.journal;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.typesafe.config.Config;
import computer.autonet.base.Bytes;
import computer.autonet.port.journal.LogIndex;
import computer.autonet.port.journal.Revisions;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.cassandra.query.javadsl.CassandraReadJournal;

/** Pekko's Java read journal on Cassandra, extended by the revisions of logs (JRN-20) and their index (JRN-23). */
final class CassandraRevisions extends CassandraReadJournal implements Revisions, LogIndex {
    private final CassandraLogIndex index;
    private final String highest;
    private final String profile;

    /** Only a log's first partition is read. A log may move on to its second before the first is full, so beyond half it has no revision. */
    private final long mostInFirstPartition;

    /** @param journal the settings of the journal that writes */
    CassandraRevisions(ExtendedActorSystem system, CassandraLogReader reader, Config plugin, Config journal) {
        super(reader);
        this.index = new CassandraLogIndex(system, new CassandraReadJournal(reader), InstantSource.system());
        this.highest = "SELECT persistence_id, sequence_nr FROM " + journal.getString("keyspace") + "."
                + journal.getString("table")
                + " WHERE persistence_id IN ? AND partition_nr = 0 ORDER BY sequence_nr DESC PER PARTITION LIMIT 1";
        this.profile = plugin.getString("read-profile");
        this.mostInFirstPartition = journal.getLong("target-partition-size") / 2;
    }

    @Override
    public CompletionStage<Map<String, Long>> revisions(List<String> persistenceIds) {
        SimpleStatement question = SimpleStatement.builder(highest)
                .addPositionalValue(persistenceIds)
                .setExecutionProfileName(profile)
                // Cassandra orders the rows of several partitions only in an answer without pages.
                .setPageSize(Integer.MAX_VALUE)
                .build();
        return session()
                .selectAll(question)
                .thenApply(rows -> rows.stream()
                        .filter(row -> row.getLong(1) <= mostInFirstPartition)
                        .collect(Collectors.toMap(
                                row -> Objects.requireNonNull(row.getString(0)), row -> row.getLong(1))));
    }

    CassandraLogIndex index() {
        return index;
    }

    @Override
    public CompletionStage<Bytes> cursor() {
        return index.cursor();
    }

    @Override
    public CompletionStage<Optional<Pages>> grownSince(Bytes cursor) {
        return index.grownSince(cursor);
    }

    @Override
    public CompletionStage<Optional<Pages>> named(String kind, String prefix) {
        return index.named(kind, prefix);
    }
}
