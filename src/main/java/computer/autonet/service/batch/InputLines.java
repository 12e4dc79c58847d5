package computer.autonet.service.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.data.BadRows;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.service.predict.Predictor;
import computer.autonet.support.JsonMappers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** What the writer needs to know about each input, on disk. None of it leaves this machine. */
final class InputLines implements AutoCloseable {
    /**
     * One input, which gets one line of the output.
     *
     * @param origin its line, or the name of its image
     * @param rows how many rows of the job it has; none if it has an {@code error}
     * @param warning what the model does not read of it; empty if it reads all
     */
    record Line(String origin, String truth, Map<String, String> kept, int rows, String error, String warning) {
        Line(String origin, String truth, Map<String, String> kept, int rows, String error) {
            this(origin, truth, kept, rows, error, "");
        }

        Line withWarning(String text) {
            return new Line(origin, truth, kept, rows, error, text);
        }
    }

    private final RowSpool spool = new RowSpool();
    private long failed;
    private boolean warnings;

    void add(Line line) {
        warnings |= !line.warning.isEmpty();
        try {
            spool.add(new BatchRow(Bytes.EMPTY, 1, 0, Bytes.of(JsonMappers.JSON.writeValueAsBytes(line))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The sink for a reader's notes. With {@code keepGoing} it passes bad rows to {@code lines}. */
    static Consumer<String> sink(boolean keepGoing, Consumer<String> progress, Consumer<Line> lines) {
        return keepGoing
                ? new BadRows(
                        progress,
                        bad -> lines.accept(
                                new Line(bad.origin(), "", bad.kept(), 0, message(Predictor.inputError(bad.error())))))
                : progress;
    }

    static String message(CodedException error) {
        return String.valueOf(error.getMessage());
    }

    /** Passes on each line with its outputs, or with its error and none, for as long as there are results. */
    void join(Iterator<RowResult> results, BiConsumer<Line, List<Bytes>> action) {
        failed = 0;
        for (BatchRow stored : spool) {
            Cancellation.check();
            Line line = parse(stored);
            List<Bytes> outputs = new ArrayList<>();
            String error = line.error;
            while (outputs.size() < line.rows) {
                if (!results.hasNext()) {
                    return;
                }
                RowResult result = results.next();
                outputs.add(result.output());
                error = result.error().map(InputLines::message).orElse(error);
            }
            failed += error.isEmpty() ? 0 : 1;
            action.accept(
                    new Line(line.origin, line.truth, line.kept, line.rows, error, line.warning),
                    error.isEmpty() ? outputs : List.of());
        }
    }

    long count() {
        return spool.count();
    }

    /** Whether any line has a warning, so that the result needs that column. */
    boolean hasWarnings() {
        return warnings;
    }

    /** The lines with an error in the latest {@link #join}. */
    long failed() {
        return failed;
    }

    /** Where a row of the job comes from. */
    String locate(long row) {
        long seen = 0;
        for (BatchRow stored : spool) {
            Line line = parse(stored);
            seen += line.rows;
            if (seen > row) {
                return line.origin.matches("\\d+") ? "line " + line.origin : line.origin;
            }
        }
        return "input " + row;
    }

    private static Line parse(BatchRow stored) {
        try {
            return JsonMappers.JSON.readValue(stored.context().toArray(), Line.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        spool.close();
    }
}
