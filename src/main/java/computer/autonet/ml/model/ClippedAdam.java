package computer.autonet.ml.model;

import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;

/** Adam (Kingma and Ba, 2015) with gradient clipping and warm-up (KERNEL-05). */
final class ClippedAdam implements Optimizer {
    private static final float BETA_2 = 0.99f;
    static final float EPSILON = 1e-8f;

    /** Also keeps honest moments within the bounds that replay accepts (TRAIN-12). */
    private static final double MAX_GRADIENT_NORM = 5;

    /** The moments restart in every round, and the first steps after that move every parameter by the full rate. */
    private static final int MAX_WARM_UP_STEPS = 20;

    /** Adding and subtracting this rounds far smaller values to zero; subnormal ones are slow on some processors. */
    private static final float FLUSH = 0x1p-30f;

    /** The coefficients in which variants of Adam differ. */
    interface Variant {
        /** The decay of the first moment. */
        float beta1();

        /** The term that a step adds to the root of each second moment. */
        float epsilon(float[] secondMoments);
    }

    /** The coefficients of the paper. */
    record Standard() implements Variant {
        @Override
        public float beta1() {
            return 0.9f;
        }

        @Override
        public float epsilon(float[] secondMoments) {
            return EPSILON;
        }
    }

    private final TrainingPlan plan;
    private final Variant variant;

    ClippedAdam(TrainingPlan plan, Variant variant) {
        this.plan = plan;
        this.variant = variant;
    }

    @Override
    public TrainingPoint step(TrainingPoint point, float[] gradient) {
        int step = point.step() + 1;
        int warmUpSteps = Math.min(MAX_WARM_UP_STEPS, plan.steps() / 10 + 1);
        double rate = plan.learningRateMicros() / 1e6 * Math.min(step, warmUpSteps) / warmUpSteps;
        float beta1 = variant.beta1();
        float size = (float) (rate * Math.sqrt(1 - StrictMath.pow(BETA_2, step)) / (1 - StrictMath.pow(beta1, step)));
        clip(gradient);
        float[] first = point.first();
        float[] second = point.second();
        float[] parameters = point.parameters();
        // Three short loops, which C2 vectorizes.
        for (int i = 0; i < first.length; i++) {
            first[i] = beta1 * first[i] + (1 - beta1) * gradient[i] + FLUSH - FLUSH;
        }
        for (int i = 0; i < second.length; i++) {
            second[i] = BETA_2 * second[i] + (1 - BETA_2) * gradient[i] * gradient[i] + FLUSH * FLUSH;
        }
        float epsilon = variant.epsilon(second);
        for (int i = 0; i < parameters.length; i++) {
            parameters[i] -= size * first[i] / ((float) Math.sqrt(second[i]) + epsilon);
        }
        return new TrainingPoint(step, parameters, first, second);
    }

    private static void clip(float[] gradient) {
        double squares = 0;
        for (float value : gradient) {
            squares += (double) value * value;
        }
        float scale = (float) Math.min(1, MAX_GRADIENT_NORM / Math.sqrt(squares));
        for (int i = 0; i < gradient.length; i++) {
            gradient[i] = gradient[i] * scale + FLUSH - FLUSH;
        }
    }
}
