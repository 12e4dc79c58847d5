package computer.autonet.app.aging;

import computer.autonet.app.bench.sim.SimulatedProcess;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Kernel;
import java.util.Arrays;
import java.util.Optional;

/** A simulated process whose entries are in a {@link ByteArena}. Only the size of the inherited journal is meaningful. */
final class MappedProcess<S, C extends Command, E extends Event> extends SimulatedProcess<S, C, E> {
    private final ByteArena arena;
    private long[] addresses = new long[4];

    MappedProcess(ProcessId id, Kernel<S, C, E> kernel, ByteArena arena) {
        super(id, kernel);
        this.arena = arena;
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
