package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.port.market.Pieces;
import java.util.Optional;

/**
 * The output for one row, or why it has none.
 *
 * @param place where this run finds the provider's proof of it; {@link #NO_PLACE} if there is none
 */
public record RowResult(Bytes output, Optional<CodedException> error, long place) {
    public static final long NO_PLACE = -1;

    public RowResult(Bytes output, Optional<CodedException> error) {
        this(output, error, NO_PLACE);
    }

    RowResult at(ProofPlace proof) {
        return new RowResult(output, error, proof.toLong());
    }

    static RowResult of(Pieces.Row row) {
        return new RowResult(row.bytes(), row.failed() ? Optional.of(row.failure()) : Optional.empty());
    }
}
