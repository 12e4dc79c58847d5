package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.bench.sim.SimulatedProcess;
import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** One process with its disk: what a crash leaves is the journal and the delivery marks that were written. */
final class Host<S, C extends Command, E extends Event> extends SimulatedProcess<S, C, E> {
    private final TreeMap<ProcessId, Long> marksOnDisk = new TreeMap<>();

    /** Whether others read this log, so that its entries need the form of real ones. */
    private final boolean read;

    /** How far its clock is ahead. */
    long skewMillis;

    long downUntilMillis;

    Host(ProcessId id, Kernel<S, C, E> kernel, boolean read) {
        super(id, kernel);
        this.read = read;
    }

    /** What it would answer in another state, such as one that it has had. */
    Outcome decide(ProcessState<S> had, Input input, long nowMillis) {
        return kernel.decide(had, input, nowMillis, incarnation());
    }

    /** What would follow, without keeping it. */
    ProcessState<S> imagine(Draft draft) {
        return kernel.evolve(state(), draft, sealed(draft).hash());
    }

    @Override
    protected Stored sealed(Draft draft) {
        if (read) {
            return super.sealed(draft);
        }
        Hash hash = Commitment.tagged("entry")
                .with(state().head())
                .with(draft.slot())
                .with(Integer.toUnsignedLong(draft.hashCode()))
                .hash();
        return new Stored(draft, hash, Bytes.EMPTY);
    }

    /** The receiver has logged everything up to {@code upTo}; the mark may not reach the disk before a crash. */
    void delivered(ProcessId receiver, long upTo, boolean onDisk) {
        delivered(receiver, upTo);
        if (onDisk) {
            marksOnDisk.merge(receiver, upTo, Math::max);
        }
    }

    @Override
    protected void recover() {
        super.recover();
        marksOnDisk.forEach(this::delivered);
    }

    /** Each entry with the state before it. */
    void replay(BiConsumer<ProcessState<S>, Draft> reader) {
        ProcessState<S> replayed = kernel.initial(id);
        for (Stored stored : journal) {
            reader.accept(replayed, stored.draft());
            replayed = kernel.evolve(replayed, stored.draft(), stored.hash());
        }
    }

    /** An outsider's replay: the same inputs give the same entries and the same state. */
    void verify() {
        ProcessState<S> replayed = kernel.initial(id);
        for (Stored stored : journal) {
            Draft draft = stored.draft();
            Outcome outcome = kernel.decide(replayed, draft.input(), draft.timestampMillis(), draft.epoch());
            assertThat(outcome).isEqualTo(new Outcome.Record(draft.naming(Optional.empty())));
            replayed = kernel.evolve(replayed, draft, stored.hash());
        }
        assertThat(replayed).isEqualTo(state());
    }
}
