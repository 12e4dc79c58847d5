package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.dataset.ColumnProfile.Occurrence;
import computer.autonet.ml.data.dataset.DataSummary.ColumnUse;
import computer.autonet.ml.data.dataset.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.dataset.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.Preprocessing.TableInput;
import computer.autonet.ml.data.dataset.Preprocessing.TargetEncoding;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.port.training.ExampleSchema;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides the task and the use of each column of a table (DATA-08). */
final class SchemaInference {
    private static final int MAX_CATEGORIES = 255;

    /** Up to this many distinct values, whole numbers in a label are classes, and strings in a feature are never identifiers. */
    private static final int FEW_VALUES = 20;

    private static final Set<String> ROW_NUMBERS = Set.of("id", "index", "rowid", "row_id", "unnamed:_0");
    private static final String AS_CATEGORIES = "; if the column is not numeric, name it in --categorical or --ignore";

    private final TableFile table;
    private final ReadOptions options;
    private final Set<Integer> declaredCategorical;
    private final TableProfile profile;
    private final Optional<TargetEncoding> target;
    private final SortedMap<String, NumericColumn> numeric = new TreeMap<>();
    private final SortedMap<String, CategoricalColumn> categorical = new TreeMap<>();
    private final List<ColumnUse> uses = new ArrayList<>();

    SchemaInference(TableFile table, ReadOptions options, Consumer<String> progress) {
        this.table = table;
        this.options = options;
        declaredCategorical = options.categorical().stream().map(table::require).collect(Collectors.toSet());
        Optional<Integer> label = options.label().map(table::require);
        Optional<Integer> text = options.text().map(table::require);
        Set<Integer> ignored = options.ignored().stream().map(table::require).collect(Collectors.toSet());
        if (Stream.concat(label.stream(), text.stream()).anyMatch(ignored::contains)
                || (label.isPresent() && label.equals(text))) {
            throw new DataException(
                    Reason.OPTIONS_INVALID,
                    "one column is named in two of --label, --text and --ignore",
                    "give each column one use");
        }
        List<Integer> others = IntStream.range(0, table.columns().size())
                .boxed()
                .filter(index -> !label.equals(Optional.of(index)))
                .toList();
        Set<Integer> wanted = new HashSet<>(text.map(List::of).orElse(others));
        wanted.removeAll(ignored);
        label.ifPresent(wanted::add);
        profile = new TableProfile(table, wanted, label, options, progress);
        if (text.isEmpty() && !declaredCategorical.contains(0)) {
            profile.refuseTotalRow();
        }
        target = label.map(this::inferTarget);
        for (int index : others) {
            if (!wanted.contains(index)) {
                uses.add(
                        ignore(index, ignored.contains(index) ? "named in --ignore" : "a text model reads one column"));
            } else {
                uses.add(text.isPresent() ? useText(index) : useFeature(index));
            }
        }
    }

    TableProfile profile() {
        return profile;
    }

    DataSummary summary() {
        return new DataSummary(profile.summary(), List.copyOf(uses));
    }

    /** Empty if the options name no label. */
    Optional<TargetEncoding> target() {
        return target;
    }

