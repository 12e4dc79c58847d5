package computer.autonet.adapter.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import computer.autonet.base.Bytes;
import computer.autonet.port.journal.LogIndex;
import computer.autonet.port.journal.Revisions;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestSystems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SpawnProtocol;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the product asks of every journal (JRN-11): the embedded one and Cassandra pass the same tests. */
abstract class JournalBehaviour {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    ActorSystem<SpawnProtocol.Command> system;

    /** Settings over the same stored data each time. */
    abstract Config settings();

    @BeforeEach
    void start() throws Exception {
        system = TestSystems.typed(SpawnProtocol.create(), "journal", settings());
        claim(system, "a1");
    }

    @AfterEach
    void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    void restart() throws Exception {
        stop();
        start();
    }

    ActorRef<Notebook.Command> open(String id, int snapshotEvery) throws Exception {
        return get(AskPattern.ask(
                system,
                (ActorRef<ActorRef<Notebook.Command>> replyTo) ->
                        new SpawnProtocol.Spawn<>(Notebook.create(id, snapshotEvery), "", Props.empty(), replyTo),
                PATIENCE,
                system.scheduler()));
    }

    CompletionStage<Long> note(ActorRef<Notebook.Command> notebook, List<byte[]> notes) {
        return AskPattern.ask(
                notebook, (ActorRef<Long> replyTo) -> new Notebook.Note(notes, replyTo), PATIENCE, system.scheduler());
    }

    Notebook.Seen look(ActorRef<Notebook.Command> notebook) throws Exception {
        return get(AskPattern.ask(notebook, Notebook.Look::new, PATIENCE, system.scheduler()));
    }

