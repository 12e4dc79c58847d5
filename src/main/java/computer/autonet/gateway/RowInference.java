package computer.autonet.gateway;

import computer.autonet.gateway.ResultModels.Result;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.DataFileException;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TableColumns;
import computer.autonet.port.training.TagSets;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.GetModelAccessResponse;
import computer.autonet.v1.InferRowRequest;
import computer.autonet.v1.InferRowResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Describes a table model's columns, and predicts one row of raw values (HTTP-17). */
final class RowInference {
    private static final int MAX_COLUMNS = 500;
    private static final int MAX_CHOICES = 200;
    private static final int MAX_CELL = 1_000;
    private static final int MAX_PREPROCESSING_BYTES = 4 << 20;
    private static final int SHOWN_CLASSES = 10;

    /** Each request holds a thread and the parsed preprocessing. */
    private static final int MAX_REQUESTS = 8;

    private record Table(
            ModelFiles reader, Map<String, byte[]> preprocessing, TableColumns columns, List<String> labels) {}

    private final ResultModels results;
    private final Inference inference;
    private final Executor blocking;
    private final Semaphore requests = new Semaphore(MAX_REQUESTS);

    RowInference(ResultModels results, Inference inference, Executor blocking) {
        this.results = results;
        this.inference = inference;
        this.blocking = blocking;
    }

    private Optional<Problem> refusal(Result result) {
        return result.refusal().or(inference::closed).or(() -> {
            ModelManifest manifest = result.manifest();
            if (!(manifest.schema().input() instanceof ExampleSchema.Features)
                    || manifest.schema().learnsEmbeddings()) {
                return Optional.of(ResultModels.unusable(
                        "the model does not read a table of numbers and categories", "download it, and use predict"));
            }
            if (manifest.parameterCount() > Inference.MAX_PARAMETERS) {
                return Optional.of(ResultModels.unusable(
                        "the model is too large for a node to run", "download it, and use predict"));
            }
            return BlobRef.totalSize(manifest.preprocessing()) > MAX_PREPROCESSING_BYTES
                    ? Optional.of(tooWide())
                    : Optional.empty();
        });
    }

    private static Problem tooWide() {
        return ResultModels.unusable(
                "the model has too many columns or categories for a form", "download it, and use predict");
    }

    /** Adds the columns, or the reason why there is no form. */
    CompletionStage<GetModelAccessResponse> describe(Result result, GetModelAccessResponse.Builder access) {
        Function<Problem, GetModelAccessResponse> refused = problem ->
                access.setPredictionRefusal(ConsoleApi.sentence(problem)).build();
        Optional<Problem> refusal = refusal(result);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refused.apply(refusal.get()));
        }
        return withTable(result, table -> {
            if (table.columns().inputs().size() > MAX_COLUMNS) {
                return CompletableFuture.completedFuture(refused.apply(tooWide()));
            }
            for (TableColumns.Column column : table.columns().inputs()) {
                access.addColumnsBuilder()
                        .setName(column.name())
                        .setExample(column.example())
                        .addAllChoices(column.categories().size() > MAX_CHOICES ? List.of() : column.categories());
            }
            return CompletableFuture.completedFuture(
                    access.setTarget(table.columns().target()).build());
        });
    }

    CompletionStage<InferRowResponse> infer(Result result, InferRowRequest request) {
        refusal(result).ifPresent(problem -> {
            throw problem;
        });
        int round = result.round();
        return withTable(result, table -> {
            List<String> notes = new ArrayList<>();
            EncodedExamples row = encode(table, cells(table, request), notes);
            return inference
                    .outputs(result.manifest(), result.parameters(), row)
                    .thenApply(
                            outputs -> response(table, outputs[0], row.schema().hasTags())
                                    .setRound(round)
                                    .addAllNotes(notes)
                                    .build());
        });
    }

    private static Map<String, String> cells(Table table, InferRowRequest request) {
        List<String> known =
                table.columns().inputs().stream().map(TableColumns.Column::name).toList();
        if (known.size() > MAX_COLUMNS) {
            throw tooWide();
        }
        Map<String, String> cells = new HashMap<>();
        for (InferRowRequest.Cell cell : request.getCellsList()) {
            if (cell.getColumn().length() > MAX_CELL || cell.getValue().length() > MAX_CELL) {
                throw Problem.of(
                        Code.INVALID_ARGUMENT, "a cell has more than " + MAX_CELL + " characters", "shorten it");
            }
            if (!known.contains(cell.getColumn()) || cells.put(cell.getColumn(), cell.getValue()) != null) {
                throw Problem.of(
                        Code.INVALID_ARGUMENT,
                        "the column '" + cell.getColumn() + "' is unknown or repeated",
                        "give each column of GetModelAccess at most once");
            }
        }
        return cells;
    }

    private static EncodedExamples encode(Table table, Map<String, String> cells, List<String> notes) {
        try {
            return table.reader().encodeRow(cells, table.preprocessing(), notes::add);
        } catch (DataFileException e) {
            throw Problem.of(Code.INVALID_ARGUMENT, e.problem(), e.remedy());
        }
    }

    private static InferRowResponse.Builder response(Table table, float[] output, boolean tags) {
        var response = InferRowResponse.newBuilder();
        if (table.labels().isEmpty()) {
            Number value = table.reader().values(table.preprocessing()).apply(output[0]);
            return response.setPrediction(value.toString());
        }
        IntStream.range(0, output.length)
                .boxed()
                .sorted(Comparator.comparingDouble(index -> -output[index]))
                .limit(SHOWN_CLASSES)
                .forEachOrdered(index -> response.addClassesBuilder()
                        .setLabel(table.labels().get(index))
                        .setProbability(output[index]));
        if (tags) {
            List<String> chosen = TagSets.chosen(output, TagSets.THRESHOLD, table.labels());
            return response.setPrediction(chosen.isEmpty() ? TagSets.NONE : String.join(TagSets.SEPARATOR, chosen));
        }
        return response.setPrediction(response.getClasses(0).getLabel());
    }

    private <T> CompletionStage<T> withTable(Result result, Function<Table, CompletionStage<T>> work) {
        ModelManifest manifest = result.manifest();
        if (!requests.tryAcquire()) {
            throw Problem.of(
                    Code.FULL, "this node is busy with " + MAX_REQUESTS + " rows", "repeat the request in a second");
        }
        return results.preprocessing(manifest)
                .thenComposeAsync(files -> work.apply(table(manifest, files)), blocking)
                .whenComplete((answer, failure) -> requests.release());
    }

    private static Table table(ModelManifest manifest, Map<String, byte[]> files) {
        ModelFiles reader = ModelFiles.installed();
        try {
            // This also checks the files against the manifest.
            List<String> labels = reader.labels(manifest, files);
            return new Table(reader, files, reader.columns(files), labels);
        } catch (DataFileException e) {
            throw ResultModels.unusable(e.problem(), e.remedy());
        }
    }
}
