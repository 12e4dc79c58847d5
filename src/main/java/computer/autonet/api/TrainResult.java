package computer.autonet.api;

import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A finished training.
 *
 * @param hash the SHA-256 of the model's parameters, in hex
 * @param folder the saved model, for {@link Model#load}
 * @param metrics such as {@code accuracy} or {@code rmse}, on the test data or else the validation set; empty for a federation, whose scores are in {@code json}
 * @param warnings those that the listener also received
 * @param json the output of {@code train --json}
 */
public record TrainResult(
        String hash, Path folder, Map<String, Double> metrics, List<Progress.Warning> warnings, String json) {
    public TrainResult {
        metrics = Collections.unmodifiableMap(new LinkedHashMap<>(metrics));
        warnings = List.copyOf(warnings);
    }
}
