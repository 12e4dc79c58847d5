package computer.autonet.service.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.data.BadRows;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.service.predict.Predictor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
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
        spool.add(new BatchRow(Bytes.EMPTY, 1, 0, encode(line)));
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

    /** Texts are stored as UTF-16, which also keeps an unpaired surrogate. */
    private static Bytes encode(Line line) {
        List<String> texts = new ArrayList<>(List.of(line.origin, line.truth, line.error, line.warning));
        line.kept.forEach((name, value) -> Collections.addAll(texts, name, value));
        int size = Integer.BYTES;
        for (String text : texts) {
            size += Integer.BYTES + Character.BYTES * text.length();
        }
        return Bytes.written(size, out -> {
            out.putInt(line.rows);
            texts.forEach(text -> put(out, text));
        });
    }

    private static void put(ByteBuffer out, String text) {
        out.putInt(text.length());
        if (!text.isEmpty()) {
            out.asCharBuffer().put(text.toCharArray());
            out.position(out.position() + Character.BYTES * text.length());
        }
    }

    private static Line parse(BatchRow stored) {
        ByteBuffer in = stored.context().view();
        int rows = in.getInt();
        String origin = text(in);
        String truth = text(in);
        String error = text(in);
        String warning = text(in);
        Map<String, String> kept = new LinkedHashMap<>();
        while (in.hasRemaining()) {
            kept.put(text(in), text(in));
        }
        return new Line(origin, truth, kept, rows, error, warning);
    }

    private static String text(ByteBuffer in) {
        char[] chars = new char[in.getInt()];
        if (chars.length == 0) {
            return "";
        }
        in.asCharBuffer().get(chars);
        in.position(in.position() + Character.BYTES * chars.length);
        return new String(chars);
    }

    @Override
    public void close() {
        spool.close();
    }
}
