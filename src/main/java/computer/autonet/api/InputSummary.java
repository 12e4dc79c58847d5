package computer.autonet.api;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.support.JsonMappers;

/**
 * What a batch job found in its file, and which rows it did not have to compute.
 *
 * @param cut inputs of which the model reads only the beginning
 * @param overlong inputs that exceed a limit, and so get an error
 * @param cutAnswers answers that ended at the limit of tokens; 0 in an estimate
 * @param reused rows with an earlier job's answer
 * @param duplicates rows with the answer of an equal row in the same file
 */
public record InputSummary(
        long cut, long empty, long unreadable, long overlong, long cutAnswers, long reused, long duplicates) {
    static InputSummary in(String json) {
        JsonNode result = AutonetException.guard(() -> JsonMappers.JSON.readTree(json));
        return new InputSummary(
                result.path("cutInputs").asLong(),
                result.path("emptyInputs").asLong(),
                result.path("unreadableInputs").asLong(),
                result.path("overlongInputs").asLong(),
                result.path("cutAnswers").asLong(),
                result.path("reused").asLong(),
                result.path("duplicates").asLong());
    }
}
