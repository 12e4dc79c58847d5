package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.ml.data.text.TokenCoverage;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.port.training.TrainingColumns;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds what a model does not read of one table of inputs: it refuses the table, or gives those rows a warning (BATCH-11). */
public final class InputCheck implements AutoCloseable {
    private static final int LISTED_COLUMNS = 5;

    private final Map<String, byte[]> files;
    private final Preprocessing model;
    private final Consumer<String> progress;
    private final Map<String, ColumnCheck> columns = new LinkedHashMap<>();
    private @Nullable TextTokenizer tokenizer;
    private boolean textWarnings;

    public InputCheck(Map<String, byte[]> files, TrainingColumns training, Consumer<String> progress) {
        this.files = files;
        this.model = Preprocessing.from(files);
        this.progress = progress;
        model.input().tablePart().ifPresent(table -> {
            table.numeric().forEach(column -> add(column.column(), !column.missingFlag(), training));
            // The first reader does not record whether a category was missing.
            table.categorical()
                    .forEach(column -> add(
                            column.column(),
                            model.conventions() != null
                                    && !model.format(column.column()).optional(),
                            training));
        });
    }

    private void add(String name, boolean complete, TrainingColumns training) {
        columns.put(
                name,
                new ColumnCheck(
                        new ColumnCheck.Learned(
                                name, complete, model.format(name).dates() != null),
                        training));
    }

    /** Reads all rows. Returns each row's warning, which is empty for most; or nothing if no row has one. */
    public Optional<Function<TableRow, String>> run(TableSource source, boolean keepGoing) {
        Optional<FeatureEncoder> features = source.featureEncoder((column, reading, deviations) ->
                Objects.requireNonNull(columns.get(column)).set(reading, deviations));
        Function<TableRow, List<String>> text =
                source.texts().map(texts -> texts.andThen(textCheck())).orElse(row -> List.of());
        source.check(true, features, row -> {
            columns.values().forEach(column -> column.count(row.line()));
            textWarnings = textWarnings || !text.apply(row).isEmpty();
        });
        List<String> unusable = findings(ColumnCheck::refusal);
        if (!keepGoing && !unusable.isEmpty()) {
            throw new DataException(
                    DataException.Reason.DATA_MISMATCH,
                    source.table().orElseThrow().name() + ": " + unusable.get(0),
                    "correct its values or their unit, or add --keep-going for answers with a warning in each such row");
        }
        warn("values lie far outside the training data", findings(ColumnCheck::distantRows), "check their units");
        warn("more values are missing than in the training data", findings(ColumnCheck::missingRows), "fill them in");
        List<ColumnCheck> warning =
                columns.values().stream().filter(ColumnCheck::hasWarnings).toList();
        if (!textWarnings && warning.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(row -> {
            List<String> found = new ArrayList<>(textWarnings ? text.apply(row) : List.of());
            features.ifPresent(encoder -> encoder.encode(row));
            warning.forEach(column -> column.warning().ifPresent(found::add));
            return String.join("; ", found);
        });
    }

    private Function<String, List<String>> textCheck() {
        Preprocessing.TextInput input = model.input().textPart().orElseThrow();
        byte[] definition = files.getOrDefault(ModelHub.TOKENIZER, new byte[0]);
        tokenizer = new TextTokenizer(definition, input.maxTokens());
        var coverage = new TokenCoverage(tokenizer);
        boolean mayBeEmpty = !columns.isEmpty() && model.format(input.column()).optional();
        return text -> {
            if (text.isBlank()) {
                return mayBeEmpty ? List.of() : List.of("the text is empty");
            }
            return coverage.losses(text, input.maxTokens());
        };
    }

    private List<String> findings(Function<ColumnCheck, Optional<String>> finding) {
        return columns.values().stream()
                .flatMap(column -> finding.apply(column).stream())
                .toList();
    }

    private void warn(String problem, List<String> places, String remedy) {
        if (!places.isEmpty()) {
            progress.accept("warning: " + problem + " in "
                    + String.join(", ", places.subList(0, Math.min(LISTED_COLUMNS, places.size())))
                    + (places.size() > LISTED_COLUMNS ? " and " + (places.size() - LISTED_COLUMNS) + " more" : "")
                    + ", so these rows have a warning in the result; " + remedy + ", or train on rows like them");
        }
    }

    @Override
    public void close() {
        if (tokenizer != null) {
            tokenizer.close();
        }
    }
}
