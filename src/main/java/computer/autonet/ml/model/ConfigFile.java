package computer.autonet.ml.model;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.training.TrainingException;
import java.io.IOException;
import java.nio.file.Path;

/** Reads the small JSON files of a pretrained model's folder. */
public final class ConfigFile {
    private static final int MAX_BYTES = 4 << 20;

    private ConfigFile() {}

    public static JsonNode read(Path file) {
        try {
            return JSON.readTree(BoundedInput.read(file, MAX_BYTES, "a model's configuration"));
        } catch (JsonProcessingException e) {
            throw invalid(file, "is not valid JSON");
        } catch (IOException e) {
            throw invalid(file, "cannot be read: " + IoFailure.reason(e));
        }
    }

    /** The error for any damaged file of such a folder. */
    public static TrainingException invalid(Path file, String problem) {
        return new TrainingException(
                TrainingException.Reason.RECIPE_INVALID, file + " " + problem, "download the model again");
    }
}
