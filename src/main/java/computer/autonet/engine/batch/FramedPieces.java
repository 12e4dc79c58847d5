package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.port.market.Pieces;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The format of {@link Pieces}. A successful row's result is its output, unchanged.
 *
 * @param wellFormed whether an untrusted output can be used
 */
public record FramedPieces(PieceFormat.Sizes sizes, Predicate<Bytes> wellFormed) implements PieceFormat {
    /** A piece's inputs or results; small enough for a slow link, and for many open pieces in memory. */
    public static final int MAX_BYTES = 2 << 20;

    @Override
    public Bytes request(List<Bytes> inputs) {
        return Pieces.request(inputs);
    }

    @Override
    public Optional<List<Pieces.Row>> results(Bytes answer, int rows) {
        return Pieces.results(answer, rows)
                .filter(all -> all.stream().allMatch(row -> row.failed() || wellFormed.test(row.bytes())));
    }
}
