package computer.autonet.service.batch;

import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.support.UserError;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntSupplier;

/**
 * How a pretrained encoder reads a file, and which vectors it gives.
 *
 * @param query the column with the first text of each pair
 * @param prefix for each text to embed; empty for the model's default
 * @param dimensions how many numbers of each vector to keep; empty for the model's default
 * @param normalize whether vectors are scaled to length 1; empty to follow the model
 * @param truncate whether the user accepts that only the start of a long text is read
 * @param alone whether each text is read without a query, also by a model with one score
 */
public record EncoderSettings(
        Optional<String> query,
        Optional<String> prefix,
        OptionalInt dimensions,
        Optional<Boolean> normalize,
        boolean truncate,
        boolean alone,
        Split split) {
    /**
     * How texts are split into passages, also for a language model. Documents always are.
     *
     * @param cells whether a table's long cells are split, and a single text file is a document
     * @param tokens the most tokens of a passage's own text; empty for as many as the model reads
     */
    public record Split(boolean cells, OptionalInt tokens) {
        public static final Split NONE = new Split(false, OptionalInt.empty());

        /** One character may take several tokens. */
        private static final int MIN_TOKENS = 8;

        public Split {
            if (tokens.orElse(MIN_TOKENS) < MIN_TOKENS) {
                throw new UserError(
                        "OPTIONS_INVALID", "--split-tokens is " + tokens.getAsInt(), "give " + MIN_TOKENS + " or more");
            }
            cells |= tokens.isPresent();
        }

        boolean allows(IntSupplier ownTokens) {
            return tokens.isEmpty() || ownTokens.getAsInt() <= tokens.getAsInt();
        }
    }

    public static final EncoderSettings DEFAULTS = new EncoderSettings(
            Optional.empty(), Optional.empty(), OptionalInt.empty(), Optional.empty(), false, false, Split.NONE);

    public EncoderSettings {
        if (dimensions.orElse(1) < 1) {
            throw new UserError("OPTIONS_INVALID", "--dimensions is " + dimensions.getAsInt(), "give 1 or more");
        }
        if (truncate && split.cells) {
            throw new UserError("OPTIONS_INVALID", "--truncate and --split exclude each other", "leave out one");
        }
        if (alone && query.isPresent()) {
            throw new UserError("OPTIONS_INVALID", "--query and --no-query exclude each other", "leave out one");
        }
    }

    public EncoderSettings withQuery(String column) {
        return new EncoderSettings(Optional.of(column), prefix, dimensions, normalize, truncate, alone, split);
    }

    public EncoderSettings withPrefix(String text) {
        return new EncoderSettings(query, Optional.of(text), dimensions, normalize, truncate, alone, split);
    }

    public EncoderSettings withDimensions(int count) {
        return new EncoderSettings(query, prefix, OptionalInt.of(count), normalize, truncate, alone, split);
    }

    public EncoderSettings withNormalize(boolean unitLength) {
        return new EncoderSettings(query, prefix, dimensions, Optional.of(unitLength), truncate, alone, split);
    }

    public EncoderSettings withTruncate(boolean enabled) {
        return new EncoderSettings(query, prefix, dimensions, normalize, enabled, alone, split);
    }

    public EncoderSettings withoutQuery() {
        return new EncoderSettings(query, prefix, dimensions, normalize, truncate, true, split);
    }

    public EncoderSettings withSplit(Split how) {
        return new EncoderSettings(query, prefix, dimensions, normalize, truncate, alone, how);
    }

    /** What decides the function, given whether the user asks for vectors. */
    public EncoderUse use(boolean embed) {
        return new EncoderUse(embed, normalize, prefix);
    }

    /** The same for a file, whose batch lines can ask a model with a head for its vectors. */
    public EncoderUse use(boolean embed, ModelFiles.InputFile input) {
        return use(embed || BatchLines.askForEmbeddings(input));
    }

    /** Whether a setting is given that applies only to the vectors of texts. */
    boolean shapesVectors() {
        return prefix.isPresent() || dimensions.isPresent() || normalize.equals(Optional.of(false));
    }
}
