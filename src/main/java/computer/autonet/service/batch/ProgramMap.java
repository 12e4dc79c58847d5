package computer.autonet.service.batch;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.FramedPieces;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowFailedException;
import computer.autonet.engine.batch.RowIdentity;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.data.dataset.TextInputs;
import computer.autonet.ml.data.table.RecordFile;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.environment.EnvironmentProgram;
import computer.autonet.port.market.FunctionRuntime;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.support.ProgressMeter;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Runs a program over the rows of a file, here or at a market, and writes one line of JSON for each (FUNC-04). */
public final class ProgramMap implements AutoCloseable {
    private static final int FIRST_ROWS = 8;

    /** A piece whose answer turns out too large is declined, and then split. */
    private static final int TYPICAL_OUTPUT_BYTES = 512;

    /** {@code purchase} is empty if the rows were computed here. */
    public record Mapped(BlobId function, long rows, long failed, Optional<PurchaseSummary> purchase) {}

    private final LocalFunction function;
    private final MarketModel local;
    private final int unitsPerRow;
    private final boolean keepGoing;
    private final RowSpool rows;
    private final InputLines lines;

    /** Starts the program, so that a broken one is refused before anything is paid. */
    public ProgramMap(EnvironmentProgram program, int gas, boolean keepGoing) {
        this.function = LocalFunction.of(program, gas);
        this.local =
                FunctionRuntime.installed().open((MarketFunction.RowProgram) function.function(), function.blobs());
        this.unitsPerRow = MarketFunction.unitsOfGas(gas);
        this.keepGoing = keepGoing;
        this.rows = new RowSpool();
        this.lines = new InputLines();
    }

    /** Reads the whole input to a spool on disk. */
    public void read(ModelFiles.InputFile input, Consumer<String> notes) {
        TextInputs.open(input, notes, file -> RecordFile.forEach(file, this::add));
    }

    private void add(JsonNode record, long line) {
        Bytes row = MarketJson.write(record);
        String origin = Long.toString(line);
        if (!record.isMissingNode() && row.size() <= MarketFunction.RowProgram.MAX_ROW_BYTES) {
            rows.add(new BatchRow(row, unitsPerRow, TYPICAL_OUTPUT_BYTES, Bytes.EMPTY));
            lines.add(new InputLines.Line(origin, "", Map.of(), 1, ""));
            return;
        }
        var error = new UserError(
                "INPUT_INVALID",
                "line " + line + (record.isMissingNode() ? " is not valid JSON" : " has more than 1 MiB"),
                "correct or remove it");
        if (!keepGoing) {
            throw error;
        }
        lines.add(new InputLines.Line(origin, "", Map.of(), 0, InputLines.message(error)));
    }

    /** Computes every row on this machine. */
    public Mapped compute(Path out) {
        Iterator<BatchRow> inputs = rows.iterator();
        try (var meter = ProgressMeter.start("computing", rows.count(), "rows")) {
            write(
                    LongStream.range(0, rows.count())
                            .mapToObj(index -> meter.part(1, () -> computeRow(index, inputs.next())))
                            .iterator(),
                    out);
        }
        return summarize(Optional.empty());
    }

    private RowResult computeRow(long index, BatchRow row) {
        Bytes answer = local.answer(Pieces.request(List.of(row.input())), unitsPerRow, () -> false)
                .bytes();
        Pieces.Row result = Pieces.results(answer, 1).orElseThrow().get(0);
        if (result.failed() && !keepGoing) {
            throw failure(index, result.failure());
        }
        return new RowResult(
                result.bytes(), Optional.of(result).filter(Pieces.Row::failed).map(Pieces.Row::failure));
    }

    /** Buys every row. */
    public Mapped buy(BatchPurchase purchase, Path out) {
        var format = new FramedPieces(
                new PieceFormat.Sizes(FIRST_ROWS, 1, Pieces.MAX_ROWS, Integer.MAX_VALUE, FramedPieces.MAX_BYTES),
                PieceFormat.Unit.GAS,
                ProgramMap::isJson);
        try {
            return summarize(Optional.of(purchase.buyRows(
                    SoldWork.function(function, format, () -> local),
                    rows,
                    Optional.of(RowIdentity.of(function.function().id().hash())),
                    bought -> write(bought.results(), out))));
        } catch (RowFailedException e) {
            throw failure(e.row(), e.reason());
        }
    }

    private static boolean isJson(Bytes output) {
        try {
            return !JSON.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(new String(output.toArray(), UTF_8))
                    .isMissingNode();
        } catch (JsonProcessingException e) {
            return false;
        }
    }

    private UserError failure(long row, CodedException reason) {
        return new UserError(
                reason.code(),
                lines.locate(row) + " of the input: " + reason.problem(),
                reason.remedy() + ", or add --keep-going");
    }

    private void write(Iterator<RowResult> results, Path out) {
        try {
            OutputFile.write(out, draft -> {
                try (var file = new BufferedOutputStream(Files.newOutputStream(draft))) {
                    lines.join(results, (line, outputs) -> append(file, line, outputs, out));
                }
                return draft;
            });
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", out, e);
        }
    }

    /** An output keeps its digits. In valid JSON a line break can only be white space. */
    private static void append(OutputStream file, InputLines.Line line, List<Bytes> outputs, Path out) {
        String field = outputs.isEmpty()
                ? "\"error\":" + JSON.getNodeFactory().textNode(line.error())
                : "\"output\":"
                        + new String(outputs.get(0).toArray(), UTF_8)
                                .replace('\n', ' ')
                                .replace('\r', ' ');
        try {
            file.write(("{\"line\":" + line.origin() + "," + field + "}\n").getBytes(UTF_8));
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", out, e);
        }
    }

    private Mapped summarize(Optional<PurchaseSummary> purchase) {
        return new Mapped(function.function().id(), lines.count(), lines.failed(), purchase);
    }

    @Override
    public void close() {
        try (rows) {
            lines.close();
        }
    }
}
