package computer.autonet.ml.federation;

import computer.autonet.ml.data.column.CategoryHash;
import computer.autonet.ml.data.dataset.ParsedColumn;
import computer.autonet.ml.data.dataset.ParsedColumn.CellKind;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.port.federation.StudyOptions;
import computer.autonet.port.federation.StudySettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The ranges and categories that a study declares, by column key. Their columns need no histogram (FEDL-02). */
record PublicSchema(Map<String, StudyOptions.Range> ranges, Map<String, List<String>> categories) {
    static PublicSchema of(StudySettings study) {
        return new PublicSchema(
                byKey(study.options().ranges()), byKey(study.options().categories()));
    }

    private static <T> Map<String, T> byKey(Map<String, T> byName) {
        Map<String, T> result = new TreeMap<>();
        byName.forEach((name, value) -> StudyChecks.refuseIf(
                result.put(Cells.columnKey(name), value) != null,
                "the study declares " + Cells.quote(name) + " twice",
                "declare each column once"));
        return result;
    }

    /** Refuses a declaration that would have no effect. */
    void check(List<String> inputs, TargetEncoding target, List<String> categorical) {
        for (String key : ranges.keySet()) {
            boolean numeric = inputs.contains(key)
                    ? categorical.stream().map(Cells::columnKey).noneMatch(key::equals)
                    : target instanceof NumberTarget && target.column().equals(key);
            StudyChecks.refuseIf(
                    !numeric,
                    "the study has a range for " + Cells.quote(key) + ", which is not one of its numeric columns",
                    "correct the name, or leave it out of ranges");
        }
        categories.forEach((key, values) -> {
            StudyChecks.refuseIf(
                    !inputs.contains(key),
                    "the study has categories for " + Cells.quote(key) + ", which is not one of its inputs",
                    "correct the name, or leave it out of categories");
            StudyChecks.refuseIf(
                    values.isEmpty() || values.size() > JointSchema.MAX_CATEGORIES,
                    "the study has " + values.size() + " categories for " + Cells.quote(key),
                    "list 1 to " + JointSchema.MAX_CATEGORIES);
        });
    }

    boolean declares(String key) {
        return ranges.containsKey(key) || categories.containsKey(key);
    }

    Optional<BoundedColumn> bounded(ParsedColumn column) {
        return Optional.ofNullable(ranges.get(column.key()))
                .map(range -> new BoundedColumn(column, CellKind.NUMBER, range.low(), range.high(), 0, true));
    }

    /** In ascending order; empty if the column has no declared categories. */
    List<Integer> buckets(String key) {
        return categories.getOrDefault(key, List.of()).stream()
                .map(value -> CategoryHash.bucket(Cells.clean(value), CellType.UNTYPED, DecimalMark.POINT))
                .distinct()
                .sorted()
                .toList();
    }

    /** The inputs and then a regression's label, which is left out if its range is declared. */
    List<ParsedColumn> withLabel(List<ParsedColumn> inputs, ParsedColumn label, TargetEncoding target) {
        return target instanceof NumberTarget && !declares(label.key())
                ? Stream.concat(inputs.stream(), Stream.of(label)).toList()
                : inputs;
    }

    /** A regression's label in its range, given the histograms of {@link #withLabel}. */
    BoundedColumn label(ParsedColumn label, JointHistograms histograms) {
        return bounded(label)
                .orElseGet(() -> histograms.require(histograms.columns().size() - 1, label, "the label"));
    }
}
