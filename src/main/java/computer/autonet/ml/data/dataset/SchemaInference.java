package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.column.ColumnProfile;
import computer.autonet.ml.data.column.ColumnProfile.Occurrence;
import computer.autonet.ml.data.column.ColumnTraits;
import computer.autonet.ml.data.column.NumberFit;
import computer.autonet.ml.data.column.RunningNumbers;
import computer.autonet.ml.data.dataset.DataSummary.ColumnUse;
import computer.autonet.ml.data.dataset.advice.IdentifierCheck;
import computer.autonet.ml.data.dataset.encode.CellReaders;
import computer.autonet.ml.data.dataset.encode.FormattedCells;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.InputEncoding;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TableInput;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TextInput;
import computer.autonet.ml.data.dataset.encode.TableSource;
import computer.autonet.ml.data.dataset.encode.TagColumn;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.port.training.ExampleSchema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides the task and the use of each column of a table (DATA-08). */
public final class SchemaInference {
    public static final int MAX_CATEGORIES = 255;
    private static final String TO_USE = " (name it in --numeric to use it)";
    private static final String IDENTIFIES = "seems to identify people";

    private final TableFile table;
    private final ReadOptions options;
    private final TextUse textUse;
    private final Consumer<String> progress;
    private final Map<Integer, ColumnFormat> formats = new HashMap<>();
    private final Map<TrainingColumn, NumberFit> fits = new LinkedHashMap<>();
    private final SortedMap<String, NumericColumn> numeric = new TreeMap<>();
    private final SortedMap<String, CategoricalColumn> categorical = new TreeMap<>();
    private final SortedMap<String, List<Occurrence>> cutCategories = new TreeMap<>();
    private final SortedMap<Integer, ColumnUse> uses = new TreeMap<>();
    private Optional<InferredLabel> label = Optional.empty();
    private Predicate<TableRow> labelled = row -> true;
    private TableProfile profile;

    SchemaInference(TableFile table, ReadOptions options, TextUse textUse, Consumer<String> progress) {
        this.textUse = textUse;
        this.table = table;
        this.options = options;
        this.progress = progress;
        options.columns().forEach(table::require);
        Optional<Integer> labelIndex = options.label().map(table::require);
        Optional<Integer> text = options.text().map(table::require);
        List<Integer> inputs = chooseInputs(labelIndex, text);
        boolean tags = TagColumn.namedIn(options).isPresent();
        // Tags such as 1,2 say nothing about the file's decimal mark, so they are not profiled.
        List<Integer> wanted = tags
                ? inputs
                : Stream.concat(inputs.stream(), labelIndex.stream()).toList();
        Predicate<String> isLabel = tags ? TagColumn::isLabelled : cell -> !Cells.isMissing(cell);
        labelIndex.ifPresent(index -> labelled = row -> isLabel.test(row.cell(index)));
        profile = scan(wanted, labelIndex);
        if (profile.totals().leaveOut(progress)) {
            profile = scan(wanted, labelIndex);
        }
        if (text.isEmpty() && options.categorical().stream().noneMatch(name -> table.require(name) == 0)) {
            profile.refuseTotalRow();
        }
        if (tags) {
            label = labelIndex.map(index -> new TagColumn(table, index).infer(options, progress));
        } else {
            labelIndex.ifPresent(index -> useLabel(index, wanted));
        }
        var conventions = new FileConventions(profile, options, progress);
        for (int index : inputs) {
            var column = new TrainingColumn(profile, index, conventions, options);
            if (text.equals(Optional.of(index))) {
                useText(column);
            } else {
                useFeature(column);
            }
        }
        ignoreSequences();
        fitNumbers();
    }

