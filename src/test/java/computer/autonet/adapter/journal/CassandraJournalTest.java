package computer.autonet.adapter.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultProtocolVersion;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.typesafe.config.Config;
import computer.autonet.adapter.cassandra.JournalSession;
import computer.autonet.base.Bytes;
import computer.autonet.testkit.TestCassandra;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.cassandra.query.javadsl.CassandraReadJournal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The behaviour of every journal, on a real Cassandra. */
@Tag("cassandra")
@Tag("alone")
class CassandraJournalTest extends JournalBehaviour {
    private static final String MESSAGES =
            "journal_behaviour.messages WHERE persistence_id = 'held back' AND partition_nr = 0";

    @Override
    Config settings() {
        try {
            return Systems.fragment(
                    "journal-cassandra",
                    Map.of(
                            "autonet.cassandra.contact-points",
                            List.of("127.0.0.1:" + TestCassandra.shared().port()),
                            "autonet.cassandra.keyspace",
                            "journal_behaviour",
                            PartitionSize.SETTING,
                            20,
                            "pekko.actor.testkit.typed.filter-leeway",
                            "60s"));
        } catch (Exception e) {
            throw new IllegalStateException("no Cassandra to test against", e);
        }
    }

    @Override
    void claim(ActorSystem<?> system, String networkId) throws Exception {
        try {
            get(CassandraNetwork.of((ExtendedActorSystem) Adapter.toClassic(system))
                    .claim(networkId));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof JournalException refused ? refused : e;
        }
    }

    private CqlSession session() throws Exception {
        return get(JournalSession.of((ExtendedActorSystem) Adapter.toClassic(system), "pekko.persistence.cassandra")
                .get());
    }

    @Override
    void loseHead(String id) throws Exception {
        get(session()
                .executeAsync("DELETE number, timestamp, rest FROM journal_behaviour.states WHERE id = '" + id + "'"));
    }

    /** JRN-19: the embedded journal refuses the second writer's number; a database takes both. */
    @Test
    void whatAFormerWriterAddsLateCountsForNobody() throws Exception {
        ActorRef<Notebook.Command> one = open("contested", 0);
        assertThat(get(note(one, Notebook.lines("both know this")))).isEqualTo(1);
        ActorRef<Notebook.Command> other = open("contested", 0);
        assertThat(get(note(other, Notebook.lines("this is the other's")))).isEqualTo(2);
        assertThat(get(note(one, Notebook.lines("this is late", "and this", "and this"))))
                .isEqualTo(4);
        restart();
        ActorRef<Notebook.Command> next = open("contested", 0);
        assertThat(look(next).notes()).isEqualTo(2);
        get(note(next, Notebook.lines("and so on")));
        assertThat(texts(currentEvents("contested", 1, Long.MAX_VALUE)))
                .containsExactly("both know this", "this is the other's", "and so on");
        restart();
        assertThat(look(open("contested", 0)).notes()).isEqualTo(3);
    }

    /** JRN-19: also if what is late was written first, and only one record followed. */
    @Test
    void whatTheNetworkHeldBackCountsForNobody() throws Exception {
        ActorRef<Notebook.Command> one = open("held back", 0);
        assertThat(get(note(one, Notebook.lines("both know this")))).isEqualTo(1);
        get(note(one, Notebook.lines("this is on its way", "and this")));
        CqlSession session = session();
        List<Row> onItsWay = new ArrayList<>();
        get(session.executeAsync("SELECT * FROM " + MESSAGES + " AND sequence_nr > 1"))
                .currentPage()
                .forEach(onItsWay::add);
        assertThat(onItsWay).hasSize(2);
        get(session.executeAsync("DELETE FROM " + MESSAGES + " AND sequence_nr > 1"));
        ActorRef<Notebook.Command> other = open("held back", 0);
        assertThat(get(note(other, Notebook.lines("this is the other's")))).isEqualTo(2);
        for (Row row : onItsWay) {
            List<String> names = new ArrayList<>();
            row.getColumnDefinitions()
                    .forEach(column -> names.add(column.getName().asInternal()));
            get(session.executeAsync(SimpleStatement.newInstance(
                    "INSERT INTO journal_behaviour.messages (" + String.join(", ", names) + ") VALUES ("
                            + String.join(", ", Collections.nCopies(names.size(), "?")) + ")",
                    names.stream().map(row::getObject).toArray())));
        }
        restart();
        assertThat(texts(currentEvents("held back", 1, Long.MAX_VALUE)))
                .containsExactly("both know this", "this is the other's");
        assertThat(texts(currentEvents("held back", 3, 3))).isEmpty();
        assertThat(look(open("held back", 0)).notes()).isEqualTo(2);
    }

