package computer.autonet.ml.inference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Tables;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.text.SentenceTokenizer;
import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.ml.folder.LocalModelFiles;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.model.bert.SentenceEncoder;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TagSets;
import computer.autonet.port.training.TrainableModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers requests for classes, values and embeddings. A unit is one input. */
final class MarketPredictor implements MarketModel {
    /** More numbers do not fit in an answer. */
    private static final int MAX_OUTPUTS = 60_000;

    private final ExampleSchema schema;
    private final Map<String, byte[]> preprocessing;
    private final List<String> labels;
    private final Backend backend;
    private final TrainableModel model;
    private final float[] parameters;
    private final Optional<SentenceEncoder> encoder;
    private final boolean normalized;

    private @Nullable TextTokenizer tokenizer;
    private @Nullable SentenceTokenizer sentenceTokenizer;

    MarketPredictor(SavedModel saved, ModelLoader loader, BlobOrigin origin) {
        this(saved, loader, origin, true);
    }

    private MarketPredictor(SavedModel saved, ModelLoader loader, BlobOrigin origin, boolean normalized) {
        this.normalized = normalized;
        schema = saved.manifest().schema();
        preprocessing = saved.preprocessing();
        labels = !preprocessing.containsKey(Preprocessing.FILE)
                ? List.of()
                : new LocalModelFiles().labels(saved.manifest(), preprocessing);
        backend = loader.backend();
        model = loader.predictor(saved, origin);
        parameters = saved.parameters().toArray();
        encoder = SentenceEncoder.of(model, parameters, loader.threads());
    }

    /** For a model with {@link PretrainedHead#POOLING}, whose embeddings keep their lengths. */
    static MarketPredictor unnormalized(SavedModel saved, ModelLoader loader, BlobOrigin origin) {
        ModelManifest plain = saved.manifest().withoutSetting(PretrainedHead.SETTING);
        return new MarketPredictor(
                new SavedModel(plain, saved.frozen(), saved.preprocessing(), saved.parameters()),
                loader,
                origin,
                false);
    }

    @Override
    public Output answer(Bytes json, int maxUnits, BooleanSupplier cancelled) {
        if (Pieces.isPiece(json)) {
            Optional<PredictedPieces.Texts> reader = encoder.filter(
                            present -> preprocessing.containsKey(ModelHub.TOKENIZER))
                    .map(sentences -> new PredictedPieces.Texts(
                            sentences, () -> sentenceTokenizer(sentences.maxTokens()), normalized));
            return new PredictedPieces(schema, model, parameters, reader).answer(backend, json, maxUnits, cancelled);
        }
        String raw = schema.input() instanceof ExampleSchema.Pixels
                ? "images"
                : schema.input() instanceof ExampleSchema.Tokens ? "texts" : "rows";
        JsonNode request = MarketJson.requireObject(MarketJson.read(json), "the request", raw, "samples", "embed");
        MarketJson.require(
                request.has(raw) != request.has("samples"),
                "the request needs one list of inputs",
                "give either " + raw + " or samples");
        MarketJson.require(
                request.has("samples") || !preprocessing.isEmpty(), "the model has no preprocessing", "give samples");
        MarketJson.require(
                !request.has("embed") || request.get("embed").isBoolean(),
                "embed is not a boolean",
                "give true or false");
        List<JsonNode> inputs = RequestInputs.batch(request.path(request.has(raw) ? raw : "samples"), maxUnits);
        ObjectNode answer;
        if (request.path("embed").asBoolean() && !schema.learnsEmbeddings()) {
            MarketJson.require(
                    request.has("texts") && encoder.isPresent(),
                    "the model cannot embed these inputs",
                    "give texts to a text encoder");
            answer = embed(encoder.orElseThrow(), inputs);
        } else if (request.has("texts")) {
            MarketJson.require(
                    preprocessing.containsKey(Preprocessing.FILE), "the model has no classes", "set embed to true");
            answer = classify(inputs);
        } else if (request.has(raw)) {
            answer = predictRaw(RequestInputs.raw(inputs, schema, preprocessing));
        } else {
            answer = predict(RequestInputs.samples(inputs, schema));
        }
        return new Output(MarketJson.write(answer), inputs.size());
    }

    private ObjectNode predictRaw(RequestInputs.Raw inputs) {
        ObjectNode answer = predict(inputs.examples());
        if (schema.target() instanceof ExampleSchema.Regression) {
            Preprocessing encoding = Preprocessing.from(preprocessing);
            for (JsonNode prediction : answer.path("predictions")) {
                ((ObjectNode) prediction)
                        .putPOJO(
                                "value",
                                encoding.predictedValue(prediction.path("value").floatValue()));
            }
        }
        inputs.unknown()
                .forEach((column, cells) -> answer.withArrayProperty("unknown")
                        .addObject()
                        .put("column", column)
                        .put("count", cells.count())
                        .putPOJO("values", cells.values()));
        return answer;
    }