    private List<Integer> chooseInputs(Optional<Integer> labelIndex, Optional<Integer> text) {
        Set<Integer> ignored = options.ignored().stream().map(table::require).collect(Collectors.toSet());
        if (Stream.concat(labelIndex.stream(), text.stream()).anyMatch(ignored::contains)
                || (text.isPresent() && text.equals(labelIndex))) {
            throw new DataException(
                    Reason.OPTIONS_INVALID,
                    "one column is named in two of --label, --text and --ignore",
                    "give each column one use");
        }
        List<Integer> inputs = new ArrayList<>();
        for (int index = 0; index < table.columns().size(); index++) {
            if (labelIndex.equals(Optional.of(index))) {
                continue;
            }
            if (ignored.contains(index)) {
                ignore(index, "named in --ignore");
            } else if (textUse == TextUse.ALONE && text.orElse(index) != index) {
                ignore(index, "a text model reads one column");
            } else {
                inputs.add(index);
            }
        }
        return inputs;
    }

    private TableProfile scan(List<Integer> wanted, Optional<Integer> labelIndex) {
        return new TableProfile(
                table, wanted, labelIndex.map(index -> new TableProfile.Labelled(index, labelled)), options, progress);
    }

    DataSummary summary() {
        return profile.rows()
                .summary(
                        table,
                        Stream.concat(label.map(InferredLabel::use).stream(), uses.values().stream())
                                .toList());
    }

    /** Empty if the options name no label. */
    Optional<TargetEncoding> target() {
        return label.map(InferredLabel::target);
    }

    /** The preprocessing of a model with this input. The options must name a label. */
    Preprocessing preprocessing(InputEncoding input) {
        SortedMap<String, ColumnFormat> conventions = new TreeMap<>();
        formats.forEach((index, format) ->
                conventions.put(Cells.columnKey(table.columns().get(index)), format));
        Optional<String> encoding = options.fileOptions()
                .encoding()
                .filter(name -> !name.contains("UTF")
                        && !options.fileOptions().guessed()
                        && !table.revision().has(ReaderFeature.STRICT_ENCODING));
        var model = new Preprocessing(input, target().orElseThrow(), conventions, encoding.orElse(null))
                .readBy(table.revision());
        if (input instanceof TextInput && model.labelAdjustment().offset() != null) {
            throw DataException.malformed(
                    table.name() + ": the labels are too large and too close together for a text model",
                    "subtract " + model.labelAdjustment().offset() + " from each");
        }
        return model;
    }

    /** The labelled rows, given the files with the result of {@link #preprocessing}. */
    TableSource source(Map<String, byte[]> files) {
        return new TableSource(table, cells(), files, options, true, progress);
    }

    private CellReaders cells() {
        return new FormattedCells(table, formats, formats, profile.truthColumns());
    }

    /** See {@link DataAnalysis#cutCategories}. */
    Map<String, List<Occurrence>> cutCategories() {
        return cutCategories;
    }

    boolean hasFeatures() {
        return !numeric.isEmpty() || !categorical.isEmpty();
    }

    TableInput features() {
        if (!hasFeatures()) {
            throw DataException.malformed(
                    table.name() + " has no numeric or categorical column to learn from among "
                            + Cells.list(table.columns()),
                    "name a column of free text with --text; data inspect shows why each column is ignored");
        }
        var input = new TableInput(List.copyOf(numeric.values()), List.copyOf(categorical.values()));
        String remedy = "leave out columns with --ignore";
        if (categorical.size() > ExampleSchema.MAX_CATEGORICAL) {
            throw DataLimits.exceeded(table.name(), ExampleSchema.MAX_CATEGORICAL, "categorical columns", remedy);
        }
        if (input.schema().categories().stream().reduce(input.schema().numeric(), Integer::sum)
                > DataLimits.MAX_FEATURES) {
            throw DataLimits.exceeded(table.name(), DataLimits.MAX_FEATURES, "inputs after one-hot encoding", remedy);
        }
        return input;
    }

