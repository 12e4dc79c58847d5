package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.engine.market.AnswerExaminer;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.support.DaemonThreads;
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

/** Runs a function on this machine, and compares a provider's rows with it. It loads the function on first use. Thread-safe. */
public final class RowComputer implements AutoCloseable {
    /** What is wrong with an answer. {@code row} is an index in its piece, and empty for a fault of the whole piece. */
    public record Fault(OptionalInt row, String problem) {
        public static Fault charging(long charged, long due) {
            return new Fault(OptionalInt.empty(), "it charges " + charged + " units for " + due);
        }
    }

    /** The results that a provider must have given and their units, or the reason for which it had to decline. */
    private record Expected(List<Pieces.Row> results, int units, Optional<CodedException> invalid) {}

    private final ExecutorService pool;
    private final CompletableFuture<Boolean> wanted = new CompletableFuture<>();
    private final CompletableFuture<MarketModel> model;
    private final ReentrantLock turn = new ReentrantLock(true);
    private volatile boolean closed;

    public RowComputer(int threads, Supplier<MarketModel> loader) {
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
     * Recomputes some rows of a piece. Cancelling the result stops the computation.
     *
     * @param indexes of these rows in their piece
     */
    public CompletableFuture<Optional<Fault>> check(
            PieceFormat format, List<Integer> indexes, List<BatchRow> inputs, List<Pieces.Row> claims) {
        return submit(cancelled -> compare(format, indexes, inputs, claims, 0, cancelled));
    }

    /** {@code charged} is 0 unless the rows are a whole piece. */
    Optional<Fault> compare(
            PieceFormat format,
            List<Integer> indexes,
            List<BatchRow> inputs,
            List<Pieces.Row> claims,
            int charged,
            BooleanSupplier cancelled) {
        Expected all = expected(format, inputs, claims, cancelled);
        if (all.results.equals(claims)) {
            return charged > all.units ? Optional.of(Fault.charging(charged, all.units)) : Optional.empty();
        }
        // One false row can spoil the results of the others, and a juror gets one row alone.
        for (int i = 0; i < claims.size(); i++) {
            if (all.results.isEmpty() || !all.results.get(i).equals(claims.get(i))) {
                List<Pieces.Row> claim = claims.subList(i, i + 1);
                Expected one = claims.size() == 1 ? all : expected(format, inputs.subList(i, i + 1), claim, cancelled);
                if (!one.results.equals(claim)) {
                    // A request in another format is signed as one row.
                    boolean framed =
                            Pieces.isPiece(format.request(List.of(inputs.get(i).input())));
                    return Optional.of(new Fault(
                            OptionalInt.of(framed ? indexes.get(i) : 0),
                            one.invalid
                                    .map(e -> "the request had to be declined (" + e.getMessage() + ")")
                                    .orElse("the model gives another answer")));
                }
            }
        }
        return Optional.empty();
    }

    /** Why a provider has to decline these rows, if it has to. */
    Optional<CodedException> invalid(PieceFormat format, List<BatchRow> inputs, BooleanSupplier cancelled) {
        return expected(format, inputs, List.of(), cancelled).invalid;
    }

    private Expected expected(
            PieceFormat format, List<BatchRow> inputs, List<Pieces.Row> claims, BooleanSupplier cancelled) {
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

    /** Runs work that calls the blocking methods of this class. */
    <T> CompletableFuture<T> submit(Function<BooleanSupplier, T> work) {
        wanted.complete(true);
        var result = new CompletableFuture<T>();
        return result.completeAsync(() -> work.apply(() -> closed || result.isDone()), pool);
    }

    MarketModel.Output answer(Bytes request, long maxUnits, Optional<Bytes> claimed, BooleanSupplier cancelled) {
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
