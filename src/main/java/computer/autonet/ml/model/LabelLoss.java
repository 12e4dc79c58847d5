package computer.autonet.ml.model;

import computer.autonet.port.training.Distribution;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.scoring.OutputLoss;
import java.util.Arrays;
import java.util.stream.IntStream;

/** The uncapped loss of an {@link Objective} in double precision, with the weights of rows and classes (FIT-01). */
public final class LabelLoss implements OutputLoss {
    /** The rule of three: n rows without an error do not show an error rate below 3 / n. */
    private static final double MIN_TOTAL_NATS = 3;

    private final EncodedExamples examples;
    private final ClassWeights classWeights;
    private final OutputLoss unweighted;

    public LabelLoss(EncodedExamples examples, ClassWeights classWeights) {
        this.examples = examples;
        this.classWeights = classWeights;
        if (examples.schema().target() instanceof ExampleSchema.Regression number) {
            unweighted = number.distribution().hasLogLink()
                    ? new Deviance(examples, number.distribution())
                    : OutputLoss.squared(IntStream.range(0, examples.count())
                            .mapToDouble(examples::target)
                            .toArray());
        } else {
            unweighted = examples.schema().hasTags() ? new Logistic(examples) : new CrossEntropy(examples);
        }
    }

    @Override
    public double of(int row, double[] outputs) {
        return weight(row) * unweighted.of(row, outputs);
    }

    @Override
    public Derivatives derivatives(int row, double[] outputs) {
        Derivatives found = unweighted.derivatives(row, outputs);
        double weight = weight(row);
        for (int output = 0; output < outputs.length; output++) {
            found.gradient()[output] *= weight;
            found.curvature()[output] *= weight;
        }
        return found;
    }

    /** If the updates separate the classes of a small set, the weights would otherwise grow without bound. */
    @Override
    public double floor() {
        return examples.schema().target() instanceof ExampleSchema.Regression ? 0 : MIN_TOTAL_NATS;
    }

    private double weight(int row) {
        return (double) classWeights.weight(examples, row) * examples.weight(row);
    }

    private static double logSumExp(double... logits) {
        double largest = Double.NEGATIVE_INFINITY;
        for (double logit : logits) {
            largest = Math.max(largest, logit);
        }
        double sum = 0;
        for (double logit : logits) {
            sum += StrictMath.exp(logit - largest);
        }
        return largest + StrictMath.log(sum);
    }

    private record CrossEntropy(EncodedExamples examples) implements OutputLoss {
        @Override
        public double of(int row, double[] logits) {
            return logSumExp(logits) - logits[examples.label(row)];
        }

        @Override
        public Derivatives derivatives(int row, double[] logits) {
            double normalizer = logSumExp(logits);
            double[] probabilities = new double[logits.length];
            Arrays.setAll(probabilities, label -> StrictMath.exp(logits[label] - normalizer));
            double[] gradient = probabilities.clone();
            gradient[examples.label(row)] -= 1;
            return new Derivatives(gradient, probabilities, true);
        }
    }

    private record Logistic(EncodedExamples examples) implements OutputLoss {
        @Override
        public double of(int row, double[] logits) {
            double sum = 0;
            for (int tag = 0; tag < logits.length; tag++) {
                sum += logSumExp(0, examples.hasTag(row, tag) ? -logits[tag] : logits[tag]);
            }
            return sum;
        }

        @Override
        public Derivatives derivatives(int row, double[] logits) {
            double[] gradient = new double[logits.length];
            double[] curvature = new double[logits.length];
            for (int tag = 0; tag < logits.length; tag++) {
                double probability = 1 / (1 + StrictMath.exp(-logits[tag]));
                gradient[tag] = probability - (examples.hasTag(row, tag) ? 1 : 0);
                curvature[tag] = probability * (1 - probability);
            }
            return new Derivatives(gradient, curvature, false);
        }
    }

    /** Its curvature is the expected one, as in Fisher scoring, and so is positive for every label. */
    private record Deviance(EncodedExamples examples, Distribution distribution) implements OutputLoss {
        @Override
        public double of(int row, double[] outputs) {
            return distribution.deviance(examples.target(row), distribution.inverseLink(outputs[0]));
        }

        @Override
        public Derivatives derivatives(int row, double[] outputs) {
            double mean = distribution.inverseLink(outputs[0]);
            double weight = 2 * distribution.errorWeight(mean);
            return new Derivatives(
                    new double[] {weight * (mean - examples.target(row))}, new double[] {weight * mean}, false);
        }
    }
}
