package computer.autonet.service.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.LogitAdjustments;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.support.JsonMappers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/** A job's options as stored JSON, from which it can be repeated on the same input (RECEIPT-05). A missing key has its default. */
public final class JobRecord {
    private JobRecord() {}

    static ObjectNode write(FileRequest request) {
        ModelFiles.InputFile input = request.input();
        PromptSettings prompts = request.prompts();
        GenerationSettings generation = prompts.generation();
        EncoderSettings encoder = request.encoder();
        ObjectNode json = MarketJson.object()
                .put("embed", request.embed())
                .put("probabilities", request.output().probabilities())
                .put("keep_going", request.keepGoing())
                .put("lenient_columns", input.keepGoing())
                .put("truncate", encoder.truncate())
                .put("no_query", encoder.alone());
        input.text().ifPresent(value -> json.put("text", value));
        input.decimalComma().ifPresent(value -> json.put("decimal_comma", value));
        input.dateOrder().ifPresent(value -> json.put("date_order", value));
        input.encoding().ifPresent(value -> json.put("encoding", value));
        input.sheet().ifPresent(value -> json.put("sheet", value));
        input.keep().forEach(json.putArray("keep")::add);
        encoder.query().ifPresent(value -> json.put("query", value));
        encoder.prefix().ifPresent(value -> json.put("prefix", value));
        encoder.dimensions().ifPresent(value -> json.put("dimensions", value));
        encoder.normalize().ifPresent(value -> json.put("normalize", value));
        if (encoder.split().cells()) {
            json.put("split", true);
        }
        encoder.split().tokens().ifPresent(value -> json.put("split_tokens", value));
        prompts.chat().ifPresent(value -> json.put("chat", value));
        prompts.system().ifPresent(value -> json.put("system", value));
        prompts.template().ifPresent(value -> json.put("template", value));
        prompts.schema().ifPresent(value -> json.put("schema", value));
        prompts.choices().forEach(json.putArray("choices")::add);
        new TreeMap<>(prompts.descriptions()).forEach(json.putObject("describe")::put);
        ObjectNode sampling = json.putObject("generation")
                .put("max_tokens", generation.maxTokens())
                .put("temperature", generation.temperature())
                .put("top_p", generation.topP())
                .put("seed", generation.seed())
                .put("logprobs", generation.topLogprobs())
                .put("frequency_penalty", generation.adjustments().frequencyPenalty())
                .put("presence_penalty", generation.adjustments().presencePenalty())
                .put("top_k", generation.controls().topK())
                .put("min_p", generation.controls().minP())
                .put("repetition_penalty", generation.controls().repetitionPenalty());
        generation.stop().forEach(sampling.putArray("stop")::add);
        sampling.set(
                "logit_bias",
                JsonMappers.JSON.valueToTree(generation.adjustments().bias()));
        return json;
    }

    /** The request with these options. Untrusted ones may give a {@link computer.autonet.base.CodedException}. */
    public static FileRequest read(JsonNode json, Path input, Path out) {
        Map<String, String> descriptions = new HashMap<>();
        json.path("describe").forEachEntry((choice, text) -> descriptions.put(choice, text.asText()));
        return new FileRequest(
                new ModelFiles.InputFile(
                        input,
                        text(json, "text"),
                        flag(json, "decimal_comma"),
                        text(json, "date_order"),
                        text(json, "encoding"),
                        text(json, "sheet"),
                        Optional.empty(),
                        texts(json.path("keep")),
                        json.path("lenient_columns").asBoolean()),
                new PredictionOutput(
                        Optional.of(out),
                        json.path("probabilities").asBoolean(),
                        true,
                        json.path("keep_going").asBoolean()),
                json.path("embed").asBoolean(),
                new PromptSettings(
                        flag(json, "chat"),
                        text(json, "system"),
                        json.has("generation")
                                ? generation(json.get("generation"))
                                : PromptSettings.DEFAULTS.generation(),
                        text(json, "template"),
                        texts(json.path("choices")),
                        descriptions,
                        text(json, "schema")),
                Optional.empty(),
                new EncoderSettings(
                        text(json, "query"),
                        text(json, "prefix"),
                        number(json, "dimensions"),
                        flag(json, "normalize"),
                        json.path("truncate").asBoolean(),
                        json.path("no_query").asBoolean(),
                        new EncoderSettings.Split(json.path("split").asBoolean(), number(json, "split_tokens"))));
    }

    private static GenerationSettings generation(JsonNode json) {
        Map<Integer, Double> bias = new HashMap<>();
        json.path("logit_bias").forEachEntry((token, value) -> bias.put(Integer.valueOf(token), value.asDouble()));
        return new GenerationSettings(
                json.path("max_tokens").asInt(),
                json.path("temperature").asDouble(),
                json.path("top_p").asDouble(),
                json.path("seed").asLong(),
                texts(json.path("stop")),
                json.path("logprobs").asInt(),
                new LogitAdjustments(
                        json.path("frequency_penalty").asDouble(),
                        json.path("presence_penalty").asDouble(),
                        bias),
                new SamplingControls(
                        json.path("top_k").asInt(),
                        json.path("min_p").asDouble(),
                        json.path("repetition_penalty").asDouble()));
    }

    private static Optional<String> text(JsonNode json, String key) {
        return Optional.ofNullable(json.get(key)).map(JsonNode::asText);
    }

    private static OptionalInt number(JsonNode json, String key) {
        return json.has(key) ? OptionalInt.of(json.get(key).asInt()) : OptionalInt.empty();
    }

    private static Optional<Boolean> flag(JsonNode json, String key) {
        return Optional.ofNullable(json.get(key)).map(JsonNode::asBoolean);
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }
}
