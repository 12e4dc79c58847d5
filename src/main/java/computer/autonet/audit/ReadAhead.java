package computer.autonet.audit;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.ProcessState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Caches what {@link CertifiedLogs} has read beyond the last checkpoint, so that each entry is read once. */
final class ReadAhead {
    record Way(ProcessId source, ProcessId receiver) {}

    /** How far a log was read from the last certificate on. */
    static final class Stretch {
        /** What was read of it in earlier parts, if it was read in several. */
        private final @Nullable Stretch before;

        final List<Note> notes;
        final ProcessState<?> state;

        /** Whether all entries were judged, and not only followed. */
        private final boolean judged;

        private @Nullable LogHead head;

        Stretch(@Nullable Stretch before, List<Note> notes, ProcessState<?> state, boolean judged) {
            this.before = before;
            this.notes = notes;
            this.state = state;
            this.judged = judged && (before == null || before.judged);
        }

        Stretch longer(Stretch other) {
            return state.nextSlot() >= other.state.nextSlot() ? this : other;
        }

        /** The root of a state is computed once. */
        LogHead head() {
            LogHead known = head;
            if (known == null) {
                known = CertifiedLogs.headOf(state);
                head = known;
            }
            return known;
        }

        /** From the first entry on. */
        void forEachNote(Consumer<Note> what) {
            Deque<Stretch> all = new ArrayDeque<>();
            for (Stretch one = this; one != null; one = one.before) {
                all.push(one);
            }
            all.forEach(one -> one.notes.forEach(what));
        }
    }

    /**
     * That an entry sent or received a message.
     *
     * @param slot of the entry that received it; empty for one that was sent
     */
    record Note(Way way, Hash message, OptionalLong slot) {}

    private final Map<ProcessId, Stretch> read = new HashMap<>();
    private final Map<ProcessId, Stretch> judged = new HashMap<>();

    /** Of what was read beyond the last certificate. Thousands of messages go the same way, and each has ids of its own. */
    private final Map<Way, Way> ways = new ConcurrentHashMap<>();

    void add(ProcessId process, Stretch read) {
        this.read.merge(process, read, Stretch::longer);
        if (read.judged) {
            this.judged.merge(process, read, Stretch::longer);
        }
    }

    /** The most that was read of a log before and with which a reading with these bounds begins. */
    @Nullable
    Stretch known(ProcessId process, long entries, long atMillis, boolean mine) {
        for (Map<ProcessId, Stretch> all : List.of(mine ? judged : read, judged)) {
            for (Stretch known = all.get(process); known != null; known = known.before) {
                if (known.state.nextSlot() <= entries && known.state.timestampMillis() <= atMillis) {
                    return known;
                }
            }
        }
        return null;
    }

    /** What was read beyond the last certificate is read again: a log that does not hold may have been given wrongly before. */
    void forget(ProcessId process) {
        read.remove(process);
        judged.remove(process);
    }

    /** Adds the messages that an entry sent and received. Thread-safe. */
    void note(SealedEntry entry, List<Note> notes) {
        Traffic.forEachSent(
                entry,
                (parcel, message) -> notes.add(new Note(
                        way(entry.process(), parcel.receiver()), CertifiedLogs.digest(message), OptionalLong.empty())));
        if (entry.draft().input() instanceof Input.FromProcess message) {
            notes.add(new Note(
                    way(message.source(), entry.process()),
                    CertifiedLogs.digest(message),
                    OptionalLong.of(entry.draft().slot())));
        }
    }

    private Way way(ProcessId source, ProcessId receiver) {
        return ways.computeIfAbsent(new Way(source, receiver), way -> way);
    }

    void forgetWays() {
        ways.clear();
    }
}
