package computer.autonet.ml.selection;

import computer.autonet.ml.model.trees.BountyTrees;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.support.Interruptibly;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * What a bounty's test rows achieve without any holder (FIT-12), and the highest floor that the revealed ones support (FIT-13). The
 * owner and the holders compute the same bits. Every method blocks.
 *
 * @param initial the bounty's model; only its manifest and parameters are read
 * @param working false stops the training with CANCELLED
 */
public record BountyBaseline(Trainer trainer, SavedModel initial, BooleanSupplier working) {
    private static final int FOLDS = 5;
    private static final double WEAK_SHARE = 0.1;

    /** By how many standard errors the gain from more rows may exceed the measured one. */
    private static final double STANDARD_ERRORS = 1;

    /**
     * The result of a cross-validation.
     *
     * @param startLoss the mean loss of the initial model
     * @param metric the value of the schema's metric
     * @param stages the length of training that gave the lowest loss; 0 if none lowered it
     * @param losses of each held-out row, in the order of the folds
     */
    public record Score(double startLoss, double metric, int stages, List<Double> losses) {
        public double loss() {
            return mean(losses);
        }

        /** The share of the loss that training removes, from 0 to 1. */
        public double removed() {
            return share(loss());
        }

        private double share(double loss) {
            return loss < startLoss ? 1 - Math.max(0, loss) / startLoss : 0;
        }

        /** Whether chance would decide much of the holders' pay. */
        public boolean isWeak() {
            return removed() < WEAK_SHARE;
        }
    }

    /**
     * What the revealed rows show of a floor.
     *
     * @param removed the share of the loss that they remove alone
     * @param highest the most that the owner's other rows can plausibly raise it to
     */
    public record Bound(double removed, double highest) {
        /** The floor of an honest owner, whose rows remove this share. */
        public BountyFloor floor(double alone, int rows) {
            return new BountyFloor(micros(Math.min(alone, highest)), rows);
        }

        public boolean admits(BountyFloor floor) {
            return floor.removedMicros() <= micros(highest);
        }

        private static long micros(double share) {
            return Math.min(BountyFloor.MAX_MICROS, (long) (share * Law.WHOLE));
        }
    }

    private record Fold(EncodedExamples training, EncodedExamples heldOut) {}

    /** Training proceeds in stages of one plan each, so that cross-validation can choose its length. */
    private record Learner(SavedModel start, TrainingPlan plan, int maxStages) {}

    /**
     * Measures on round 1's rows, like the holders' models, so that easy or hard rows move both figures alike.
     *
     * @param rows all test rows; the first {@code judged} are those of round 1
     */
    public Score crossValidate(EncodedExamples rows, int judged) {
        // With this many training rows, the rows of round 1 add too little to justify five trainings.
        return score(rows.count() >= FOLDS * judged ? folds(rows, judged, 1, 1) : folds(rows, judged, FOLDS, 1));
    }

    /**
     * Extends the learning curve from half of the revealed rows over all of them to the owner's number of rows. Each further doubling
     * usually gains less than the one before.
     */
    public Bound bound(EncodedExamples revealed, int ownerRows) {
        int count = revealed.count();
        Score all = score(folds(revealed, count, FOLDS, 1));
        Score half = score(folds(revealed, count, FOLDS, 2));
        List<Double> gains = IntStream.range(0, count)
                .mapToObj(row -> half.losses().get(row) - all.losses().get(row))
                .toList();
        double gain = mean(gains);
        double error = Math.sqrt(
                mean(gains.stream().map(each -> (each - gain) * (each - gain)).toList()) / count);
        double heldOut = (double) count / FOLDS;
        double doublings =
                StrictMath.log((Math.max(count, ownerRows) - heldOut) / (count - heldOut)) / StrictMath.log(2);
        return new Bound(
                all.removed(), all.share(all.loss() - doublings * (Math.max(0, gain) + STANDARD_ERRORS * error)));
    }

