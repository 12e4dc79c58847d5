package computer.autonet.ml.selection;

import computer.autonet.ml.model.trees.BountyTrees;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** The model that a bounty starts from, and the training that each holder does in a round (FIT-07). */
public record BountyRecipe(SavedModel initial, TrainingPlan plan) {
    public static final int ROUNDS = 4;

    private static final int FOLDS = 5;
    private static final double WEAK_SHARE = 0.1;

    /**
     * What the owner's rows achieve without any holder, by cross-validation.
     *
     * @param startLoss the mean loss of the initial model
     * @param metric the value of the schema's metric
     */
    public record Baseline(double startLoss, double loss, double metric) {
        /** The share of the loss that training removes, from 0 to 1. */
        public double removed() {
            return loss < startLoss ? 1 - loss / startLoss : 0;
        }

        /** Whether chance would decide much of the holders' pay. */
        public boolean isWeak() {
            return removed() < WEAK_SHARE;
        }
    }

    /** Throws RECIPE_INVALID unless a bounty can pay for this model. */
    public static void requireSupported(ModelManifest manifest) {
        if (!ModelFamily.named(manifest.family()).supportsBounty(manifest)) {
            throw new TrainingException(
                    TrainingException.Reason.RECIPE_INVALID,
                    "a bounty trains trees, an MLP or a head on a frozen encoder, and not this " + manifest.family()
                            + " model",
                    "use --model auto, without --lora");
        }
    }

    /**
     * A new model starts from the best constant prediction, so that nobody is paid for undoing random outputs.
     *
     * @param pretrained whether {@code created} is an earlier result, whose predictions are kept
     * @param solvers the most in one round
     */
    public static BountyRecipe of(
            SavedModel created,
            boolean pretrained,
            EncodedExamples testRows,
            int solvers,
            int rounds,
            OptionalInt steps,
            OptionalInt rateMicros,
            long seed) {
        requireSupported(created.manifest());
        ModelFamily family = ModelFamily.named(created.manifest().family());
        if (family instanceof BoostedFamily) {
            SavedModel start = pretrained ? created : BountyTrees.start(created, testRows);
            int count = steps.orElseGet(() -> BountyTrees.steps(start, solvers * rounds));
            long capacity = TreesFamily.usedSteps(start) + (long) solvers * rounds * count;
            SavedModel sized = TreesFamily.withCapacity(start, (int) Math.min(Integer.MAX_VALUE, capacity));
            int rate = rateMicros.orElse(BountyTrees.RATE_MICROS);
            return new BountyRecipe(
                    sized, new TrainingPlan(sized.manifest(), seed, count, TrainingPlan.MAX_BATCH, rate));
        }
        SavedModel start = pretrained ? created : withConstantHead(created, testRows);
        ModelFamily.Hyperparameters usual = family.defaults(start.manifest(), testRows.count(), 1);
        return new BountyRecipe(
                start,
                new TrainingPlan(
                        start.manifest(),
                        seed,
                        steps.orElse(usual.steps()),
                        usual.batch(),
                        rateMicros.orElse(usual.learningRateMicros())));
    }

    /** In a new network of these families, every other layer that adds to the outputs is already zero. */
    private static SavedModel withConstantHead(SavedModel model, EncodedExamples rows) {
        float[] parameters = model.parameters().toArray();
        float[] scores = BountyTrees.constantScores(model.manifest(), rows);
        int end = 0;
        for (TrainableModel.TensorShape tensor : model.outline().tensors()) {
            end += tensor.size();
            if (tensor.name().equals("head.weight")) {
                Arrays.fill(parameters, end - tensor.size(), end, 0);
            } else if (tensor.name().equals("head.bias")) {
                System.arraycopy(scores, 0, parameters, end - scores.length, scores.length);
            }
        }
        return new SavedModel(model.manifest(), model.frozen(), model.preprocessing(), Parameters.of(parameters));
    }

    /** Trains on four fifths of the shuffled rows at a time, for as many rounds as lower the loss on the remaining fifths. */
    public Baseline crossValidate(EncodedExamples testRows, int threads) {
        TrainableModel model = initial.open(threads);
        float[][] parameters = new float[FOLDS][];
        Arrays.fill(parameters, initial.parameters().toArray());
        Trainer.Measured start = model.evaluate(parameters[0], testRows);
        var best = new Baseline(start.loss(), start.loss(), start.metric());
        for (int round = 0; round < ROUNDS; round++) {
            TrainingPlan whole = plan.withSeed(plan.seed() + round).withSegmentSteps(plan.steps());
            List<Trainer.Measured> parts = new ArrayList<>();
            double loss = 0;
            for (int fold = 0; fold < FOLDS; fold++) {
                parameters[fold] = model.advance(
                                whole, TrainingPoint.start(parameters[fold]), fold(testRows, fold, false))
                        .end()
                        .parameters();
                Trainer.Measured part = model.evaluate(parameters[fold], fold(testRows, fold, true));
                parts.add(part);
                loss += part.loss() * part.losses().length / testRows.count();
            }
            if (loss >= best.loss()) {
                break;
            }
            best = new Baseline(start.loss(), loss, testRows.schema().metric().over(parts));
        }
        return best;
    }

    private static EncodedExamples fold(EncodedExamples rows, int fold, boolean heldOut) {
        return rows.select(IntStream.range(0, rows.count())
                .filter(row -> (row % FOLDS == fold) == heldOut)
                .toArray());
    }
}
