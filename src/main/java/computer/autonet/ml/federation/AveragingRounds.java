package computer.autonet.ml.federation;

import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.util.Locale;
import java.util.Optional;

/**
 * Federated averaging (McMahan et al., 2017): in each round the members train on their own rows, and add their changes weighted by their
 * row counts (FEDL-04). One row's influence has no bound, so no privacy budget covers it.
 *
 * @param plan of the first round; its learning rate falls linearly
 * @param shortRounds how many opening rounds take only a part of the steps, at the full rate; the others make up those steps
 */
record AveragingRounds(TrainingPlan plan, int rounds, int shortRounds) {
    private static final int SHORT_ROUNDS = 2;
    private static final int SHORT_DIVISOR = 4;

    static final StudyPreview.Sum PREVIEW = new StudyPreview.Sum(
            "rounds",
            "the row count and the model updates of the members present, so a member's absence shows its row count");

    /** The family's defaults for that many rows, unless the study has its own. */
    static AveragingRounds of(StudySettings study, ModelManifest manifest, double rows, int members) {
        ModelFamily.Hyperparameters defaults =
                ModelFamily.named(manifest.family()).defaults(manifest, Math.round(rows), members);
        int steps = study.steps().orElse(defaults.steps());
        return new AveragingRounds(
                new TrainingPlan(manifest, 0, steps, defaults.batch(), defaults.learningRateMicros(), steps),
                study.rounds().orElse(defaults.rounds()),
                0);
    }

    /** With a rare outcome, members overfit within one full round. Short rounds give earlier models to choose from. */
    AveragingRounds withShortStart() {
        return new AveragingRounds(plan, rounds, SHORT_ROUNDS);
    }

    /** A member's {@code own} rows are absent if the split left it none. */
    RoundSums.Kept train(
            StudyPolicy policy,
            BudgetedSums sums,
            TrainableModel model,
            float[] initial,
            Optional<EncodedExamples> own,
            RoundSums.HeldOut heldOut)
            throws InterruptedException {
        RoundSums totals = RoundSums.of(policy, sums, rounds, Double.POSITIVE_INFINITY, heldOut);
        float[] parameters = initial.clone();
        int length = 1 + parameters.length;
        for (int round = 1; round <= rounds; round++) {
            TrainingPlan current = planOf(round);
            double[] total = totals.sum(
                    round,
                    parameters,
                    length,
                    () -> own.map(rows -> weightedChange(model, current, parameters, rows))
                            .orElseGet(() -> new long[length]));
            for (int i = 0; i < parameters.length; i++) {
                parameters[i] += (float) (total[1 + i] / Math.max(1, total[0]));
            }
        }
        return totals.finish(parameters, describe());
    }

    private TrainingPlan planOf(int round) {
        int full = rounds - shortRounds;
        int rate = (int) Math.max(1, (long) plan.learningRateMicros() * Math.min(full, rounds - round + 1) / full);
        int few = plan.steps() / SHORT_DIVISOR;
        int steps = round <= shortRounds ? few : plan.steps() + shortRounds * (plan.steps() - few) / full;
        return new TrainingPlan(plan.model(), round, steps, plan.batch(), rate, steps);
    }

    private static long[] weightedChange(TrainableModel model, TrainingPlan plan, float[] base, EncodedExamples rows) {
        float[] trained =
                model.advance(plan, TrainingPoint.start(base), rows).end().parameters();
        long[] vector = new long[1 + base.length];
        vector[0] = FixedPoint.of(rows.count());
        for (int i = 0; i < base.length; i++) {
            vector[1 + i] = FixedPoint.of(rows.count() * ((double) trained[i] - base[i]));
        }
        return vector;
    }

    private String describe() {
        return String.format(
                Locale.ROOT,
                "%d rounds of federated averaging, %s %,d steps of %d rows; learning rate from %.3g",
                rounds,
                shortRounds == 0 ? "each of" : "on average of",
                plan.steps(),
                plan.batch(),
                plan.learningRateMicros() / 1e6);
    }
}
