package computer.autonet.protocol.process;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.law.Law;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One entry of a log before its hash: what came in, what happened, what goes out.
 *
 * @param epoch fencing counter of the shard's lease under which it was written
 * @param law by which this entry was decided (PROC-14); named by slot 0, and where it is not that of the entry before
 * @param bounced why the input, a message from a process, was not accepted
 * @param extendedMillis by how much open deadlines move, because the host was away when one fell due
 * @param mark what bounds its timestamp (PROC-30); the host adds it to what the rules decide, where it needs one
 */
public record Draft(
        long slot,
        long epoch,
        long timestampMillis,
        Optional<Law> law,
        Input input,
        List<Event> events,
        Optional<Refusal> bounced,
        long extendedMillis,
        List<Parcel> outbox,
        Optional<TimeMark> mark) {
    public Draft {
        if (slot == 0 && law.isEmpty()) {
            throw new IllegalArgumentException("slot 0 names the law by which a log begins");
        }
        events = List.copyOf(events);
        outbox = List.copyOf(outbox);
    }

    public Draft naming(Optional<TimeMark> other) {
        return new Draft(slot, epoch, timestampMillis, law, input, events, bounced, extendedMillis, outbox, other);
    }

    /** GATE-04: what this entry of {@code self} created: whose id follows from a place in its outbox. */
    public List<ProcessId> created(ProcessId self) {
        return IntStream.range(0, outbox.size())
                .filter(index -> ProcessId.created(outbox.get(index).receiver().kind(), self, slot, index)
                        .equals(outbox.get(index).receiver()))
                .mapToObj(index -> outbox.get(index).receiver())
                .toList();
    }
}
