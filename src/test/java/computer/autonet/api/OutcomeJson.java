package computer.autonet.api;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.service.train.TrainingOutcome;
import computer.autonet.support.JsonMappers;
import java.io.IOException;

/** An outcome as {@code train --json} prints it. */
public final class OutcomeJson {
    private OutcomeJson() {}

    public static JsonNode of(TrainingOutcome outcome) throws IOException {
        return JsonMappers.JSON.readTree(TrainingJson.of(outcome).json());
    }
}
