package computer.autonet.port.training;

import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.project.Recipe;
import java.util.List;
import java.util.Optional;

/**
 * The hyperparameters of a training run (TRAIN-02). The same plan, base parameters and examples give bit-identical
 * results within a determinism class.
 *
 * @param model what is trained
 * @param seed decides the order of the examples, and nothing else
 * @param steps optimiser steps, 1 to {@value #MAX_STEPS}
 * @param batch examples per step, 1 to {@value #MAX_BATCH}
 * @param learningRateMicros the first step's learning rate in millionths, 1 to 1,000,000
 * @param segmentSteps how many steps lie between two points of the trace, 1 to {@value #MAX_STEPS}; changes no parameter
 * @param optimization a trainer reads only its epsilon; the rest applies between rounds
 * @param levelWeights for an {@link EnvironmentModel}: each level's reward variance in millionths, by which tasks are drawn (GRPO-06);
 *     empty to leave the choice to the model. It belongs to one round, and is not part of the recipe
 */
public record TrainingPlan(
        ModelDefinition model,
        long seed,
        int steps,
        int batch,
        int learningRateMicros,
        int segmentSteps,
        Optimization optimization,
        List<Integer> levelWeights) {
    /** What a round may at most ask of a solver. */
    public static final int MAX_STEPS = Recipe.MAX_STEPS;

    public static final int MAX_BATCH = Recipe.MAX_BATCH;

    private static final int STANDARD_SEGMENT = 32;

    /** Refuses, as RECIPE_INVALID, numbers out of range. */
    public TrainingPlan {
        levelWeights = List.copyOf(levelWeights);
        inRange("steps", steps, MAX_STEPS);
        inRange("batch", batch, MAX_BATCH);
        inRange("learning rate in millionths", learningRateMicros, Recipe.MICROS);
        inRange("steps per segment", segmentSteps, MAX_STEPS);
        if (!optimization.isValid()) {
            throw TrainingException.recipeInvalid(
                    "the outer momentum or the relative epsilon is out of range",
                    "give a momentum from 0 to 0.95 and an epsilon from 0 to 100");
        }
        if (model instanceof ModelSpec && optimization.relativeEpsilonMicros() != 0) {
            throw TrainingException.recipeInvalid(
                    "a built-in network has no relative epsilon", "create the model with train");
        }
    }

    /** A plan for plain averaging. */
    public TrainingPlan(
            ModelDefinition model, long seed, int steps, int batch, int learningRateMicros, int segmentSteps) {
        this(model, seed, steps, batch, learningRateMicros, segmentSteps, Optimization.PLAIN, List.of());
    }

    /** With a point after every {@value #STANDARD_SEGMENT} steps. */
    public TrainingPlan(ModelDefinition model, long seed, int steps, int batch, int learningRateMicros) {
        this(model, seed, steps, batch, learningRateMicros, STANDARD_SEGMENT);
    }

    private static void inRange(String what, int value, int most) {
        if (value < 1 || value > most) {
            throw TrainingException.recipeInvalid(
                    what + " " + value + " is out of range", "give a number from 1 to " + most);
        }
    }

    /** The recipe that a project uses unless it says otherwise; docs/spec/training.md has what it reaches (TRAIN-10). */
    public static TrainingPlan standard(ModelSpec model, long seed) {
        return switch (model.architecture()) {
            case MLP -> new TrainingPlan(model, seed, 100, 64, 3_000);
            case CNN -> new TrainingPlan(model, seed, 60, 32, 2_000);
        };
    }

    public TrainingPlan withSeed(long other) {
        return new TrainingPlan(
                model, other, steps, batch, learningRateMicros, segmentSteps, optimization, levelWeights);
    }

    TrainingPlan withModel(ModelDefinition other) {
        return new TrainingPlan(
                other, seed, steps, batch, learningRateMicros, segmentSteps, optimization, levelWeights);
    }

    public TrainingPlan withSteps(int other) {
        return new TrainingPlan(
                model, seed, other, batch, learningRateMicros, segmentSteps, optimization, levelWeights);
    }

    public TrainingPlan withBatch(int other) {
        return new TrainingPlan(
                model, seed, steps, other, learningRateMicros, segmentSteps, optimization, levelWeights);
    }

    public TrainingPlan withSegmentSteps(int other) {
        return new TrainingPlan(model, seed, steps, batch, learningRateMicros, other, optimization, levelWeights);
    }

    /** The relative epsilon that a trainer uses, in millionths; 0 for standard Adam (KERNEL-10). */
    public int relativeEpsilonMicros() {
        return optimization.relativeEpsilonMicros();
    }

    public TrainingPlan withOptimization(Optimization other) {
        return new TrainingPlan(model, seed, steps, batch, learningRateMicros, segmentSteps, other, levelWeights);
    }

    public TrainingPlan withLevelWeights(List<Integer> other) {
        return new TrainingPlan(model, seed, steps, batch, learningRateMicros, segmentSteps, optimization, other);
    }

    /** The step of the first trace point after {@code step}. */
    public int nextPoint(int step) {
        return Math.min(steps, (step / segmentSteps + 1) * segmentSteps);
    }

    /** The plan that a project's recipe describes; throws RECIPE_INVALID if there is none. */
    public static TrainingPlan of(Recipe recipe) {
        return new TrainingPlan(
                ModelDefinition.of(recipe),
                recipe.seed(),
                recipe.steps(),
                recipe.batch(),
                recipe.learningRateMicros(),
                recipe.segmentSteps());
    }

    /** The same plan as a project states it, without the optimization, which is a separate term. */
    public Recipe toRecipe() {
        if (model instanceof ModelManifest manifest) {
            return new Recipe(
                    manifest.family(),
                    0,
                    0,
                    0,
                    seed,
                    steps,
                    batch,
                    learningRateMicros,
                    segmentSteps,
                    Optional.of(manifest.declared()));
        }
        var spec = (ModelSpec) model;
        return new Recipe(
                spec.architecture().label(),
                spec.rows(),
                spec.cols(),
                spec.classes(),
                seed,
                steps,
                batch,
                learningRateMicros,
                segmentSteps);
    }
}
