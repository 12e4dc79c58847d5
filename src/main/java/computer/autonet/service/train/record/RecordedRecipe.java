package computer.autonet.service.train.record;

import com.fasterxml.jackson.annotation.JsonFormat;
import computer.autonet.ml.folder.RecordVersion;
import computer.autonet.ml.model.ClassWeights;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.support.Plural;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The terms of a project that decide its arithmetic, with every default filled in.
 *
 * @param rounds as planned; a project may end earlier
 * @param seed of the split and the initial weights
 */
public record RecordedRecipe(
        int rounds,
        int solvers,
        @JsonFormat(shape = JsonFormat.Shape.STRING) long seed,
        int steps,
        int batch,
        int learningRateMicros,
        int segmentSteps,
        Optimization optimization,
        Aggregation aggregation) {
    public static RecordedRecipe of(ProjectTerms terms) {
        Recipe recipe = terms.recipe();
        return new RecordedRecipe(
                terms.rounds(),
                terms.solvers(),
                recipe.seed(),
                recipe.steps(),
                recipe.batch(),
                recipe.learningRateMicros(),
                recipe.segmentSteps(),
                terms.scalingOrNone().optimization(),
                terms.safeguardsOrNone().aggregation());
    }

    /** Throws RECIPE_INVALID if a number is out of range. */
    public TrainingPlan plan(ModelManifest model, RecordedRound round) {
        return new TrainingPlan(
                model,
                seed,
                steps,
                batch,
                round.learningRateMicros(),
                segmentSteps,
                optimization,
                round.levelWeights());
    }

    /** The settings for people, by name. */
    public Map<String, String> describe(ModelDefinition model, Oversight oversight, RecordVersion version) {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put(
                "training",
                String.format(
                        Locale.ROOT,
                        "%s, %s, %s, learning rate %s, seed %d",
                        Plural.count(rounds, "round"),
                        (oversight.replay() == Oversight.Replayer.NOBODY ? "up to " : "")
                                + Plural.count(solvers, "solver"),
                        aggregation.appendsTrees()
                                ? Plural.count(steps, "boosting step")
                                : Plural.count(steps, "step") + " of " + batch + " examples",
                        fromMicros(learningRateMicros),
                        seed));
        optimiser().ifPresent(text -> lines.put("optimiser", text));
        if (model instanceof ModelManifest manifest && ClassWeights.of(manifest).isBalanced()) {
            lines.put("weights", "balanced: every class counts equally in the training and validation loss");
        }
        if (model instanceof ModelManifest manifest && manifest.hasRowWeights()) {
            lines.put(
                    "rows",
                    "weighted in the training and validation loss; the "
                            + (version == RecordVersion.V1 ? "" : "rounds' ") + "scores count each row once");
        }
        if (aggregation.comparesUpdates()) {
            lines.put("aggregate", aggregation.label());
        }
        lines.putAll(oversight.describe((steps + segmentSteps - 1) / segmentSteps));
        return lines;
    }

    private Optional<String> optimiser() {
        List<String> parts = new ArrayList<>();
        if (optimization.momentumMicros() > 0) {
            parts.add("outer momentum " + fromMicros(optimization.momentumMicros()));
        }
        if (optimization.relativeEpsilonMicros() > 0) {
            parts.add("relative epsilon " + fromMicros(optimization.relativeEpsilonMicros()));
        }
        if (optimization.eightBit()) {
            parts.add("eight-bit updates");
        }
        return parts.stream().reduce((left, right) -> left + ", " + right);
    }

    private static String fromMicros(int micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString();
    }
}
