package computer.autonet.ml.evaluation;

/** A predicted number beside the true one, or a probability beside an outcome of 0 or 1. */
public record PredictedValue(double predicted, double actual, double weight) {
    public double residual() {
        return actual - predicted;
    }
}
