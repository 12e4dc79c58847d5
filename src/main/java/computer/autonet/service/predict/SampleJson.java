package computer.autonet.service.predict;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.v1.Sample;
import java.util.List;
import java.util.Optional;

/** A market's JSON for preprocessed inputs and their outputs (MARKET-12). */
public record SampleJson(ModelDefinition model) {
    /** The longest float in JSON, with its comma. */
    public static final int BYTES_PER_NUMBER = 16;

    public JsonNode input(Sample sample) {
        if (model instanceof ModelManifest && model.schema().input() instanceof ExampleSchema.Pixels) {
            return pixels(sample);
        }
        return MarketJson.object().putPOJO("values", sample.getValuesList()).putPOJO("codes", sample.getCodesList());
    }

    static JsonNode pixels(Sample image) {
        byte[] pixels = new byte[image.getValuesCount()];
        for (int i = 0; i < pixels.length; i++) {
            pixels[i] = (byte) Math.round(image.getValues(i) * 255);
        }
        return MarketJson.object().put("pixels", pixels);
    }

    /** For each input the probabilities, the embedding or the one value; empty if the answer is malformed. */
    public Optional<List<float[]>> outputs(Bytes answer, int count) {
        int classes = model.schema().target().probabilities();
        List<float[]> outputs = MarketJson.read(answer)
                .path("predictions")
                .valueStream()
                .map(this::output)
                .toList();
        return outputs.size() == count
                        && outputs.stream()
                                .allMatch(output -> isValid(output, classes > 0 ? classes : outputs.get(0).length))
                ? Optional.of(outputs)
                : Optional.empty();
    }

    private static boolean isValid(float[] output, int width) {
        return width > 0 && output.length == width && PieceRows.isFinite(output);
    }

    private float[] output(JsonNode prediction) {
        if (model.schema().target() instanceof ExampleSchema.Regression) {
            return new float[] {MarketJson.toFloat(prediction.path("value"))};
        }
        return floats(prediction.path(model.schema().target().probabilities() > 0 ? "probabilities" : "embedding"));
    }

    /** Reads a list of numbers. */
    public static float[] floats(JsonNode numbers) {
        float[] output = new float[numbers.size()];
        for (int i = 0; i < output.length; i++) {
            output[i] = MarketJson.toFloat(numbers.path(i));
        }
        return output;
    }
}
