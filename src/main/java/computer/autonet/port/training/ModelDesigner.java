package computer.autonet.port.training;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Derives a new project's model from a sample of the data that its solvers will bring. */
@FunctionalInterface
public interface ModelDesigner {
    /**
     * Which model an owner wants; with nothing given, the data decides.
     *
     * @param model a family, an ONNX file, or the name or folder of a pretrained model
     * @param loraRank 0 for no LoRA
     * @param from a model folder to continue from
     * @param trainable patterns for the tensors of an ONNX model to train; empty for all weights
     * @param loraTargets the layers of a language model that LoRA adapts; empty for the default
     */
    record Choice(
            Optional<String> model,
            int loraRank,
            Optional<Path> from,
            long seed,
            List<String> trainable,
            List<String> loraTargets) {
        public Choice(Optional<String> model, int loraRank, Optional<Path> from, long seed, List<String> trainable) {
            this(model, loraRank, from, seed, trainable, List.of());
        }

        public Choice withModel(Optional<String> other) {
            return new Choice(other, loraRank, from, seed, trainable, loraTargets);
        }
    }

    /** A table, text or image folder, the columns to read, and the size of an example. */
    record SampleData(
            Path path,
            Optional<String> label,
            Optional<String> text,
            Optional<Integer> imageSize,
            Optional<Integer> maxTokens) {}

    /**
     * The model before training, and the settings for a solver with as much data as the sample.
     *
     * @param privateBase whether it has the weights of a named model that not everybody may be able to read
     */
    record Designed(SavedModel model, ModelFamily.Hyperparameters defaults, boolean privateBase) {
        /** See {@link ModelFamily#checkBatch}. */
        public void checkBatch(int batch) {
            ModelFamily.named(model.manifest().family()).checkBatch(batch);
        }
    }

    Designed design(SampleData sample, Choice choice, Consumer<String> progress);
}
