package computer.autonet.ml.evaluation;

import computer.autonet.port.training.Distribution;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.List;
import java.util.Optional;

/** The errors of predicted numbers, in the target's unit. */
public final class RegressionMetrics extends HeldOutMetrics {
    /** The error of a prediction that is not finite, in standard deviations of the target, as in the validation loss. */
    private static final double OVERFLOW_ERROR = 1_000;

    /** The mean deviance of a model and of the best constant, and the model's lead with its paired interval. */
    public record Deviance(Distribution distribution, double value, double baseline, ConfidenceInterval lead) {}

    private final ExampleSchema.Regression target;
    private final RunningMoments actuals = new RunningMoments();
    private final SampleMean squaredErrors = new SampleMean();
    private final RunningMoments deviances = new RunningMoments();
    /** How much lower each deviance is than that of predicting the target's scale. */
    private final SampleMean gains = new SampleMean();

    private final RunningMoments absoluteErrors = new RunningMoments();
    private final ReservoirSample<PredictedValue> sample = new ReservoirSample<>(CalibrationBin.MAX_SAMPLE);

    RegressionMetrics(ExampleSchema.Regression target) {
        this.target = target;
    }

    @Override
    void add(EncodedExamples examples, int index, float[] prediction, RowWeight weight) {
        double actual = examples.target(index) * target.scale() + target.mean();
        double predicted = Float.isFinite(prediction[0]) ? prediction[0] : actual + OVERFLOW_ERROR * target.scale();
        double error = predicted - actual;
        actuals.add(actual, weight.value());
        squaredErrors.add(error * error, weight);
        absoluteErrors.add(Math.abs(error), weight.value());
        sample.add(new PredictedValue(predicted, actual, weight.value()));
        if (target.distribution().hasLogLink()) {
            double deviance = target.distribution().deviance(actual, Math.max(Float.MIN_NORMAL, predicted));
            deviances.add(deviance, weight.value());
            gains.add(target.distribution().deviance(actual, target.scale()) - deviance, weight);
        }
    }

    /** Empty unless the target is a count or an amount. */
    public Optional<Deviance> deviance() {
        if (!target.distribution().hasLogLink()) {
            return Optional.empty();
        }
        // A constant's mean deviance exceeds that of the labels' mean by the deviance between the two.
        double lead = gains.moments().mean() - target.distribution().deviance(actuals.mean(), target.scale());
        return Optional.of(new Deviance(
                target.distribution(),
                deviances.mean(),
                Math.max(0, deviances.mean() + lead),
                ConfidenceInterval.normal(lead, gains.moments().variance(), gains.effectiveCount())));
    }

    @Override
    public long count() {
        return actuals.count();
    }

    @Override
    public ConfidenceInterval score() {
        return ConfidenceInterval.ofRootMean(squaredErrors.moments(), squaredErrors.effectiveCount());
    }

    @Override
    public double baseline() {
        return Math.sqrt(actuals.variance());
    }

    public double meanAbsoluteError() {
        return absoluteErrors.mean();
    }

    /** The coefficient of determination; empty if all targets are equal. */
    public Optional<Double> rSquared() {
        return actuals.variance() > 0
                ? Optional.of(1 - squaredErrors.moments().mean() / actuals.variance())
                : Optional.empty();
    }

    /** At most {@code limit} random examples. */
    public List<PredictedValue> sample(int limit) {
        return sample.items().stream().limit(limit).toList();
    }

    @Override
    public List<CalibrationBin> calibration() {
        return CalibrationBin.of(
                sample.items(), bin -> ConfidenceInterval.normal(bin.mean(), bin.variance(), bin.effectiveCount()));
    }
}
