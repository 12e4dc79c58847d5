package computer.autonet.api;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.record.ModelVerification;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.ProjectClosing;
import computer.autonet.terminal.Session;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Trains models, which {@link Model} loads and runs. Calls block, print nothing, and may run side by side if their folders differ.
 *
 * <p>An expected failure is an {@link AutonetException}. To cancel a call, interrupt its thread: it then fails with the code
 * {@code INTERRUPTED}, and the same call continues the training later.
 *
 * <p>A listener gets one event at a time, on any thread, and none after the call has ended. If it throws, the call ends with its exception.
 */
public final class Autonet {
    private Autonet() {}

    /** Trains a model and saves it. */
    public static TrainResult train(TrainOptions options) {
        return train(options, event -> {});
    }

    /** Trains a model and saves it, reporting progress. */
    public static TrainResult train(TrainOptions options, Consumer<? super Progress> listener) {
        var call = new TrainingCall(listener);
        String json = call.run(options.settings);
        JsonNode result = parse(json);
        Map<String, Double> metrics = new LinkedHashMap<>();
        result.path("metrics").forEachEntry((name, value) -> {
            if (value.isNumber()) {
                metrics.put(name, value.doubleValue());
            }
        });
        return new TrainResult(
                result.required("model").asText(),
                options.settings.get(TrainOption.OUT),
                metrics,
                call.warnings(),
                json);
    }

    /** Reads the data and times this machine. It spends and uploads nothing. */
    public static TrainEstimate estimate(TrainOptions options, Consumer<? super Progress> listener) {
        String json = new TrainingCall(listener).run(options.settings.with(TrainOption.ESTIMATE, true));
        JsonNode result = parse(json);
        return new TrainEstimate(
                Duration.ofSeconds(result.required("localSeconds").asLong()),
                Duration.ofSeconds(result.required("networkSeconds").asLong()),
                new BigDecimal(result.required("cost").asText()),
                result.required("uploadBytes").asLong(),
                Optional.ofNullable(result.path("refusal").textValue()),
                json);
    }

    /** Checks a member's data against its study file, and reports what taking part would disclose. It needs no gateway or key. */
    public static StudyDryRun dryRun(TrainOptions options, Consumer<? super Progress> listener) {
        var call = new TrainingCall(listener);
        String json = call.run(options.settings.with(TrainOption.DRY_RUN, true));
        JsonNode budget = parse(json).required("budget");
        return new StudyDryRun(
                budget.path("epsilonBefore").asDouble(Double.POSITIVE_INFINITY),
                budget.path("epsilonAfter").asDouble(Double.POSITIVE_INFINITY),
                call.warnings(),
                json);
    }

    /** Creates and funds a project on a network, without waiting for its model. A repeated call pays nothing again. */
    public static FundedProject submit(TrainOptions options, Consumer<? super Progress> listener) {
        String json = new TrainingCall(listener).run(options.settings.with(TrainOption.DETACH, true));
        JsonNode result = parse(json);
        return new FundedProject(
                result.required(result.has("project") ? "project" : "proposal").asText(), json);
    }

    /**
     * Cancels a project for good, and returns the output of {@code project close --json}. The round under way is finished and paid, and
     * the rest of the budget then returns. {@link TrainOptions#resume} waits for that, and saves the best model.
     */
    public static String cancel(RemoteNetwork network, SigningKey owner, String project) {
        return new TrainingCall(event -> {}).run(() -> {
            try (Session session = NetworkSessions.open(network)) {
                return ProjectClosing.close(session, owner, project);
            }
        });
    }

    /** Trains a saved model again on {@code data}, and compares its weights, metrics and files. */
    public static VerifyResult verify(Path model, Path data) {
        return verify(model, VerifyOptions.defaults().data(data), event -> {});
    }

    /**
     * Checks a model folder, or a zip archive of it, against its record and any given data. A difference is a result. A model that
     * cannot be checked throws {@code RECORD_MISSING}, {@code RECORD_MALFORMED} or {@code NOT_REPEATABLE}.
     */
    public static VerifyResult verify(Path model, VerifyOptions options, Consumer<? super Progress> listener) {
        var call = new TrainingCall(listener);
        String json =
                call.run(new ModelVerification(model, options.files, options.encoding, options.threads, call)::run);
        JsonNode result = parse(json);
        return new VerifyResult(
                Optional.ofNullable(result.path("problem").textValue()),
                result.required("reproduced").asBoolean(),
                result.path("notShown").valueStream().map(JsonNode::asText).toList(),
                json);
    }

    /** Buys a model's results for a file from a network's providers, which read its rows. After a failure, the same call continues. */
    public static InferResult infer(InferOptions options, Consumer<? super Progress> listener) {
        return inferResult(new InferCall(options, listener).run((job, purchase) -> job.buy(purchase, report -> true)));
    }

    /** Writes the same bytes as {@link #infer} on this machine, and ignores the options for buying. After a failure, the same call continues. */
    public static InferResult predict(InferOptions options, Consumer<? super Progress> listener) {
        return inferResult(new InferCall(options, listener).runHere());
    }

    private static InferResult inferResult(String json) {
        JsonNode result = parse(json);
        return new InferResult(
                result.required("inputs").asLong(),
                result.path("failed").asLong(),
                new BigDecimal(result.path("cost").asText("0")),
                result.path("assurance").asText(),
                json);
    }

    /** Times a sample of the file on this machine. It spends and uploads nothing. */
    public static InferEstimate estimateInfer(InferOptions options, Consumer<? super Progress> listener) {
        String json = new InferCall(options, listener)
                .run((job, purchase) -> job.estimate(purchase, options.values.machines));
        JsonNode result = parse(json);
        return new InferEstimate(
                Duration.ofSeconds(result.required("localSeconds").asLong()),
                Duration.ofSeconds(result.required("networkSeconds").asLong()),
                new BigDecimal(result.required("cost").asText()),
                result.required("sooner").asText().equals("local"),
                json);
    }

    private static JsonNode parse(String json) {
        return AutonetException.guard(() -> JsonMappers.JSON.readTree(json));
    }
}
