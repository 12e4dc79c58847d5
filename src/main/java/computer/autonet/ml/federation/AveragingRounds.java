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
 */
record AveragingRounds(TrainingPlan plan, int rounds) {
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
                study.rounds().orElse(defaults.rounds()));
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
        int rate = (int) Math.max(1, (long) plan.learningRateMicros() * (rounds - round + 1) / rounds);
        return new TrainingPlan(plan.model(), round, plan.steps(), plan.batch(), rate, plan.steps());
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
                "%d rounds of federated averaging, each of %,d steps of %d rows; learning rate from %.3g",
                rounds,
                plan.steps(),
                plan.batch(),
                plan.learningRateMicros() / 1e6);
    }
}
