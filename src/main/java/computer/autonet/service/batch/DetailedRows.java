package computer.autonet.service.batch;

import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.service.predict.Predictor;
import computer.autonet.service.predict.RowDetails;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Adds details to the results of a job whose rows are on disk. It collects them in batches, so call {@link #flush} after the last. */
final class DetailedRows implements BiConsumer<InputLines.Line, Predictor.Result> {
    private static final int BATCH_ROWS = 64;

    private final RowDetails details;
    private final Iterator<BatchRow> rows;

    /** Stands in for an input that failed, so that its result has the same columns. Their cells stay empty. */
    private final EncodedExamples anyInput;

    private final Consumer<Predictor.Result> sink;
    private final List<Predictor.Result> pending = new ArrayList<>();
    private EncodedExamples.Builder inputs;

    DetailedRows(RowDetails details, RowSpool rows, EncodedExamples anyInput, Consumer<Predictor.Result> sink) {
        this.details = details;
        this.rows = rows.iterator();
        this.anyInput = anyInput;
        this.sink = sink;
        inputs = EncodedExamples.builder(anyInput.schema());
    }

    @Override
    public void accept(InputLines.Line line, Predictor.Result result) {
        Optional<EncodedExamples> own = line.rows() == 0
                ? Optional.empty()
                : PieceRows.example(rows.next().input(), anyInput.schema());
        inputs.add(own.orElse(anyInput), 0);
        pending.add(result);
        if (pending.size() == BATCH_ROWS) {
            flush();
        }
    }

    void flush() {
        if (!pending.isEmpty()) {
            details.add(inputs.build(), pending, sink);
            pending.clear();
            inputs = EncodedExamples.builder(anyInput.schema());
        }
    }
}
