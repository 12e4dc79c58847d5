package computer.autonet.port.language;

/**
 * The sampling parameters of transformers that OpenAI's API lacks (LLAMA-05).
 *
 * @param topK only this many of the most probable tokens, and those that tie with the last, are sampled; 0 for all
 * @param minP only tokens with at least this share of the most probable one's probability are sampled
 * @param repetitionPenalty divides a positive logit, and multiplies a negative one, of each token in the prompt or the answer
 */
public record SamplingControls(int topK, double minP, double repetitionPenalty) {
    /** A penalty near 0 would bring back the tokens that a grammar excludes. */
    public static final double MIN_PENALTY = 0.1;

    public static final double MAX_PENALTY = 10;
    public static final SamplingControls NONE = new SamplingControls(0, 0, 1);

    public SamplingControls {
        GenerationSettings.requireRange("top-k", topK, 0, Integer.MAX_VALUE);
        GenerationSettings.requireRange("min-p", minP, 0, 1);
        GenerationSettings.requireRange("the repetition penalty", repetitionPenalty, MIN_PENALTY, MAX_PENALTY);
    }
}
