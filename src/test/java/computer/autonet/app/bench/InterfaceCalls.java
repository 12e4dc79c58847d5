package computer.autonet.app.bench;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.api.Autonet;
import computer.autonet.api.HubModel;
import computer.autonet.api.InferOptions;
import computer.autonet.api.Keyring;
import computer.autonet.api.Model;
import computer.autonet.api.PredictOptions;
import computer.autonet.api.Prediction;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.api.TrainOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The Java side of {@link InterfacesBenchmark}. It uses only {@code api}, and answers the lines that callers.py describes. */
final class InterfaceCalls {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final PredictOptions GREEDY =
            PredictOptions.defaults().temperature(0).maxTokens(12);
    private static final String SCHEMA =
            "{\"type\":\"object\",\"properties\":{\"urgent\":{\"type\":\"boolean\"}},\"required\":[\"urgent\"]}";
    private static final String[] CHOICES = {"payment", "delivery", "other"};

    private InterfaceCalls() {}

    /** The timed work. Its result reads the answers, which is not timed. */
    private interface Call extends Callable<Callable<List<?>>> {}

    private interface Caller {
        Call prepare(Path input) throws IOException;
    }

    public static void main(String[] arguments) throws Exception {
        Caller caller = caller(arguments[0], arguments[1]);
        var requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Call call = () -> List::of;
        Callable<List<?>> answers = List::of;
        for (String line; (line = requests.readLine()) != null; ) {
            long start = System.nanoTime();
            switch (line) {
                case "run" -> answers = call.call();
                case "answers" -> {}
                default -> call = caller.prepare(Path.of(line));
            }
            System.out.println(JSON.writeValueAsString(
                    line.equals("answers") ? answers.call() : (Object) ((System.nanoTime() - start) / 1e9)));
        }
    }

    private static Caller caller(String feature, String model) throws IOException {
        return switch (feature) {
            case "train" ->
                input -> {
                    Path folder = newFolder();
                    TrainOptions options = TrainOptions.of(input)
                            .label("y")
                            .model("auto")
                            .out(folder.resolve("model"))
                            .dataDir(folder.resolve("run"));
                    return () -> answer(Autonet.train(options).hash());
                };
            case "verify", "check" ->
                input -> () ->
                        answer(Autonet.verify(beside(input, ".product"), input).holds());
            case "receipt" ->
                input -> () -> {
                    String receipt = Autonet.receipt(beside(input, ".product"), input, 1);
                    return () -> List.of(JSON.readTree(receipt).get("row"));
                };
            case "predict", "explain" -> table(Model.load(Path.of(model)), feature.equals("explain"));
            case "embed" -> texts(model, PredictOptions.defaults(), "embedding");
            case "classify" -> texts(model, PredictOptions.defaults(), "class");
            case "generate" -> texts(model, GREEDY, "text");
            case "rerank" -> file(model, "score", options -> options);
            case "images" -> file(model, "class", options -> options);
            case "documents" -> file(model, "embedding", options -> options);
            case "label", "choices" -> file(model, "choice", options -> options.choices(CHOICES));
            case "schema" ->
                file(model, "urgent", options -> options.schema(SCHEMA).predict(GREEDY));
            default -> purchase(model);
        };
    }

    private static Caller table(Model model, boolean explain) {
        return input -> {
            List<Map<String, Object>> rows = rows(input);
            PredictOptions options = PredictOptions.defaults().explain(explain);
            return () -> {
                List<Prediction> results = new ArrayList<>();
                model.predict(rows, options, event -> {}, results::add);
                return () -> results.stream()
                        .map(row -> explain
                                ? row.explanations().get(0).contributions().get("x0")
                                : row.label())
                        .toList();
            };
        };
    }

    private static Caller texts(String name, PredictOptions options, String column) {
        HubModel model = HubModel.load(name, options, event -> {});
        return input -> {
            List<String> texts = rows(input).stream()
                    .map(row -> String.valueOf(row.get("text")))
                    .toList();
            return () -> {
                List<Map<String, Object>> rows = model.predict(texts);
                return () -> rows.stream().map(row -> row.get(column)).toList();
            };
        };
    }

    private static Caller file(String name, String column, UnaryOperator<InferOptions> settings) {
        try {
            var unused = HubModel.class.getMethod("predict", InferOptions.class, Consumer.class);
        } catch (NoSuchMethodException earlierCheckout) {
            return job(
                    column, options -> Autonet.predict(settings.apply(options).model(name), event -> {}));
        }
        HubModel model = HubModel.load(name, PredictOptions.defaults(), event -> {});
        return job(column, options -> model.predict(settings.apply(options), event -> {}));
    }

    private static Caller purchase(String model) throws IOException {
        char[] password =
                Files.readString(Path.of("network/owner.password")).strip().toCharArray();
        var key = Keyring.open(Path.of("network/owner.p12"), password).signer("owner");
        return job(
                "embedding",
                options -> Autonet.infer(
                        options.model(model)
                                .gateway(RemoteNetwork.profile("practice"))
                                .as(key)
                                .budget(BigDecimal.ONE),
                        event -> {}));
    }

    private static Caller job(String column, Consumer<InferOptions> run) {
        return input -> {
            Path out = newFolder().resolve("out.jsonl");
            return () -> {
                run.accept(InferOptions.of(input, out).cacheGib(0));
                return () -> {
                    List<Object> cells = new ArrayList<>();
                    for (String line : Files.readAllLines(out)) {
                        cells.add(JSON.readTree(line).get(column));
                    }
                    return cells;
                };
            };
        };
    }

    private static Callable<List<?>> answer(Object value) {
        return () -> List.of(value);
    }

    private static List<Map<String, Object>> rows(Path input) throws IOException {
        return JSON.readValue(beside(input, ".json").toFile(), new TypeReference<>() {});
    }

    private static Path beside(Path input, String suffix) {
        return Path.of(input.toString().replaceFirst("[.]csv$", suffix));
    }

    private static Path newFolder() throws IOException {
        return Files.createTempDirectory(Path.of("."), "call");
    }
}
