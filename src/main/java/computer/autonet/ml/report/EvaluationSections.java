package computer.autonet.ml.report;

import computer.autonet.ml.data.column.ValueAdjustment;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.evaluation.CalibrationBin;
import computer.autonet.ml.evaluation.ClassificationMetrics;
import computer.autonet.ml.evaluation.PermutationImportance.ColumnEffect;
import computer.autonet.ml.evaluation.PredictedValue;
import computer.autonet.ml.evaluation.RegressionMetrics;
import computer.autonet.ml.evaluation.TagMetrics;
import computer.autonet.ml.folder.RecordVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The sections of a supervised model's report: its errors, its calibration and its most important columns. */
record EvaluationSections(ModelEvaluation evaluation) {
    private static final int MAX_DOTS = 1_000;

    /** A dot of fewer examples would show an individual's label. */
    private static final int EXAMPLES_PER_DOT = 5;

    Markup render() {
        List<Markup> sections = new ArrayList<>();
        var recall = new RecallSections(evaluation);
        if (evaluation.metrics() instanceof ClassificationMetrics classes) {
            sections.addAll(new ClassSections(evaluation, classes).render());
            sections.add(recall.recalls());
            if (evaluation.version() != RecordVersion.V1
                    && !classes.thresholds().isEmpty()) {
                sections.add(recall.thresholds(classes.thresholds()));
            }
            sections.add(calibration(classes));
        } else if (evaluation.metrics() instanceof TagMetrics) {
            sections.add(recall.recalls());
            sections.add(calibration(
                    "Pairs of an example and a tag are grouped by probability.",
                    "predicted probability",
                    "observed frequency"));
        } else if (evaluation.metrics() instanceof RegressionMetrics numbers) {
            residuals(numbers).ifPresent(sections::add);
            sections.add(calibration(
                    "Examples are grouped by prediction." + offsetNote(), "mean prediction", "mean true value"));
        }
        if (!evaluation.importance().isEmpty()) {
            sections.add(importance(evaluation.importance()));
        }
        return Markup.join(sections);
    }

    private String offsetNote() {
        return Optional.ofNullable(((Preprocessing.NumberTarget) evaluation.target()).adjustment())
                .flatMap(ValueAdjustment::exactOffset)
                .map(offset -> " Values are relative to " + offset.toPlainString() + ".")
                .orElse("");
    }

    private Optional<Markup> residuals(RegressionMetrics numbers) {
        boolean single = evaluation.version().compareTo(RecordVersion.V3) < 0;
        List<PredictedValue> sample = numbers.sample(single ? MAX_DOTS : EXAMPLES_PER_DOT * MAX_DOTS);
        String subject = "The errors on " + (sample.size() < numbers.count() ? "a sample of " : "")
                + ReportText.examples(sample.size());
        if (single) {
            return Optional.of(residuals(sample, subject));
        }
        return sample.size() < EXAMPLES_PER_DOT
                ? Optional.empty()
                : Optional.of(residuals(
                        averaged(sample),
                        subject + ". Each dot is the mean of at least " + EXAMPLES_PER_DOT
                                + " with similar predictions"));
    }

    private static List<PredictedValue> averaged(List<PredictedValue> sample) {
        List<PredictedValue> sorted = sample.stream()
                .sorted(Comparator.comparingDouble(PredictedValue::predicted))
                .toList();
        int dots = sorted.size() / EXAMPLES_PER_DOT;
        return IntStream.range(0, dots)
                .mapToObj(dot -> sorted.subList(dot * sorted.size() / dots, (dot + 1) * sorted.size() / dots))
                .map(near -> new PredictedValue(
                        mean(near, PredictedValue::predicted), mean(near, PredictedValue::actual), 1))
                .toList();
    }

    private static double mean(List<PredictedValue> values, ToDoubleFunction<PredictedValue> part) {
        return values.stream().mapToDouble(part).reduce(0, Double::sum) / values.size();
    }

    private Markup residuals(List<PredictedValue> sample, String subject) {
        var predictions = ChartAxis.covering("prediction", sample.stream().mapToDouble(PredictedValue::predicted));
        var chart = new SvgChart(
                predictions,
                ChartAxis.covering(
                        "true value minus prediction",
                        DoubleStream.concat(
                                DoubleStream.of(0), sample.stream().mapToDouble(PredictedValue::residual))));
        sample.forEach(each -> chart.dot(each.predicted(), each.residual()));
        chart.line("ideal", predictions.min(), 0, predictions.max(), 0);
        return Markup.section(
                "Residuals",
                subject
                        + ". A curve is a pattern that the model missed; a funnel means that errors grow with the value."
                        + offsetNote(),
                chart.render());
    }

    private Markup calibration(ClassificationMetrics classes) {
        String subject = classes.isBinary()
                ? ReportText.quoted(evaluation.label(1 - classes.majority().label()))
                : "their predicted class";
        return calibration(
                "Examples are grouped by the probability of " + subject + "."
                        + (evaluation.balanced()
                                ? " Class weights raise the probabilities of rare classes on purpose."
                                : ""),
                "predicted probability",
                "observed frequency");
    }

    private Markup calibration(String grouping, String predictedTitle, String observedTitle) {
        return calibration(evaluation.metrics().calibration(), grouping, predictedTitle, observedTitle);
    }

    static Markup calibration(List<CalibrationBin> bins, String grouping, String predictedTitle, String observedTitle) {
        var axis = ChartAxis.covering(
                predictedTitle,
                bins.stream()
                        .flatMapToDouble(bin -> DoubleStream.of(
                                bin.predicted(),
                                bin.observed().low(),
                                bin.observed().high())));
        var chart = new SvgChart(axis, axis.titled(observedTitle));
        chart.line("ideal", axis.min(), axis.min(), axis.max(), axis.max());
        for (CalibrationBin bin : bins) {
            chart.line(
                    "curve faint",
                    bin.predicted(),
                    bin.observed().low(),
                    bin.predicted(),
                    bin.observed().high());
            chart.marker("point", 3.5, bin.predicted(), bin.observed().value(), ReportText.examples(bin.count()));
        }
        return Markup.section(
                "Calibration",
                grouping + " On the dashed line, predictions are right on average. Bars are 95% intervals.",
                chart.render());
    }

    private static Markup importance(List<ColumnEffect> columns) {
        double largest =
                Math.max(Double.MIN_NORMAL, columns.get(0).lossIncrease().value());
        Markup rows = Markup.each(
                columns,
                each -> Markup.of(
                        "<tr><th scope='row'>{}{}</th><td>{}</td></tr>",
                        Markup.name(each.column()),
                        Markup.bar(
                                Math.max(0, each.lossIncrease().value()) / largest,
                                each.lossIncrease().low() <= 0),
                        ReportText.decimal(each.lossIncrease().value())));
        return Markup.section(
                "Most important columns",
                "How much the loss rises when a column is shuffled between rows. Faint bars may be chance. Similar columns can hide each other.",
                Markup.table(List.of("column", "loss increase"), rows));
    }
}
