package computer.autonet.ml.federation;

import computer.autonet.ml.federation.PrivacyBudget.Release;
import computer.autonet.ml.federation.PrivacyBudget.Stage;
import computer.autonet.ml.report.HtmlReport.RoundLoss;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the round with the least joint held-out loss (FEDL-14). Each sum carries the change in loss since the best round, so that both
 * are measured on the same members. A person is either trained on or held out, so this does not raise the sum's sensitivity.
 */
final class BestRoundSums implements RoundSums {
    /** The change in loss, the loss and the row count. With a budget, only the first is filled in. */
    static final int VALUES = 3;

    private static final double MAX_LOSS = 100;
    /** With a budget, a row's change in loss counts as at most this. */
    private static final double MAX_CHANGE = 2;
    /** Fewer held-out rows cannot tell rounds apart. */
    private static final int MIN_ROWS = 30;
    /** The last round is kept unless it is worse by this many deviations of the noise. */
    private static final int DEVIATIONS = 2;

    /** Its losses are computed on first use, because a resumed run contributes to few of its sums. */
    private final class Candidate {
        final int round;
        final float[] parameters;
        private double[] losses = new double[0];

        Candidate(int round, float[] parameters) {
            this.round = round;
            this.parameters = parameters.clone();
        }

        double loss(int index) {
            if (losses.length == 0) {
                losses = heldOut.losses().apply(parameters);
            }
            return losses[index] < MAX_LOSS ? losses[index] : MAX_LOSS;
        }
    }

    private final BudgetedSums sums;
    private final int rounds;
    private final Release release;
    private final HeldOut heldOut;
    private final List<RoundLoss> curve = new ArrayList<>();
    private @Nullable Candidate best;

    BestRoundSums(BudgetedSums sums, int rounds, double norm, HeldOut heldOut) {
        this.sums = sums;
        this.rounds = rounds;
        this.release = new Release(Stage.TRAINING, rounds + 1, norm);
        this.heldOut = heldOut;
    }

    @Override
    public double[] sum(int round, float[] parameters, int length, Supplier<long[]> own) throws InterruptedException {
        String name = "round " + round + " of " + rounds;
        return round == 1
                ? sums.sum(release, name, length, own)
                : compare(name, new Candidate(round - 1, parameters), length, own);
    }

    @Override
    public Kept finish(float[] last, String description) throws InterruptedException {
        compare("validation", new Candidate(rounds, last), 0, () -> new long[0]);
        Candidate kept = Objects.requireNonNull(best);
        return new Kept(
                kept.parameters,
                new TrainingHistory(
                        description + "; round " + kept.round + " is kept", List.copyOf(curve), kept.round));
    }

    private double[] compare(String name, Candidate next, int length, Supplier<long[]> own)
            throws InterruptedException {
        double[] total = sums.sum(release, name, length + VALUES, () -> {
            long[] vector = Arrays.copyOf(own.get(), length + VALUES);
            addLosses(next, vector, length);
            return vector;
        });
        double rows = total[length + 2];
        if (!sums.isPrivate() && rows > 0) {
            curve.add(new RoundLoss(next.round, total[length + 1] / rows));
        }
        double margin = next.round == rounds ? DEVIATIONS * sums.deviation(release) : 0;
        if (best == null || total[length] <= margin || (!sums.isPrivate() && rows < MIN_ROWS)) {
            best = next;
        }
        return Arrays.copyOf(total, length);
    }

    private void addLosses(Candidate next, long[] vector, int offset) {
        Candidate reference = Objects.requireNonNullElse(best, next);
        for (int i = 0; i < heldOut.rows().length; i++) {
            double change = next.loss(i) - reference.loss(i);
            if (sums.isPrivate()) {
                double bounded = Math.max(-1, Math.min(1, change / MAX_CHANGE));
                vector[offset] += FixedPoint.of(sums.weight(heldOut.rows()[i]) * release.sensitivity() * bounded);
            } else {
                vector[offset] += FixedPoint.of(change);
                vector[offset + 1] += FixedPoint.of(next.loss(i));
                vector[offset + 2] += FixedPoint.ONE;
            }
        }
    }
}
