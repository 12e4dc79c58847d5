package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.port.market.Pieces;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Packs rows into one request, called a piece, and unpacks its answer. A row's result must not depend on its piece. Thread-safe. */
public interface PieceFormat {
    /**
     * The sizes of pieces.
     *
     * @param firstRows of a provider's first piece, which measures its speed
     * @param batchRows how many rows a provider needs at once for its full speed
     * @param maxBytes of the inputs, and of their results
     */
    record Sizes(int firstRows, int batchRows, int maxRows, int maxUnits, int maxBytes) {
        Sizes withMaxBytes(int bytes) {
            return new Sizes(firstRows, batchRows, maxRows, maxUnits, bytes);
        }
    }

    /** What a provider charges for. */
    enum Unit {
        ROW,
        /** A result states its tokens. */
        TOKEN,
        /** Only computing a piece shows its gas. */
        GAS
    }

    Sizes sizes();

    Unit unit();

    Bytes request(List<Bytes> inputs);

    /** One result for each row; empty if the answer is malformed. */
    Optional<List<Pieces.Row>> results(Bytes answer, int rows);

    /** The first row that makes an answer malformed, if its frame is sound. Jurors can then judge that row alone. */
    default OptionalInt malformedRow(Bytes answer, int rows) {
        return OptionalInt.empty();
    }
}
