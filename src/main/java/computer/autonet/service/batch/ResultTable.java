package computer.autonet.service.batch;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.service.output.ResultColumn;
import computer.autonet.service.output.ResultFile;
import computer.autonet.service.output.ResultFormat;
import computer.autonet.service.output.ResultRow;
import computer.autonet.service.output.ResultSchema;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Delivers a job's results, one row for each input: to {@code --out} in the format of its name, or else as a list. */
final class ResultTable {
    /** Printed results are held in memory. */
    private static final int MAX_PRINTED = 1_000;

    private static final String BATCH_LINES = "the results of batch lines";

    private final FileRequest request;
    private final ResultLayout layout;
    private @Nullable ResultSchema schema;
    private ResultSchema.Origin origin = ResultSchema.Origin.LINE;
    private long count;
    private long failed;

    ResultTable(FileRequest request, ResultLayout layout) {
        this.request = request;
        this.layout = layout;
    }

    /** Refuses results that the file's format cannot hold, or that cannot be printed. Call it before {@link #write}. */
    void requireDeliverable(InputLines lines) {
        Optional<Path> out = request.output().out();
        if (out.isPresent()) {
            ResultFormat.check(
                    out.get(), layout.columns(), !request.input().keep().isEmpty());
            if (lines.hasWarnings()) {
                ResultFormat.requireWarnings(out.get());
            }
        } else if (lines.count() > MAX_PRINTED) {
            throw unprintable("more than " + MAX_PRINTED + " results");
        }
    }

    private static CliException unprintable(String what) {
        return CliException.users("INPUT_INVALID", what + " cannot be printed", "write them to a file with --out");
    }

    /** Creates the file before it asks for the {@code results}. */
    JobOutput.Answers write(InputLines lines, Supplier<Iterator<RowResult>> results) {
        Optional<Path> out = request.output().out();
        if (out.isPresent()) {
            ResultFile.write(
                    request.input().path(), out.get(), file -> join(lines, results.get(), file::begin, file::add));
            return JobOutput.Answers.written(lines.count(), failed);
        }
        List<ResultRow> rows = new ArrayList<>();
        join(lines, results.get(), known -> {}, rows::add);
        var listed = new JobOutput.Listed(Objects.requireNonNull(schema), rows);
        return new JobOutput.Answers(lines.count(), failed, Optional.of(listed), Optional.empty());
    }

    /** Writes one JSON value for each input, which may have an error and no outputs. */
    static JobOutput writeJsonLines(
            FileRequest request,
            InputLines lines,
            Supplier<Iterator<RowResult>> results,
            BiFunction<InputLines.Line, List<Bytes>, JsonNode> json) {
        Path out = request.output().out().orElseThrow(() -> unprintable(BATCH_LINES));
        ResultFormat.checkJsonLines(out, BATCH_LINES);
        ResultFile.write(
                request.input().path(),
                out,
                file -> lines.join(results.get(), (line, outputs) -> file.addJsonLine(json.apply(line, outputs))));
        return JobOutput.Answers.written(lines.count(), lines.failed());
    }

    /** The first answer shows the widths of the vectors, so the failed rows before it wait on disk. */
    private void join(
            InputLines lines, Iterator<RowResult> results, Consumer<ResultSchema> begin, Consumer<ResultRow> sink) {
        try (var waiting = new InputLines()) {
            List<String> kept = new ArrayList<>();

            BiConsumer<InputLines.Line, List<@Nullable Object>> emit = (line, cells) -> {
                failed += line.error().isEmpty() ? 0 : 1;
                sink.accept(new ResultRow(
                        count++, line.origin(), cells, line.error(), line.warning(), line.kept(), line.passage()));
            };
            Consumer<List<@Nullable Object>> start = first -> {
                schema = new ResultSchema(origin, withWidths(first), request.keepGoing(), lines.hasWarnings(), kept);
                begin.accept(schema);
                waiting.join(Collections.emptyIterator(), (line, none) -> emit.accept(line, new ArrayList<>()));
            };
            lines.join(results, (given, outputs) -> {
                List<@Nullable Object> cells = new ArrayList<>();
                InputLines.Line line = answer(given, outputs, cells);
                if (schema == null) {
                    origin = line.passage().map(ResultSchema.Origin::of).orElse(origin);
                    kept.clear();
                    kept.addAll(line.kept().keySet());
                    if (!line.error().isEmpty()) {
                        waiting.add(line);
                        return;
                    }
                    start.accept(cells);
                }
                requireWidths(cells);
                emit.accept(line, cells);
            });
            if (schema == null) {
                start.accept(new ArrayList<>());
            }
        }
    }

    /** Fills {@code cells}, or returns the line with an error and no rows. */
    private InputLines.Line answer(InputLines.Line line, List<Bytes> outputs, List<@Nullable Object> cells) {
        String error = line.error();
        if (error.isEmpty()) {
            try {
                cells.addAll(layout.cells(line, outputs));
                return line;
            } catch (CodedException e) {
                if (!request.keepGoing()) {
                    throw FileInference.badRow(request, line.place(), e);
                }
                error = InputLines.message(e);
            }
        }
        return line.withError(error);
    }

    private List<ResultColumn> withWidths(List<@Nullable Object> cells) {
        List<ResultColumn> columns = new ArrayList<>(layout.columns());
        for (int i = 0; i < cells.size(); i++) {
            if (cells.get(i) instanceof float[] vector) {
                columns.set(i, columns.get(i).withWidth(vector.length));
            }
        }
        return columns;
    }

    private void requireWidths(List<@Nullable Object> cells) {
        List<ResultColumn> columns = Objects.requireNonNull(schema).answer();
        for (int i = 0; i < cells.size(); i++) {
            if (cells.get(i) instanceof float[] vector
                    && vector.length != columns.get(i).width()) {
                throw new UserError(
                        "ANSWER_INVALID",
                        "the providers' vectors differ in size",
                        "find the false ones by running the command again with --check 100%");
            }
        }
    }
}
