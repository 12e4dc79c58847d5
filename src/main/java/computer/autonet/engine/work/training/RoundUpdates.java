package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.evaluation.Averages;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Update;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * Reads and averages the revealed updates of a task on owner-supplied data (WORK-29). An engine fetches each update once and keeps it
 * encoded: in memory if the round is small, otherwise in the work store.
 */
public record RoundUpdates(ParticipantContext context, ProcessId task, RoundStart round) {
    /** Limits both the updates that a round keeps in memory and those in transit. */
    static final long MAX_HEAP_BYTES = 32 << 20;

    /** Enough to hide the round trips; a gateway limits its open streams. */
    private static final int MAX_FETCHES = 8;

    /** All solvers of a lineup fetch at once, and must leave streams for the seats. */
    private static final int MAX_SOLVER_FETCHES = 2;

    /**
     * A well-formed update.
     *
     * @param trainable whether it is small enough to be averaged (WORK-21)
     * @param encoded empty if it is in the work store
     */
    public record Fetched(boolean trainable, Optional<byte[]> encoded) {
        long heapBytes() {
            return encoded.map(bytes -> bytes.length).orElse(0);
        }
    }

    /** The readable updates by solver (WORK-09). */
    public CompletionStage<Map<Identity, Fetched>> fetch(List<Update> updates) {
        int streams = context.role() == Role.SOLVER ? MAX_SOLVER_FETCHES : MAX_FETCHES;
        int limit = (int) Math.max(1, Math.min(streams, MAX_HEAP_BYTES / round.updateBytes()));
        return Concurrently.each(
                        updates, limit, update -> context.outcomes().fetched.get(slot(update), () -> download(update)))
                .thenApply(results -> {
                    Map<Identity, Fetched> readable = new HashMap<>();
                    for (int i = 0; i < updates.size(); i++) {
                        Identity solver = updates.get(i).solver();
                        results.get(i).ifPresent(fetched -> readable.put(solver, fetched));
                    }
                    return readable;
                });
    }

    /** The average of these updates, summed in this order. Fails if one is unreadable. */
    public CompletionStage<Parameters> average(List<Update> updates) {
        if (updates.isEmpty()) {
            return CompletableFuture.completedFuture(round.base());
        }
        List<Identity> order = updates.stream().map(Update::solver).toList();
        return context.outcomes()
                .averages
                .get(
                        new SharedResults.Average(task, order),
                        () -> fetch(updates)
                                .thenApplyAsync(
                                        readable -> round.average(
                                                order, solver -> decode(updates.get(order.indexOf(solver)), readable)),
                                        context.executor()));
    }

    private Parameters decode(Update update, Map<Identity, Fetched> readable) {
        Fetched fetched = readable.get(update.solver());
        if (fetched == null) {
            throw Averages.unreadable(update.solver());
        }
        Optional<Parameters> decoded =
                fetched.encoded().or(() -> stored(update)).flatMap(round::decode);
        if (decoded.isEmpty()) {
            // Other files may be gone too.
            readable.keySet()
                    .forEach(solver -> context.outcomes().fetched.forget(new SharedResults.Slot(task, solver)));
            throw Averages.unreadable(update.solver());
        }
        return decoded.get();
    }

    private CompletionStage<Optional<Fetched>> download(Update update) {
        return context.fetch(
                update.ciphertext(),
                round.updateBytes(),
                ciphertext -> round.open(update, ciphertext)
                        .flatMap(bytes -> round.decode(bytes)
                                .map(decoded -> new Fetched(decoded.isTrainable(), keep(update, bytes)))));
    }

    /** Returns the bytes unless it has moved them to the work store. */
    private Optional<byte[]> keep(Update update, byte[] bytes) {
        if (round.terms().solvers().size() * round.updateBytes() <= MAX_HEAP_BYTES) {
            return Optional.of(bytes);
        }
        if (stored(update).isEmpty()) {
            context.store().remove(key(update));
            if (context.store().freeBytes() < LocalBlobs.RESERVE_BYTES) {
                return Optional.of(bytes);
            }
            context.store().save(key(update), bytes);
        }
        return Optional.empty();
    }

    private Optional<byte[]> stored(Update update) {
        return context.store()
                .load(key(update))
                .filter(bytes -> BlobId.of(bytes).equals(update.plaintext()));
    }

    /** Removes a project's updates from the work store. */
    static void clear(ParticipantContext context, int slots) {
        IntStream.range(0, slots).forEach(slot -> context.store().remove(key(context.project(), slot)));
    }

    private SharedResults.Slot slot(Update update) {
        return new SharedResults.Slot(task, update.solver());
    }

    private String key(Update update) {
        return key(context.project(), round.terms().solvers().indexOf(update.solver()));
    }

    /** Each round replaces the files of the one before. Like trace points, they must not evict other work. */
    private static String key(ProcessId project, int slot) {
        return WorkStore.TRACE_PREFIX + "update-" + project.hash() + "-" + slot;
    }
}
