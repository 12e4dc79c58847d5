package computer.autonet.ml.report;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.evaluation.ConfidenceInterval;
import computer.autonet.ml.evaluation.HeldOutMetrics;
import computer.autonet.ml.evaluation.PermutationImportance.ColumnEffect;
import computer.autonet.testkit.GivenPredictions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Saves its pages in target/reports; look at them after a change. */
class HtmlReportTest {
    private static final List<String> NAMES = List.of(
            "</title><script>alert(1)</script>",
            "'\"><img src=x> &lt; {} %s",
            "\u001b[2J" + (char) 0x202e + "line\nbreak",
            "W".repeat(5_000),
            "שלום 企鹅",
            "card_payment_wrong_exchange_rate");

    private static String render(String file, HeldOutMetrics metrics, Preprocessing.TargetEncoding target)
            throws IOException {
        List<ColumnEffect> columns = IntStream.range(0, NAMES.size())
                .mapToObj(i -> new ColumnEffect(NAMES.get(i), new ConfidenceInterval(4 - i, 2 - i, 6 - i)))
                .toList();
        List<HtmlReport.RoundLoss> curve = IntStream.rangeClosed(1, 8)
                .mapToObj(round -> new HtmlReport.RoundLoss(round, 1.0 / round + round / 25.0))
                .toList();
        String html = new HtmlReport(
                        "",
                        Map.of("shape", NAMES.get(0)),
                        curve,
                        5,
                        Optional.of(GivenPredictions.evaluation(metrics, target, false, columns)))
                .render();
        Files.writeString(Files.createDirectories(Path.of("target/reports")).resolve(file + ".html"), html);
        assertThat(html)
                .doesNotContain(
                        "<script", "<img", "\u001b", Character.toString(0x202e), "NaN", "Infinity", "href", "url(");
        return html;
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 10, 77, 1_000})
    void namesStayTextAndThePageStaysSmallForAnyNumberOfClasses(int classes) throws IOException {
        var random = new SplittableRandom(1);
        var metrics = GivenPredictions.ofClasses(classes, 1_000 + 20 * classes, i -> i % classes, i -> {
            float confidence = random.nextFloat(0.5f, 1);
            float[] probabilities = new float[classes];
            Arrays.fill(probabilities, (1 - confidence) / (classes - 1));
            probabilities[random.nextFloat() < confidence ? i % classes : random.nextInt(classes)] = confidence;
            return probabilities;
        });
        List<String> labels = IntStream.range(0, classes)
                .mapToObj(i -> NAMES.get(i % NAMES.size()) + i)
                .toList();

        assertThat(render("classes-" + classes, metrics, new Preprocessing.ClassTarget(NAMES.get(0), labels)))
                .contains("Learning curve", "Confusion matrix", "Calibration", "Most important columns")
                .contains("<bdi>&#39;&quot;&gt;&lt;img src=x&gt; &amp;lt; {} %s1</bdi>")
                .hasSizeLessThan(2_000_000);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "50, 0, 0", "50, 1, NaN", "50, 1e30, 1e29", "50, 0, 1e-30", "3000, 500, 1e5"})
    void residualsAreDrawnAtAnyScale(int count, double slope, double noise) throws IOException {
        var metrics = GivenPredictions.ofNumbers(count, i -> slope * i, i -> slope * i + noise * Math.sin(i));

        String html = render("numbers-" + noise, metrics, new Preprocessing.NumberTarget("price", 100, 20, null));

        assertThat(html.split("class='dot'", -1)).hasSize(Math.min(count, 1_000) + 1);
    }

    @Test
    void aModelWithoutLabelsGetsItsLearningCurve() {
        assertThat(new HtmlReport("loss 2.5", Map.of(), List.of(new HtmlReport.RoundLoss(1, 2.5)), 1, Optional.empty())
                        .render())
                .contains("loss 2.5", "round 1: 2.5000")
                .doesNotContain("NaN", "Calibration");
    }
}
