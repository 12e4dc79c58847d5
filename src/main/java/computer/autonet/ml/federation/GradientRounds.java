package computer.autonet.ml.federation;

import computer.autonet.ml.model.ParameterLayout;
import java.util.Locale;

/**
 * Full-batch gradient descent: in each round the members add the gradients of all their rows, and take the same Adam step (FEDL-05). The
 * result does not depend on which member has which rows.
 *
 * @param rate the first round's learning rate, which falls linearly
 * @param prior the precision of a Gaussian prior on the weights; 0 for none
 */
record GradientRounds(ClippedGradient gradient, int rounds, double rate, double prior) {
    static final int DEFAULT_ROUNDS = 60;
    static final StudyPreview.Sum PREVIEW =
            new StudyPreview.Sum("rounds", "the total of the clipped gradients of the members present");

    private static final double BETA_1 = 0.9;
    private static final double BETA_2 = 0.99;
    private static final double EPSILON = 1e-8;

    /** Trains on {@code rows} rows in all, of which this member has {@code own}. */
    RoundSums.Kept train(
            StudyPolicy policy,
            BudgetedSums sums,
            float[] initial,
            ClippedGradient.Examples own,
            double rows,
            RoundSums.HeldOut heldOut)
            throws InterruptedException {
        RoundSums totals = RoundSums.of(policy, sums, rounds, gradient.norm(), heldOut);
        float[] parameters = initial.clone();
        double[] first = new double[parameters.length];
        double[] second = new double[parameters.length];
        for (int round = 1; round <= rounds; round++) {
            double[] total = totals.sum(round, parameters, parameters.length, () -> gradient.sum(parameters, own));
            double size = rate * (rounds - round + 1) / rounds / (1 - StrictMath.pow(BETA_1, round));
            double correction = 1 - StrictMath.pow(BETA_2, round);
            for (ParameterLayout.Slot slot : gradient.network().layout().slots()) {
                for (int i = slot.offset(); i < slot.offset() + slot.size(); i++) {
                    double slope = (total[i] + (slot.penalized() ? prior * parameters[i] : 0)) / rows;
                    first[i] = BETA_1 * first[i] + (1 - BETA_1) * slope;
                    second[i] = BETA_2 * second[i] + (1 - BETA_2) * slope * slope;
                    parameters[i] -= (float) (size * first[i] / (Math.sqrt(second[i] / correction) + EPSILON));
                }
            }
        }
        return totals.finish(parameters, describe());
    }

    private String describe() {
        return String.format(
                Locale.ROOT,
                "%d Adam steps on the sum of all rows' gradients, each clipped to norm %.3g; learning rate from %.3g",
                rounds,
                gradient.norm(),
                rate);
    }
}
