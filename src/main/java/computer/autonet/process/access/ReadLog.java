package computer.autonet.process.access;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.port.journal.LogIndex;
import computer.autonet.port.journal.Revisions;
import computer.autonet.process.host.JournalRecord;
import computer.autonet.process.host.ProcessActor;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Reads process logs straight from the journal. An interrupted stream fails with {@link Unanswered}. */
final class ReadLog {
    /** The setting that names the read journal's plugin. */
    static final String PLUGIN = "autonet.read-journal";

    /**
     * An entry in the journal.
     *
     * @param sequence its number there; other than slots it also counts what is beside the chain
     */
    record Found(long sequence, Bytes stored) {
        long slot() {
            return EntryCodec.slot(stored);
        }
    }

    /** Records read at a time in a search for one entry. */
    private static final int PROBE = 2;

    /** Ids that a listing remembers in order to drop repetitions. */
    private static final int RECENT_IDS = 4_096;

    final Sequences sequences = new Sequences();

    private final ActorSystem<?> system;
    private final CurrentEventsByPersistenceIdQuery events;
    private final CurrentPersistenceIdsQuery ids;
    private final Revisions revisions;
    private final LogIndex index;

    ReadLog(ActorSystem<?> system) {
        String plugin = system.settings().config().getString(PLUGIN);
        ReadJournal journal = PersistenceQuery.get(system).getReadJournalFor(ReadJournal.class, plugin);
        if (!(journal instanceof CurrentEventsByPersistenceIdQuery byId)
                || !(journal instanceof CurrentPersistenceIdsQuery all)
                || !(journal instanceof Revisions grown)
                || !(journal instanceof LogIndex indexed)) {
            throw new IllegalArgumentException(
                    PLUGIN + " = " + plugin + " cannot list ids, events and revisions: name one that can");
        }
        this.system = system;
        this.events = byId;
        this.ids = all;
        this.revisions = grown;
        this.index = indexed;
    }

    /** The entries recorded up to now, from a place in the journal on. */
    Source<Found, NotUsed> entries(ProcessId id, long fromSequence) {
        return events.currentEventsByPersistenceId(persistenceId(id), fromSequence, Long.MAX_VALUE)
                .mapError(Exception.class, Unanswered::new)
                .filter(found -> found.event() instanceof JournalRecord.Entry)
                .map(found -> new Found(found.sequenceNr(), ((JournalRecord.Entry) found.event()).stored()));
    }

    /** The whole log up to now, with its acknowledgements. */
    Source<JournalRecord, NotUsed> records(ProcessId id) {
        return events.currentEventsByPersistenceId(persistenceId(id), 1, Long.MAX_VALUE)
                .map(found -> (JournalRecord) found.event());
    }

    /** The entries recorded up to now from a slot on, and some before it. */
    Source<Found, NotUsed> including(ProcessId id, long slot) {
        // The entry before it shows that the place is right, also where the log has not grown.
        long known = sequences.least(id, slot - 1);
        Source<Found, NotUsed> entries = known > slot ? checked(id, slot, known) : entries(id, slot + 1);
        return entries.map(found -> {
            // Not further: a reader that stops early comes back for what follows.
            if (found.slot() < slot) {
                sequences.found(id, found.slot(), found.sequence());
            }
            return found;
        });
    }

    /** One entry, without the page of later records that a stream would read ahead. */
    CompletionStage<Optional<Found>> entry(ProcessId id, long slot) {
        return search(id, slot, slot + 1);
    }

    /** Each missing slot takes at least one sequence number, so a jump by their count never passes the entry. */
    private CompletionStage<Optional<Found>> search(ProcessId id, long slot, long sequence) {
        return events.currentEventsByPersistenceId(persistenceId(id), sequence, sequence + PROBE - 1)
                .mapError(Exception.class, Unanswered::new)
                .runWith(Sink.seq(), system)
                .thenCompose(records -> {
                    long next = sequence + PROBE;
                    for (var record : records) {
                        if (record.event() instanceof JournalRecord.Entry entry) {
                            var found = new Found(record.sequenceNr(), entry.stored());
                            if (found.slot() >= slot) {
                                return CompletableFuture.completedFuture(
                                        Optional.of(found).filter(first -> first.slot() == slot));
                            }
                            next = Math.max(next, found.sequence() + slot - found.slot());
                        }
                    }
                    return records.isEmpty()
                            ? CompletableFuture.completedFuture(Optional.<Found>empty())
                            : search(id, slot, next);
                });
    }

    /** A known place is wrong if it was that of a write which a later host has replaced. */
    private Source<Found, NotUsed> checked(ProcessId id, long slot, long known) {
        var right = new AtomicBoolean();
        return entries(id, known)
                .takeWhile(found -> right.get() || found.slot() <= slot && right.compareAndSet(false, true))
                .concatLazy(Source.lazySource(() -> {
                    if (right.get()) {
                        return Source.<Found>empty();
                    }
                    sequences.forget(id);
                    return entries(id, slot + 1);
                }));
    }

