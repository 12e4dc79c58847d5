package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.port.market.Pieces;
import java.util.Optional;

/** The output for one row, or why it has none. */
public record RowResult(Bytes output, Optional<CodedException> error) {
    static RowResult of(Pieces.Row row) {
        return new RowResult(row.bytes(), row.failed() ? Optional.of(row.failure()) : Optional.empty());
    }
}