    TableInput features() {
        if (numeric.isEmpty() && categorical.isEmpty()) {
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

    private TargetEncoding inferTarget(int index) {
        ColumnProfile column = profile.column(index);
        if (column.cardinality() > 1 && options.task().orElseGet(() -> inferTask(index)) == LearningTask.REGRESSION) {
            ExactMoments moments = column.moments(profile.requireNumbers(index, ""));
            uses.add(use(
                    index,
                    "label",
                    "regression, " + describe(moments)
                            + (moments.isIntegral() ? " (for classes, give --task classification)" : "")));
            return new NumberTarget(key(index), moments.mean(), moments.deviation());
        }
        if (column.cardinality() > DataLimits.MAX_CLASSES) {
            throw ClassTarget.tooManyClasses(place(index));
        }
        requireOneSpelling(index);
        var classes = ClassTarget.of(
                key(index), column.values().stream().map(each -> each.value).toList(), place(index));
        uses.add(DataSummary.classes(table.columns().get(index), classes.labels()));
        return classes;
    }

    private LearningTask inferTask(int index) {
        ColumnProfile column = profile.column(index);
        if (!column.looksNumeric() || declaredCategorical.contains(index)) {
            return LearningTask.CLASSIFICATION;
        }
        boolean whole =
                column.moments(profile.requireNumbers(index, AS_CATEGORIES)).isIntegral();
        // Text data sets commonly number their many classes.
        int maxClasses = options.text().isPresent() ? DataLimits.MAX_CLASSES : FEW_VALUES;
        boolean repeats = column.cardinality() <= Math.min(maxClasses, column.present() / 2);
        return whole && repeats ? LearningTask.CLASSIFICATION : LearningTask.REGRESSION;
    }

    private ColumnUse useText(int index) {
        if (profile.column(index).present() == 0) {
            throw DataException.malformed(place(index) + " has no values", "name another column with --text");
        }
        return use(index, "text", "tokenized for a pretrained encoder");
    }

    private ColumnUse useFeature(int index) {
        ColumnProfile column = profile.column(index);
        boolean declared = declaredCategorical.contains(index);
        if (key(index).isEmpty()) {
            return ignore(index, "no name");
        }
        if (column.cardinality() + (column.missing() > 0 ? 1L : 0L) < 2) {
            return ignore(index, column.present() == 0 ? "no values" : "the same value in every row");
        }
        if (declared) {
            return useCategorical(index);
        }
        if (ROW_NUMBERS.contains(key(index))) {
            return ignore(index, "a row identifier (rename it to use it)");
        }
        if (column.looksNumeric()) {
            ExactMoments moments = column.moments(profile.requireNumbers(index, AS_CATEGORIES));
            double scale = moments.deviation() > 0 ? moments.deviation() : 1;
            numeric.put(key(index), new NumericColumn(key(index), moments.mean(), scale, column.missing() > 0));
            return use(index, "numeric", describe(moments));
        }
        if (column.cardinality() > Math.max(FEW_VALUES, column.present() / 2)) {
            return ignore(
                    index, "too many distinct values: identifiers, dates or free text (see --text, --categorical)");
        }
        return useCategorical(index);
    }

    private ColumnUse useCategorical(int index) {
        List<Occurrence> values = profile.column(index).values();
        if (values.isEmpty()) {
            throw DataException.malformed(
                    place(index) + " has too many or too long values for categories", "leave it out with --ignore");
        }
        requireOneSpelling(index);
        List<String> kept = values.stream()
                .limit(MAX_CATEGORIES)
                .map(each -> each.value)
                .sorted()
                .toList();
        categorical.put(key(index), new CategoricalColumn(key(index), kept));
        String count = kept.size() < values.size()
                ? "the most frequent " + kept.size() + " of " + values.size()
                : "" + kept.size();
        return use(index, "categorical", count + " values: " + DataSummary.firstFew(kept));
    }

    /** Refuses words that differ only in case, width or a final full stop. Codes such as {@code Aa} and {@code aa} may differ so. */
    private void requireOneSpelling(int index) {
        if (declaredCategorical.contains(index)) {
            return;
        }
        Map<String, Occurrence> byFolded = new HashMap<>();
        for (Occurrence each : profile.column(index).values()) {
            String folded = Normalizer.normalize(each.value, Normalizer.Form.NFKC)
                    .toLowerCase(Locale.ROOT)
                    .replaceFirst("\\.$", "");
            Occurrence usual = byFolded.putIfAbsent(folded, each);
            if (usual != null && (folded.length() > 2 || folded.equals("no"))) {
                throw DataException.malformed(
                        table.locate(each.line, index) + ": " + Cells.quote(each.value) + " may be another spelling of "
                                + Cells.quote(usual.value) + " in line " + usual.line,
                        "use one spelling, or name the column in --categorical to keep both");
            }
        }
    }

    private static String describe(ExactMoments moments) {
        return String.format(Locale.ROOT, "mean %.5g, deviation %.5g", moments.mean(), moments.deviation());
    }

    private ColumnUse use(int index, String role, String detail) {
        long missing = profile.column(index).missing();
        return new ColumnUse(
                table.columns().get(index), role, detail + (missing == 0 ? "" : "; " + missing + " missing"));
    }

    private ColumnUse ignore(int index, String reason) {
        return new ColumnUse(table.columns().get(index), "ignored", reason);
    }

    private String key(int index) {
        return Cells.columnKey(table.columns().get(index));
    }

    private String place(int index) {
        return table.name() + ", column " + (index + 1) + " ("
                + Cells.quote(table.columns().get(index)) + ")";
    }
}