    /** Whether anything was ever recorded of a process: events are never deleted, so then there is a first one. */
    CompletionStage<Boolean> hasEvents(ProcessId id) {
        return hasRecord(id, 1);
    }

    /** Whether the log has reached this sequence number. */
    CompletionStage<Boolean> hasRecord(ProcessId id, long sequence) {
        try {
            return events.currentEventsByPersistenceId(persistenceId(id), sequence, sequence)
                    .mapError(Exception.class, Unanswered::new)
                    .runWith(Sink.headOption(), system)
                    .thenApply(Optional::isPresent);
        } catch (IllegalStateException stopped) {
            // A system that has ended starts no stream.
            return CompletableFuture.failedFuture(new Unanswered(stopped));
        }
    }

    /** Every process of which anything was recorded. */
    Source<ProcessId, NotUsed> processIds() {
        return parsed(ids.currentPersistenceIds());
    }

    /** @param kinds empty for all */
    Source<ProcessId, NotUsed> processIds(Set<Kind> kinds, String hexPrefix) {
        if (kinds.isEmpty() && hexPrefix.isEmpty()) {
            return processIds();
        }
        List<Kind> wanted =
                kinds.isEmpty() ? Kind.all() : kinds.stream().sorted().toList();
        return parsed(Source.from(wanted)
                        .mapAsync(wanted.size(), kind -> index.named(kind.label(), hexPrefix))
                        .grouped(wanted.size())
                        .flatMapConcat(indexed -> indexed.stream().allMatch(Optional::isPresent)
                                ? Source.from(indexed).flatMapConcat(pages -> stream(pages.orElseThrow()))
                                : ids.currentPersistenceIds()))
                .filter(id -> wanted.contains(id.kind()) && id.hash().toHex().startsWith(hexPrefix));
    }

    /** JRN-23. The new cursor is taken first, so a write during the listing is in the next one. */
    CompletionStage<ChangedLogs> changedLogs(Bytes since, Set<Kind> kinds) {
        return index.cursor()
                .thenCompose(cursor -> index.grownSince(since).thenApply(grown -> {
                    Source<ProcessId, NotUsed> logs = grown.map(pages -> parsed(withoutRepeats(stream(pages)))
                                    .filter(id -> kinds.isEmpty() || kinds.contains(id.kind())))
                            .orElseGet(() -> processIds(kinds, ""));
                    return new ChangedLogs(
                            logs.grouped(Revisions.MOST)
                                    .mapAsync(1, this::revisions)
                                    .mapConcat(some -> some),
                            cursor,
                            grown.isEmpty());
                }))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(new Unanswered(Causes.of(failure))));
    }

    private static Source<String, NotUsed> stream(LogIndex.Pages pages) {
        return Source.<Optional<LogIndex.Pages>, List<String>>unfoldAsync(
                        Optional.of(pages),
                        rest -> rest.isEmpty()
                                ? CompletableFuture.completedFuture(Optional.empty())
                                : rest.get()
                                        .next()
                                        .thenApply(page -> Optional.of(Pair.create(page.rest(), page.ids()))))
                .mapConcat(page -> page);
    }

    private static Source<String, NotUsed> withoutRepeats(Source<String, NotUsed> ids) {
        return Source.lazySource(() -> {
                    Set<String> recent = Collections.newSetFromMap(new LruMap<>(RECENT_IDS));
                    return ids.filter(recent::add);
                })
                .mapMaterializedValue(any -> NotUsed.getInstance());
    }

    private static Source<ProcessId, NotUsed> parsed(Source<String, NotUsed> ids) {
        return ids.mapError(Exception.class, Unanswered::new)
                .map(ReadLog::processId)
                .filter(Optional::isPresent)
                .map(Optional::get);
    }

    private CompletionStage<List<Map.Entry<ProcessId, Long>>> revisions(List<ProcessId> some) {
        return revisions
                .revisions(some.stream().map(ReadLog::persistenceId).toList())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(new Unanswered(Causes.of(failure))))
                .thenApply(found -> some.stream()
                        .map(id -> Map.entry(id, found.getOrDefault(persistenceId(id), 0L)))
                        .toList());
    }

    private static String persistenceId(ProcessId id) {
        return ProcessActor.persistenceId(id).id();
    }

    /** Other ids are the sharding's own. */
    static Optional<ProcessId> processId(String persistenceId) {
        int separator = persistenceId.indexOf('|');
        if (separator < 0 || persistenceId.length() != separator + 1 + 2 * Hash.SIZE) {
            return Optional.empty();
        }
        String label = persistenceId.substring(0, separator);
        for (Kind kind : Kind.all()) {
            if (kind.label().equals(label)) {
                return Optional.of(new ProcessId(kind, Hash.ofHex(persistenceId.substring(separator + 1))));
            }
        }
        return Optional.empty();
    }
}
