package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.ColumnProfile;
import computer.autonet.ml.data.column.ColumnProfile.Occurrence;
import computer.autonet.ml.data.column.ColumnTraits;
import computer.autonet.ml.data.column.ColumnValues;
import computer.autonet.ml.data.column.NumberFit;
import computer.autonet.ml.data.column.ValueAdjustment;
import computer.autonet.ml.data.dataset.DataSummary.ColumnUse;
import computer.autonet.ml.data.dataset.advice.LabelAdvice;
import computer.autonet.ml.data.dataset.advice.RareLabels;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.port.training.Distribution;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The task and the encoding that a label column calls for (DATA-08).
 *
 * @param missing the number of rows without a label
 */
public record InferredLabel(TargetEncoding target, ColumnFormat format, ColumnUse use, long missing) {
    static InferredLabel of(
            TableFile table, TrainingColumn column, ReadOptions options, TextUse textUse, Consumer<String> progress) {
        ColumnValues values = column.values;
        boolean declared = options.task().isPresent() || column.declaredCategorical;
        var advice = new LabelAdvice(column.place(), declared ? line -> {} : progress);
        boolean recognises = !declared && options.revision().has(ReaderFeature.LABEL_RECOGNITION);
        if (column.profile.texts().count() > 0) {
            if (recognises) {
                advice.requireNoLists(values.byFrequency(), options.revision());
            } else {
                advice.aboutLists(values.byFrequency(), options.revision());
            }
        }
        if (values.cardinality() > 1) {
            LearningTask task = options.task().orElseGet(() -> task(column, options, textUse));
            if (recognises && !task.isRegression() && advice.isCount(column.key(), values.byFrequency())) {
                task = LearningTask.COUNT;
            }
            if (task.isRegression()) {
                NumberFit fit = fit(table, column, progress);
                if (task != LearningTask.REGRESSION) {
                    return withLogLink(column, fit, task);
                }
                // Asking for a regression, as a scikit-learn regressor always does, is no choice of a loss.
                new LabelAdvice(column.place(), progress).aboutNumbers(fit, isWhole(column));
                return regression(column, fit);
            }
        }
        if (values.cardinality() > DataLimits.MAX_CLASSES) {
            throw ClassTarget.tooManyClasses(column.place());
        }
        if (column.profile.traits().looksNumeric()
                && column.profile.traits().isClearlyNumeric()
                && !column.declaredCategorical
                && options.task().isEmpty()) {
            column.requireNumbers();
        }
        ColumnFormat format = column.asCategories(progress);
        var classes = ClassTarget.of(
                column.key(),
                values.byFrequency().stream().map(Occurrence::value).toList(),
                column.place(),
                values::key);
        RareLabels.check(
                column.name,
                values.byFrequency().stream()
                        .collect(Collectors.toMap(Occurrence::value, Occurrence::count, Long::sum)),
                column.profile.present(),
                options);
        advice.aboutClasses(column.key(), values.byFrequency());
        return new InferredLabel(classes, format, DataSummary.classes(column.name, classes.labels()), values.missing());
    }

    private static LearningTask task(TrainingColumn column, ReadOptions options, TextUse textUse) {
        ColumnProfile profile = column.profile;
        ColumnTraits traits = profile.traits();
        int cardinality = column.values.cardinality();
        // Measurements with many kinds of remarks are refused at the first remark, and do not become one class each.
        boolean measured = (traits.isMostlyNumbers() && cardinality > profile.present() / 2)
                || (traits.hasDurations()
                        && cardinality
                                > Math.max(
                                        TrainingColumn.FEW_VALUES,
                                        Math.min(DataLimits.MAX_CLASSES, profile.present() / 2)));
        if (column.declaredCategorical || !(column.declaredNumeric || traits.looksNumeric() || measured)) {
            return LearningTask.CLASSIFICATION;
        }
        if (!column.declaredNumeric
                && !traits.isClearlyNumeric()
                && profile.texts().values().size() > 1
                && cardinality <= profile.present() / 4) {
            return LearningTask.CLASSIFICATION;
        }
        // Text data sets commonly number their many classes. Beside other columns, the label may as well be a price or
        // a year.
        boolean numbered = options.text().isPresent() && (textUse == TextUse.ALONE || isEnumeration(column.values));
        int maxClasses = numbered ? DataLimits.MAX_CLASSES : TrainingColumn.FEW_VALUES;
        boolean repeats = cardinality <= Math.min(maxClasses, profile.present() / 2);
        return repeats && isWhole(column) && !column.declaredNumeric
                ? LearningTask.CLASSIFICATION
                : LearningTask.REGRESSION;
    }

    /** Whether the values count up from 0 or 1, with few gaps. */
    private static boolean isEnumeration(ColumnValues values) {
        return values.byFrequency().stream()
                .map(Occurrence::value)
                .allMatch(value ->
                        value.matches("\\d{1,4}(\\.0)?") && Double.parseDouble(value) <= 1.1 * values.cardinality());
    }

    private static boolean isWhole(TrainingColumn column) {
        return column.profile.numbers().isWhole(column.mark());
    }

    private static NumberFit fit(TableFile table, TrainingColumn column, Consumer<String> progress) {
        NumberFit fit = column.asNumbers(false);
        if (fit.needsRows()) {
            table.forEach("measuring", fit::add);
        }
        column.requireValues(fit);
        fit.notes().report(progress);
        return fit;
    }

    private static InferredLabel withLogLink(TrainingColumn column, NumberFit fit, LearningTask task) {
        if (fit.min() < 0) {
            throw DataException.malformed(
                    column.place() + " has the negative value " + fit.min() + ", which --task " + task
                            + " cannot predict",
                    "correct it, or use --task regression");
        }
        if (fit.mean() == 0
                || fit.adjustment().flatMap(ValueAdjustment::exactOffset).isPresent()) {
            throw DataException.malformed(
                    column.place() + " varies too little for --task " + task, "use --task regression");
        }
        Distribution amounts = fit.min() > 0 ? Distribution.GAMMA : Distribution.TWEEDIE;
        Distribution distribution = task == LearningTask.COUNT ? Distribution.POISSON : amounts;
        return new InferredLabel(
                new NumberTarget(column.key(), 0, fit.mean(), fit.adjustment().orElse(null), distribution),
                fit.format(),
                column.use("label", task + " (" + distribution + " regression), " + fit.describe(), 0),
                fit.missing());
    }

    private static InferredLabel regression(TrainingColumn column, NumberFit fit) {
        String detail =
                "regression, " + fit.describe() + (isWhole(column) ? " (for classes, give --task classification)" : "");
        return new InferredLabel(
                new NumberTarget(
                        column.key(), fit.mean(), fit.scale(), fit.adjustment().orElse(null)),
                fit.format(),
                column.use("label", detail, 0),
                fit.missing());
    }
}
