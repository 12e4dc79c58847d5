package computer.autonet.ml.federation;

import computer.autonet.ml.federation.PrivacyBudget.Release;
import computer.autonet.ml.federation.PrivacyBudget.Stage;
import java.util.function.Function;
import java.util.function.Supplier;

/** The training sums of a network, and the choice of the round whose parameters are kept. */
interface RoundSums {
    /** Parameters, and how they came about. */
    record Kept(float[] parameters, TrainingHistory history) {}

    /** This member's held-out rows, and the loss of each for given parameters. The function is not called without rows. */
    record HeldOut(int[] rows, Function<float[], double[]> losses) {}

    /** @param norm bounds what one person adds to a round; infinite if nothing does */
    static RoundSums of(StudyPolicy policy, BudgetedSums sums, int rounds, double norm, HeldOut heldOut) {
        return policy.keepsBestRound() && rounds > 1
                ? new BestRoundSums(sums, rounds, norm, heldOut)
                : new LastRound(sums, new Release(Stage.TRAINING, rounds, norm));
    }

    /** The total of a round, counted from 1, that starts from these parameters. */
    double[] sum(int round, float[] parameters, int length, Supplier<long[]> own) throws InterruptedException;

    Kept finish(float[] last, String description) throws InterruptedException;

    /** Keeps the last round without measuring any. */
    record LastRound(BudgetedSums sums, Release release) implements RoundSums {
        @Override
        public double[] sum(int round, float[] parameters, int length, Supplier<long[]> own)
                throws InterruptedException {
            return sums.sum(release, "round " + round + " of " + release.count(), length, own);
        }

        @Override
        public Kept finish(float[] last, String description) {
            return new Kept(last, TrainingHistory.of(description));
        }
    }
}
