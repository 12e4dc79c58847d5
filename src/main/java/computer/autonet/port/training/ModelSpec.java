package computer.autonet.port.training;

import computer.autonet.protocol.project.Recipe;
import java.util.List;
import java.util.Locale;

/**
 * The architecture, image size and class count of a greyscale classifier (TRAIN-01). It fixes the number and order of
 * the parameters.
 */
public record ModelSpec(Architecture architecture, int rows, int cols, int classes) implements ModelDefinition {
    public static final int MAX_SIDE = Recipe.MAX_SIDE;
    public static final int MAX_CLASSES = Recipe.MAX_CLASSES;
    private static final int MIN_SIDE = Recipe.MIN_SIDE;

    private static final int MLP_HIDDEN = 256;
    private static final int CNN_HIDDEN = 64;
    private static final int FILTERS_1 = 16;
    private static final int FILTERS_2 = 32;

    /** The side of a filter. */
    private static final int KERNEL = 3;

    /** Which network. */
    public enum Architecture {
        /** One hidden layer of 256 rectified units. */
        MLP,
        /** Two 3x3 convolutions, each followed by 2x2 pooling, then one hidden layer. */
        CNN;

        /** In lower case, as flags and recipes spell it. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        /**
         * The architecture with that label.
         *
         * @throws TrainingException RECIPE_INVALID if there is none
         */
        public static Architecture ofLabel(String label) {
            for (Architecture candidate : values()) {
                if (candidate.label().equals(label)) {
                    return candidate;
                }
            }
            throw TrainingException.recipeInvalid("no model is called '" + label + "'", "write mlp or cnn");
        }
    }

    /** Refuses, as RECIPE_INVALID, what no engine here can build. */
    public ModelSpec {
        if (rows < MIN_SIDE || rows > MAX_SIDE || cols < MIN_SIDE || cols > MAX_SIDE) {
            throw TrainingException.recipeInvalid(
                    "images of " + rows + "x" + cols + " pixels are out of range",
                    "give sides from " + MIN_SIDE + " to " + MAX_SIDE);
        }
        if (classes < 2 || classes > MAX_CLASSES) {
            throw TrainingException.recipeInvalid(
                    classes + " classes are out of range", "give 2 to " + MAX_CLASSES + " classes");
        }
    }

    /**
     * Parameters that follow one another: weights, and a bias for each of the first dimension.
     *
     * @param weights their shape
     */
    public record Layer(String name, List<Integer> weights) {
        public Layer {
            weights = List.copyOf(weights);
        }

        public int biases() {
            return weights.get(0);
        }

        /** How many there are. */
        public int parameters() {
            return weights.stream().reduce(1, Math::multiplyExact) + biases();
        }
    }

    /** In the order of their parameters (TRAIN-01). */
    public List<Layer> layers() {
        return switch (architecture) {
            case MLP ->
                List.of(
                        new Layer("hidden", List.of(MLP_HIDDEN, pixels())),
                        new Layer("output", List.of(classes, MLP_HIDDEN)));
            case CNN ->
                List.of(
                        new Layer("filters-1", List.of(FILTERS_1, 1, KERNEL, KERNEL)),
                        new Layer("filters-2", List.of(FILTERS_2, FILTERS_1, KERNEL, KERNEL)),
                        new Layer("hidden", List.of(CNN_HIDDEN, FILTERS_2 * (rows / 4) * (cols / 4))),
                        new Layer("output", List.of(classes, CNN_HIDDEN)));
        };
    }

    @Override
    public ExampleSchema schema() {
        return new ExampleSchema(new ExampleSchema.Pixels(1, rows, cols), new ExampleSchema.Classes(classes));
    }

    @Override
    public boolean accepts(Examples examples) {
        return examples instanceof GreyImages && examples.schema().equals(schema());
    }

    @Override
    public long maxBytes(int count) {
        return GreyImages.size(Math.min(count, GreyImages.most(rows, cols)), rows, cols);
    }

    /** The model as a built-in network; throws RECIPE_INVALID for a manifest. */
    public static ModelSpec require(ModelDefinition model) {
        if (model instanceof ModelSpec spec) {
            return spec;
        }
        throw TrainingException.recipeInvalid(
                model + " is not a built-in grey-image network", "use a cpu-1 model here");
    }

    public int pixels() {
        return rows * cols;
    }

    /** For example {@code mlp 8x8 -> 10}. */
    @Override
    public String toString() {
        return architecture.label() + " " + rows + "x" + cols + " -> " + classes;
    }
}