    private TextTokenizer tokenizer() {
        if (tokenizer == null) {
            tokenizer = new TextTokenizer(
                    Tables.at(preprocessing, ModelHub.TOKENIZER), ((ExampleSchema.Tokens) schema.input()).maxLength());
        }
        return tokenizer;
    }

    private synchronized SentenceTokenizer sentenceTokenizer(int positions) {
        if (sentenceTokenizer == null) {
            sentenceTokenizer = new SentenceTokenizer(preprocessing, positions);
        }
        return sentenceTokenizer;
    }

    private ObjectNode embed(SentenceEncoder sentences, List<JsonNode> texts) {
        SentenceTokenizer reader = sentenceTokenizer(sentences.maxTokens());
        List<int[]> sequences = texts.stream()
                .map(text -> reader.encodeAsDeclared(MarketJson.text(text, "a text"))
                        .orElseThrow(() -> new InvalidRequestException(
                                "CONTEXT_EXCEEDED",
                                "a text has more than " + reader.maxTokens() + " tokens",
                                "split it")))
                .toList();
        int tokens = countTokens(sequences.stream());
        return describe(sentences.embed(sequences, normalized, () -> {}), new ExampleSchema.Unlabelled(), List.of())
                .put("prompt_tokens", tokens);
    }

    private ObjectNode classify(List<JsonNode> texts) {
        TextTokenizer reader = tokenizer();
        List<Integer> truncated = new ArrayList<>();
        List<int[]> sequences = IntStream.range(0, texts.size())
                .mapToObj(i -> reader.encode(MarketJson.text(texts.get(i), "a text"), () -> truncated.add(i)))
                .toList();
        var examples = EncodedExamples.builder(schema);
        sequences.forEach(ids -> examples.addTokens(ids, 0));
        ObjectNode answer = predict(examples.build()).put("prompt_tokens", countTokens(sequences.stream()));
        // The answers of a model without conventions are fixed (MARKET-12).
        boolean told = !truncated.isEmpty() && Preprocessing.from(preprocessing).conventions() != null;
        return told ? answer.putPOJO("truncated", truncated) : answer;
    }

    private static int countTokens(Stream<int[]> sequences) {
        int tokens = sequences.mapToInt(ids -> ids.length).sum();
        MarketJson.require(
                tokens <= InputBatch.MAX_TOKENS,
                "the request has more than " + InputBatch.MAX_TOKENS + " tokens",
                "split the batch");
        return tokens;
    }

    private ObjectNode predict(EncodedExamples examples) {
        if (schema.input().textPart().isPresent()) {
            var unused = countTokens(IntStream.range(0, examples.count()).mapToObj(examples::tokens));
        }
        if (schema.target() instanceof ExampleSchema.Classes classes
                && classes.count() * examples.count() > MAX_OUTPUTS) {
            throw new InvalidRequestException("TOO_LARGE", "the answer would not fit in a message", "split the batch");
        }
        return describe(List.of(model.predict(parameters, examples)), schema.target(), labels);
    }

    static ObjectNode describe(List<float[]> outputs, ExampleSchema.Target target, List<String> labels) {
        ObjectNode answer = MarketJson.object();
        ArrayNode predictions = answer.putArray("predictions");
        for (float[] output : outputs) {
            for (float value : output) {
                MarketJson.require(
                        Float.isFinite(value), "the model's output overflows", "check the scale of the inputs");
            }
            ObjectNode prediction = predictions.addObject();
            if (target instanceof ExampleSchema.Classes) {
                int best = TrainableModel.mostProbable(output);
                prediction
                        .put("class", best)
                        .put("label", labels.isEmpty() ? Integer.toString(best) : labels.get(best))
                        .putPOJO("probabilities", output);
            } else if (target instanceof ExampleSchema.Tags) {
                List<String> names = labels.isEmpty()
                        ? IntStream.range(0, output.length)
                                .mapToObj(Integer::toString)
                                .toList()
                        : labels;
                prediction
                        .putPOJO("tags", TagSets.chosen(output, TagSets.THRESHOLD, names))
                        .putPOJO("probabilities", output);
            } else if (target instanceof ExampleSchema.Regression) {
                prediction.put("value", output[0]);
            } else {
                prediction.putPOJO("embedding", output);
            }
        }
        return answer;
    }

    @Override
    public void close() {
        Optional.ofNullable(tokenizer).ifPresent(TextTokenizer::close);
        Optional.ofNullable(sentenceTokenizer).ifPresent(SentenceTokenizer::close);
    }
}
