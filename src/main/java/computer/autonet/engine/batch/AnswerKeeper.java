package computer.autonet.engine.batch;

import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.law.Law;
import computer.autonet.support.DaemonThreads;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Copies a journal's answers to the cache while the job runs (BATCH-14). A piece waits until all of its provider's sampled pieces up
 * to it have been recomputed, so a job that is killed leaves nothing that its own checks would have held back. The copying has a thread of its own, so that it delays no request.
 */
public final class AnswerKeeper implements AutoCloseable {
    private final BatchJournal journal;
    private final RowSpool rows;
    private final AnswerCache cache;
    private final Map<Hash, Deque<BatchJournal.Bought>> waiting = new HashMap<>();
    private final ExecutorService copier = Executors.newSingleThreadExecutor(DaemonThreads.named("autonet-keeper"));
    private CompletableFuture<?> copied = CompletableFuture.completedFuture(true);
    private int seen;

    public AnswerKeeper(BatchJournal journal, RowSpool rows, AnswerCache cache) {
        this.journal = journal;
        this.rows = rows;
        this.cache = cache;
    }

    /** Looks at what the journal has gained since the last call. */
    public void update() {
        for (BatchJournal.Bought piece : journal.boughtFrom(seen)) {
            waiting.computeIfAbsent(piece.sent().provider(), key -> new ArrayDeque<>())
                    .add(piece);
            seen++;
        }
        for (Hash provider : journal.banned()) {
            cache.markFalse(provider);
            waiting.remove(provider);
        }
        for (Deque<BatchJournal.Bought> pieces : waiting.values()) {
            while (!pieces.isEmpty() && (!pieces.getFirst().sent().sampled() || journal.isChecked(pieces.getFirst()))) {
                BatchJournal.Bought piece = pieces.removeFirst();
                keep(piece, piece.sent().share());
            }
        }
    }

    /** The job is complete. What still waits was not checked as planned, and is kept as unchecked. */
    public void finish() {
        update();
        waiting.values().forEach(pieces -> pieces.forEach(piece -> keep(piece, 0)));
        waiting.clear();
    }

    private void keep(BatchJournal.Bought piece, long share) {
        if (cache.isEnabled()) {
            var source = new AnswerCache.Source(piece.sent().provider(), journal.isChecked(piece) ? Law.WHOLE : share);
            copied = copied.thenRunAsync(
                    () -> cache.add(source, rows, piece.sent().rows(), journal.results(piece)), copier);
        }
    }

    /** Waits until the cache has every piece that has passed, also after an interrupt. */
    @Override
    public void close() {
        try {
            copied.join();
        } catch (CompletionException e) {
            BatchLoop.rethrow(Causes.of(e));
        } finally {
            copier.shutdown();
        }
    }
}
