package computer.autonet.ml.federation;

import computer.autonet.ml.model.trees.JointBooster;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.ml.report.HtmlReport.RoundLoss;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.support.ProgressMeter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Runs the sums of boosting until the held-out loss stops falling (FEDT-05). Each sum also judges the round before it. */
final class TreeRounds {
    /** The held-out rows, their current loss, and their loss at the best round. */
    static final int LOSS_VALUES = 3;

    private static final int PATIENCE = 20;

    private final JointBooster booster;
    private final Optional<EncodedExamples> heldOut;
    private final TrainableModel model;

    TreeRounds(JointBooster booster, Optional<EncodedExamples> heldOut) {
        this.booster = booster;
        this.heldOut = heldOut;
        model = new TreesFamily().open(booster.manifest(), Map.of(), 1);
    }

    TrainingHistory run(BudgetedSums sums, int rounds) throws InterruptedException {
        List<RoundLoss> curve = new ArrayList<>();
        int best = 0;
        long ownBest = ownLoss(0);
        int round = 0;
        try (var meter = ProgressMeter.start("boosting", rounds, "rounds")) {
            for (; round < rounds && round - best <= PATIENCE; round++) {
                long[] losses = {heldOut.map(EncodedExamples::count).orElse(0), ownLoss(round), ownBest};
                long[] total = exchange(sums, "round " + (round + 1) + " of at most " + rounds, losses);
                if (total[0] > 0) {
                    curve.add(new RoundLoss(round, FixedPoint.toReal(total[1]) / total[0]));
                }
                // Both losses come from the same members, even if some members are absent.
                if (total[1] <= total[2]) {
                    best = round;
                    ownBest = losses[1];
                }
                meter.advance(1);
            }
        }
        // No sum judges the last round, so it is kept if the loss was still falling.
        int kept = best == rounds - 1 ? rounds : best;
        return new TrainingHistory(
                String.format(
                        Locale.ROOT,
                        "%d rounds of gradient boosting on summed histograms; round %d is kept",
                        round,
                        kept),
                curve,
                kept);
    }

    /** Advances the booster by one sum, and returns the total of the members' {@code losses}. */
    private long[] exchange(BudgetedSums sums, String name, long[] losses) throws InterruptedException {
        int length = booster.length();
        long[] total = sums.exact(name, length + LOSS_VALUES, false, () -> {
            long[] own = Arrays.copyOf(booster.contribution(), length + LOSS_VALUES);
            System.arraycopy(losses, 0, own, length, LOSS_VALUES);
            return own;
        });
        booster.advance(Arrays.copyOf(total, length));
        return Arrays.copyOfRange(total, length, total.length);
    }

    private long ownLoss(int round) {
        double loss = heldOut.map(rows -> Arrays.stream(
                                model.evaluate(booster.parameters(round), rows).losses())
                        .sum())
                .orElse(0.0);
        return FixedPoint.of(Math.min(loss, FixedPoint.MAX));
    }
}
