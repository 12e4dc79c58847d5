package computer.autonet.port.training;

import computer.autonet.protocol.learning.Parameters;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.function.Function;

/** The file formats that client commands need: users' inputs for a model, and weights for other programs. */
public interface ModelFiles {
    /**
     * A file or folder of inputs; {@code -} is standard input.
     *
     * @param text the text column, if it is not named as in the training data
     * @param decimalComma the decimal mark, if it is not to be inferred
     * @param dateOrder DMY, MDY or YMD
     * @param maxBytes a limit on the unpacked size below the usual one
     * @param keep the columns to copy to the result; an entry may list several, with commas
     * @param keepGoing whether a table with an unusable column gets warnings in its rows instead of a refusal
     */
    record InputFile(
            Path path,
            Optional<String> text,
            Optional<Boolean> decimalComma,
            Optional<String> dateOrder,
            Optional<String> encoding,
            Optional<String> sheet,
            Optional<Long> maxBytes,
            List<String> keep,
            boolean keepGoing) {
        public InputFile(
                Path path,
                Optional<String> text,
                Optional<Boolean> decimalComma,
                Optional<String> dateOrder,
                Optional<String> encoding,
                Optional<String> sheet,
                Optional<Long> maxBytes,
                List<String> keep) {
            this(path, text, decimalComma, dateOrder, encoding, sheet, maxBytes, keep, false);
        }

        public static InputFile of(Path path) {
            return of(path, Optional.empty());
        }

        public static InputFile of(Path path, Optional<Long> maxBytes) {
            return new InputFile(
                    path,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    maxBytes,
                    List.of());
        }

        public InputFile withEncoding(Optional<String> name) {
            return new InputFile(path, text, decimalComma, dateOrder, name, sheet, maxBytes, keep, keepGoing);
        }

        public InputFile withKeepGoing(boolean enabled) {
            return new InputFile(path, text, decimalComma, dateOrder, encoding, sheet, maxBytes, keep, enabled);
        }
    }

    /** Turns a regression model's output, or an input's encoded label, into the value to show. */
    Function<Float, Number> values(Map<String, byte[]> preprocessing);

    /** The class names of a model; empty for regression. Throws if the preprocessing files do not match the manifest. */
    List<String> labels(ModelManifest manifest, Map<String, byte[]> preprocessing);

    /** Streams inputs, encoded as the model's training data was, in batches of {@link InputBatch#capacity}. */
    default void readInputs(
            InputFile file,
            Map<String, byte[]> preprocessing,
            Consumer<String> progress,
            Consumer<InputBatch> batches) {
        readInputs(file, preprocessing, TrainingColumns.UNKNOWN, progress, batches);
    }

    /** The same, with more exact {@link InputBatch#warnings}. */
    void readInputs(
            InputFile file,
            Map<String, byte[]> preprocessing,
            TrainingColumns training,
            Consumer<String> progress,
            Consumer<InputBatch> batches);

    /** The columns of a model that reads a table. */
    TableColumns columns(Map<String, byte[]> preprocessing);

    /** Encodes one row of such a table as {@link #readInputs} would. A column without a cell has a missing value. */
    EncodedExamples encodeRow(Map<String, String> cells, Map<String, byte[]> preprocessing, Consumer<String> notes);

    /** The files of a model folder by relative path. Frozen weights are read from {@code model} on access. */
    Map<String, byte[]> folder(SavedModel model, ModelOrigin origin);

    /** Streams inputs for a built-in network: rows of numbers as they are, or images as grey values from 0 to 1. */
    void readPixels(InputFile file, ModelSpec model, Consumer<String> progress, Consumer<float[]> rows);

    /** Checks an ONNX model without running it; throws RECIPE_INVALID at the first part that is not supported. */
    GraphReport checkGraph(Path file, GraphReport.Intent intent);

    /** Writes the language model of a model folder as a Hugging Face folder, optionally with the config of its base (LLAMA-12). */
    void exportMerged(Path folder, Path out, Optional<String> base, Consumer<String> progress);

    /** The trainable tensors in the safetensors format. */
    byte[] safetensors(SavedModel model);

    /** Some or all layers of a built-in network in the safetensors format. */
    byte[] safetensors(ModelSpec model, List<ModelSpec.Layer> layers, Parameters parameters);

    /** The implementation on the class path, loaded on demand like the {@link ModelFamily model families} that it uses. */
    static ModelFiles installed() {
        // The search reads every jar.
        final class Found {
            static final ModelFiles FILES = ServiceLoader.load(ModelFiles.class, ModelFiles.class.getClassLoader())
                    .findFirst()
                    .orElseThrow();
        }
        return Found.FILES;
    }
}
