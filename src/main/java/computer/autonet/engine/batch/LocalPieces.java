package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.base.Hash;
import computer.autonet.engine.market.AnswerExaminer;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.Interruptibly;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Computes pieces on this machine. It loads the function on first use. Thread-safe. */
public final class LocalPieces implements AutoCloseable {
    /** What a provider must have answered: an output with this hash and these units, or a decline for {@code invalid}. */
    record Expected(Hash output, int units, Optional<CodedException> invalid) {
        Optional<String> fault(BatchJournal.Bought piece) {
            if (invalid.isPresent()) {
                return Optional.of(
                        "the request had to be declined (" + invalid.get().getMessage() + ")");
            }
            if (!output.equals(piece.answer())) {
                return Optional.of("the model gives another answer");
            }
            return piece.units() > units
                    ? Optional.of("it charges " + piece.units() + " units for " + units)
                    : Optional.empty();
        }
    }

    private final RowSpool rows;
    private final PieceFormat format;
    private final ExecutorService pool;
    private final CompletableFuture<Boolean> wanted = new CompletableFuture<>();
    private final CompletableFuture<MarketModel> model;
    private final ReentrantLock turn = new ReentrantLock(true);
    private volatile boolean closed;

    public LocalPieces(RowSpool rows, PieceFormat format, Supplier<MarketModel> loader) {
        this.rows = rows;
        this.format = format;
        // Small pieces fill a batch together.
        int threads = Math.max(2, format.sizes().batchRows() / format.sizes().firstRows());
        pool =
                new ThreadPoolExecutor(
                        threads,
                        threads,
                        0,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        DaemonThreads.named("autonet-local-piece")) {
                    @Override
                    protected void terminated() {
                        closeModel();
                    }
                };
        model = wanted.thenApplyAsync(ignored -> loader.get(), pool);
    }

    private void closeModel() {
        var unused = model.thenAccept(MarketModel::close);
    }

    /** Starts to load the function. */
    public CompletionStage<?> load() {
        wanted.complete(true);
        return model;
    }

    /** Whether the function is loaded, and its checks wait for the provider's answer. */
    boolean checksInOnePass() {
        return model.isDone()
                && !model.isCompletedExceptionally()
                && model.join().checksInOnePass();
    }

    /**
     * Cancelling the result stops the computation.
     *
     * @param claimed the provider's results, or none if it has declined; awaited only if the function {@link #checksInOnePass}
     */
    CompletableFuture<Expected> expect(RowRange range, CompletionStage<Supplier<List<Pieces.Row>>> claimed) {
        var result = new CompletableFuture<Expected>();
        var unused = load().whenComplete((loaded, failure) -> {
            if (checksInOnePass()) {
                claimed.thenAccept(results -> submit(
                        result, cancelled -> expected(range, Optional.of(Pieces.answer(results.get())), cancelled)));
            } else {
                submit(result, cancelled -> expected(range, Optional.empty(), cancelled));
            }
        });
        return result;
    }

    private Expected expected(RowRange range, Optional<Bytes> claimed, BooleanSupplier cancelled) {
        try {
            MarketModel.Output output = answer(range, claimed, cancelled);
            return new Expected(Hash.digest(output.bytes().toArray()), output.units(), Optional.empty());
        } catch (MarketModel.InvalidRequestException e) {
            if (!AnswerExaminer.REQUEST_FAULTS.contains(e.code())) {
                throw e;
            }
            return new Expected(Hash.digest(""), 0, Optional.of(e));
        }
    }

    public CompletableFuture<MarketModel.Output> compute(RowRange range) {
        wanted.complete(true);
        var result = new CompletableFuture<MarketModel.Output>();
        submit(result, cancelled -> answer(range, Optional.empty(), cancelled));
        return result;
    }

    /** The results of all rows. The next piece is always under way, so that a batch never drains. Each goes to the cache at once. */
    public Iterator<RowResult> results(int pieceRows, AnswerCache cache) {
        Deque<CompletableFuture<MarketModel.Output>> running = new ArrayDeque<>();
        UnaryOperator<RowRange> cut = rest -> rows.fit(rest.first(pieceRows), Long.MAX_VALUE, format.sizes());
        return new ChunkIterator<>(rows.all(), rest -> {
            RowRange range = cut.apply(rest);
            if (running.isEmpty()) {
                running.add(compute(range));
            }
            if (range.to() < rest.to()) {
                running.add(compute(cut.apply(new RowRange(range.to(), rest.to()))));
            }
            List<RowResult> results =
                    format
                            .results(Interruptibly.join(running.remove()).bytes(), (int) range.size())
                            .orElseThrow()
                            .stream()
                            .map(RowResult::of)
                            .toList();
            cache.add(AnswerCache.Source.LOCAL, rows, range, results);
            return results;
        });
    }

    private <T> void submit(CompletableFuture<T> result, Function<BooleanSupplier, T> work) {
        var unused = result.completeAsync(() -> work.apply(() -> closed || result.isDone()), pool);
    }

    private MarketModel.Output answer(RowRange range, Optional<Bytes> claimed, BooleanSupplier cancelled) {
        MarketModel loaded = model.join();
        Supplier<MarketModel.Output> work = () -> {
            if (cancelled.getAsBoolean()) {
                throw new CancellationException();
            }
            MarketModel own = loaded.forBuyer("local");
            Bytes request = rows.request(range, format);
            int units = Math.toIntExact(rows.units(range));
            return claimed.map(answer -> own.recompute(request, units, answer, cancelled))
                    .orElseGet(() -> own.answer(request, units, cancelled));
        };
        if (loaded.batches()) {
            return work.get();
        }
        turn.lock();
        try {
            return work.get();
        } finally {
            turn.unlock();
        }
    }

    /** Returns at once. The function is closed when its running calls have ended. */
    @Override
    public void close() {
        closed = true;
        pool.shutdown();
    }
}
