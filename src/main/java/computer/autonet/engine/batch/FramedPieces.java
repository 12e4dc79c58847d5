package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.port.market.Pieces;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;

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
        return Pieces.results(answer, rows).filter(all -> firstMalformed(all).isEmpty());
    }

    @Override
    public OptionalInt malformedRow(Bytes answer, int rows) {
        return firstMalformed(Pieces.results(answer, rows).orElse(List.of()));
    }

    private OptionalInt firstMalformed(List<Pieces.Row> results) {
        return IntStream.range(0, results.size())
                .filter(row -> !results.get(row).failed()
                        && !wellFormed.test(results.get(row).bytes()))
                .findFirst();
    }
}
