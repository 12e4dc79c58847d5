package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.data.text.TextTokenizer;
import java.util.Optional;

/**
 * The input size that a user's own model dictates.
 *
 * @param shape of one example; 0 stands for any length
 */
record FixedInputShape(int[] shape, ReadOptions options) {
    /** The encoding that yields this shape. If there is none, {@code inferred} stays, and the model refuses it. */
    Preprocessing.InputEncoding fit(Preprocessing.InputEncoding inferred) {
        if (inferred instanceof Preprocessing.TextInput text && shape.length == 1) {
            return new Preprocessing.TextInput(
                    text.column(),
                    text.vocabulary(),
                    length(
                            0,
                            text.maxTokens(),
                            options.maxTokens(),
                            "--max-tokens",
                            TextTokenizer.MIN_TOKENS,
                            TextTokenizer.MAX_TOKENS));
        }
        if (inferred instanceof Preprocessing.ImageInput image
                && shape.length == 3
                && (shape[0] == 1 || shape[0] == 3)) {
            return new Preprocessing.ImageInput(
                    new PixelGrid(
                            shape[0],
                            side(1, image.size().height()),
                            side(2, image.size().width())),
                    image.range());
        }
        return inferred;
    }

    private int side(int axis, int inferred) {
        return length(axis, inferred, options.imageSize(), "--image-size", 1, PixelGrid.MAX_SIDE);
    }

    private int length(int axis, int inferred, Optional<Integer> given, String flag, int min, int max) {
        int length = shape[axis] == 0 ? inferred : shape[axis];
        String problem = "the model's input has the fixed size " + length;
        if (length < min || length > max) {
            throw new DataException(
                    DataException.Reason.DATA_MISMATCH, problem, "export it with a size from " + min + " to " + max);
        }
        if (given.orElse(length) != length) {
            throw new DataException(DataException.Reason.OPTIONS_INVALID, problem, "leave out " + flag);
        }
        return length;
    }
}
