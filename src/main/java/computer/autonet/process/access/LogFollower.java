package computer.autonet.process.access;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.process.host.Live;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/**
 * A watcher's cursor in a log. Gaps are always filled from the journal, so a lost notification, a full buffer or a
 * moved process costs a read and never an entry (HOST-12).
 */
final class LogFollower {
    private final ProcessId id;
    private final ReadLog log;
    private long nextSlot;
    private long nextSequence;
    private boolean read;

    private LogFollower(ProcessId id, ReadLog log, long fromSlot) {
        this.id = id;
        this.log = log;
        this.nextSlot = fromSlot;
        // An entry's sequence is at least its slot plus 1, because slots begin with 0 and skip what is beside the
        // chain.
        this.nextSequence = fromSlot + 1;
    }

    /** The entries from a slot up to the head of the journal. */
    static Source<Bytes, NotUsed> recorded(ProcessId id, ReadLog log, long fromSlot) {
        return Source.lazySource(() -> new LogFollower(id, log, fromSlot).missing())
                .mapMaterializedValue(any -> NotUsed.getInstance());
    }

    /** The entries from a slot on, without end. */
    static Source<Bytes, NotUsed> live(
            ProcessId id, ReadLog log, StartedProcesses beginnings, long fromSlot, SharedSubscriptions subscriptions) {
        // HOST-15: there is nothing to subscribe to before the process has begun.
        return beginnings
                .<Bytes>awaited(id)
                .concatLazy(Source.lazySource(
                        () -> subscriptions.of(id).flatMapConcat(new LogFollower(id, log, fromSlot)::on)));
    }

    /** One message is dealt with before the next is taken, so this place has one owner at a time. */
    private Source<Bytes, NotUsed> on(Live live) {
        if (live instanceof Live.Recorded entry && entry.slot() == nextSlot) {
            nextSlot++;
            // Its sequence is at least one above the last one's; so received entries are not read again.
            nextSequence++;
            return Source.single(entry.stored());
        }
        long head = live instanceof Live.At at ? at.nextSlot() : ((Live.Recorded) live).slot() + 1;
        return head > nextSlot ? missing() : Source.empty();
    }

    private Source<Bytes, NotUsed> missing() {
        Source<ReadLog.Found, NotUsed> entries = read ? log.entries(id, nextSequence) : log.including(id, nextSlot);
        read = true;
        return entries.map(found -> {
                    nextSequence = found.sequence() + 1;
                    long slot = found.slot();
                    if (slot < nextSlot) {
                        return Optional.<Bytes>empty();
                    }
                    nextSlot = slot + 1;
                    return Optional.of(found.stored());
                })
                .filter(Optional::isPresent)
                .map(Optional::get);
    }
}
