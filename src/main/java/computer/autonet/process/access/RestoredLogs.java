package computer.autonet.process.access;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.process.host.JournalRecord;
import computer.autonet.process.host.ProcessActor;
import computer.autonet.support.ProgressMeter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SpawnProtocol;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.stream.javadsl.Sink;

/** Writes a network's logs into an unused journal, resuming an interrupted restore (JRN-16). Calls block. */
public final class RestoredLogs {
    /** For one part of a log, however busy the database is. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Receivers in one record, so that it stays far below what a database takes at once. */
    private static final int MARKS = 1_000;

    private final ActorSystem<SpawnProtocol.Command> system;

    public RestoredLogs(ActorSystem<SpawnProtocol.Command> system) {
        this.system = system;
    }

    /** Whether nothing was recorded of any process. */
    public boolean isEmpty() {
        return new ReadLog(system)
                .processIds()
                .runWith(Sink.headOption(), system)
                .toCompletableFuture()
                .join()
                .isEmpty();
    }

    /** Those of all processes, by the journal's own list. */
    public SortedSet<String> persistenceIds() {
        return new TreeSet<>(await(new ReadLog(system)
                .processIds()
                .map(process -> ProcessActor.persistenceId(process).id())
                .runWith(Sink.seq(), system)));
    }

    /**
     * Reads these logs from their first record to their last.
     *
     * @param persistenceIds of which those of cluster sharding are skipped
     * @throws CompletionException if a log has a gap, or the journal fails
     */
    public LogAgreement compare(Collection<String> persistenceIds) {
        var journal = new ReadLog(system);
        var agreement = new LogAgreement();
        List<ProcessId> processes = persistenceIds.stream()
                .flatMap(id -> ReadLog.processId(id).stream())
                .toList();
        ProgressMeter.forEach(
                "checking",
                processes,
                "logs",
                process ->
                        await(journal.records(process).runForeach(record -> agreement.add(process, record), system)));
        return agreement;
    }

    private static <T> T await(CompletionStage<T> answer) {
        return answer.toCompletableFuture().join();
    }

    public Log open(ProcessId process) {
        return new Log(process);
    }

    /** One log, from its first entry on. */
    public final class Log implements AutoCloseable {
        private final ProcessId process;
        private final ActorRef<LogAppender.Command> scribe;
        private final LogAppender.Found there;
        private long next;

        private Log(ProcessId process) {
            this.process = process;
            this.scribe = await(AskPattern.ask(
                    system,
                    (ActorRef<ActorRef<LogAppender.Command>> replyTo) ->
                            new SpawnProtocol.Spawn<>(new LogAppender(process), "", Props.empty(), replyTo),
                    PATIENCE,
                    system.scheduler()));
            this.there = write(List.of());
        }

        private LogAppender.Found write(List<JournalRecord> records) {
            return await(AskPattern.ask(
                    scribe,
                    (ActorRef<LogAppender.Found> replyTo) -> new LogAppender.Write(records, replyTo),
                    PATIENCE,
                    system.scheduler()));
        }

        /**
         * The next entries, as they were stored. They are written together, so they are no more than a host writes at once.
         *
         * @throws IllegalStateException if the journal has other entries in their place
         */
        public void append(List<Bytes> entries) {
            List<JournalRecord> missing = new ArrayList<>();
            for (Bytes entry : entries) {
                next++;
                // Each entry has the hash of the one before, so if the last one is equal, all are.
                if (next == there.entries() && !entry.equals(there.last())) {
                    throw new IllegalStateException("the journal has another log of " + process);
                }
                if (next > there.entries()) {
                    missing.add(new JournalRecord.Entry(entry, null));
                }
            }
            if (!missing.isEmpty()) {
                write(missing);
            }
        }

        /** Ends the log with what its receivers have logged, so that a host does not send it to them again. */
        public void delivered(SortedMap<ProcessId, Long> marks) {
            if (there.delivered() || marks.isEmpty()) {
                return;
            }
            List<JournalRecord> records = new ArrayList<>();
            SortedMap<ProcessId, Long> part = new TreeMap<>();
            for (Map.Entry<ProcessId, Long> mark : marks.entrySet()) {
                part.put(mark.getKey(), mark.getValue());
                if (part.size() == MARKS) {
                    records.add(new JournalRecord.Delivered(part));
                    part = new TreeMap<>();
                }
            }
            records.add(new JournalRecord.Delivered(part));
            write(records);
        }

        @Override
        public void close() {
            scribe.tell(new LogAppender.End());
        }
    }
}
