package computer.autonet.engine.work.training;

import computer.autonet.base.Identity;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.learning.TreeUpdates;
import computer.autonet.protocol.learning.UpdateFormat;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.task.HiddenTaskTerms;
import computer.autonet.protocol.task.TaskTerms;
import java.util.List;

/** Converts between a project's recipe and a {@link TrainingPlan}. */
public final class Recipes {
    private Recipes() {}

    /**
     * What is trained.
     *
     * @throws computer.autonet.port.training.TrainingException RECIPE_INVALID if no trainer here can build it
     */
    public static ModelDefinition model(Recipe recipe) {
        return ModelDefinition.of(recipe);
    }

    /** The same recipe for a trainer. */
    public static TrainingPlan toTrainer(Recipe recipe) {
        return TrainingPlan.of(recipe);
    }

    /** WORK-06: what a solver does in a task, and whoever repeats it. */
    public static TrainingPlan toTrainer(TaskTerms terms, Identity solver) {
        return TrainingSource.of(terms)
                .adapt(toTrainer(terms.recipe()))
                .withOptimization(optimization(terms))
                .withLevelWeights(
                        terms.hiddenTasks().map(HiddenTaskTerms::levelWeights).orElse(List.of()))
                .withSeed(TrainingSource.of(terms).seed(terms, solver));
    }

    static Optimization optimization(TaskTerms terms) {
        return terms.scalingOrNone().optimization();
    }

    public static UpdateFormat updateFormat(TaskTerms terms) {
        return terms.safeguardsOrNone().aggregation().appendsTrees()
                ? updateFormat(toTrainer(terms.recipe()))
                : optimization(terms);
    }

    /** New trees for a boosted model, and otherwise all parameters. */
    public static UpdateFormat updateFormat(TrainingPlan plan) {
        return BoostedFamily.shapeOf(plan.model())
                .<UpdateFormat>map(shape -> new TreeUpdates(shape, plan.steps()))
                .orElse(plan.optimization());
    }

    /** The same recipe for a project. */
    public static Recipe toProject(TrainingPlan recipe) {
        return recipe.toRecipe();
    }
}
