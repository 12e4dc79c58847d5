package computer.autonet.audit;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CorruptEntryException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.ProcessState;
import java.util.List;
import java.util.function.BiConsumer;

/** Follows one log incrementally. It checks the hash chain, but does not replay decisions. */
public final class LogCursor {
    private final LogSource source;
    private final Replay<?, ?, ?> replay;

    public LogCursor(LogSource source, Genesis genesis, ProcessId process) {
        this.source = source;
        this.replay = Replay.of(genesis, LawSchedule.unchanged(genesis.law()), process);
    }

    public ProcessState<?> state() {
        return replay.state();
    }

    /**
     * Reads on until the log ends or {@code entries} are read in total.
     *
     * @param listener gets each entry after it is applied, with the domain state before it
     * @throws ExportException if an entry is damaged
     */
    public ProcessState<?> advance(long entries, BiConsumer<Object, Draft> listener) {
        ProcessId process = state().id();
        boolean more = true;
        while (more && state().nextSlot() < entries) {
            List<Bytes> part = source.entries(process, state().nextSlot());
            more = LogSource.isFull(part);
            for (Bytes stored : part.subList(0, (int) Math.min(part.size(), entries - state().nextSlot()))) {
                Object before = state().domain();
                SealedEntry entry = chained(process, stored);
                replay.follow(entry);
                listener.accept(before, entry.draft());
            }
        }
        return state();
    }

    private SealedEntry chained(ProcessId process, Bytes stored) {
        try {
            SealedEntry entry = EntryCodec.read(process, stored);
            replay.requireChained(entry);
            return entry;
        } catch (Replay.Broken | CorruptEntryException e) {
            throw new ExportException(
                    "slot " + state().nextSlot() + " of " + process + " is damaged; use another node or export", e);
        }
    }
}
