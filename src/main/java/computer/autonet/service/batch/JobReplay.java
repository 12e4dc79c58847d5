package computer.autonet.service.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.training.TrainingColumns;
import computer.autonet.service.proof.ReceiptModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** Reads a job's input and writes its result with the job's own code, from answers that are known. It needs no weights. */
public final class JobReplay implements AutoCloseable {
    /**
     * One input of the file.
     *
     * @param firstRow the index of the first of its {@code rows} among the job's
     * @param error why it has none
     * @param source the texts or the batch line that were turned into token ids
     */
    public record Input(
            long firstRow,
            int rows,
            String error,
            boolean batchLine,
            Optional<ObjectNode> source,
            Map<String, String> kept) {}

    private final FileTask task;
    private final boolean keepsColumns;
    private final RowSpool rows = new RowSpool();
    private final InputLines lines = new InputLines();
    private final Map<Long, ObjectNode> sources = new HashMap<>();

    /** @param files the model's preprocessing files, or none for a job that only writes texts or vectors */
    public JobReplay(ReceiptModel model, Map<String, byte[]> files, FileRequest request) {
        this(model, files, TrainingColumns.UNKNOWN, request);
    }

    /** The same for a job whose warnings depend on what the model's training measured. */
    public JobReplay(ReceiptModel model, Map<String, byte[]> files, TrainingColumns training, FileRequest request) {
        keepsColumns = !request.input().keep().isEmpty();
        var function = new LocalFunction(
                model.function(),
                blob -> {
                    throw new IllegalStateException("a replay computes nothing");
                },
                model.name());
        JobModel job = JobModel.of(function, false, 0, ModelLoader.cpu(1));
        try {
            task = request.task(
                    new JobModel(
                            job.definition(),
                            job.id(),
                            0,
                            job.function(),
                            false,
                            true,
                            () -> files,
                            job.local(),
                            training,
                            Optional.empty()),
                    note -> {});
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Reads the whole input, and returns the job's rows. It remembers the {@link Input#source} of the input {@code watched}. */
    public Iterable<BatchRow> read(boolean namedMarket, long watched) {
        if (namedMarket) {
            task.keepFunction();
        }
        task.watchTexts((query, text) -> {
            if (lines.count() == watched) {
                ObjectNode source = MarketJson.object();
                query.ifPresent(first -> source.put("query", first));
                sources.put(watched, source.put("text", text));
            }
        });
        task.read(rows, lines);
        return rows;
    }

    public long inputs() {
        return lines.count();
    }

    /** After {@link #read}: the input with this index, which is below {@link #inputs}. */
    public Input input(long index) {
        var seen = new AtomicLong();
        var firstRow = new AtomicLong();
        List<InputLines.Line> found = new ArrayList<>();
        var none = new RowResult(Bytes.EMPTY, Optional.empty());
        lines.join(Stream.generate(() -> none).iterator(), (line, outputs) -> {
            long position = seen.getAndIncrement();
            firstRow.addAndGet(position < index ? line.rows() : 0);
            if (position == index) {
                found.add(line);
            }
        });
        InputLines.Line line = found.get(0);
        Optional<ObjectNode> batchLine = keepsColumns ? Optional.empty() : BatchLines.source(line);
        return new Input(
                firstRow.get(),
                line.rows(),
                line.error(),
                batchLine.isPresent(),
                batchLine.or(() -> Optional.ofNullable(sources.get(index))),
                line.kept());
    }

    /** After {@link #read}: passes on the number of rows of each input. */
    public void forEachRowCount(IntConsumer action) {
        var none = new RowResult(Bytes.EMPTY, Optional.empty());
        lines.join(Stream.generate(() -> none).iterator(), (line, outputs) -> action.accept(line.rows()));
    }

    /** Instead of {@link #read}: the job has one input, with these rows. */
    public void assume(List<Bytes> inputs) {
        task.assume(inputs);
        lines.add(new InputLines.Line("1", "", Map.of(), inputs.size(), ""));
    }

    /** Writes the result file. */
    public void write(Iterator<RowResult> results) {
        task.write(lines, () -> results);
    }

    /** BATCH-12: the row that was sent in place of an equal one, whose seed has no effect. */
    public static Bytes withIdleSeed(Bytes input, long seed) {
        return RowIdentities.withIdleSeed(input, seed);
    }

    @Override
    public void close() {
        try (rows) {
            lines.close();
        }
    }
}
