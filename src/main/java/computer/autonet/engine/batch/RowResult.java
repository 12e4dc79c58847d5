package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import java.util.Optional;

/** The output for one row, or why it has none. */
public record RowResult(Bytes output, Optional<CodedException> error) {}