    /** The model of these rows after that many stages. */
    public SavedModel train(EncodedExamples rows, int stages) {
        if (stages == 0) {
            return initial;
        }
        Learner learner = learner(rows);
        float[] parameters = learner.start().parameters().toArray();
        for (int stage = 0; stage < Math.min(stages, learner.maxStages()); stage++) {
            parameters = advance(learner, stage, parameters, rows);
        }
        return new SavedModel(
                learner.start().manifest(), initial.frozen(), initial.preprocessing(), Parameters.of(parameters));
    }

    /** The family's defaults, as in an ordinary training. The holders' recipe is made for combining updates, and learns less from few rows. */
    private Learner learner(EncodedExamples rows) {
        ModelFamily family = ModelFamily.named(initial.manifest().family());
        if (family instanceof BoostedFamily) {
            SavedModel start = BountyTrees.forOwner(initial, rows);
            int steps = Math.min(BountyTrees.OWNER_STEPS, BountyTrees.freeSteps(start));
            int rate = family.defaults(start.manifest(), rows.count(), 1).learningRateMicros();
            return new Learner(
                    start,
                    new TrainingPlan(start.manifest(), 0, Math.max(1, steps), TrainingPlan.MAX_BATCH, rate),
                    steps == 0 ? 0 : BountyTrees.freeSteps(start) / steps);
        }
        ModelFamily.Hyperparameters usual = family.defaults(initial.manifest(), rows.count(), 1);
        return new Learner(
                initial,
                new TrainingPlan(initial.manifest(), 0, usual.steps(), usual.batch(), usual.learningRateMicros()),
                usual.rounds());
    }

    private float[] advance(Learner learner, int stage, float[] from, EncodedExamples rows) {
        TrainingPlan plan = learner.plan().withSeed(stage);
        return Interruptibly.join(trainer.train(plan, from, rows, (point, steps, loss) -> working.getAsBoolean()))
                .parameters();
    }

    /** Adds stages for as long as they lower the held-out loss. */
    private Score score(List<Fold> folds) {
        float[][] parameters = new float[folds.size()][];
        Arrays.fill(parameters, initial.parameters().toArray());
        List<Trainer.Measured> start = measure(initial, parameters, folds);
        double startLoss = mean(losses(start));
        var best = new Score(startLoss, metric(start), 0, losses(start));
        Learner learner = learner(folds.get(0).training());
        Arrays.fill(parameters, learner.start().parameters().toArray());
        for (int stage = 0; stage < learner.maxStages(); stage++) {
            for (int fold = 0; fold < folds.size(); fold++) {
                parameters[fold] = advance(
                        learner, stage, parameters[fold], folds.get(fold).training());
            }
            List<Trainer.Measured> parts = measure(learner.start(), parameters, folds);
            var next = new Score(startLoss, metric(parts), stage + 1, losses(parts));
            if (next.loss() >= best.loss()) {
                break;
            }
            best = next;
        }
        return best;
    }

    private List<Trainer.Measured> measure(SavedModel model, float[][] parameters, List<Fold> folds) {
        List<Trainer.Measured> parts = new ArrayList<>();
        for (int fold = 0; fold < folds.size(); fold++) {
            parts.add(Interruptibly.join(trainer.measure(
                    model.manifest(), parameters[fold], folds.get(fold).heldOut())));
        }
        return parts;
    }

    private double metric(List<Trainer.Measured> parts) {
        return initial.manifest().schema().metric().over(parts);
    }

    private static List<Double> losses(List<Trainer.Measured> parts) {
        return parts.stream()
                .flatMap(part -> Arrays.stream(part.losses()).boxed())
                .toList();
    }

    private static double mean(List<Double> values) {
        return values.stream().reduce(0.0, Double::sum) / values.size();
    }

    /** Each fold holds out a part of the first {@code judged} rows, and trains on one in {@code stride} of all others. */
    private static List<Fold> folds(EncodedExamples rows, int judged, int count, int stride) {
        return IntStream.range(0, count)
                .mapToObj(fold -> new Fold(
                        rows.select(IntStream.range(0, rows.count())
                                .filter(row -> (row >= judged || row % count != fold) && (row + fold) % stride == 0)
                                .toArray()),
                        rows.select(IntStream.range(0, judged)
                                .filter(row -> row % count == fold)
                                .toArray())))
                .toList();
    }
}
