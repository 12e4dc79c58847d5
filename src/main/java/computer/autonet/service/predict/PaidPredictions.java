package computer.autonet.service.predict;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.client.RefusedException;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.Sample;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Buys predictions for preprocessed inputs, in as many requests as the size limit needs.
 *
 * @param ask buys one answer to a request with a unit limit, such as {@code buyer::ask}
 */
public record PaidPredictions(ModelDefinition model, MarketBuyer buyer, BiFunction<byte[], Integer, PaidAnswer> ask) {
    /** For each input the probabilities, the embedding or the one value. */
    public float[][] predict(EncodedExamples inputs) {
        return predict(RemoteModel.samples(inputs));
    }

    /** The same for a built-in network. */
    public float[][] predict(float[][] pixels) {
        return predict(Arrays.stream(pixels).map(RemoteModel::sample).toList());
    }

    private float[][] predict(List<Sample> samples) {
        List<float[]> outputs = new ArrayList<>();
        predict(samples, outputs::add);
        return outputs.toArray(float[][]::new);
    }

    /** Passes on each output, in order, before the next request is paid. */
    public void predict(List<Sample> samples, Consumer<float[]> results) {
        buy(samples.stream().map(new SampleJson(model)::input).toList(), results);
    }

    static JsonNode pixels(Sample image) {
        byte[] pixels = new byte[image.getValuesCount()];
        for (int i = 0; i < pixels.length; i++) {
            pixels[i] = (byte) Math.round(image.getValues(i) * 255);
        }
        return MarketJson.object().put("pixels", pixels);
    }

    /** The size of an embedding is not in the schema, so a provider may also ask for a smaller batch. */
    private void buy(List<JsonNode> samples, Consumer<float[]> results) {
        Bytes request = MarketJson.write(MarketJson.object().putPOJO("samples", samples));
        if (samples.size() == 1
                || Math.max(
                                request.size() + Sealing.OVERHEAD,
                                (long) samples.size() * classes() * SampleJson.BYTES_PER_NUMBER)
                        <= MarketRules.MAX_PAYLOAD_BYTES) {
            try {
                outputs(ask.apply(request.toArray(), samples.size()), samples.size())
                        .forEach(results);
                return;
            } catch (RefusedException e) {
                if (samples.size() == 1 || !e.is(Code.TOO_LARGE)) {
                    throw e;
                }
            }
        }
        int half = samples.size() / 2;
        buy(samples.subList(0, half), results);
        buy(samples.subList(half, samples.size()), results);
    }

    private int classes() {
        return model.schema().target().probabilities();
    }

    private List<float[]> outputs(PaidAnswer answer, int count) {
        return new SampleJson(model)
                .outputs(answer.output(), count)
                .orElseThrow(() -> buyer.reject(answer.provider(), answer.request()));
    }
}
