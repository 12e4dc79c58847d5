package computer.autonet.service.local;

import computer.autonet.base.Bytes;
import computer.autonet.base.ChangeIndex;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outbox;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * All processes of a network under one lock, with their entries in one file. A message is logged after the entry that sent it, so
 * every prefix of the file is a state from which the network can continue. It runs no programs.
 */
final class LocalLedger {
    private record Delivery(ProcessId receiver, Input.FromProcess message) {}

    private record Stored(long offset, Hash hash) {}

    private static final class Log<S> {
        final Kernel<S, ?, ?> kernel;
        final List<Stored> entries = new ArrayList<>();
        ProcessState<S> state;

        Log(ProcessId id, Kernel<S, ?, ?> kernel) {
            this.kernel = kernel;
            this.state = kernel.initial(id);
        }
    }

    private final Genesis genesis;
    private final EntryFile file;
    private final InstantSource clock;
    private final Consumer<ProcessId> onEntry;
    private final Timekeeper timekeeper;
    private final ChangeIndex changes = new ChangeIndex();
    private final Map<ProcessId, Log<?>> logs = new HashMap<>();
    private final Map<ProcessId, Long> deadlines = new HashMap<>();
    private final Queue<Delivery> undelivered = new ArrayDeque<>();

    /** Grows with each start, which gives participants back the time of the interruption (PROC-19). */
    private long epoch = 1;

    private long newestMillis;

    /** Replays the file. The listener {@code onEntry} hears of each new entry under the lock, before it is synced. */
    LocalLedger(Genesis genesis, EntryFile file, InstantSource clock, Consumer<ProcessId> onEntry) throws IOException {
        this.genesis = genesis;
        this.file = file;
        this.clock = clock;
        this.onEntry = onEntry;
        Hash network = genesis.networkId();
        this.timekeeper = new Timekeeper(network, mark -> decide(log(ProcessId.committee(network)), mark));
        file.recover((stored, offset) -> {
            SealedEntry entry = EntryCodec.read(stored);
            epoch = Math.max(epoch, entry.draft().epoch() + 1);
            apply(log(entry.process()), entry, offset);
        });
    }

    /** Never decreases, even if the machine's clock is set back. */
    synchronized long nowMillis() {
        newestMillis = Math.max(newestMillis, clock.millis());
        return newestMillis;
    }

    /** Decides on an input, and delivers every message that follows from it. */
    synchronized Outcome offer(ProcessId target, Input input) {
        Outcome outcome = decide(log(target), input);
        advance();
        return outcome;
    }

    /** Delivers pending messages, and acts on deadlines that have passed. */
    synchronized void advance() {
        long now = nowMillis();
        Map.copyOf(deadlines).forEach((process, due) -> {
            if (due <= now) {
                decide(log(process), new Input.Tick(due));
            }
        });
        for (Delivery next = undelivered.peek(); next != null; next = undelivered.peek()) {
            Outcome outcome = decide(log(next.receiver()), next.message());
            if (!(outcome instanceof Outcome.Record)) {
                throw new IllegalStateException(next.receiver() + " did not log a message: " + outcome);
            }
        }
    }

    private <S> Outcome decide(Log<S> log, Input input) {
        Outcome outcome = log.kernel.decide(log.state, input, nowMillis(), epoch);
        if (outcome instanceof Outcome.TickFirst first) {
            decide(log, first.tick());
            return decide(log, input);
        }
        if (outcome instanceof Outcome.Record own) {
            SealedEntry entry =
                    EntryCodec.seal(log.state.id(), timekeeper.bound(log.state, own.draft()), log.state.head());
            try {
                apply(log, entry, file.append(entry.stored()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            onEntry.accept(entry.process());
        }
        return outcome;
    }

    private <S> void apply(Log<S> log, SealedEntry entry, long offset) {
        ProcessId id = entry.process();
        Draft draft = entry.draft();
        log.state = log.kernel.evolve(log.state, draft, entry.hash());
        log.entries.add(new Stored(offset, entry.hash()));
        changes.grew(id, log.entries.size());
        newestMillis = Math.max(newestMillis, draft.timestampMillis());
        timekeeper.recorded(log.state);
        log.kernel.deadlineMillis(log.state).ifPresentOrElse(due -> deadlines.put(id, due), () -> deadlines.remove(id));
        if (draft.input() instanceof Input.FromProcess) {
            // Messages are logged in the order of this queue, so a replay rebuilds it.
            undelivered.remove();
        }
        Outbox.EMPTY
                .after(id, draft, entry.hash())
                .owed()
                .forEach((owed, message) -> undelivered.add(new Delivery(owed.receiver(), message)));
    }

    private Log<?> log(ProcessId process) {
        return logs.computeIfAbsent(
                process, id -> new Log<>(id, KindCodec.of(id.kind()).kernel(genesis, new ConstitutionGuard())));
    }

    synchronized ProcessState<?> state(ProcessId process) {
        return log(process).state;
    }

    synchronized Hash entryHash(ProcessId process, long slot) {
        return log(process).entries.get((int) slot).hash();
    }

    /** Empty beyond the end of the log. */
    synchronized Optional<Bytes> entry(ProcessId process, long slot) throws IOException {
        List<Stored> entries = log(process).entries;
        return slot < entries.size()
                ? Optional.of(file.read(entries.get((int) slot).offset())
                        .orElseThrow(() -> new IOException("the journal was changed while in use")))
                : Optional.empty();
    }

    synchronized Changes changes(Bytes cursor) {
        return changes.since(cursor);
    }
}
