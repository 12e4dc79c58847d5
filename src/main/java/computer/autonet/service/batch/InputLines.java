package computer.autonet.service.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.base.Passage;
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
import java.util.Optional;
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
    record Line(
            String origin,
            String truth,
            Map<String, String> kept,
            int rows,
            String error,
            String warning,
            Optional<Passage> passage) {
        Line(String origin, String truth, Map<String, String> kept, int rows, String error, String warning) {
            this(origin, truth, kept, rows, error, warning, Optional.empty());
        }

        Line(String origin, String truth, Map<String, String> kept, int rows, String error) {
            this(origin, truth, kept, rows, error, "");
        }

        Line withPassage(Optional<Passage> part) {
            return new Line(origin, truth, kept, rows, error, warning, part);
        }

        Line withError(String text) {
            return new Line(origin, truth, kept, 0, text, "", passage);
        }

        /** What messages call it. */
        String place() {
            return (location().matches("\\d+") ? "line " : "") + location();
        }

        /** Its origin, after the name of its document. */
        String location() {
            return passage.isEmpty() ? origin : Passage.locate(passage, Long.parseLong(origin));
        }
    }

    private final RowSpool spool = new RowSpool();
    private long failed;
    private boolean warnings;
    private boolean passages;

    void add(Line line) {
        warnings |= !line.warning.isEmpty();
        passages |= line.passage.isPresent();
        spool.add(new BatchRow(Bytes.EMPTY, 1, 0, encode(line)));
    }

    /** Adds a document or a row that cannot be split. */
    void addRejected(BadRows.Rejected bad, Passage place) {
        add(rejected(bad).withPassage(Optional.of(place)));
    }

    private static Line rejected(BadRows.Rejected bad) {
        return new Line(bad.origin(), "", bad.kept(), 0, message(Predictor.inputError(bad.error())));
    }

    /** The sink for a reader's notes. With {@code keepGoing} it passes bad rows to {@code lines}. */
    static Consumer<String> sink(boolean keepGoing, Consumer<String> progress, Consumer<Line> lines) {
        return keepGoing ? new BadRows(progress, bad -> lines.accept(rejected(bad))) : progress;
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
                    new Line(line.origin, line.truth, line.kept, line.rows, error, line.warning, line.passage),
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

    /** Whether the inputs are parts of documents or cells. */
    boolean hasPassages() {
        return passages;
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
                return line.place();
            }
        }
        return "input " + row;
    }

    /** Texts are stored as UTF-16, which also keeps an unpaired surrogate. */
    private static Bytes encode(Line line) {
        List<String> texts = new ArrayList<>(List.of(line.origin, line.truth, line.error, line.warning));
        line.passage.ifPresent(part -> Collections.addAll(texts, part.file(), part.heading(), part.text()));
        line.kept.forEach((name, value) -> Collections.addAll(texts, name, value));
        int size = Integer.BYTES + 1 + (line.passage.isPresent() ? Long.BYTES + 2 * Integer.BYTES : 0);
        for (String text : texts) {
            size += Integer.BYTES + Character.BYTES * text.length();
        }
        return Bytes.written(size, out -> {
            out.putInt(line.rows).put((byte) (line.passage.isPresent() ? 1 : 0));
            line.passage.ifPresent(
                    part -> out.putLong(part.row()).putInt(part.start()).putInt(part.end()));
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
        boolean isPassage = in.get() != 0;
        long row = isPassage ? in.getLong() : 0;
        int start = isPassage ? in.getInt() : 0;
        int end = isPassage ? in.getInt() : 0;
        String origin = text(in);
        String truth = text(in);
        String error = text(in);
        String warning = text(in);
        Optional<Passage> passage =
                isPassage ? Optional.of(new Passage(text(in), row, text(in), start, end, text(in))) : Optional.empty();
        Map<String, String> kept = new LinkedHashMap<>();
        while (in.hasRemaining()) {
            kept.put(text(in), text(in));
        }
        return new Line(origin, truth, kept, rows, error, warning, passage);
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
