package computer.autonet.service.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.dataset.TextInputs;
import computer.autonet.ml.data.table.TextLines;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.training.DataFileException;
import computer.autonet.service.serve.Predictor;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputFile;
import computer.autonet.terminal.Report;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Generates a text for each prompt of a file, or embeds each text. */
final class TextTask implements FileTask {
    /** Printed results are held in memory. */
    private static final int MAX_PRINTED = 1_000;

    private final JobModel model;
    private final FileRequest request;
    private final Consumer<String> progress;
    private boolean openAi;

    TextTask(JobModel model, FileRequest request, Consumer<String> progress) {
        this.model = model;
        this.request = request;
        this.progress = progress;
    }

    static BatchRow embeddingRow(String text) {
        return new BatchRow(PieceRows.text(text), 1, ModelFormats.EMBEDDING_BYTES, Bytes.EMPTY);
    }

    @Override
    public PieceFormat format() {
        return model.generates() ? ModelFormats.prompts(model.takesPieces()) : ModelFormats.embeddings();
    }

    @Override
    public void read(RowSpool rows, InputLines lines) {
        try {
            TextInputs.open(
                    request.input(),
                    InputLines.sink(request.keepGoing(), progress, lines::add),
                    file -> read(file, rows, lines));
        } catch (DataFileException e) {
            throw Predictor.inputError(e);
        }
    }

    private void read(DataFile file, RowSpool rows, InputLines lines) {
        openAi = request.input().text().isEmpty() && OpenAiRequests.areIn(file);
        if (openAi) {
            FileRequest.refuseIf(
                    !request.input().keep().isEmpty(), "--keep does not apply to batch lines", "use their custom_id");
            if (model.generates()) {
                GenerationSettings usual = request.prompts().generation();
                file.note("a line without its own settings gets --max-tokens " + usual.maxTokens() + ", --temperature "
                        + usual.temperature() + " and --top-p " + usual.topP());
            }
            readRequests(file, rows, lines);
        } else {
            TextInputs.read(
                    file,
                    request.input(),
                    model.generates(),
                    row -> add(
                            row.line(),
                            row.kept(),
                            () -> List.of(
                                    model.generates()
                                            ? request.prompts().row(row.text(), row.turns(), lines.count())
                                            : embeddingRow(row.text())),
                            rows,
                            lines));
        }
    }

    private void readRequests(DataFile file, RowSpool rows, InputLines lines) {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        try (var ids = new CustomIds(CustomIds.BUCKETS)) {
            var requests = new OpenAiRequests(model.generates(), request.prompts(), ids);
            TextLines.forEach(file, (text, number) -> {
                JsonNode line = MarketJson.read(Bytes.of(text.getBytes(UTF_8)));
                add(number, OpenAiRequests.echoed(line), () -> requests.rows(line, number, lines.count()), rows, lines);
            });
        } catch (UncheckedIOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", temporary, Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", temporary, e);
        }
    }

    private void add(
            long number, Map<String, String> kept, Supplier<List<BatchRow>> encoder, RowSpool rows, InputLines lines) {
        List<BatchRow> encoded;
        try {
            encoded = encoder.get();
            if (!model.takesPieces()) {
                encoded.forEach(ModelFormats::requireLoggable);
            }
        } catch (CodedException e) {
            if (!request.keepGoing()) {
                throw FileInference.badRow(request, "line " + number, e);
            }
            lines.add(new InputLines.Line(Long.toString(number), "", kept, 0, InputLines.message(e)));
            return;
        }
        encoded.forEach(rows::add);
        lines.add(new InputLines.Line(Long.toString(number), "", kept, encoded.size(), ""));
    }

    @Override
    public void requireDeliverable(InputLines lines) {
        if (request.output().out().isEmpty() && (openAi || lines.count() > MAX_PRINTED)) {
            throw CliException.users(
                    "INPUT_INVALID",
                    (openAi ? "the results of batch lines" : "more than " + MAX_PRINTED + " results")
                            + " cannot be printed",
                    "write them to a file with --out");
        }
    }

    @Override
    public void write(InputLines lines, Supplier<Iterator<RowResult>> results, Report report) {
        if (request.output().out().isEmpty()) {
            List<Report> printed = new ArrayList<>();
            join(
                    lines,
                    results.get(),
                    table -> (line, outputs) -> printed.add(
                            table.report(line, outputs, request.output().json())));
            report.with("inputs", lines.count()).with("predictions", printed);
            return;
        }
        Path out = request.output().out().get();
        try {
            if (Files.exists(out)
                    && Files.exists(request.input().path())
                    && Files.isSameFile(out, request.input().path())) {
                throw CliException.users("FILE_NOT_WRITTEN", out + " is the input", "choose another --out");
            }
            OutputFile.write(
                    out, draft -> save(lines, results, draft, out.toString().matches("(?is).*\\.(jsonl|ndjson)")));
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", out, e);
        }
        report.with("inputs", lines.count()).with("file", out);
    }

    private Path save(InputLines lines, Supplier<Iterator<RowResult>> results, Path draft, boolean json)
            throws IOException {
        try (var file = new BufferedOutputStream(Files.newOutputStream(draft), 1 << 16)) {
            join(lines, results.get(), table -> (line, outputs) -> {
                try {
                    if (openAi || json) {
                        file.write(MarketJson.write(
                                        openAi ? OpenAiResponses.line(line, outputs) : table.json(line, outputs))
                                .toArray());
                        file.write('\n');
                    } else {
                        file.write(table.csv(line, outputs).getBytes(UTF_8));
                    }
                } catch (IOException e) {
                    throw CliException.io("FILE_NOT_WRITTEN", draft, e);
                }
            });
        }
        return draft;
    }

    private void join(
            InputLines lines,
            Iterator<RowResult> results,
            Function<TextResults, BiConsumer<InputLines.Line, List<Bytes>>> writer) {
        if (model.generates()) {
            lines.join(results, writer.apply(new TextResults(OptionalInt.empty(), request.keepGoing())));
        } else {
            var vectors = new VectorResults(results);
            // The first number counts the tokens.
            lines.join(
                    vectors,
                    writer.apply(
                            new TextResults(OptionalInt.of(Math.max(0, vectors.width() - 1)), request.keepGoing())));
        }
    }
}
