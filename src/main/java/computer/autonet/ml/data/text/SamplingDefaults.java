package computer.autonet.ml.data.text;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.language.SamplingControls;
import java.util.List;
import java.util.Optional;

/** The sampling parameters that a model's {@code generation_config.json} recommends. A value out of range counts as absent. */
public record SamplingDefaults(Optional<Double> temperature, Optional<Double> topP, SamplingControls controls) {
    /** The key under which a model's stored tokenizer config has {@link #FIELDS}. */
    public static final String KEY = "sampling_defaults";

    /** They are part of a stored model, so another field would change the hashes of a resumed training. */
    public static final List<String> FIELDS =
            List.of("do_sample", "temperature", "top_p", "top_k", "repetition_penalty");

    private static final double MAX_TEMPERATURE = 2;

    static SamplingDefaults of(JsonNode config) {
        return new SamplingDefaults(
                config.path("do_sample").asBoolean(true)
                        ? positive(config, "temperature", MAX_TEMPERATURE)
                        : Optional.of(0.0),
                positive(config, "top_p", 1),
                new SamplingControls(
                        positive(config, "top_k", Integer.MAX_VALUE).orElse(0.0).intValue(),
                        0,
                        positive(config, "repetition_penalty", SamplingControls.MAX_PENALTY)
                                .filter(penalty -> penalty >= SamplingControls.MIN_PENALTY)
                                .orElse(1.0)));
    }

    private static Optional<Double> positive(JsonNode config, String field, double max) {
        return Optional.of(config.path(field).doubleValue()).filter(value -> value > 0 && value <= max);
    }
}
