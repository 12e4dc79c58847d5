package computer.autonet.ml.prediction;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataException;
import computer.autonet.port.training.SavedModel;
import java.io.IOException;
import java.util.Optional;

/**
 * The stored form of {@link ModelStatistics}.
 *
 * @param model the hash of the parameters
 * @param manifest the hash of the manifest, which fixes the preprocessing
 */
record StatisticsJson(int version, String model, String manifest, ModelStatistics statistics) {
    private static final int VERSION = 1;

    /** Jackson's own number writer gives the same digits on every JDK. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    static byte[] write(SavedModel model, ModelStatistics statistics) {
        try {
            return JSON.writeValueAsBytes(
                    new StatisticsJson(VERSION, model.id().hash().toHex(), manifestHash(model), statistics));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("statistics always have a JSON form", e);
        }
    }

    static Optional<ModelStatistics> read(byte[] content, SavedModel model) {
        try {
            StatisticsJson file = JSON.readValue(content, StatisticsJson.class);
            if (file == null || file.version != VERSION) {
                throw malformed();
            }
            boolean matches = file.model.equals(model.id().hash().toHex()) && file.manifest.equals(manifestHash(model));
            return matches ? Optional.of(file.statistics) : Optional.empty();
        } catch (IOException e) {
            throw malformed();
        }
    }

    private static String manifestHash(SavedModel model) {
        return Hash.digest(model.manifest().toBytes()).toHex();
    }

    static DataException malformed() {
        return new DataException(
                DataException.Reason.MODEL_MALFORMED,
                ModelStatistics.FILE + " is damaged or from a later version",
                "restore it, upgrade Autonet, or delete it to predict without explanations and intervals");
    }
}
