package computer.autonet.service.serve;

import computer.autonet.base.Bytes;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.service.proof.RowReceipt;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The market behind a served model. Its methods block, and throw a {@code RefusedException} if there is no answer. Thread-safe. */
public interface RowSeller {
    /**
     * One output for each input.
     *
     * @param receipt empty if the market gives none
     */
    record Sold(List<Bytes> outputs, Optional<RowReceipt> receipt) {}

    /** The output is the JSON of MARKET-12. */
    Sold generate(BatchRow prompt, BooleanSupplier cancelled);

    /** Each output is a {@code PieceRows.embedding}. */
    Sold embed(List<String> texts, int width, BooleanSupplier cancelled);

    /** For a pretrained text head. Here and below, each output is {@code PieceRows.floats}. */
    Sold score(List<TokenRows.Input> inputs, BooleanSupplier cancelled);

    Sold predict(EncodedExamples examples, BooleanSupplier cancelled);

    /** For a built-in network. */
    Sold predict(float[][] images, BooleanSupplier cancelled);
}
