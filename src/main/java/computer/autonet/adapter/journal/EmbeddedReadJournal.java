package computer.autonet.adapter.journal;

import com.typesafe.config.Config;
import computer.autonet.base.Bytes;
import computer.autonet.port.journal.LogIndex;
import computer.autonet.port.journal.Revisions;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.stream.javadsl.Source;

/** The queries of the embedded journal: which ids there are, and the events of one id, up to now or live (JRN-10). */
public final class EmbeddedReadJournal
        implements ReadJournal,
                CurrentPersistenceIdsQuery,
                CurrentEventsByPersistenceIdQuery,
                EventsByPersistenceIdQuery,
                Revisions,
                LogIndex {
    /** Ids or events read at a time. */
    private static final int PAGE = 128;

    private final EventLog log;
    private final Serialization serialization;
    private final Executor readers;

    EmbeddedReadJournal(ExtendedActorSystem system, Config plugin) throws IOException {
        String journal = plugin.getString("write-plugin");
        this.log = EmbeddedJournal.get(system).log(system.settings().config().getConfig(journal));
        this.serialization = SerializationExtension.get(system);
        this.readers = system.dispatchers().lookup(plugin.getString("read-dispatcher"));
    }

    @Override
    public Source<String, NotUsed> currentPersistenceIds() {
        return Source.<Optional<String>, List<String>>unfoldAsync(
                        Optional.empty(),
                        after -> CompletableFuture.supplyAsync(
                                () -> {
                                    try {
                                        List<String> ids = log.persistenceIds(after, PAGE);
                                        return ids.isEmpty()
                                                ? Optional.empty()
                                                : Optional.of(Pair.create(Optional.of(ids.get(ids.size() - 1)), ids));
                                    } catch (IOException e) {
                                        throw new CompletionException(e);
                                    }
                                },
                                readers))
                .mapConcat(ids -> ids);
    }

    @Override
    public CompletionStage<Map<String, Long>> revisions(List<String> persistenceIds) {
        return CompletableFuture.supplyAsync(
                () -> {
                    Map<String, Long> highest = new HashMap<>();
                    try {
                        for (String id : persistenceIds) {
                            highest.put(id, log.highest(id));
                        }
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                    highest.values().removeIf(number -> number == 0);
                    return highest;
                },
                readers);
    }

    @Override
    public CompletionStage<Bytes> cursor() {
        return CompletableFuture.completedFuture(log.cursor().bytes());
    }

    @Override
    public CompletionStage<Optional<Pages>> grownSince(Bytes cursor) {
        ChangeCursor now = log.cursor();
        return CompletableFuture.completedFuture(ChangeCursor.parse(cursor)
                .filter(then -> then.origin() == now.origin() && then.stamp() >= 0 && then.stamp() <= now.stamp())
                .map(then -> changesAfter(new EmbeddedChanges.Change(then.stamp() + 1, ""))));
    }

    private Pages changesAfter(EmbeddedChanges.Change last) {
        return pages(() -> {
            List<EmbeddedChanges.Change> changes = log.changesAfter(last, PAGE);
            return new Page(
                    changes.stream().map(EmbeddedChanges.Change::id).toList(),
                    changes.size() < PAGE ? Optional.empty() : Optional.of(changesAfter(changes.get(PAGE - 1))));
        });
    }

    @Override
    public CompletionStage<Optional<Pages>> named(String kind, String prefix) {
        return CompletableFuture.completedFuture(Optional.of(idsAfter(kind + "|" + prefix, Optional.empty())));
    }

    private Pages idsAfter(String prefix, Optional<String> last) {
        return pages(() -> {
            List<String> ids = log.persistenceIds(prefix, last, PAGE);
            return new Page(
                    ids,
                    ids.size() < PAGE
                            ? Optional.empty()
                            : Optional.of(idsAfter(prefix, Optional.of(ids.get(PAGE - 1)))));
        });
    }

    private interface PageRead {
        Page run() throws IOException;
    }

    private Pages pages(PageRead read) {
        return () -> CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return read.run();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                readers);
    }

    @Override
    public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(String persistenceId, long from, long to) {
        return events(persistenceId, from, to, false);
    }

    @Override
    public Source<EventEnvelope, NotUsed> eventsByPersistenceId(String persistenceId, long from, long to) {
        return events(persistenceId, from, to, true);
    }

    private Source<EventEnvelope, NotUsed> events(String persistenceId, long from, long to, boolean live) {
        return Source.fromGraph(new EventSource(log, readers, persistenceId, from, to, PAGE, live))
                .map(event -> {
                    PersistentRepr stored = serialization
                            .deserialize(event.bytes(), PersistentRepr.class)
                            .get();
                    return new EventEnvelope(
                            Offset.sequence(event.sequenceNr()),
                            persistenceId,
                            event.sequenceNr(),
                            stored.payload(),
                            stored.timestamp(),
                            stored.metadata());
                });
    }
}
