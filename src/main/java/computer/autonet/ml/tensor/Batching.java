package computer.autonet.ml.tensor;

/**
 * The sizes of the passes that suit a back end in inference. They change no result.
 *
 * @param encoderTokens the most tokens in a pass of a text encoder; a longer text is a pass of its own
 * @param rows how many inputs a caller should hand to a model at once
 * @param sequences the most generations that advance together
 * @param promptTokens the most tokens of prompts in one step of generation
 */
public record Batching(int encoderTokens, int rows, int sequences, int promptTokens) {
    /** Small passes stay in a processor's caches, and keep the wait of a new request short. */
    public static final Batching CPU = new Batching(512, 64, 64, 128);

    public Batching {
        if (encoderTokens < 1 || rows < 1 || sequences < 1 || promptTokens < 1) {
            throw new IllegalArgumentException("a batch size is not positive");
        }
    }
}
