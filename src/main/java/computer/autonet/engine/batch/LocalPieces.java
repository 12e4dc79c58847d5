package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.engine.market.AnswerExaminer;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.Interruptibly;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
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
    /** What is wrong with an answer. {@code row} is an index in its piece, and empty for a fault of the whole piece. */
    record Fault(OptionalInt row, String problem) {
        static Fault charging(long charged, long due) {
            return new Fault(OptionalInt.empty(), "it charges " + charged + " units for " + due);
        }
    }

    /** The results that a provider must have given and their units, or the reason for which it had to decline. */
    private record Expected(List<Pieces.Row> results, int units, Optional<CodedException> invalid) {}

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

    /**
     * Recomputes some rows of a piece, and its charge if they are all of them. Cancelling the result stops the computation.
     *
     * @param claimed the provider's results for the whole piece
     */
    CompletableFuture<Optional<Fault>> check(
            RowRange piece, BitSet drawn, Supplier<List<Pieces.Row>> claimed, int charged) {
        return submit(cancelled -> {
            List<Integer> indexes = drawn.stream().boxed().toList();
            List<BatchRow> inputs = inputs(piece, indexes);
            List<Pieces.Row> claims = indexes.stream().map(claimed.get()::get).toList();
            Expected all = expected(inputs, claims, cancelled);
            if (all.results.equals(claims)) {
                return indexes.size() == piece.size() && charged > all.units
                        ? Optional.of(Fault.charging(charged, all.units))
                        : Optional.empty();
            }
            // One false row can spoil the results of the others, and a juror gets one row alone.
            for (int i = 0; i < claims.size(); i++) {
                if (all.results.isEmpty() || !all.results.get(i).equals(claims.get(i))) {
                    List<Pieces.Row> claim = claims.subList(i, i + 1);
                    Expected one = claims.size() == 1 ? all : expected(inputs.subList(i, i + 1), claim, cancelled);
                    if (!one.results.equals(claim)) {
                        // A request in another format is signed as one row.
                        boolean framed = Pieces.isPiece(
                                format.request(List.of(inputs.get(i).input())));
                        return Optional.of(new Fault(
                                OptionalInt.of(framed ? indexes.get(i) : 0),
                                one.invalid
                                        .map(e -> "the request had to be declined (" + e.getMessage() + ")")
                                        .orElse("the model gives another answer")));
                    }
                }
            }
            return Optional.empty();
        });
    }

    private List<BatchRow> inputs(RowRange piece, List<Integer> indexes) {
        return indexes.size() == piece.size()
                ? inputs(piece)
                : indexes.stream().map(index -> rows.get(piece.from() + index)).toList();
    }

    private List<BatchRow> inputs(RowRange range) {
        List<BatchRow> inputs = new ArrayList<>();
        rows.iterator(range).forEachRemaining(inputs::add);
        return inputs;
    }

    /** Why a provider has to decline these rows, if it has to. */
    CompletableFuture<Optional<CodedException>> invalid(RowRange range) {
        return submit(cancelled -> expected(inputs(range), List.of(), cancelled).invalid);
    }

    private Expected expected(List<BatchRow> inputs, List<Pieces.Row> claims, BooleanSupplier cancelled) {
        try {
            MarketModel.Output output = answer(
                    format.request(inputs.stream().map(BatchRow::input).toList()),
                    inputs.stream().mapToLong(BatchRow::maxUnits).sum(),
                    model.join().checksInOnePass() ? Optional.of(Pieces.answer(claims)) : Optional.empty(),
                    cancelled);
            return new Expected(
                    format.results(output.bytes(), inputs.size()).orElse(List.of()), output.units(), Optional.empty());
        } catch (MarketModel.InvalidRequestException e) {
            if (!AnswerExaminer.REQUEST_FAULTS.contains(e.code())) {
                throw e;
            }
            return new Expected(List.of(), 0, Optional.of(e));
        }
    }

    public CompletableFuture<MarketModel.Output> compute(RowRange range) {
        return submit(cancelled -> answer(rows.request(range, format), rows.units(range), Optional.empty(), cancelled));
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

    private <T> CompletableFuture<T> submit(Function<BooleanSupplier, T> work) {
        wanted.complete(true);
        var result = new CompletableFuture<T>();
        return result.completeAsync(() -> work.apply(() -> closed || result.isDone()), pool);
    }

    private MarketModel.Output answer(
            Bytes request, long maxUnits, Optional<Bytes> claimed, BooleanSupplier cancelled) {
        MarketModel loaded = model.join();
        Supplier<MarketModel.Output> work = () -> {
            if (cancelled.getAsBoolean()) {
                throw new CancellationException();
            }
            MarketModel own = loaded.forBuyer("local");
            int units = Math.toIntExact(maxUnits);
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
