package computer.autonet.service.batch;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.testkit.Pictures;
import computer.autonet.testkit.PythonPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** FUNC-07: from the input file to the output file, pretrained heads give the results of transformers. */
@Tag("models")
@Tag("computing")
class HeadReferenceTest {
    private static final double TOLERANCE = 0.001;

    private static final List<String> TEXTS = List.of(
            "A warm, funny and engaging film.",
            "  The plot is thin; the acting isn't much better!\n",
            "Sylvain Krzyżanowski of the Bundesnetzagentur met Angela Merkel in São Paulo 😀, then flew to New York.",
            "Microsoft's CEO Satya Nadella (born in Hyderabad) visited 北京 and the U.N. for the Olympic Games.",
            "Nothing to see here",
            "Wolfgang lives in Berlin, and hates it. ".repeat(80));

    private static final List<List<String>> PAIRS = List.of(
            List.of("How many people live in Berlin?", "Berlin had a population of 3,520,031 registered inhabitants."),
            List.of("How many people live in Berlin?", "Berlin is well known for its museums."),
            List.of("Überweisung fehlgeschlagen", TEXTS.get(2)),
            List.of("who hates Berlin", TEXTS.get(5)),
            List.of("why a fee? ".repeat(150), TEXTS.get(5)));

    /** {@code tiny} is empty for a real model; see head_reference.py. */
    record Job(String folder, List<?> inputs, List<String> tiny) {}

    @TempDir
    Path folder;

    private static Job real(String name, List<?> inputs) {
        var hub = new ModelHub(System.getenv(), note -> {});
        BaseFunctions.of(name, note -> {});
        return new Job(hub.file(name, ModelHub.CONFIG).resolveSibling("").toString(), inputs, List.of());
    }

    private Job tiny(String type, String task, String config, List<?> inputs) throws IOException {
        Path model = Files.createTempDirectory(folder, type + task);
        List<String> vocabulary = new ArrayList<>(TinyHeads.VOCABULARY);
        vocabulary.add("[MASK]");
        // MPNet takes the id 1 for padding, whatever its config says.
        Collections.swap(vocabulary, 0, 1);
        Files.write(model.resolve("vocab.txt"), vocabulary);
        return new Job(model.toString(), inputs, List.of(type, task, config));
    }

    private List<String> images() throws IOException {
        Path photos = Files.createDirectories(folder.resolve("photos"));
        return List.of(
                Files.write(
                                photos.resolve("a.png"),
                                Pictures.of("png", 300, 200, (x, y) -> (x / 20 + y / 20) % 2 * 0xFFFFFF))
                        .toString(),
                Files.write(
                                photos.resolve("b.png"),
                                Pictures.of(
                                        "png",
                                        90,
                                        120,
                                        (x, y) -> Math.hypot(x - 45, y - 60) < 30 ? 0xFF8800 + y : 0xEEEEEE))
                        .toString());
    }

    @Test
    void fourWidelyUsedModelsGiveTheScoresLabelsAndSpansOfTransformers() throws Exception {
        PythonPeer.interpreter();
        compare(List.of(
                real("cross-encoder/ms-marco-MiniLM-L6-v2", PAIRS),
                real("distilbert/distilbert-base-uncased-finetuned-sst-2-english", TEXTS),
                real("dslim/bert-base-NER", TEXTS),
                real("google/vit-base-patch16-224", images())));
    }

    @Test
    void everySupportedArchitectureDoesToo() throws Exception {
        List<String> texts = List.of("Good films in Paris, badly.", "ann", "bad film x ".repeat(30));
        List<List<String>> pairs = List.of(List.of("good film", "ann in paris."), List.of("bad", texts.get(2)));
        List<Job> jobs = new ArrayList<>();
        for (String type : List.of("bert", "distilbert", "roberta", "xlm-roberta", "mpnet", "modernbert")) {
            jobs.add(tiny(type, "Sequence", "{}", pairs));
            jobs.add(tiny(type, "Token", "{}", texts));
        }
        jobs.add(
                tiny("modernbert", "Sequence", "{\"classifier_pooling\": \"mean\", \"classifier_bias\": true}", texts));
        jobs.add(tiny("bert", "Sequence", "{\"problem_type\": \"multi_label_classification\"}", texts));
        jobs.add(tiny("resnet", "Image", "{}", images()));
        compare(jobs);
    }

    private void compare(List<Job> jobs) throws Exception {
        Path list = Files.write(folder.resolve("jobs.json"), JSON.writeValueAsBytes(jobs));
        JsonNode references =
                JSON.readTree(PythonPeer.run(Path.of("src/test/python/head_reference.py"), list.toString()));
        for (int i = 0; i < jobs.size(); i++) {
            Job job = jobs.get(i);
            List<JsonNode> rows = run(job);
            assertThat(rows).hasSameSizeAs(job.inputs);
            double largest = 0;
            for (int row = 0; row < rows.size(); row++) {
                largest = Math.max(
                        largest,
                        difference(
                                job.folder + ", row " + row,
                                references.get(i).get(row),
                                withProbabilities(rows.get(row))));
            }
            System.out.println(job.folder + ": largest difference " + largest);
            assertThat(largest).as(job.folder).isLessThan(TOLERANCE);
        }
    }

    private List<JsonNode> run(Job job) throws IOException {
        var runner = new EncoderJob(Path.of(job.folder), folder);
        if (job.inputs.get(0).toString().endsWith(".png")) {
            return runner.run(folder.resolve("photos"));
        }
        List<String> lines = job.inputs.stream()
                .map(input -> input instanceof List<?> pair
                        ? Map.of("query", pair.get(0), "text", pair.get(1))
                        : Map.of("text", input))
                .map(row -> JSON.valueToTree(row).toString())
                .toList();
        // transformers reads only the start of a long text.
        EncoderSettings settings = EncoderSettings.DEFAULTS.withTruncate(true);
        return runner.run(
                Files.write(folder.resolve("input.jsonl"), lines),
                job.inputs.get(0) instanceof List ? settings.withQuery("query") : settings);
    }

    private static JsonNode withProbabilities(JsonNode row) {
        ObjectNode copy = row.deepCopy();
        row.forEachEntry((name, cell) -> {
            if (name.startsWith("probability_")) {
                copy.withArrayProperty("probabilities").add(cell);
            }
        });
        return copy;
    }

    /** The largest difference of a number. Everything else that is expected must be equal. */
    private static double difference(String place, JsonNode expected, JsonNode actual) {
        double largest = 0;
        if (expected.isFloatingPointNumber()) {
            assertThat(actual.isNumber()).as(place).isTrue();
            largest = Math.abs(expected.asDouble() - actual.asDouble());
        } else if (expected.isArray()) {
            assertThat(actual).as("%s: %s", place, expected).hasSize(expected.size());
            for (int i = 0; i < expected.size(); i++) {
                largest = Math.max(largest, difference(place + "/" + i, expected.get(i), actual.get(i)));
            }
        } else if (expected.isObject()) {
            for (Map.Entry<String, JsonNode> field : expected.properties()) {
                largest = Math.max(
                        largest,
                        difference(place + "/" + field.getKey(), field.getValue(), actual.path(field.getKey())));
            }
        } else {
            assertThat(actual.asText()).as(place).isEqualTo(expected.asText());
        }
        return largest;
    }
}
