package computer.autonet.ml.evaluation;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.List;
import java.util.Optional;

/** The errors of predicted numbers, in the target's unit. */
public final class RegressionMetrics extends HeldOutMetrics {
    /** The error of a prediction that is not finite, in standard deviations of the target, as in the validation loss. */
    private static final double OVERFLOW_ERROR = 1_000;

    private final ExampleSchema.Regression target;
    private final RunningMoments actuals = new RunningMoments();
    private final RunningMoments squaredErrors = new RunningMoments();
    private final RunningMoments absoluteErrors = new RunningMoments();
    private final ReservoirSample<PredictedValue> sample = new ReservoirSample<>(CalibrationBin.MAX_SAMPLE);

    RegressionMetrics(ExampleSchema.Regression target) {
        this.target = target;
    }

    @Override
    void add(EncodedExamples examples, int index, float[] prediction) {
        double actual = examples.target(index) * target.scale() + target.mean();
        double predicted = Float.isFinite(prediction[0]) ? prediction[0] : actual + OVERFLOW_ERROR * target.scale();
        double error = predicted - actual;
        actuals.add(actual);
        squaredErrors.add(error * error);
        absoluteErrors.add(Math.abs(error));
        sample.add(new PredictedValue(predicted, actual));
    }

    @Override
    public long count() {
        return actuals.count();
    }

    @Override
    public ConfidenceInterval score() {
        return ConfidenceInterval.ofRootMean(squaredErrors);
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
        return actuals.variance() > 0 ? Optional.of(1 - squaredErrors.mean() / actuals.variance()) : Optional.empty();
    }

    /** At most {@code limit} random examples. */
    public List<PredictedValue> sample(int limit) {
        return sample.items().stream().limit(limit).toList();
    }

    @Override
    public List<CalibrationBin> calibration() {
        return CalibrationBin.of(
                sample.items(), bin -> ConfidenceInterval.normal(bin.mean(), bin.variance(), bin.count()));
    }
}
