package computer.autonet.ml.model;

import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.Trainer;
import java.util.Arrays;
import java.util.stream.IntStream;

/** What a network's outputs mean: their loss, metric and predictions (KERNEL-06). */
public sealed interface Objective permits Objective.OnBackend, Objective.OfNumber, HostObjective {
    /** The cap on any measured loss, also after weighting. */
    double MAX_LOSS = 1e6;

    /** The objective for a schema that has labels. */
    static Objective of(ExampleSchema schema) {
        if (schema.target() instanceof ExampleSchema.Tags tags) {
            return new HostObjective.MultiLabel(tags.count());
        }
        if (schema.hasLogLink()) {
            return new HostObjective.Deviance((ExampleSchema.Regression) schema.target());
        }
        return schema.target() instanceof ExampleSchema.Classes classes
                ? new Classification(classes.count())
                : new LeastSquares((ExampleSchema.Regression) schema.target());
    }

    /** Outputs per example. */
    int outputs();

    /** The loss of each example. */
    <T> float[] losses(Ops<T> ops, T outputs, EncodedExamples examples, int[] indices);

    /** Backpropagates each example's loss times its share, and returns the losses. */
    <T> float[] backward(Ops<T> ops, T outputs, EncodedExamples examples, int[] indices, float[] shares);

    /** Scales the L2 penalty of a step whose batch has this mean loss. */
    float penaltyFactor(float loss);

    /** The cap on a measured loss, which keeps means finite whatever the parameters are. */
    double maxLoss();

    /** An example's result as an integer: the predicted class, or the bits of its output or its F1 score. */
    int outcome(float[] output, EncodedExamples examples, int index);

    /** The value of {@link ExampleSchema#metric}. */
    double metric(double[] losses, int[] outcomes, EncodedExamples examples);

    /** Computes the metric and the evidence from each example's loss and {@link #outcome}. Row weights scale the losses, and not the metric. */
    default Trainer.Measured summarize(double[] losses, int[] outcomes, EncodedExamples examples) {
        double metric = metric(losses, outcomes, examples);
        return new Trainer.Measured(
                weighted(losses, examples), this instanceof Classification ? metric : 0, evidence(outcomes), metric);
    }

    /** The probabilities of classes or tags, or the value in its original unit. */
    float[] prediction(float[] output);

    private static double[] weighted(double[] losses, EncodedExamples examples) {
        return examples.hasWeights()
                ? IntStream.range(0, losses.length)
                        .mapToDouble(i -> Math.min(MAX_LOSS, losses[i] * examples.weight(i)))
                        .toArray()
                : losses;
    }

    private static byte[] evidence(int[] outcomes) {
        byte[] bytes = new byte[outcomes.length];
        for (int i = 0; i < bytes.length; i++) {
            int folded = outcomes[i] ^ (outcomes[i] >>> 16);
            bytes[i] = (byte) (folded ^ (folded >>> 8));
        }
        return bytes;
    }

    /** An objective whose loss is one of the back end's operators. */
    sealed interface OnBackend extends Objective {
        <T> T lossTensor(Ops<T> ops, T outputs, EncodedExamples examples, int[] indices);

        @Override
        default <T> float[] losses(Ops<T> ops, T outputs, EncodedExamples examples, int[] indices) {
            return ops.values(lossTensor(ops, outputs, examples, indices));
        }

        @Override
        default <T> float[] backward(Ops<T> ops, T outputs, EncodedExamples examples, int[] indices, float[] shares) {
            T losses = lossTensor(ops, outputs, examples, indices);
            ops.backward(losses, shares);
            return ops.values(losses);
        }
    }

    /** An objective with one output, which stands for a number. */
    sealed interface OfNumber extends Objective permits LeastSquares, HostObjective.Deviance {
        @Override
        default int outputs() {
            return 1;
        }

        /** The loss estimates the variance or dispersion of the noise, to which the best ridge penalty is proportional. */
        @Override
        default float penaltyFactor(float loss) {
            return Math.min(loss, 1);
        }

        /** An error of 1,000 standard deviations, so that real outliers count in full towards the RMSE. */
        @Override
        default double maxLoss() {
            return MAX_LOSS;
        }

        @Override
        default int outcome(float[] output, EncodedExamples examples, int index) {
            return Float.floatToIntBits(output[0]);
        }
    }

    /** Cross entropy over {@code outputs} classes. */
    record Classification(int outputs) implements OnBackend {
        @Override
        public <T> T lossTensor(Ops<T> ops, T logits, EncodedExamples examples, int[] indices) {
            return ops.crossEntropy(
                    logits, Arrays.stream(indices).map(examples::label).toArray());
        }

        @Override
        public float penaltyFactor(float loss) {
            return 1;
        }

        @Override
        public double maxLoss() {
            return 64;
        }

        @Override
        public int outcome(float[] logits, EncodedExamples examples, int index) {
            return largest(logits);
        }

        private static int largest(float[] logits) {
            return IntStream.range(1, logits.length).reduce(0, (best, i) -> logits[i] > logits[best] ? i : best);
        }

        @Override
        public double metric(double[] losses, int[] outcomes, EncodedExamples examples) {
            double correct = (double) IntStream.range(0, outcomes.length)
                    .filter(i -> outcomes[i] == examples.label(i))
                    .count();
            return correct / outcomes.length;
        }

        @Override
        public float[] prediction(float[] logits) {
            double max = logits[largest(logits)];
            double[] weights = IntStream.range(0, outputs)
                    .mapToDouble(i -> StrictMath.exp(logits[i] - max))
                    .toArray();
            double sum = Arrays.stream(weights).reduce(0, Double::sum);
            float[] probabilities = new float[outputs];
            for (int i = 0; i < outputs; i++) {
                probabilities[i] = (float) (Double.isNaN(sum) ? 1.0 / outputs : weights[i] / sum);
            }
            return probabilities;
        }
    }

    /** Squared error of the standardized target. */
    record LeastSquares(ExampleSchema.Regression target) implements OnBackend, OfNumber {
        @Override
        public <T> T lossTensor(Ops<T> ops, T outputs, EncodedExamples examples, int[] indices) {
            float[] targets = new float[indices.length];
            for (int i = 0; i < targets.length; i++) {
                targets[i] = examples.target(indices[i]);
            }
            return ops.squaredError(outputs, targets);
        }

        @Override
        public double metric(double[] losses, int[] outcomes, EncodedExamples examples) {
            double meanSquare = Arrays.stream(losses).reduce(0, Double::sum) / losses.length;
            return target.scale() * Math.sqrt(meanSquare);
        }

        @Override
        public float[] prediction(float[] output) {
            return new float[] {(float) (output[0] * target.scale() + target.mean())};
        }
    }
}