    /**
     * The driver reads the answer to a lightweight transaction that came too late in V4, and breaks over it in V5: then the
     * connection closes with every write and renewal that is under way on it.
     */
    @Test
    void theConnectionSpeaksAProtocolInWhichALateTransactionHarmsNoOther() throws Exception {
        assertThat(session().getContext().getProtocolVersion()).isEqualTo(DefaultProtocolVersion.V4);
    }

    private CassandraLogIndex indexAt(ActorSystem<?> node, InstantSource clock) {
        return new CassandraLogIndex(
                (ExtendedActorSystem) Adapter.toClassic(node), (CassandraReadJournal) index(), clock);
    }

    @Test
    void jrn24ACursorSkipsOldRowsSpansDaysAndExpires() throws Exception {
        cursor();
        get(note(open("plum|resting", 0), Notebook.lines("old")));
        var now = new AtomicLong(System.currentTimeMillis() + 60_000);
        CassandraLogIndex later = indexAt(system, () -> Instant.ofEpochMilli(now.get()));
        Bytes cursor = get(later.cursor());
        for (String id : List.of("plum|1", "plum|2")) {
            get(later.indexed(id, true, CompletableFuture.completedFuture("written")));
            now.addAndGet(Duration.ofDays(1).toMillis());
        }
        assertThat(ids(later.grownSince(cursor))).containsExactly("plum|1", "plum|2");
        now.addAndGet(CassandraLogIndex.CURSOR_LIFE.toMillis());
        assertThat(get(later.grownSince(cursor))).isEmpty();
    }

    @Test
    void jrn24AMissingIndexIsBuiltFromTheLogs() throws Exception {
        Bytes before = cursor();
        session().execute("DELETE FROM journal_behaviour.logs WHERE kind = '|' AND shard = 0 AND id = 'origin'");
        session().execute("INSERT INTO journal_behaviour.all_persistence_ids (persistence_id) VALUES ('fig|old')");
        cursor();
        assertThat(get(index().grownSince(before))).isEmpty();
        assertThat(ids(index().named("fig", ""))).containsExactly("fig|old");
    }

    private long partitionSize(String keyspace) throws Exception {
        return PartitionSize.resolve(
                        session(),
                        Systems.fragment("journal-cassandra", Map.of("autonet.cassandra.keyspace", keyspace)))
                .getLong(PartitionSize.SETTING);
    }

    @Test
    void jrn25AKeyspaceKeepsItsPartitionSizeAndANewOneGets50000() throws Exception {
        assertThat(partitionSize("unused")).isEqualTo(50_000);
        assertThat(partitionSize("journal_behaviour")).isEqualTo(20);
        String row = "journal_behaviour.network WHERE key = 'partition-size'";
        try {
            session().execute("UPDATE journal_behaviour.network SET id = '30' WHERE key = 'partition-size' IF EXISTS");
            assertThatThrownBy(() -> claim(system, "a1")).hasMessageContaining("partitions of 30 events, not 20");
        } finally {
            session().execute("DELETE FROM " + row + " IF EXISTS");
        }
        assertThat(partitionSize("journal_behaviour"))
                .as("as an earlier release left it")
                .isEqualTo(500_000);
    }

    /** JRN-19: a write belongs to the partition of its last event, so the two writers' records lie in different ones. */
    @Test
    void aLateWriteAcrossAPartitionBoundaryCountsForNobody() throws Exception {
        ActorRef<Notebook.Command> one = open("boundary", 0);
        get(note(one, Collections.nCopies(18, new byte[1])));
        ActorRef<Notebook.Command> other = open("boundary", 0);
        get(note(other, Notebook.lines("19")));
        get(note(one, Notebook.lines("late", "late", "late")));
        for (String line : List.of("20", "21", "22")) {
            get(note(other, Notebook.lines(line)));
        }
        assertThat(texts(currentEvents("boundary", 19, Long.MAX_VALUE))).containsExactly("19", "20", "21", "22");
        assertThat(look(open("boundary", 0)).notes()).isEqualTo(22);
    }
}
