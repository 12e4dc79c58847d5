package computer.autonet.ml.model.trees;

import computer.autonet.ml.model.ClassWeights;
import computer.autonet.ml.tensor.kernel.CpuFeatures;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.ScalarKernels;
import computer.autonet.port.training.Distribution;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.learning.Tree;
import java.util.Arrays;

/** The loss of some examples, and its derivatives (TREE-05). Scores are indexed by output, then row. */
final class BoostingLoss {
    /** A rare class has almost no curvature, so its Newton step would overshoot. */
    private static final double MAX_LOGIT_STEP = 4;

    private static final float MAX_LOGIT = 50;

    /** Under a log link, the Newton step for a label far above its prediction would overshoot. */
    private static final double MAX_LOG_STEP = 2;

    /** Fewer do not repay loading the faster kernels. */
    private static final int MIN_SIMD_ROWS = 50_000;

    private final Kernels kernels;
    private final EncodedExamples examples;
    private final Distribution distribution;
    private final boolean tags;
    private final int outputs;
    private final boolean regression;

    /** Each row's own weight times that of its class. */
    private final float[] weights;
    /** Each row's standardized number, its class, or whether it has the selected tag. */
    private final float[] targets;

    private final float[] gradients;
    private final float[] hessians;
    private final long[] packed;
    private final float[] largestScores;
    private final float[] softmaxSums;

    BoostingLoss(EncodedExamples examples, ClassWeights classWeights) {
        this.examples = examples;
        kernels = examples.count() < MIN_SIMD_ROWS ? ScalarKernels.INSTANCE : CpuFeatures.kernels();
        distribution = examples.schema().target() instanceof ExampleSchema.Regression number
                ? number.distribution()
                : Distribution.NORMAL;
        tags = examples.schema().hasTags();
        weights = new float[examples.count()];
        outputs = outputs(examples.schema());
        regression = examples.schema().target() instanceof ExampleSchema.Regression;
        targets = new float[examples.count()];
        for (int row = 0; row < targets.length; row++) {
            targets[row] = regression ? examples.target(row) : examples.label(row);
            weights[row] = classWeights.weight(examples, row) * examples.weight(row);
        }
        gradients = new float[targets.length];
        hessians = new float[targets.length];
        packed = new long[targets.length];
        largestScores = new float[outputs > 1 && !tags ? targets.length : 0];
        softmaxSums = new float[largestScores.length];
    }

    /** The trees of one step. Two classes share one, whose score is the second class's log odds. */
    static int outputs(ExampleSchema schema) {
        if (schema.target() instanceof ExampleSchema.Tags target) {
            return target.count();
        }
        return schema.target() instanceof ExampleSchema.Classes classes && classes.count() > 2 ? classes.count() : 1;
    }

    /** The bound on a leaf's value before the learning rate. */
    double maxStep() {
        if (distribution.hasLogLink()) {
            return MAX_LOG_STEP;
        }
        return regression ? Tree.MAX_VALUE : MAX_LOGIT_STEP;
    }

    /** The best constant score of each output. Every class counts half a row more, so that an absent one stays finite. */
    float[] priors() {
        float[] priors = new float[outputs];
        if (tags) {
            for (int tag = 0; tag < outputs; tag++) {
                selectTag(tag);
                double[] totals = classTotals(2);
                priors[tag] = (float) StrictMath.log(totals[1] / totals[0]);
            }
        } else if (distribution.hasLogLink()) {
            priors[0] = (float) StrictMath.log(meanTarget());
        } else if (!regression) {
            double[] totals = classTotals(Math.max(2, outputs));
            for (int output = 0; output < outputs; output++) {
                priors[output] =
                        (float) StrictMath.log(outputs == 1 ? totals[1] / totals[0] : totals[output] / targets.length);
            }
        }
        return priors;
    }

    private double[] classTotals(int classes) {
        double[] totals = new double[classes];
        Arrays.fill(totals, 0.5);
        for (int row = 0; row < targets.length; row++) {
            totals[(int) targets[row]] += weights[row];
        }
        return totals;
    }

    /** With half a row of the average label, so that it is positive. */
    private double meanTarget() {
        double sum = 0.5;
        double weight = 0.5;
        for (int row = 0; row < targets.length; row++) {
            sum += (double) weights[row] * targets[row];
            weight += weights[row];
        }
        return sum / weight;
    }

    private void selectTag(int tag) {
        for (int row = 0; row < targets.length; row++) {
            targets[row] = examples.hasTag(row, tag) ? 1 : 0;
        }
    }

    /** Fixes the softmax's denominators, so that all trees of a step fit the same probabilities. */
    void beginStep(float[][] scores) {
        Arrays.fill(largestScores, Float.NEGATIVE_INFINITY);
        Arrays.fill(softmaxSums, 0);
        for (float[] output : scores) {
            for (int row = 0; row < largestScores.length; row++) {
                largestScores[row] = Math.max(largestScores[row], output[row]);
            }
        }
        for (float[] output : scores) {
            exponentiate(output);
            for (int row = 0; row < softmaxSums.length; row++) {
                softmaxSums[row] += gradients[row];
            }
        }
    }

    /** Overwrites the gradients with the softmax's numerators. */
    private void exponentiate(float[] scores) {
        for (int row = 0; row < largestScores.length; row++) {
            gradients[row] = scores[row] - largestScores[row];
        }
        kernels.exp(gradients, 0, largestScores.length);
    }

    /** The derivatives by one output's scores, which must be those of {@link #beginStep}. They are valid until the next call. */
    Gradients gradients(int output, float[] scores) {
        if (tags) {
            selectTag(output);
            logistic(scores);
        } else if (distribution.hasLogLink()) {
            deviance(scores);
        } else if (regression) {
            squared(scores);
        } else if (outputs == 1) {
            logistic(scores);
        } else {
            softmax(output, scores);
        }
        return Gradients.quantize(gradients, hessians, packed);
    }

    private void squared(float[] scores) {
        for (int row = 0; row < targets.length; row++) {
            gradients[row] = weights[row] * (scores[row] - targets[row]);
            hessians[row] = weights[row];
        }
    }

    /** The gamma loss is flat above a small label, so it takes the mean of its observed and its expected curvature. */
    private void deviance(float[] scores) {
        for (int row = 0; row < targets.length; row++) {
            double mean = distribution.inverseLink(scores[row]);
            double weight = weights[row] * distribution.errorWeight(mean);
            gradients[row] = (float) (weight * (mean - targets[row]));
            hessians[row] =
                    (float) (weight * (distribution == Distribution.POISSON ? mean : (mean + targets[row]) / 2));
        }
    }

    private void logistic(float[] scores) {
        for (int row = 0; row < targets.length; row++) {
            gradients[row] = Math.min(scores[row], MAX_LOGIT);
        }
        kernels.exp(gradients, 0, gradients.length);
        for (int row = 0; row < targets.length; row++) {
            float odds = gradients[row];
            float negative = 1 / (1 + odds);
            float positive = odds * negative;
            float weight = weights[row];
            gradients[row] = weight * (positive - targets[row]);
            hessians[row] = weight * positive * negative;
        }
    }

    private void softmax(int output, float[] scores) {
        exponentiate(scores);
        for (int row = 0; row < targets.length; row++) {
            float probability = gradients[row] / softmaxSums[row];
            // Labels are whole numbers, so this is 1 for the output's class and otherwise 0, without a branch.
            float truth = Math.max(0, 1 - Math.abs(targets[row] - output));
            gradients[row] = weights[row] * (probability - truth);
            hessians[row] = weights[row] * probability * (1 - probability);
        }
    }
}
