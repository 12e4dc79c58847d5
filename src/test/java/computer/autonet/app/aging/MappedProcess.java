package computer.autonet.app.aging;

import computer.autonet.app.bench.sim.SimulatedProcess;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A simulated process whose entries are in a {@link ByteArena}. Only the size of the inherited journal is meaningful. */
final class MappedProcess<S, C extends Command, E extends Event> extends SimulatedProcess<S, C, E> {
    private final ByteArena arena;
    private final LongSupplier epoch;
    private long[] addresses = new long[4];

    /** @param epoch how many times the node has started */
    MappedProcess(ProcessId id, Kernel<S, C, E> kernel, ByteArena arena, LongSupplier epoch) {
        super(id, kernel);
        this.arena = arena;
        this.epoch = epoch;
    }

    @Override
    public Outcome decide(Input input, long nowMillis) {
        return kernel.decide(state(), input, nowMillis, epoch.getAsLong());
    }

    @Override
    public Stored persist(Draft draft) {
        Stored stored = sealed(draft);
        if (journal.size() == addresses.length) {
            addresses = Arrays.copyOf(addresses, 2 * addresses.length);
        }
        addresses[journal.size()] = arena.append(stored.bytes().toArray());
        journal.add(null);
        return stored;
    }

    Optional<Bytes> entry(long slot) {
        return slot < journal.size() ? Optional.of(Bytes.of(arena.read(addresses[(int) slot]))) : Optional.empty();
    }

    Hash entryHash(long slot) {
        return slot == journal.size() - 1L
                ? state().head()
                : EntryCodec.read(id, entry(slot).orElseThrow()).hash();
    }
}
