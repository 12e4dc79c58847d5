package computer.autonet.process.host;

import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Horizon;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outbox;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Connects the kernel of one process with journal and host: turns inputs into entries, and stored records into state. No
 * effects but a line in the node's log where the rules fail.
 */
final class StateMachine<S, C extends Command, E extends Event> {
    /** Deadlines that one input may find due. Rules move on with each, so more of them mean that they do not. */
    private static final int MAX_TICKS = 64;

    /** Inputs of one write: as many as may wait there of signers, and as many of processes. */
    private static final int WRITE_INPUTS = 512;

    /** A write ends after so many bytes, so that it stays short; databases take less than 16 MiB at once. */
    private static final long WRITE_BYTES = 1 << 20;

    /**
     * The entries to record for an input, and the answer to give afterwards.
     *
     * @param entries ticks that were due before it, then its own, if it becomes one
     * @param outcome of the input itself
     * @param receipt of its own entry
     * @param after the state once this is recorded
     */
    record Judged<S>(
            List<JournalRecord.Made> entries, Outcome outcome, Optional<Receipt> receipt, ProcessState<S> after) {}

    /**
     * What one write records.
     *
     * @param answers to be given once it is recorded
     * @param after the state then
     */
    record Batch<S>(List<Runnable> answers, List<JournalRecord.Made> entries, ProcessState<S> after) {
        List<JournalRecord> records() {
            List<JournalRecord> records = new ArrayList<>(entries.size());
            entries.forEach(
                    made -> records.add(new JournalRecord.Entry(made.sealed().stored(), made)));
            return records;
        }

        /** Processes to which these entries send something. */
        Set<ProcessId> receivers() {
            Set<ProcessId> receivers = new TreeSet<>();
            entries.forEach(made -> made.sealed().draft().outbox().forEach(parcel -> receivers.add(parcel.receiver())));
            return receivers;
        }
    }

    /** When, under which lease and within which horizon one write is made. */
    record Moment(long nowMillis, long epoch, Horizon horizon) {}

    private final ProcessId id;
    private final Kernel<S, C, E> kernel;

    /** The last input of a clock or a process on which the rules failed. */
    private @Nullable Input unjudged;

    StateMachine(ProcessId id, Kernel<S, C, E> kernel) {
        this.id = id;
        this.kernel = kernel;
    }

    /**
     * HOST-02: judges what waits, each input on the state that the one before leaves, as far as one write goes.
     *
     * @param lostMillis how long the host could record nothing since the last entry (PROC-24)
     */
    Batch<S> judge(ProcessState<S> before, Inputs inputs, long lostMillis, Moment moment) {
        List<Runnable> answers = new ArrayList<>();
        List<JournalRecord.Made> entries = new ArrayList<>();
        ProcessState<S> state = before;
        long bytes = 0;
        while (answers.size() < WRITE_INPUTS && bytes < WRITE_BYTES) {
            Inputs.@Nullable Waiting next = inputs.poll();
            if (next == null) {
                break;
            }
            if (answers.isEmpty()) {
                Optional<Input.Tick> outage = kernel.afterOutage(state, lostMillis, moment.nowMillis());
                if (outage.isPresent()) {
                    Judged<S> moved = judge(state, outage.get(), moment);
                    state = moved.after();
                    entries.addAll(moved.entries());
                }
            }
            Judged<S> judged;
            try {
                judged = judge(state, next.input(), moment);
            } catch (RuntimeException e) {
                Optional<Refusal> refusal = fault(next.input(), e);
                refusal.ifPresent(
                        no -> answers.add(() -> next.answer().accept(new Outcome.Refused(no), Optional.empty())));
                continue;
            }
            state = judged.after();
            for (JournalRecord.Made made : judged.entries()) {
                entries.add(made);
                bytes += made.sealed().stored().size();
            }
            answers.add(() -> next.answer().accept(judged.outcome(), judged.receipt()));
        }
        return new Batch<>(answers, entries, state);
    }

