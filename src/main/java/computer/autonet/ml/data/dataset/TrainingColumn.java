package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.ColumnProfile;
import computer.autonet.ml.data.column.ColumnProfile.Occurrence;
import computer.autonet.ml.data.column.ColumnTraits;
import computer.autonet.ml.data.column.ColumnValues;
import computer.autonet.ml.data.column.NumberFit;
import computer.autonet.ml.data.dataset.DataSummary.ColumnUse;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableFile;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** One column of training data, which becomes numbers or categories. Labels and features share these steps. */
public final class TrainingColumn {
    /** Up to this many distinct values, whole numbers in a label are classes, and strings in a feature are never identifiers. */
    public static final int FEW_VALUES = 20;

    final int index;
    final String name;
    final ColumnProfile profile;
    final ColumnValues values;
    final boolean declaredCategorical;
    final boolean declaredNumeric;

    private final TableFile table;
    private final FileConventions conventions;
    private final boolean label;

    TrainingColumn(TableProfile scanned, int index, FileConventions conventions, ReadOptions options) {
        this.table = scanned.table();
        this.index = index;
        this.conventions = conventions;
        name = table.columns().get(index);
        profile = scanned.column(index);
        label = isAmong(options.label().stream().toList());
        declaredCategorical = isAmong(options.categorical());
        declaredNumeric = isAmong(options.numeric());
        if (declaredCategorical && declaredNumeric) {
            throw new DataException(
                    Reason.OPTIONS_INVALID,
                    place() + " is named in --categorical and --numeric",
                    "give each column one use");
        }
        values = new ColumnValues(profile, mark(), scanned::meansMissing, label && declaredCategorical);
    }

    private boolean isAmong(List<String> names) {
        return names.stream().anyMatch(each -> table.require(each) == index);
    }

    String key() {
        return Cells.columnKey(name);
    }

    String place() {
        return place(table, index);
    }

    public static String place(TableFile table, int index) {
        return table.name() + ", column " + (index + 1) + " ("
                + Cells.quote(table.columns().get(index)) + ")";
    }

    DecimalMark mark() {
        return conventions.mark(index).orElse(DecimalMark.POINT);
    }

    ColumnUse use(String role, String detail, long missing) {
        return new ColumnUse(name, role, detail + (missing == 0 ? "" : "; " + missing + " missing"));
    }

    /** An unusual word in a label may be a class, so only the user can declare it missing. */
    NumberFit asNumbers(boolean date) {
        ColumnTraits traits = profile.traits();
        boolean words = (!label || declaredNumeric) && (date || traits.hasNumbers());
        ColumnFormat format = conventions.infer(index, date, words ? traits.storedMissingWords() : List.of());
        boolean remarks = words && traits.hasUnlistedRemarks();
        return new NumberFit(table, index, profile, remarks ? format.withRemarks() : format, label, declaredNumeric);
    }

    void requireValues(NumberFit fit) {
        if (Double.isNaN(fit.mean())) {
            throw DataException.malformed(place() + " has no numbers", "name another column");
        }
    }

    /** Refuses a stray word among numbered classes. */
    void requireNumbers() {
        for (Occurrence each : values.byFrequency()) {
            if (!CellInterpreter.isQuantity(each.value(), each.type())) {
                throw DataException.malformed(
                        table.locate(each.line(), index) + ": " + Cells.quote(each.value()) + " is not a finite number",
                        "correct it, leave the cell empty, or name the column in --categorical to make it a class");
            }
        }
    }

    /** Checks the values as categories, and reports those that are not read literally. */
    ColumnFormat asCategories(Consumer<String> progress) {
        if (!declaredCategorical) {
            requireOneSpelling();
        }
        for (Occurrence marker : values.markers()) {
            progress.accept("note: " + table.locate(marker.line(), index) + ": " + Cells.quote(marker.value())
                    + " is read as a " + (label ? "class" : "category")
                    + "; leave a cell empty if its value is missing");
        }
        List<String> merged = values.otherSpellings();
        if (!merged.isEmpty()) {
            progress.accept("note: " + place() + ": merged with an equal value: " + DataSummary.firstFew(merged));
        }
        return new ColumnFormat(
                conventions.mark(index).orElse(null), "", null, List.of(), values.missing() > 0, !merged.isEmpty());
    }

    /** Refuses words that differ only in case, width or a final full stop. Codes such as {@code Aa} and {@code aa} may differ so. */
    private void requireOneSpelling() {
        Map<String, Occurrence> byFolded = new HashMap<>();
        for (Occurrence each : values.byFrequency()) {
            String folded = Normalizer.normalize(each.value(), Normalizer.Form.NFKC)
                    .toLowerCase(Locale.ROOT)
                    .replaceFirst("\\.$", "");
            Occurrence usual = byFolded.putIfAbsent(folded, each);
            if (usual != null && !Cells.isMissing(each.value()) && (folded.length() > 2 || folded.equals("no"))) {
                throw DataException.malformed(
                        table.locate(each.line(), index) + ": " + Cells.quote(each.value())
                                + " may be another spelling of " + Cells.quote(usual.value()) + " in line "
                                + usual.line(),
                        "use one spelling, or name the column in --categorical to keep both");
            }
        }
    }
}
