package computer.autonet.port.training;

import computer.autonet.protocol.project.Recipe;

/** What is trained: a built-in network of determinism class cpu-1, or a manifest of class cpu-2. */
public sealed interface ModelDefinition permits ModelSpec, ModelManifest {
    /** The shape of its examples. */
    ExampleSchema schema();

    /** Whether the examples have this model's format and schema. */
    boolean accepts(Examples examples);

    /** Throws EXAMPLES_MISMATCH unless the model {@link #accepts} the examples. */
    default void requireAccepts(Examples examples) {
        if (!accepts(examples)) {
            throw new TrainingException(
                    TrainingException.Reason.EXAMPLES_MISMATCH,
                    this + " cannot read " + examples,
                    "use examples of the model's size and classes");
        }
    }

    /** An upper bound on the encoded size of a set with at most {@code count} examples. */
    long maxBytes(int count);

    /** The model that a recipe names; throws RECIPE_INVALID if the recipe is malformed or misstates its manifest. */
    static ModelDefinition of(Recipe recipe) {
        if (recipe.manifest().isEmpty()) {
            return new ModelSpec(
                    ModelSpec.Architecture.ofLabel(recipe.model()), recipe.rows(), recipe.cols(), recipe.classes());
        }
        ModelManifest manifest =
                ModelManifest.parse(recipe.manifest().get().content().toArray());
        if (!manifest.declared().equals(recipe.manifest().get())
                || !manifest.family().equals(recipe.model())) {
            throw TrainingException.recipeInvalid("the recipe misstates its model manifest", "join another project");
        }
        return manifest;
    }
}
