package computer.autonet.gateway;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.Prediction;
import computer.autonet.v1.Sample;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Checks the samples of an inference request against a model's schema, and builds the predictions (GATE-11). */
final class InferenceMessages {
    /** Half of a gRPC message. */
    private static final int MAX_PROBABILITIES = 1 << 20;

    private InferenceMessages() {}

    /** The inputs of a built-in network. */
    static float[][] pixels(ModelSpec spec, List<Sample> samples) {
        return IntStream.range(0, samples.size())
                .mapToObj(i -> pixels(samples.get(i), i, spec))
                .toArray(float[][]::new);
    }

    private static float[] pixels(Sample sample, int index, ModelDefinition model) {
        float[] values = values(sample, index, model.schema().input().maxBytes(), model);
        codes(sample, index, List.of(), model);
        for (int k = 0; k < values.length; k++) {
            if (!(values[k] >= 0 && values[k] <= 1)) {
                throw invalid("value " + k + " of input " + index + " is " + values[k], "scale every value to 0 to 1");
            }
        }
        return values;
    }

    /** The inputs of a manifest's model. */
    static EncodedExamples examples(ModelManifest model, List<Sample> samples) {
        requireBounded(model.schema(), samples);
        if (model.schema().learnsEmbeddings()) {
            throw invalid(
                    "the model gives embeddings, which this call cannot return",
                    "download it with train --resume PROJECT, and use predict");
        }
        var examples = EncodedExamples.builder(model.schema());
        for (int i = 0; i < samples.size(); i++) {
            Sample sample = samples.get(i);
            if (model.schema().input() instanceof ExampleSchema.Features features) {
                examples.addFeatures(
                        finiteValues(sample, i, features.numeric(), model),
                        codes(sample, i, features.categories(), model),
                        0);
            } else if (model.schema().input() instanceof ExampleSchema.Tokens tokens) {
                if (sample.getValuesCount() > 0
                        || sample.getCodesCount() < 1
                        || sample.getCodesCount() > tokens.maxLength()) {
                    throw invalid(
                            "input " + i + " is not a token sequence",
                            "send 1 to " + tokens.maxLength() + " codes and no values");
                }
                examples.addTokens(
                        codes(sample, i, Collections.nCopies(sample.getCodesCount(), tokens.vocabulary()), model), 0);
            } else if (model.schema().input() instanceof ExampleSchema.TextAndFeatures both) {
                if (sample.getCodesCount() < both.minCodes() || sample.getCodesCount() > both.maxCodes()) {
                    throw invalid(
                            "input " + i + " has " + sample.getCodesCount() + " codes",
                            "send " + both.minCodes() + " to " + both.maxCodes()
                                    + ": the categories, then the token ids");
                }
                List<Integer> bounds = IntStream.range(0, sample.getCodesCount())
                        .mapToObj(both::codeBound)
                        .toList();
                examples.addTextAndFeatures(
                        finiteValues(sample, i, both.features().numeric(), model), codes(sample, i, bounds, model), 0);
            } else {
                examples.addImage(quantize(pixels(sample, i, model)), 0);
            }
        }
        return examples.build();
    }

    private static void requireBounded(ExampleSchema schema, List<Sample> samples) {
        int categories =
                schema.input().featurePart().map(row -> row.categories().size()).orElse(0);
        if (schema.input().textPart().isPresent()
                && samples.stream()
                                .mapToInt(sample -> sample.getCodesCount() - categories)
                                .sum()
                        > InputBatch.MAX_TOKENS) {
            throw invalid("the request has more than " + InputBatch.MAX_TOKENS + " tokens", "split the batch");
        }
        if (schema.target() instanceof ExampleSchema.Classes classes
                && classes.count() * samples.size() > MAX_PROBABILITIES) {
            throw invalid(
                    "the response would have more than " + MAX_PROBABILITIES + " probabilities", "split the batch");
        }
    }

    private static byte[] quantize(float[] values) {
        byte[] pixels = new byte[values.length];
        for (int k = 0; k < pixels.length; k++) {
            pixels[k] = (byte) Math.round(values[k] * 255);
        }
        return pixels;
    }

    private static float[] finiteValues(Sample sample, int index, int count, ModelDefinition model) {
        if (!sample.getValuesList().stream().allMatch(Float::isFinite)) {
            throw invalid("input " + index + " has a value that is not finite", "send 0 for a missing value");
        }
        return values(sample, index, count, model);
    }

    private static float[] values(Sample sample, int index, int count, ModelDefinition model) {
        if (sample.getValuesCount() != count) {
            String order = model.schema().input() instanceof ExampleSchema.Pixels ? ", row by row," : "";
            throw invalid(
                    "input " + index + " has " + sample.getValuesCount() + " values",
                    "send " + count + " values" + order + " for " + model);
        }
        float[] values = new float[count];
        for (int k = 0; k < count; k++) {
            values[k] = sample.getValues(k);
        }
        return values;
    }

    private static int[] codes(Sample sample, int index, List<Integer> bounds, ModelDefinition model) {
        if (sample.getCodesCount() != bounds.size()) {
            throw invalid(
                    "input " + index + " has " + sample.getCodesCount() + " codes",
                    "send " + bounds.size() + " codes for " + model);
        }
        int[] codes = new int[bounds.size()];
        for (int k = 0; k < codes.length; k++) {
            codes[k] = sample.getCodes(k);
            if (codes[k] < 0 || codes[k] >= bounds.get(k)) {
                throw invalid(
                        "code " + k + " of input " + index + " is " + codes[k], "send 0 to " + (bounds.get(k) - 1));
            }
        }
        return codes;
    }

    /** One predicted value, or the probabilities of at least two classes. */
    static Prediction prediction(float[] output) {
        return output.length == 1
                ? Prediction.newBuilder().setValue(output[0]).build()
                : prediction(TrainableModel.mostProbable(output), output);
    }

    static Prediction prediction(int label, float[] probabilities) {
        var prediction = Prediction.newBuilder().setLabel(label);
        for (float probability : probabilities) {
            prediction.addProbabilities(probability);
        }
        return prediction.build();
    }

    private static Problem invalid(String problem, String remedy) {
        return Problem.of(Code.INVALID_ARGUMENT, problem, remedy);
    }
}
