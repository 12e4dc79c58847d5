package computer.autonet.service.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.service.predict.PredictionTable;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** KERNEL-19: how far the 8-bit results of published models are from their exact ones. It prints the figures of the manual. */
@Tag("models")
@Tag("computing")
class QuantizedEncoderAccuracyTest {
    private static final int CANDIDATES = 10;

    @TempDir
    Path folder;

    /** Evenly spaced queries of BANKING77's test set, which is sorted by topic. */
    private static List<String> queries(int count) throws IOException {
        List<String> all = Files.readAllLines(TestData.require("data/banking77/test.csv")).stream()
                .skip(1)
                .filter(line -> line.indexOf(',') > 1)
                .map(line -> line.substring(0, line.lastIndexOf(',')).replace("\"", ""))
                .toList();
        return IntStream.range(0, count)
                .mapToObj(i -> all.get(i * all.size() / count))
                .toList();
    }

    /** Evenly spaced passages of Shakespeare. */
    private static List<String> passages(int count, int characters) throws IOException {
        String text = Files.readString(TestData.require("data/shakespeare/input.txt"));
        return IntStream.range(0, count)
                .map(i -> text.indexOf("\n\n", i * (text.length() / count)))
                .mapToObj(start -> text.substring(start, start + characters).strip())
                .toList();
    }

    /** The results in one column, exact and at 8 bits. */
    private record Results(List<JsonNode> exact, List<JsonNode> rounded) {
        DoubleSummaryStatistics summarize(IntToDoubleFunction figure) {
            return IntStream.range(0, exact.size()).mapToDouble(figure).summaryStatistics();
        }

        DoubleSummaryStatistics errors() {
            return summarize(
                    i -> Math.abs(exact.get(i).doubleValue() - rounded.get(i).doubleValue()));
        }
    }

    private Results predict(String model, List<JsonNode> rows, String column, String... flags) throws IOException {
        Path input = Files.write(
                folder.resolve("input.jsonl"),
                rows.stream().map(JsonNode::toString).toList());
        List<List<JsonNode>> results = new ArrayList<>();
        for (String quantization : List.of("none", "int8")) {
            List<Object> arguments = new ArrayList<>(List.of(model, input, "--no-cache", "--quantize", quantization));
            arguments.addAll(List.of(flags));
            results.add(LocalModels.predict(arguments.toArray()).findValues(column));
        }
        assertThat(results).allSatisfy(values -> assertThat(values).hasSameSizeAs(rows));
        return new Results(results.get(0), results.get(1));
    }

    private static List<JsonNode> texts(List<String> texts) {
        return texts.stream()
                .<JsonNode>map(text -> ServerUnderTest.JSON.createObjectNode().put("text", text))
                .toList();
    }

    @Test
    void miniLmsVectorsHaveAMeanCosineOfAtLeast0999WithTheExactOnes() throws IOException {
        for (List<String> texts : List.of(queries(1_000), passages(100, 900))) {
            Results vectors = predict(PretrainedModel.DEFAULT, texts(texts), "embedding");
            DoubleSummaryStatistics cosines = vectors.summarize(
                    row -> IntStream.range(0, vectors.exact.get(row).size())
                            .mapToDouble(i -> vectors.exact.get(row).get(i).doubleValue()
                                    * vectors.rounded.get(row).get(i).doubleValue())
                            .sum());
            System.out.println("cosines: " + cosines);
            assertThat(cosines.getAverage()).isBetween(0.999, 0.99999);
        }
    }

    @Test
    void theRerankerKeepsItsScoresAndNearlyAlwaysItsBestDocument() throws IOException {
        int groups = 60;
        List<String> queries = queries(groups * (1 + CANDIDATES));
        List<JsonNode> pairs = IntStream.range(0, queries.size())
                .filter(i -> i % (1 + CANDIDATES) > 0)
                .<JsonNode>mapToObj(i -> ServerUnderTest.JSON
                        .createObjectNode()
                        .put("query", queries.get(i - i % (1 + CANDIDATES)))
                        .put("text", queries.get(i)))
                .toList();
        Results scores = predict("cross-encoder/ms-marco-MiniLM-L6-v2", pairs, "score");
        long same = IntStream.range(0, groups)
                .filter(group -> best(scores.exact, group) == best(scores.rounded, group))
                .count();
        System.out.printf(
                Locale.ROOT,
                "reranker: the same best of %d in %d of %d; errors: %s; scores: %s%n",
                CANDIDATES,
                same,
                groups,
                scores.errors(),
                scores.summarize(i -> scores.exact.get(i).doubleValue()));
        assertThat(scores.errors().getAverage()).isBetween(1e-4, 0.1);
        assertThat(same).isGreaterThanOrEqualTo(groups * 9 / 10);
    }

    private static int best(List<JsonNode> scores, int group) {
        return IntStream.range(group * CANDIDATES, (group + 1) * CANDIDATES)
                .boxed()
                .max(Comparator.comparingDouble(i -> scores.get(i).doubleValue()))
                .orElseThrow();
    }

    @Test
    void theSentimentClassifierNearlyAlwaysKeepsItsClass() throws IOException {
        List<String> texts = new ArrayList<>(queries(200));
        texts.addAll(passages(200, 100));
        Results positive = predict(
                "distilbert/distilbert-base-uncased-finetuned-sst-2-english",
                texts(texts),
                PredictionTable.PROBABILITY_PREFIX + "POSITIVE",
                "--probabilities");
        DoubleSummaryStatistics same =
                positive.summarize(i -> (positive.exact.get(i).doubleValue() > 0.5)
                                == (positive.rounded.get(i).doubleValue() > 0.5)
                        ? 1
                        : 0);
        System.out.println("classifier: the same class: " + same + "; errors: " + positive.errors());
        assertThat(same.getAverage()).isGreaterThanOrEqualTo(0.98);
        assertThat(positive.errors().getAverage()).isBetween(1e-6, 0.01);
    }
}
