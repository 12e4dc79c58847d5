package computer.autonet.ml.folder;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.BlobId;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingException;
import computer.autonet.support.JsonMappers;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** A model's config.json. Autonet reads back the manifest, the hash and the preprocessing; the rest is for other programs. */
record ModelConfig(ModelManifest manifest, BlobId model, Preprocessing preprocessing) {
    private static final String FORMAT = "autonet-model-1";

    static ModelConfig of(SavedModel model) {
        return new ModelConfig(model.manifest(), model.id(), Preprocessing.from(model.preprocessing()));
    }

    String toJson() {
        return JsonMappers.pretty(JSON.createObjectNode()
                        .put("format", FORMAT)
                        .put("model", model.hash().toHex())
                        .put("family", manifest.family())
                        .put("task", preprocessing.task().toString())
                        .putPOJO("labels", preprocessing.outputNames())
                        .putPOJO("schema", schemaJson())
                        .putPOJO("preprocessing", preprocessing.toJson())
                        .putPOJO("settings", manifest.settings())
                        .put("manifest", Base64.getEncoder().encodeToString(manifest.toBytes())))
                + "\n";
    }

    /** Records bind the config's bytes, so it leaves out the defaults that earlier releases did not name. */
    private JsonNode schemaJson() {
        JsonNode schema = JSON.valueToTree(manifest.schema());
        schema.withObjectProperty("target").remove("paired");
        if (!manifest.schema().hasLogLink()) {
            schema.withObjectProperty("target").remove("distribution");
        }
        return schema;
    }

    /** Empty unless the content is a config that {@link #toJson} wrote. */
    static Optional<ModelConfig> parse(byte[] content) {
        try {
            JsonNode json = JSON.readTree(content);
            if (!json.path("format").asText().equals(FORMAT)) {
                return Optional.empty();
            }
            return Optional.of(new ModelConfig(
                    ModelManifest.parse(
                            Base64.getDecoder().decode(json.path("manifest").asText())),
                    BlobId.ofHex(json.path("model").asText()),
                    Preprocessing.from(
                            Map.of(Preprocessing.FILE, JSON.writeValueAsBytes(json.path("preprocessing"))))));
        } catch (IOException | IllegalArgumentException | TrainingException | DataException invalid) {
            return Optional.empty();
        }
    }
}
