package computer.autonet.engine.work.training;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.task.TaskTerms;
import java.nio.ByteBuffer;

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
    static TrainingPlan toTrainer(TaskTerms terms, Identity solver) {
        return toTrainer(terms.recipe()).withSeed(solverSeed(terms, solver));
    }

    /** The same recipe for a project. */
    public static Recipe toProject(TrainingPlan recipe) {
        return recipe.toRecipe();
    }

    /** A solver's own order of its data. Not by the task's id, which depends on what else the project has logged, such as a stall. */
    private static long solverSeed(TaskTerms terms, Identity solver) {
        if (terms.assignment().isPresent()) {
            return terms.assignment().get().seedOf(terms.solvers().indexOf(solver));
        }
        Hash mixed = Commitment.tagged("autonet/order/1")
                .with(Hash.digest(Long.toString(terms.recipe().seed())))
                .with(terms.reference())
                .with(solver.address())
                .hash();
        return ByteBuffer.wrap(mixed.toArray()).getLong();
    }
}
