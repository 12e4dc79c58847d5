package computer.autonet.service.batch;

import computer.autonet.base.Bytes;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.service.output.ResultFormat;
import computer.autonet.service.predict.PredictionCsv;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.service.predict.PredictionTable;
import computer.autonet.service.predict.Predictor;
import computer.autonet.service.predict.PrintLimits;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.service.predict.RowDetails;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Predicts the rows of a table, or images. Labels stay on this machine. */
final class PredictionTask implements FileTask {
    private final JobModel model;
    private final FileRequest request;
    private final Consumer<String> progress;
    private final Predictor reader;
    private final PredictionOutput.Shape shape;

    /** Any of the inputs, for their schema. */
    private @Nullable EncodedExamples examples;

    private @Nullable RowSpool spooled;
    private RowDetails details = RowDetails.NONE;

    PredictionTask(JobModel model, FileRequest request, Consumer<String> progress) {
        this.model = model;
        this.request = request;
        this.progress = progress;
        reader = new Predictor(
                (ModelManifest) model.definition(), model.preprocessing().get(), model.training(), inputs -> {
                    throw new IllegalStateException("this predictor only reads");
                });
        shape = PredictionOutput.Shape.of(reader);
    }

    /** Call it before {@link #read}. */
    void addDetails(RowDetails wanted) {
        details = wanted;
    }

    @Override
    public PieceFormat format() {
        return ModelFormats.predictions(model.definition(), model.takesPieces());
    }

    @Override
    public void read(RowSpool rows, InputLines lines) {
        request.output().requireApplicable(shape, request.input().keep());
        details.warn(progress);
        spooled = rows;
        var limits = new PrintLimits(request.output().json(), request.output().probabilities());
        Consumer<InputLines.Line> add = line -> {
            if (request.output().out().isEmpty()) {
                limits.add(line.kept(), shape.labels().size());
            }
            lines.add(line);
        };
        int answerBytes = ModelFormats.predictionBytes(model.definition());
        reader.read(
                request.input().withKeepGoing(request.keepGoing()),
                InputLines.sink(request.keepGoing(), progress, add),
                batch -> {
                    examples = batch.inputs();
                    for (int i = 0; i < batch.inputs().count(); i++) {
                        add.accept(new InputLines.Line(
                                batch.origins().get(i),
                                batch.truths().get(i),
                                batch.kept().get(i),
                                1,
                                "",
                                batch.warnings().isEmpty()
                                        ? ""
                                        : batch.warnings().get(i)));
                        rows.add(
                                model.takesPieces()
                                        ? new BatchRow(PieceRows.sample(batch.inputs(), i), 1, answerBytes, Bytes.EMPTY)
                                        : ModelFormats.jsonRow(
                                                model.definition(), RemoteModel.sample(batch.inputs(), i)));
                    }
                });
    }

    @Override
    public void assume(List<Bytes> rows) {
        examples = PieceRows.example(rows.get(0), model.definition().schema()).orElseThrow();
    }

    @Override
    public void requireDeliverable(InputLines lines) {
        if (lines.hasWarnings()) {
            request.output().out().ifPresent(ResultFormat::requireWarnings);
        }
    }

    @Override
    public JobOutput write(InputLines lines, Supplier<Iterator<RowResult>> results) {
        PredictionOutput.Delivered delivered = request.output()
                .deliver(
                        shape,
                        request.input(),
                        progress,
                        (recording, sink) -> joinWithDetails(lines, results.get(), sink));
        return new JobOutput.Predictions(delivered, lines.failed());
    }

    @Override
    public void backUp(InputLines lines, Iterator<RowResult> results, Consumer<String> csv) {
        PredictionOutput output = request.output();
        var table = new PredictionCsv(
                new PredictionTable(shape, output.probabilities() || output.json(), output.errors(), note -> {}));
        join(lines, results, (line, result) -> csv.accept(table.add(result)));
    }

    private void joinWithDetails(InputLines lines, Iterator<RowResult> results, Consumer<Predictor.Result> sink) {
        if (details.isEmpty() || examples == null) {
            join(lines, results, (line, result) -> sink.accept(result));
            return;
        }
        var detailed = new DetailedRows(details, Objects.requireNonNull(spooled), examples, sink);
        join(lines, results, detailed);
        detailed.flush();
    }

    private void join(
            InputLines lines, Iterator<RowResult> results, BiConsumer<InputLines.Line, Predictor.Result> sink) {
        Function<Float, Number> values = reader.values();
        var vectors = new VectorResults(results);
        int width = Math.max(vectors.width(), ModelFormats.outputs(model.definition()));
        lines.join(vectors, (line, outputs) -> {
            Predictor.Result result;
            if (outputs.isEmpty()) {
                result = Predictor.Result.failed(line.origin(), line.kept(), width, line.error());
            } else {
                var batch = new InputBatch(
                        Objects.requireNonNull(examples),
                        List.of(line.origin()),
                        List.of(line.truth()),
                        List.of(line.kept()));
                result = Predictor.Result.of(
                        batch, 0, PieceRows.floats(outputs.get(0)).orElseThrow(), values);
            }
            sink.accept(line, lines.hasWarnings() ? result.withWarning(line.warning()) : result);
        });
    }
}
