package computer.autonet.port.language;

import java.util.List;

/**
 * How tokens are chosen, and when generation ends.
 *
 * @param temperature 0 always takes the most probable token
 * @param topP sampling is limited to the most probable tokens that together have this probability
 * @param stop strings that end the text and are not part of it
 * @param topLogprobs how many of the most probable tokens to report at each position
 */
public record GenerationSettings(
        int maxTokens,
        double temperature,
        double topP,
        long seed,
        List<String> stop,
        int topLogprobs,
        LogitAdjustments adjustments,
        SamplingControls controls) {
    public static final int MAX_STOP_STRINGS = 16;
    public static final int MAX_STOP_LENGTH = 256;
    public static final int MAX_TOP_LOGPROBS = 20;

    public GenerationSettings {
        stop = List.copyOf(stop);
        requireRange("the token limit", maxTokens, 1, Integer.MAX_VALUE);
        requireRange("the temperature", temperature, 0, 2);
        requireRange("top-p", topP, 0, 1);
        requireRange("the number of top log probabilities", topLogprobs, 0, MAX_TOP_LOGPROBS);
        requireRange("the number of stop strings", stop.size(), 0, MAX_STOP_STRINGS);
        stop.forEach(text -> requireRange("the length of a stop string", text.length(), 1, MAX_STOP_LENGTH));
    }

    public GenerationSettings(
            int maxTokens, double temperature, double topP, long seed, List<String> stop, int topLogprobs) {
        this(maxTokens, temperature, topP, seed, stop, topLogprobs, LogitAdjustments.NONE, SamplingControls.NONE);
    }

    public GenerationSettings withSeed(long other) {
        return new GenerationSettings(maxTokens, temperature, topP, other, stop, topLogprobs, adjustments, controls);
    }

    public static GenerationSettings greedy(int maxTokens) {
        return new GenerationSettings(maxTokens, 0, 1, 0, List.of(), 0);
    }

    static void requireRange(String what, Number value, Number min, Number max) {
        if (!(value.doubleValue() >= min.doubleValue() && value.doubleValue() <= max.doubleValue())) {
            throw new GenerationException(
                    GenerationException.Reason.SETTINGS_INVALID,
                    what + " is " + value,
                    "give " + min + (max.intValue() == Integer.MAX_VALUE ? " or more" : " to " + max));
        }
    }
}
