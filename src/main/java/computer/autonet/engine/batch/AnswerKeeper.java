package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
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
import java.util.function.LongPredicate;

/**
 * Copies a journal's answers to the cache while the job runs (BATCH-14). A piece waits until it is cleared, so a job that is
 * killed leaves nothing that its own checks would have held back. The copying has a thread of its own, so that it delays no request.
 */
public final class AnswerKeeper implements AutoCloseable {
    private final BatchJournal journal;
    private final RowSpool rows;
    private final AnswerCache cache;
    private final long share;
    private final Map<Hash, Deque<BatchJournal.Bought>> waiting = new HashMap<>();
    private final ExecutorService copier = Executors.newSingleThreadExecutor(DaemonThreads.named("autonet-keeper"));
    private CompletableFuture<?> copied = CompletableFuture.completedFuture(true);
    private int seen;

    /** {@code share} is that of the job's checks, in millionths. */
    public AnswerKeeper(BatchJournal journal, RowSpool rows, AnswerCache cache, long share) {
        this.share = share;
        this.journal = journal;
        this.rows = rows;
        this.cache = cache;
    }

    /** Looks at what the journal has gained since the last call. {@code cleared} takes a request. */
    public void update(LongPredicate cleared) {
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
            while (!pieces.isEmpty() && cleared.test(pieces.getFirst().request())) {
                keep(pieces.removeFirst());
            }
        }
    }

    private void keep(BatchJournal.Bought piece) {
        if (cache.isEnabled()) {
            var source = new AnswerCache.Source(piece.sent().provider(), journal.isChecked(piece) ? Law.WHOLE : share);
            copied = copied.thenRunAsync(() -> copy(piece, source), copier);
        }
    }

    private void copy(BatchJournal.Bought piece, AnswerCache.Source source) {
        RowRange range = piece.sent().rows();
        Bytes proof = journal.proof(piece)
                .map(found -> found.withSeeds(cache.identity(), rows, range).toBytes())
                .orElse(Bytes.EMPTY);
        cache.add(source, rows, range, journal.results(piece), proof);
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
