package computer.autonet.service.batch;

import computer.autonet.base.Bytes;
import computer.autonet.service.output.ResultColumn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How the outputs of an input become the cells of its answer. */
interface ResultLayout {
    /** Without the columns that every result has: the input's number and origin, the error, and the kept ones. */
    List<ResultColumn> columns();

    /**
     * One cell for each column. It is called once for each input without an error, in order.
     *
     * @throws computer.autonet.base.CodedException if the input has no usable answer
     */
    List<@Nullable Object> cells(InputLines.Line line, List<Bytes> outputs);
}