    static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(90, TimeUnit.SECONDS);
    }

    private <J extends ReadJournal> J queries(Class<J> type) {
        return PersistenceQuery.get(system).getReadJournalFor(type, settings().getString("autonet.read-journal"));
    }

    List<EventEnvelope> currentEvents(String id, long from, long to) throws Exception {
        return get(queries(CurrentEventsByPersistenceIdQuery.class)
                .currentEventsByPersistenceId(id, from, to)
                .runWith(Sink.seq(), system));
    }

    static List<String> texts(List<EventEnvelope> events) {
        return events.stream().map(e -> new String((byte[]) e.event(), UTF_8)).toList();
    }

    @Test
    void jrn14ASnapshotOfNineMebibytesIsStored() throws Exception {
        ActorRef<Register.Command> register = register("large snapshot");
        count(register, -9_216, 9_216);
        for (int i = 0; i < 10; i++) {
            count(register, 0, 0);
        }
        restart();
        Register.Seen seen = numbers(register("large snapshot"));
        assertThat(seen.numbers()).hasSize(9_216);
        assertThat(seen.replayed()).isEqualTo(1);
    }

    @Test
    void jrn20RevisionsChangeWithTheLogsThatGrowAndWithNoOther() throws Exception {
        ActorRef<Notebook.Command> growing = open("growing", 0);
        get(note(growing, Notebook.lines("one")));
        get(note(open("resting", 0), Notebook.lines("one", "two")));
        var journal = (Revisions) queries(ReadJournal.class);
        List<String> ids = List.of("growing", "resting", "unwritten");
        assertThat(get(journal.revisions(ids))).isEqualTo(Map.of("growing", 1L, "resting", 2L));
        get(note(growing, Notebook.lines("two", "three")));
        assertThat(get(journal.revisions(ids))).isEqualTo(Map.of("growing", 3L, "resting", 2L));
    }

    @Test
    void whatWasAcknowledgedIsThereAfterARestart() throws Exception {
        ActorRef<Notebook.Command> notebook = open("restarted", 0);
        assertThat(get(note(notebook, Notebook.lines("one")))).isEqualTo(1);
        assertThat(get(note(notebook, Notebook.lines("two", "three")))).isEqualTo(3);
        restart();
        assertThat(look(open("restarted", 0))).isEqualTo(new Notebook.Seen(3, 11, 3));
    }

    /** Makes the journal of these settings a network's. */
    abstract void claim(ActorSystem<?> system, String networkId) throws Exception;

    @Test
    void jrn13AJournalBelongsToTheNetworkThatFirstOpenedItAndRefusesAnother() throws Exception {
        claim(system, "a1");
        restart();
        assertThatThrownBy(() -> claim(system, "b2"))
                .isInstanceOfSatisfying(
                        JournalException.class,
                        e -> assertThat(e.reason()).isEqualTo(JournalException.Reason.OTHER_NETWORK))
                .hasMessageContaining(
                        "holds the journal of network a1, not of b2; start with that network's genesis file");
    }

    @Test
    void recoveryStartsAtTheNewestSnapshot() throws Exception {
        ActorRef<Notebook.Command> notebook = open("snapshots", 10);
        for (int i = 0; i < 35; i++) {
            get(note(notebook, Notebook.lines("x")));
        }
        get(note(notebook, Notebook.lines("x")));
        restart();
        Notebook.Seen seen = look(open("snapshots", 10));
        assertThat(seen.notes()).isEqualTo(36);
        assertThat(seen.replayed()).isLessThan(36);
    }

    private ActorRef<Register.Command> register(String id) throws Exception {
        String store = settings().getString("autonet.process.snapshot-store");
        return get(AskPattern.ask(
                system,
                (ActorRef<ActorRef<Register.Command>> replyTo) ->
                        new SpawnProtocol.Spawn<>(Register.create(id, store), "", Props.empty(), replyTo),
                PATIENCE,
                system.scheduler()));
    }

    private void count(ActorRef<Register.Command> register, long from, int keys) throws Exception {
        get(AskPattern.ask(
                register,
                (ActorRef<Boolean> replyTo) -> new Register.Count(from, keys, replyTo),
                PATIENCE,
                system.scheduler()));
    }

    private Register.Seen numbers(ActorRef<Register.Command> register) throws Exception {
        return get(AskPattern.ask(register, Register.Look::new, PATIENCE, system.scheduler()));
    }

    /** Removes what a state has beside its rows, as a crash leaves it in the middle of a snapshot of several batches. */
    abstract void loseHead(String id) throws Exception;

    @Test
    void jrn14Jrn15AStateFromItsRowsIsThatOfTheLogAlsoWhenACrashCameBetween() throws Exception {
        ActorRef<Register.Command> register = register("states");
        SortedMap<Long, Long> expected = new TreeMap<>();
        // The first and the last are more than one batch has.
        int[] keys = {300_000, 3, 0, 7, 1, 2, 3, 4, 5, 6, 7, 8, 9, 1, 2, 3, 4, 5, 6, 250_000};
        for (int i = 0; i < 34; i++) {
            long from = i * 31L;
            int many = keys[i % keys.length];
            count(register, from, many);
            for (long key = from; key < from + many; key++) {
                if (expected.remove(key) == null) {
                    expected.put(key, 1L);
                }
            }
        }
        restart();
        Register.Seen seen = numbers(register("states"));
        assertThat(seen.numbers().equals(expected)).isTrue();
        assertThat(seen.replayed()).isEqualTo(4);

        loseHead("states");
        restart();
        register = register("states");
        seen = numbers(register);
        assertThat(seen.numbers().equals(expected)).isTrue();
        assertThat(seen.replayed()).isEqualTo(34);
        for (int i = 0; i < 10; i++) {
            count(register, 0, 0);
        }
        restart();
        assertThat(numbers(register("states")).numbers().equals(expected)).isTrue();
    }

    /** JRN-10. */
    @Test
    void queriesGiveEveryEventOfOneIdInOrder() throws Exception {
        ActorRef<Notebook.Command> notebook = open("queried", 0);
        open("queried-too", 0);
        for (int i = 1; i <= 300; i++) {
            get(note(notebook, Notebook.lines("e" + i)));
        }
        List<EventEnvelope> all = currentEvents("queried", 0, Long.MAX_VALUE);
        assertThat(texts(all))
                .isEqualTo(IntStream.rangeClosed(1, 300).mapToObj(i -> "e" + i).toList());
        assertThat(all.get(299).sequenceNr()).isEqualTo(300);
        assertThat(texts(currentEvents("queried", 299, Long.MAX_VALUE))).containsExactly("e299", "e300");
        assertThat(texts(currentEvents("queried", 2, 3))).containsExactly("e2", "e3");
        assertThat(currentEvents("nobody", 0, Long.MAX_VALUE)).isEmpty();
    }

    /** JRN-10. */
    @Test
    void aLiveQueryGoesOnWithWhatIsWrittenLater() throws Exception {
        ActorRef<Notebook.Command> notebook = open("live", 0);
        get(note(notebook, Notebook.lines("before")));
        SinkQueueWithCancel<EventEnvelope> stream = queries(EventsByPersistenceIdQuery.class)
                .eventsByPersistenceId("live", 0, 4)
                .runWith(Sink.queue(), system);
        assertThat(get(stream.pull()).orElseThrow().sequenceNr()).isEqualTo(1);
        CompletionStage<Optional<EventEnvelope>> waiting = stream.pull();
        get(note(notebook, Notebook.lines("after", "later")));
        assertThat(texts(List.of(get(waiting).orElseThrow(), get(stream.pull()).orElseThrow())))
                .containsExactly("after", "later");
        get(note(notebook, Notebook.lines("last")));
        assertThat(get(stream.pull()).orElseThrow().sequenceNr()).isEqualTo(4);
        assertThat(get(stream.pull())).isEmpty();
    }

    @Test
    void manyEntitiesAreListedAndRecovered() throws Exception {
        int entities = 300;
        List<CompletableFuture<Long>> answers = new ArrayList<>();
        for (int i = 0; i < entities; i++) {
            ActorRef<Notebook.Command> notebook = open("many-" + i, 0);
            answers.add(note(notebook, Notebook.lines("a")).toCompletableFuture());
            answers.add(note(notebook, Notebook.lines("bc", "d")).toCompletableFuture());
        }
        for (CompletableFuture<Long> answer : answers) {
            get(answer);
        }
        restart();
        List<String> ids = get(queries(CurrentPersistenceIdsQuery.class)
                .currentPersistenceIds()
                .runWith(Sink.seq(), system));
        assertThat(ids)
                .doesNotHaveDuplicates()
                .containsAll(
                        IntStream.range(0, entities).mapToObj(i -> "many-" + i).toList());
        for (int i = 0; i < entities; i++) {
            assertThat(look(open("many-" + i, 0))).isEqualTo(new Notebook.Seen(3, 4, 3));
        }
    }

    @Test
    void largeEventsComeBackWhole() throws Exception {
        byte[] large = new byte[1 << 20];
        for (int i = 0; i < large.length; i++) {
            large[i] = (byte) (i * 31 + (i >> 8));
        }
        ActorRef<Notebook.Command> notebook = open("large", 0);
        for (int i = 0; i < 5; i++) {
            get(note(notebook, List.of(large)));
        }
        restart();
        assertThat(look(open("large", 0))).isEqualTo(new Notebook.Seen(5, 5L << 20, 5));
        for (EventEnvelope event : currentEvents("large", 0, Long.MAX_VALUE)) {
            assertThat((byte[]) event.event()).isEqualTo(large);
        }
    }

    LogIndex index() {
        return (LogIndex) queries(ReadJournal.class);
    }

    /** Waits until the index is built. */
    Bytes cursor() {
        Patience.await("the index", 60, () -> !Local.await(index().cursor(), 60).isEmpty());
        return Local.await(index().cursor(), 60);
    }

    static List<String> ids(CompletionStage<Optional<LogIndex.Pages>> listing) throws Exception {
        List<String> ids = new ArrayList<>();
        for (Optional<LogIndex.Pages> rest = Optional.of(get(listing).orElseThrow()); rest.isPresent(); ) {
            LogIndex.Page page = get(rest.get().next());
            ids.addAll(page.ids());
            rest = page.rest();
        }
        return ids;
    }

    @Test
    void jrn23LogsAreFoundByNameAndByACursorThatOutlivesARestart() throws Exception {
        get(note(open("pear|a1", 0), Notebook.lines("old")));
        get(note(open("pears|a1", 0), Notebook.lines("old")));
        Bytes cursor = cursor();
        get(note(open("pear|b1", 0), Notebook.lines("new")));
        restart();
        get(note(open("pear|a1", 0), Notebook.lines("grown")));

        assertThat(ids(index().grownSince(cursor))).contains("pear|a1", "pear|b1");
        assertThat(ids(index().named("pear", ""))).containsExactlyInAnyOrder("pear|a1", "pear|b1");
        assertThat(ids(index().named("pear", "a"))).containsExactly("pear|a1");
        ChangeCursor own = ChangeCursor.parse(cursor).orElseThrow();
        for (Bytes unusable : List.of(
                Bytes.EMPTY,
                Bytes.ofHex("01"),
                new ChangeCursor(own.origin() + 1, own.stamp()).bytes(),
                new ChangeCursor(own.origin(), Long.MAX_VALUE).bytes(),
                new ChangeCursor(own.origin(), Long.MIN_VALUE).bytes())) {
            assertThat(get(index().grownSince(unusable))).as("%s", unusable).isEmpty();
        }
    }

    /** On Cassandra these writes straddle partitions of 20 events. */
    @Test
    void jrn25WritesOfSeveralEventsAreReadFromEveryPosition() throws Exception {
        ActorRef<Notebook.Command> notebook = open("straddling", 0);
        for (int i = 0; i < 9; i++) {
            get(note(notebook, Notebook.lines("a", "b", "c", "d", "e", "f", "g")));
        }
        for (long from = 1; from <= 62; from++) {
            assertThat(currentEvents("straddling", from, from + 1))
                    .extracting(EventEnvelope::sequenceNr)
                    .containsExactly(from, from + 1);
        }
        assertThat(look(open("straddling", 0)).notes()).isEqualTo(63);
    }
}
