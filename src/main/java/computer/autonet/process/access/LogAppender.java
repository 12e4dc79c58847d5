package computer.autonet.process.access;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.process.host.JournalRecord;
import computer.autonet.process.host.ProcessActor;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** Appends records to the log of an unhosted process without running its rules. */
final class LogAppender extends EventSourcedBehavior<LogAppender.Command, JournalRecord, LogAppender.Found> {
    sealed interface Command {}

    record Write(List<JournalRecord> records, ActorRef<Found> replyTo) implements Command {}

    record End() implements Command {}

    /**
     * What the journal has of the log.
     *
     * @param last the entry at its end
     * @param delivered whether what was delivered is recorded, which comes after all entries
     */
    record Found(long entries, Bytes last, boolean delivered) {}

    LogAppender(ProcessId process) {
        super(ProcessActor.persistenceId(process));
    }

    @Override
    public Found emptyState() {
        return new Found(0, Bytes.EMPTY, false);
    }

    @Override
    public CommandHandler<Command, JournalRecord, Found> commandHandler() {
        return newCommandHandlerBuilder()
                .forAnyState()
                .onCommand(
                        Write.class,
                        write -> Effect()
                                .persist(write.records())
                                .thenRun((Found after) -> write.replyTo().tell(after)))
                .onCommand(End.class, end -> Effect().stop())
                .build();
    }

    @Override
    public EventHandler<Found, JournalRecord> eventHandler() {
        return (found, written) -> written instanceof JournalRecord.Entry entry
                ? new Found(found.entries() + 1, entry.stored(), found.delivered())
                : new Found(found.entries(), found.last(), true);
    }
}
