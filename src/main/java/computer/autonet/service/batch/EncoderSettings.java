package computer.autonet.service.batch;

import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.support.UserError;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How a pretrained encoder reads a file, and which vectors it gives.
 *
 * @param query the column with the first text of each pair
 * @param prefix for each text to embed; empty for the model's default
 * @param dimensions how many numbers of each vector to keep; empty for the model's default
 * @param normalize whether vectors are scaled to length 1
 */
public record EncoderSettings(
        Optional<String> query, Optional<String> prefix, OptionalInt dimensions, boolean normalize) {
    public static final EncoderSettings DEFAULTS =
            new EncoderSettings(Optional.empty(), Optional.empty(), OptionalInt.empty(), true);

    public EncoderSettings {
        if (dimensions.orElse(1) < 1) {
            throw new UserError("OPTIONS_INVALID", "--dimensions is " + dimensions.getAsInt(), "give 1 or more");
        }
    }

    public EncoderSettings withQuery(String column) {
        return new EncoderSettings(Optional.of(column), prefix, dimensions, normalize);
    }

    public EncoderSettings withPrefix(String text) {
        return new EncoderSettings(query, Optional.of(text), dimensions, normalize);
    }

    public EncoderSettings withDimensions(int count) {
        return new EncoderSettings(query, prefix, OptionalInt.of(count), normalize);
    }

    public EncoderSettings withNormalize(boolean unitLength) {
        return new EncoderSettings(query, prefix, dimensions, unitLength);
    }

    /** What decides the function, given whether the user asks for vectors. */
    public EncoderUse use(boolean embed) {
        return new EncoderUse(embed, normalize, prefix.isPresent());
    }

    /** The same for a file, whose batch lines can ask a model with a head for its vectors. */
    public EncoderUse use(boolean embed, ModelFiles.InputFile input) {
        return use(embed || BatchLines.askForEmbeddings(input));
    }

    /** Whether a setting is given that applies only to the vectors of texts. */
    boolean shapesVectors() {
        return prefix.isPresent() || dimensions.isPresent() || !normalize;
    }
}
