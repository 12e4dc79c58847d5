package computer.autonet.ml.selection;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.port.training.ExampleSchema;

/** The limits of {@code --image-size} and {@code --max-tokens}. */
public final class InputSizes {
    private InputSizes() {}

    /** Returns the options, or refuses a size that no model takes. */
    public static ReadOptions checked(ReadOptions options) {
        options.imageSize()
                .ifPresent(side -> requireRange("--image-size", side, PixelGrid.MIN_TRAINING_SIDE, PixelGrid.MAX_SIDE));
        int maxTokens = options.label().isEmpty() ? ExampleSchema.MAX_TOKENS : TextTokenizer.MAX_TOKENS;
        options.maxTokens()
                .ifPresent(tokens -> requireRange("--max-tokens", tokens, TextTokenizer.MIN_TOKENS, maxTokens));
        return options;
    }

    private static void requireRange(String flag, int value, int min, int max) {
        if (value < min || value > max) {
            throw new DataException(
                    Reason.OPTIONS_INVALID, flag + " " + value + " is out of range", "give " + min + " to " + max);
        }
    }
}