    private void useLabel(int index, List<Integer> wanted) {
        var column = new TrainingColumn(profile, index, new FileConventions(profile, options, progress), options);
        var inferred = InferredLabel.of(table, column, options, textUse, progress);
        label = Optional.of(inferred);
        formats.put(index, inferred.format());
        // Other rows have a label if NA turned out to be a class, or 999999 a placeholder.
        if (inferred.missing() != column.profile.missing()) {
            Function<TableRow, String> labels = cells().labels(index, inferred.target(), new ColumnNotes(table, index));
            labelled = row -> !labels.apply(row).isEmpty();
            profile = scan(wanted, Optional.of(index));
        }
    }

    private void useText(TrainingColumn column) {
        if (column.profile.present() == 0) {
            throw DataException.malformed(column.place() + " has no values", "name another column with --text");
        }
        if (textUse == TextUse.WITH_COLUMNS && column.values.missing() > 0) {
            formats.put(column.index, ColumnFormat.OPTIONAL);
        }
        uses.put(column.index, column.use("text", "tokenized for a pretrained encoder", column.values.missing()));
    }

    private void useFeature(TrainingColumn column) {
        ColumnProfile cells = column.profile;
        ColumnTraits traits = cells.traits();
        int cardinality = column.values.cardinality();
        if (column.key().isEmpty()) {
            ignore(column.index, "no name");
        } else if (cardinality + (column.values.missing() > 0 ? 1L : 0L) < 2) {
            ignore(column.index, cells.present() == 0 ? "no values" : "the same value in every row");
        } else if (column.declaredCategorical) {
            useCategorical(column);
        } else if (column.declaredNumeric) {
            fits.put(
                    column,
                    column.asNumbers(!traits.hasNumbers() && (traits.looksLikeDates() || traits.isDatesWithRemarks())));
        } else if (traits.looksLikeDates() || traits.isDatesWithRemarks()) {
            fits.put(column, column.asNumbers(true));
        } else if (RunningNumbers.isReservedName(column.name)
                || RunningNumbers.isNamed(column.name, cells, column.mark())) {
            ignore(column.index, "a row identifier" + TO_USE);
        } else if (!traits.looksNumeric() && !traits.isNumbersWithRemarks()) {
            useWords(column);
        } else if (withholdsIdentifiers() && IdentifierCheck.isNamed(column.key())) {
            ignore(column.index, IDENTIFIES + TO_USE);
        } else {
            tryNumbers(column, () -> fits.put(column, column.asNumbers(false)));
        }
    }

    private boolean withholdsIdentifiers() {
        return table.revision().has(ReaderFeature.WITHHELD_VALUES);
    }

    /** A column that only resembles numbers, such as floors or addresses, is read as words if this step fails. */
    private void tryNumbers(TrainingColumn column, Runnable step) {
        try {
            step.run();
        } catch (DataException e) {
            ColumnTraits traits = column.profile.traits();
            if (column.declaredNumeric
                    || traits.isClearlyNumeric()
                    || traits.looksLikeDates()
                    || traits.isDatesWithRemarks()
                    || (traits.hasMeasurements() && !hasRepeatedValues(column))) {
                throw e;
            }
            progress.accept("warning: " + e.problem() + ", so the column is not read as numbers");
            fits.remove(column);
            useWords(column);
        }
    }

    private static boolean hasRepeatedValues(TrainingColumn column) {
        return column.values.cardinality() <= Math.max(TrainingColumn.FEW_VALUES, column.profile.present() / 2);
    }

    private void useWords(TrainingColumn column) {
        ColumnProfile cells = column.profile;
        if (!hasRepeatedValues(column)) {
            ignore(
                    column.index,
                    cells.traits().isMostlyNumbers() && cells.texts().count() > 0
                            ? "numbers mixed with text" + firstText(cells)
                            : "too many distinct values: identifiers or free text (see --text, --categorical)");
        } else if (withholdsIdentifiers() && IdentifierCheck.isLikely(column.key(), column.values.byFrequency())) {
            ignore(column.index, IDENTIFIES + " (name it in --categorical to use it)");
        } else {
            useCategorical(column);
        }
    }

