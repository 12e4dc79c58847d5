package computer.autonet.ml.selection;

import computer.autonet.ml.model.trees.BountyTrees;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.learning.Parameters;
import java.util.Arrays;
import java.util.OptionalInt;

/** The model that a bounty starts from, and the training that each holder does in a round (FIT-07). */
public record BountyRecipe(SavedModel initial, TrainingPlan plan) {
    public static final int ROUNDS = 4;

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
}
