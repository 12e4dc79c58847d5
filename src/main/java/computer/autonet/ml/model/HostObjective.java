package computer.autonet.ml.model;

import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TagSets;
import java.util.Arrays;
import java.util.BitSet;

/** An objective whose loss and derivatives are computed from a network's outputs with {@link StrictMath}, on every back end. */
public sealed interface HostObjective extends Objective {
    /** The share of an example's loss that one of its outputs causes. */
    double loss(float value, int output, EncodedExamples examples, int index);

    /** The derivative of {@link #loss} by {@code value}. */
    double slope(float value, int output, EncodedExamples examples, int index);

    /** The loss of each example, given their outputs row by row. */
    default float[] losses(float[] values, EncodedExamples examples, int[] indices) {
        float[] losses = new float[indices.length];
        for (int i = 0; i < indices.length; i++) {
            double sum = 0;
            for (int output = 0; output < outputs(); output++) {
                sum += loss(values[i * outputs() + output], output, examples, indices[i]);
            }
            losses[i] = (float) sum;
        }
        return losses;
    }

    @Override
    default <T> float[] losses(Ops<T> ops, T outputs, EncodedExamples examples, int[] indices) {
        return losses(ops.values(outputs), examples, indices);
    }

    @Override
    default <T> float[] backward(Ops<T> ops, T outputs, EncodedExamples examples, int[] indices, float[] shares) {
        float[] values = ops.values(outputs);
        float[] losses = losses(values, examples, indices);
        float[] gradient = new float[values.length];
        for (int at = 0; at < gradient.length; at++) {
            int row = at / outputs();
            gradient[at] = (float) (shares[row] * slope(values[at], at % outputs(), examples, indices[row]));
        }
        ops.backward(outputs, gradient);
        return losses;
    }

    /** The deviance of a count or an amount, in units of the average label. The output is the prediction's logarithm. */
    record Deviance(ExampleSchema.Regression target) implements HostObjective, Objective.OfNumber {
        private double mean(float value) {
            return target.distribution().inverseLink(value);
        }

        @Override
        public double loss(float value, int output, EncodedExamples examples, int index) {
            return target.distribution().deviance(examples.target(index), mean(value));
        }

        @Override
        public double slope(float value, int output, EncodedExamples examples, int index) {
            double mean = mean(value);
            return 2 * target.distribution().errorWeight(mean) * (mean - examples.target(index));
        }

        @Override
        public double metric(double[] losses, int[] outcomes, EncodedExamples examples) {
            double sum = 0;
            for (int i = 0; i < outcomes.length; i++) {
                double error = mean(Float.intBitsToFloat(outcomes[i])) - examples.target(i);
                sum += Double.isNaN(error) ? MAX_LOSS : error * error;
            }
            return target.scale() * Math.sqrt(sum / outcomes.length);
        }

        @Override
        public float[] prediction(float[] output) {
            return new float[] {(float) target.value(output[0])};
        }
    }

    /** The sum of the binary cross entropies of {@code outputs} tags. */
    record MultiLabel(int outputs) implements HostObjective {
        private static double sigmoid(float logit) {
            return 1 / (1 + StrictMath.exp(-logit));
        }

        @Override
        public double loss(float logit, int tag, EncodedExamples examples, int index) {
            double against = examples.hasTag(index, tag) ? -logit : logit;
            return Math.max(against, 0) + StrictMath.log1p(StrictMath.exp(-Math.abs(against)));
        }

        @Override
        public double slope(float logit, int tag, EncodedExamples examples, int index) {
            return sigmoid(logit) - (examples.hasTag(index, tag) ? 1 : 0);
        }

        @Override
        public float penaltyFactor(float loss) {
            return 1;
        }

        /** An untrained model loses up to one nat on each tag. */
        @Override
        public double maxLoss() {
            return 64.0 + outputs;
        }

        @Override
        public int outcome(float[] logits, EncodedExamples examples, int index) {
            BitSet predicted = TagSets.chosen(prediction(logits), TagSets.THRESHOLD);
            return Float.floatToIntBits((float) TagSets.f1(examples.tags(index), predicted));
        }

        @Override
        public double metric(double[] losses, int[] outcomes, EncodedExamples examples) {
            return Arrays.stream(outcomes).mapToDouble(Float::intBitsToFloat).reduce(0, Double::sum) / outcomes.length;
        }

        @Override
        public float[] prediction(float[] logits) {
            float[] probabilities = new float[outputs];
            for (int tag = 0; tag < outputs; tag++) {
                probabilities[tag] = Float.isNaN(logits[tag]) ? 0.5f : (float) sigmoid(logits[tag]);
            }
            return probabilities;
        }
    }
}