    /** The cards of earlier revisions quote the cell, and their records bind that. */
    private String firstText(ColumnProfile cells) {
        return withholdsIdentifiers()
                ? ""
                : ", such as " + Cells.quote(cells.texts().values().get(0)) + " in line "
                        + cells.texts().firstLine();
    }

    /** If a table has nothing but sequences to learn from, they are meant as features. */
    private void ignoreSequences() {
        List<TrainingColumn> sequences = fits.keySet().stream()
                .filter(column -> !column.declaredNumeric
                        && RunningNumbers.isSequence(
                                column.name,
                                column.profile,
                                column.mark(),
                                profile.rows().total()))
                .toList();
        if (options.text().isPresent() || sequences.size() < fits.size() + categorical.size()) {
            for (TrainingColumn column : sequences) {
                fits.remove(column);
                ignore(column.index, "a running number" + TO_USE);
            }
        }
    }

    private void fitNumbers() {
        List<TrainingColumn> unfinished = fits.entrySet().stream()
                .filter(each -> each.getValue().needsRows())
                .map(Map.Entry::getKey)
                .toList();
        if (!unfinished.isEmpty()) {
            table.forEach("measuring", row -> {
                if (labelled.test(row)) {
                    for (TrainingColumn column : unfinished) {
                        NumberFit fit = fits.get(column);
                        if (fit != null) {
                            tryNumbers(column, () -> fit.add(row));
                        }
                    }
                }
            });
        }
        fits.forEach((column, fit) -> {
            column.requireValues(fit);
            fit.notes().report(progress);
            formats.put(column.index, fit.format());
            numeric.put(
                    column.key(),
                    new NumericColumn(
                            column.key(),
                            fit.mean(),
                            fit.scale(),
                            fit.missing() > 0,
                            fit.adjustment().orElse(null),
                            fit.cycles().orElse(null)));
            uses.put(column.index, column.use(fit.isDate() ? "date" : "numeric", fit.describe(), fit.missing()));
        });
    }

    private void useCategorical(TrainingColumn column) {
        List<Occurrence> values = column.values.byFrequency();
        if (values.isEmpty()) {
            throw DataException.malformed(
                    column.place() + " has too many or too long values for categories", "leave it out with --ignore");
        }
        ColumnFormat format = column.asCategories(progress);
        List<Occurrence> frequent = withoutRare(column, values);
        if (frequent.isEmpty()) {
            ignore(column.index, "no value occurs in " + table.revision().minStoredRows() + " rows");
            return;
        }
        formats.put(column.index, format);
        List<String> kept = frequent.stream()
                .limit(MAX_CATEGORIES)
                .map(Occurrence::value)
                .sorted(Comparator.comparing(column.values::key))
                .toList();
        categorical.put(column.key(), new CategoricalColumn(column.key(), kept));
        if (kept.size() < frequent.size()) {
            cutCategories.put(column.key(), frequent);
        }
        String count = kept.size() < values.size()
                ? "the most frequent " + kept.size() + " of " + values.size()
                : "" + kept.size();
        uses.put(
                column.index,
                column.use("categorical", count + " values: " + DataSummary.firstFew(kept), column.values.missing()));
    }

    /** A rare value may point to a person, so it is not stored (DATA-43). */
    private List<Occurrence> withoutRare(TrainingColumn column, List<Occurrence> values) {
        int minRows = table.revision().minStoredRows();
        List<Occurrence> frequent =
                values.stream().filter(value -> value.count() >= minRows).toList();
        if (frequent.size() < values.size()) {
            progress.accept(String.format(
                    Locale.ROOT,
                    "note: a model stores no value of fewer than %d rows, so %,d of the %,d values of %s are read as missing, in %,d of the rows",
                    minRows,
                    values.size() - frequent.size(),
                    values.size(),
                    Cells.quote(column.key()),
                    values.stream()
                            .skip(frequent.size())
                            .mapToLong(Occurrence::count)
                            .sum()));
        }
        return frequent;
    }

    private void ignore(int index, String reason) {
        uses.put(index, new ColumnUse(table.columns().get(index), "ignored", reason));
    }
}