    /**
     * HOST-24: what a signer is told. A deadline and a message from a process get no answer and stay due: they are judged once
     * the program can do it. The log has each once, however often it comes.
     */
    private Optional<Refusal> fault(Input input, RuntimeException fault) {
        boolean signed = input instanceof Input.Signed;
        if (!signed && input.equals(unjudged)) {
            return Optional.empty();
        }
        Refusal refusal = ProgramFault.refusal(id, "judged", fault);
        if (signed) {
            return Optional.of(refusal);
        }
        unjudged = input;
        return Optional.empty();
    }

    /** HOST-02: due ticks first, then the input. */
    Judged<S> judge(ProcessState<S> before, Input input, Moment moment) {
        // PROC-25 would give the entry that stamp.
        if (input instanceof Input.FromProcess message
                && message.sentMillis() > moment.nowMillis()
                && !allows(before, message.sentMillis(), moment)) {
            return new Judged<>(List.of(), new Outcome.Early(message.sentMillis()), Optional.empty(), before);
        }
        long nowMillis = moment.nowMillis();
        long epoch = moment.epoch();
        List<JournalRecord.Made> entries = new ArrayList<>();
        ProcessState<S> state = before;
        Outcome outcome = kernel.decide(state, input, nowMillis, epoch);
        while (outcome instanceof Outcome.TickFirst first) {
            long tickMillis = Math.max(nowMillis, first.atMillis());
            if (entries.size() == MAX_TICKS
                    || !(kernel.decide(state, first.tick(), tickMillis, epoch) instanceof Outcome.Record tick)) {
                throw new IllegalStateException(
                        "the rules do not move past deadline " + first.tick().dueMillis() + " of " + id);
            }
            SealedEntry sealed = seal(state, tick.draft(), moment);
            state = kernel.evolve(state, sealed.draft(), sealed.hash());
            entries.add(new JournalRecord.Made(sealed, state));
            outcome = kernel.decide(state, input, nowMillis, epoch);
        }
        Optional<Receipt> receipt = Optional.empty();
        if (outcome instanceof Outcome.Record own) {
            SealedEntry sealed = seal(state, own.draft(), moment);
            receipt = Optional.of(Receipt.of(id, own.draft(), sealed.hash()));
            state = kernel.evolve(state, sealed.draft(), sealed.hash());
            entries.add(new JournalRecord.Made(sealed, state));
        }
        return new Judged<>(entries, outcome, receipt, state);
    }

    private boolean allows(ProcessState<S> state, long timestampMillis, Moment moment) {
        return moment.horizon().allows(id.kind(), timestampMillis, kernel.lawAt(state, timestampMillis));
    }

    /** PROC-30. */
    private SealedEntry seal(ProcessState<S> state, Draft entry, Moment moment) {
        Draft bound = moment.horizon().bound(id.kind(), entry, entry.law().orElse(state.law()));
        return EntryCodec.seal(id, bound, state.head());
    }

    Hosted<S> initial() {
        return new Hosted<>(kernel.initial(id), Outbox.EMPTY);
    }

    /**
     * What a host knows after a record of its journal.
     *
     * @throws IllegalStateException if the record does not follow from what is before it
     */
    @SuppressWarnings("unchecked") // what this process made has a state of its kind
    Hosted<S> after(Hosted<S> hosted, JournalRecord record) {
        if (record instanceof JournalRecord.Delivered delivered) {
            Outbox outbox = hosted.outbox();
            for (var mark : delivered.marks().entrySet()) {
                outbox = outbox.delivered(mark.getKey(), mark.getValue());
            }
            return new Hosted<>(hosted.state(), outbox);
        }
        var entry = (JournalRecord.Entry) record;
        JournalRecord.@Nullable Made made = entry.made();
        SealedEntry sealed = made != null ? made.sealed() : EntryCodec.read(id, entry.stored());
        if (!sealed.previous().equals(hosted.state().head())) {
            throw new IllegalStateException("entry " + sealed.draft().slot() + " of " + id
                    + " does not follow the one before: two nodes have written");
        }
        return new Hosted<>(
                // The same entry before it, so the same state after it.
                made != null
                        ? (ProcessState<S>) made.after()
                        : kernel.evolve(hosted.state(), sealed.draft(), sealed.hash()),
                hosted.outbox().after(id, sealed.draft(), sealed.hash()));
    }
}
