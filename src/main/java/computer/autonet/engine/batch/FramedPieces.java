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
public record FramedPieces(PieceFormat.Sizes sizes, PieceFormat.Unit unit, Predicate<Bytes> wellFormed)
        implements PieceFormat {
    /** A piece's inputs or estimated results. An answer has room for almost eight times as much. */
    public static final int MAX_BYTES = 2 << 20;

    /** The same if the size of each result is known. A slow link gets smaller pieces, since they are also sized by time. */
    public static final int MAX_EXACT_BYTES = 8 << 20;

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
