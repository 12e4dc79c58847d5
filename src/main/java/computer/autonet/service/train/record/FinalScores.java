package computer.autonet.service.train.record;

import computer.autonet.ml.evaluation.ConfidenceInterval;
import computer.autonet.ml.evaluation.HeldOutMetrics;
import computer.autonet.ml.folder.RecordVersion;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.report.ModelEvaluation;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.service.train.EvaluationJson;
import computer.autonet.service.train.Figures;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.run.EncoderMonitor;
import computer.autonet.support.Plural;
import java.util.List;
import java.util.Optional;

/**
 * The measurements of a finished model.
 *
 * @param value the final metric; empty if there is neither test data nor a committee's report
 * @param baselineLoss a language model's loss or reward before training
 * @param evaluation empty unless the model is supervised and this machine has held-out data
 * @param measuredOn {@code test} or {@code validation}
 * @param encoder the figures of a self-supervised encoder
 * @param pairs the number of held-out preference pairs; 0 for other data, or if it is unknown
 */
public record FinalScores(
        Optional<Double> value,
        Optional<Double> baselineLoss,
        Optional<ModelEvaluation> evaluation,
        String measuredOn,
        Optional<String> encoder,
        long pairs) {
    /** @param report the committee's validation of this model */
    static FinalScores measure(
            Trainer trainer,
            SavedModel model,
            ModelDelivery.LocalInputs inputs,
            Optional<RoundReport> report,
            RecordVersion version,
            TrainingListener listener) {
        listener.status("measuring the model on the %s set", inputs.heldOutName());
        var evaluator = new LocalEvaluator(trainer, model);
        Optional<ModelEvaluation> evaluation = evaluator.evaluate(inputs, version);
        Optional<Double> reported =
                report.filter(any -> inputs.test().isEmpty()).map(RoundReport::value);
        Optional<Double> value = evaluation
                .map(known -> finalScore(known.measured().unweighted(), reported))
                .or(() -> inputs.test().isEmpty() ? reported : Optional.of(evaluator.metric(inputs.test())));
        return new FinalScores(
                value,
                lossBefore(trainer, inputs, listener),
                evaluation,
                inputs.heldOutName(),
                inputs.encoder().map(monitor -> monitor.describe(model.parameters())),
                inputs.heldOut().stream()
                        .filter(set -> set.schema().hasPreferences())
                        .mapToLong(EncodedExamples::count)
                        .sum());
    }

    /**
     * The committee's figure, which scripts may look up among the rounds. The local measurement replaces it if it is false, or if its
     * rounding to millionths erases a tiny RMSE or lifts a constant prediction above the baseline.
     */
    static double finalScore(HeldOutMetrics local, Optional<Double> reported) {
        double measured = local.score().value();
        return reported.filter(value -> Math.abs(value - measured) <= 1e-4 * measured)
                .filter(value -> Double.compare(value, local.baseline()) == Double.compare(measured, local.baseline()))
                .orElse(measured);
    }

    /** A language model's loss or reward before training, on the data on which the result is measured. */
    private static Optional<Double> lossBefore(
            Trainer trainer, ModelDelivery.LocalInputs inputs, TrainingListener listener) {
        if (inputs.heldOut().isEmpty()
                || !LanguageModels.generatesText(inputs.initial().manifest())) {
            return Optional.empty();
        }
        listener.status("measuring the model before training");
        return Optional.of(new LocalEvaluator(trainer, inputs.initial()).metric(inputs.heldOut()));
    }

    /** The score, and what it was measured on. */
    public String describe(Metric metric) {
        return value.map(known -> metric.format(known) + " on the " + measuredOn + " set" + pairInterval(known))
                        .orElse("not measured")
                + baselineLoss
                        .map(before -> "; " + metric.format(before) + " before training")
                        .orElse("");
    }

    private String pairInterval(double accuracy) {
        if (pairs == 0) {
            return "";
        }
        var interval = ConfidenceInterval.ofProportion((double) Math.round(2 * accuracy * pairs) / 2, (double) pairs);
        return " (" + Plural.count(pairs, "preference pair") + "; 95% interval "
                + Metric.ACCURACY.format(interval.low()) + " to " + Metric.ACCURACY.format(interval.high()) + ")";
    }

    /** The result on the model card. */
    String headline(Metric metric) {
        Optional<HeldOutMetrics> weighted =
                evaluation.flatMap(known -> known.measured().weighted());
        return weighted.map(known -> "weighted " + metric.label() + " "
                                + metric.format(known.score().value()) + "; unweighted ")
                        .orElse("")
                + metric.label() + " " + describe(metric)
                + encoder.map(figures -> "; " + figures).orElse("");
    }

    /** The {@code metrics} of the JSON result. */
    public Figures metrics(SavedModel model, Optional<EncoderMonitor> monitor) {
        String name = model.manifest().schema().metric().label();
        Figures metrics = new Figures().with(name, value);
        evaluation.map(EvaluationJson::new).ifPresent(json -> json.addMetrics(metrics, name));
        baselineLoss.ifPresent(before -> metrics.with("baseline " + name, before));
        monitor.ifPresent(known -> known.addResult(metrics, model.parameters()));
        return metrics;
    }

    List<String> details() {
        return evaluation.map(known -> known.lines(Integer.MAX_VALUE)).orElse(List.of());
    }
}
