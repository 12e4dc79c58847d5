package computer.autonet.engine.batch;

import computer.autonet.base.CodedException;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.support.Interruptibly;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Computes pieces on this machine. It loads the function on first use. Thread-safe. */
public final class LocalPieces implements AutoCloseable {
    private final RowSpool rows;
    private final PieceFormat format;
    private final RowComputer computer;

    public LocalPieces(RowSpool rows, PieceFormat format, Supplier<MarketModel> loader) {
        this.rows = rows;
        this.format = format;
        // Small pieces fill a batch together.
        int threads = Math.max(2, format.sizes().batchRows() / format.sizes().firstRows());
        computer = new RowComputer(threads, loader);
    }

    /** Starts to load the function. */
    public CompletionStage<?> load() {
        return computer.load();
    }

    /**
     * Recomputes some rows of a piece, and its charge if they are all of them. Cancelling the result stops the computation.
     *
     * @param claimed the provider's results for the whole piece
     */
    CompletableFuture<Optional<RowComputer.Fault>> check(
            RowRange piece, BitSet drawn, Supplier<List<Pieces.Row>> claimed, int charged) {
        return computer.submit(cancelled -> {
            List<Integer> indexes = drawn.stream().boxed().toList();
            List<BatchRow> inputs = inputs(piece, indexes);
            List<Pieces.Row> claims = indexes.stream().map(claimed.get()::get).toList();
            return computer.compare(
                    format, indexes, inputs, claims, indexes.size() == piece.size() ? charged : 0, cancelled);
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
        return computer.submit(cancelled -> computer.invalid(format, inputs(range), cancelled));
    }

    public CompletableFuture<MarketModel.Output> compute(RowRange range) {
        return computer.submit(cancelled ->
                computer.answer(rows.request(range, format), rows.units(range), Optional.empty(), cancelled));
    }

    /** The results of all rows. The next piece is always under way, so that a batch never drains. Each goes to the cache at once. */
    public Iterator<RowResult> results(int pieceRows, AnswerCache cache, JobSupervisor supervisor) {
        Deque<CompletableFuture<MarketModel.Output>> running = new ArrayDeque<>();
        UnaryOperator<RowRange> cut = rest -> rows.fit(rest.first(pieceRows), Long.MAX_VALUE, format.sizes());
        return new ChunkIterator<>(rows.all(), rest -> {
            RowRange range = cut.apply(rest);
            boolean stopped = supervisor.wantsStop();
            if (running.isEmpty() && stopped) {
                return Collections.nCopies((int) range.size(), JobSupervisor.unanswered());
            }
            if (running.isEmpty()) {
                running.add(compute(range));
            }
            if (range.to() < rest.to() && !stopped) {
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
            supervisor.advanced(range.to(), rows.count());
            return results;
        });
    }

    /** Returns at once. The function is closed when its running calls have ended. */
    @Override
    public void close() {
        computer.close();
    }
}
