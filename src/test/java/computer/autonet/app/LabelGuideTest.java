package computer.autonet.app;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.GuidePage;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs docs/guides/label.md on BANKING77, and scores its classifier on true labels. A small model stands in for the guide's, unless
 * {@code -Dautonet.labeller} gives that one's name or folder.
 */
@Tag("models")
@Timeout(3_600)
class LabelGuideTest {
    private static final String LABELLER = "HuggingFaceTB/SmolLM3-3B";
    private static final String STAND_IN = "HuggingFaceTB/SmolLM2-135M-Instruct";
    private static final Optional<String> REAL = Optional.ofNullable(System.getProperty("autonet.labeller"));
    private static final String ENCODER = "sentence-transformers/all-MiniLM-L6-v2";
    private static final long SECONDS = 3_000;

    @TempDir
    Path home;

    private GuideTerminal terminal;
    private GuidePage page;

    @BeforeEach
    void prepare() throws Exception {
        Files.createDirectories(home.resolve("data"));
        for (String name : List.of("train.csv", "test.csv")) {
            Files.copy(TestData.require("data/banking77/" + name), home.resolve("data/" + name));
        }
        link(ENCODER, PretrainedModel.fetch(ENCODER, line -> {}));
        if (REAL.isEmpty()) {
            link(LABELLER, PretrainedDecoder.fetch(STAND_IN, line -> {}).folder());
        } else if (!REAL.get().equals(LABELLER)) {
            link(LABELLER, Path.of(REAL.get()));
        }
        terminal = new GuideTerminal(
                home, List.of(), List.of(REAL.isPresent() ? "-Xmx11g" : "-Xmx2g", "-XX:TieredStopAtLevel=4"));
        page = new GuidePage(Files.readString(Path.of("docs/guides/label.md")));
        page.next("sh");
        terminal.type(page.commands());
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (terminal != null) {
            terminal.close();
        }
    }

    /** The terminal has its own home, so a folder of that name stands for the download. */
    private void link(String name, Path folder) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        Files.createSymbolicLink(home.resolve(name), folder.toAbsolutePath());
    }

    private String run(String command) throws Exception {
        Forked process = terminal.start(command.strip());
        assertThat(process.status(SECONDS)).as(process.text()).isZero();
        System.out.print(process.text());
        return process.text();
    }

    /** Without sampling, the stand-in gives every text the first topic, from which nothing can be trained. */
    private String labelling() {
        return page.commands().replace(" --chat", REAL.isPresent() ? " --chat" : " --chat --temperature 2 --top-p 1");
    }

    private static String asPredict(String infer) {
        return infer.replace("infer --model", "predict")
                .replace(" --input", "")
                .replaceFirst(" --budget.*", "")
                .strip();
    }

    @Test
    void theGuideBuysTheLabelsThatPredictWritesAndTrainsOnThem() throws Exception {
        terminal.type(page.commands());
        terminal.type(page.commands());
        String infer = labelling();
        // The folder that stands for the download is not public.
        page.assertShows(run(infer.strip() + " --publish-model"));
        page.assertShows(terminal.type(page.commands()));
        run(page.commands());
        terminal.stopService();

        run(asPredict(infer).replace("labels.csv", "local.csv"));
        assertThat(home.resolve("data/labels.csv")).hasSameBinaryContentAs(home.resolve("data/local.csv"));
        assertThat(home.resolve("data/topics-model/model.safetensors")).isNotEmptyFile();
        page.assertFinished();
    }

    @Test
    void theGuideShowsTheScoresOfModelLabelsTrueLabelsAndTheNearestName() throws Exception {
        page.commands();
        terminal.type(page.commands());
        run(asPredict(labelling()));
        page.next("text");
        page.commands();
        page.next("text");
        String train = page.commands().replace(" --test data/truth.csv", "");

        List<String> labels = Files.readAllLines(home.resolve("data/labels.csv"));
        long right = labels.stream()
                .map(line -> line.split(",", -1))
                .filter(cells -> cells[2].equals(cells[6]))
                .count();
        List<String> rows = List.of(
                "| " + percent(right, labels.size() - 1) + " | " + score(train, "data/topics-model") + " |",
                "| 100% | " + score(train.replace("choice", "category").replace("topics-", "true-"), "data/true-model")
                        + " |",
                "| | " + nearestName() + " |");

        System.out.println("model labels, true labels, nearest name: " + rows);
        assertThat(Files.readString(Path.of("docs/guides/label.md")))
                .contains(rows.subList(REAL.isPresent() ? 0 : 1, rows.size()));
    }

    private String score(String train, String model) throws Exception {
        run(train);
        List<JsonNode> rows = predict(model + " data/truth.csv --keep choice");
        return percent(
                rows.stream()
                        .filter(row -> row.get("class").equals(row.at("/kept/choice")))
                        .count(),
                rows.size());
    }

    /** The topic whose name, with spaces, has the closest embedding. */
    private String nearestName() throws Exception {
        List<String> topics = Files.readAllLines(home.resolve("data/topics.txt"));
        Files.write(
                home.resolve("data/names.txt"),
                topics.stream().map(topic -> topic.replace('_', ' ')).toList());
        List<JsonNode> names = predict(ENCODER + " data/names.txt");
        List<JsonNode> rows = predict(ENCODER + " data/truth.csv --keep choice");
        long right = rows.stream()
                .filter(row -> IntStream.range(0, topics.size())
                        .boxed()
                        .max(Comparator.comparingDouble(i -> dot(names.get(i).get("embedding"), row.get("embedding"))))
                        .map(topics::get)
                        .orElseThrow()
                        .equals(row.at("/kept/choice").asText()))
                .count();
        return percent(right, rows.size());
    }

    private List<JsonNode> predict(String arguments) throws Exception {
        run("autonet predict " + arguments + " --out data/predicted.jsonl");
        List<JsonNode> rows = new ArrayList<>();
        for (String line : Files.readAllLines(home.resolve("data/predicted.jsonl"))) {
            rows.add(JSON.readTree(line));
        }
        return rows;
    }

    private static double dot(JsonNode a, JsonNode b) {
        return IntStream.range(0, a.size())
                .mapToDouble(i -> a.get(i).asDouble() * b.get(i).asDouble())
                .sum();
    }

    private static String percent(long part, int whole) {
        return String.format(Locale.ROOT, "%.1f%%", 100.0 * part / whole);
    }
}
