package computer.autonet.ml.model.trees;

import computer.autonet.ml.model.ClassWeights;
import computer.autonet.ml.tensor.ScalarMath;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.learning.Tree;
import java.util.Arrays;

/** The squared, logistic or softmax loss of some examples, and its derivatives (TREE-05). Scores are indexed by output, then row. */
final class BoostingLoss {
    /** A rare class has almost no curvature, so its Newton step would overshoot. */
    private static final double MAX_LOGIT_STEP = 4;

    private static final float MAX_LOGIT = 50;

    private final int outputs;
    private final boolean regression;

    /** Each row's own weight times that of its class. */
    private final float[] weights;
    /** Each row's standardized number, or its class. */
    private final float[] targets;

    private final float[] gradients;
    private final float[] hessians;
    private final long[] packed;
    private final float[] largestScores;
    private final float[] softmaxSums;

    BoostingLoss(EncodedExamples examples, ClassWeights classWeights) {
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
        largestScores = new float[outputs > 1 ? targets.length : 0];
        softmaxSums = new float[largestScores.length];
    }

    /** The trees of one step. Two classes share one, whose score is the second class's log odds. */
    static int outputs(ExampleSchema schema) {
        return schema.target() instanceof ExampleSchema.Classes classes && classes.count() > 2 ? classes.count() : 1;
    }

    /** The bound on a leaf's value before the learning rate. */
    double maxStep() {
        return regression ? Tree.MAX_VALUE : MAX_LOGIT_STEP;
    }

    /** The best constant score of each output. Every class counts half a row more, so that an absent one stays finite. */
    float[] priors() {
        float[] priors = new float[outputs];
        if (!regression) {
            double[] totals = new double[Math.max(2, outputs)];
            Arrays.fill(totals, 0.5);
            for (int row = 0; row < targets.length; row++) {
                totals[(int) targets[row]] += weights[row];
            }
            for (int output = 0; output < outputs; output++) {
                priors[output] =
                        (float) StrictMath.log(outputs == 1 ? totals[1] / totals[0] : totals[output] / targets.length);
            }
        }
        return priors;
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
            for (int row = 0; row < softmaxSums.length; row++) {
                softmaxSums[row] += ScalarMath.exp(output[row] - largestScores[row]);
            }
        }
    }

    /** The derivatives by one output's scores, which must be those of {@link #beginStep}. They are valid until the next call. */
    Gradients gradients(int output, float[] scores) {
        if (regression) {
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

    private void logistic(float[] scores) {
        for (int row = 0; row < targets.length; row++) {
            float odds = ScalarMath.exp(scores[row] > MAX_LOGIT ? MAX_LOGIT : scores[row]);
            float negative = 1 / (1 + odds);
            float positive = odds * negative;
            float weight = weights[row];
            gradients[row] = weight * (positive - targets[row]);
            hessians[row] = weight * positive * negative;
        }
    }

    private void softmax(int output, float[] scores) {
        for (int row = 0; row < targets.length; row++) {
            int label = (int) targets[row];
            float probability = ScalarMath.exp(scores[row] - largestScores[row]) / softmaxSums[row];
            gradients[row] = weights[row] * (probability - (label == output ? 1 : 0));
            hessians[row] = weights[row] * probability * (1 - probability);
        }
    }
}
