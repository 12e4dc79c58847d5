package computer.autonet.app.bench.sim;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outbox;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** One process of a simulated network: its rules, state, outbox and in-memory journal. */
public class SimulatedProcess<S, C extends Command, E extends Event> {
    /** A journal entry with its encoding. */
    public record Stored(Draft draft, Hash hash, Bytes bytes) {}

    public final ProcessId id;
    public final List<Stored> journal = new ArrayList<>();
    protected final Kernel<S, C, E> kernel;
    private ProcessState<S> state;
    private Outbox outbox = Outbox.EMPTY;
    private int incarnation = 1;

    protected SimulatedProcess(ProcessId id, Kernel<S, C, E> kernel) {
        this.id = id;
        this.kernel = kernel;
        this.state = kernel.initial(id);
    }

    public ProcessState<S> state() {
        return state;
    }

    public S domain() {
        return state.domain();
    }

    public Outbox outbox() {
        return outbox;
    }

    /** How many times it has started. */
    public int incarnation() {
        return incarnation;
    }

    public OptionalLong deadlineMillis() {
        return kernel.deadlineMillis(state);
    }

    public Outcome decide(Input input, long nowMillis) {
        return kernel.decide(state, input, nowMillis, incarnation);
    }

    public Stored persist(Draft draft) {
        Stored stored = sealed(draft);
        journal.add(stored);
        return stored;
    }

    protected Stored sealed(Draft draft) {
        SealedEntry entry = EntryCodec.seal(id, draft, state.head());
        return new Stored(draft, entry.hash(), entry.stored());
    }

    public void apply(Stored stored) {
        state = kernel.evolve(state, stored.draft(), stored.hash());
        outbox = outbox.after(id, stored.draft(), stored.hash());
    }

    /** Notes that the receiver has logged every message up to {@code upTo}. */
    protected void delivered(ProcessId receiver, long upTo) {
        outbox = outbox.delivered(receiver, upTo);
    }

    /** Restarts from the journal. */
    protected void recover() {
        incarnation++;
        state = kernel.initial(id);
        outbox = Outbox.EMPTY;
        journal.forEach(this::apply);
    }
}
