package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.testkit.Printed;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The product's main job on the embedded network. */
@Tag("integration")
@Timeout(600)
class TrainCommandTest {
    @TempDir
    Path folder;

    @Test
    void aTableBecomesAVerifiedModelThatDoesNotDependOnTheFilesForm() throws IOException {
        var runs = new TrainRuns(folder);
        JsonNode result = runs.train("model", TrainRuns.PENGUINS, "--label", "species", "--rounds", 2, "--threads", 2);

        assertThat(result.get("task").asText()).isEqualTo("classification");
        assertThat(result.at("/metrics/accuracy").asDouble()).isBetween(0.95, 1.0);
        assertThat(result.at("/metrics/baselineAccuracy").asDouble()).isBetween(0.4, 0.5);
        assertThat(result.at("/evaluation/classes").findValuesAsText("label"))
                .containsExactly("Adelie", "Chinstrap", "Gentoo");
        assertThat(folder.resolve("model/README.md"))
                .content()
                .contains("95% interval", "macro F1")
                .doesNotContain("warning");
        assertThat(Path.of(result.get("report").asText())).content().contains("Confusion matrix", "bill_length_mm");
        assertThat(result.get("rounds").findValuesAsText("accepted")).containsExactly("3", "3");
        assertThat(earned(result.get("rounds"))).isEqualByComparingTo(earned(result.get("participants")));
        assertThat(Printed.by("verify", result.get("export").asText(), "--json"))
                .contains("\"holds\":true", "\"notCovered\":\"messages from logs outside the project");
        assertThat(Printed.by(TrainRuns.words(
                        "predict", folder.resolve("model"), runs.penguins("new.csv", row -> row == 200))))
                .contains("Gentoo")
                .doesNotContain("Adelie");

        String european = Files.readString(Path.of(TrainRuns.PENGUINS))
                .replace(',', ';')
                .replace('.', ',')
                .replace("\n", "\r\n");
        Path other = Files.writeString(folder.resolve("Pinguine.CSV"), european, StandardCharsets.UTF_16);
        assertThat(runs.train("other", other, "--label", "species", "--rounds", 2, "--threads", 1)
                        .get("model"))
                .isEqualTo(result.get("model"));
    }

    @Test
    void aLocalRunAnnouncesItselfInTwoLinesAndReportsNoPay() {
        String text =
                Printed.by(new TrainRuns(folder).command("model", TrainRuns.PENGUINS, "--label=species", "--rounds=2"));

        assertThat(text)
                .containsPattern("\nlocal +free of charge.*\ntraining +2 rounds.*\n\nround ")
                .containsSubsequence("\n\nresult ", "\naccuracy ", "\nsaved ")
                .doesNotContain("ATN", "paid");
    }

    @Test
    void classWeightsAreRefusedForANumber() {
        var command = new TrainCommand();
        new CommandLine(command)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .parseArgs(
                        TrainRuns.PENGUINS, "--label=body_mass_g", "--class-weight=balanced", "--estimate", "--json");

        assertThatThrownBy(command::call).hasMessageStartingWith("FLAG_INVALID: --class-weight");
    }

    private static BigDecimal earned(JsonNode rows) {
        return rows.findValuesAsText("earned").stream().map(BigDecimal::new).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    @Test
    void anEstimateWritesNothingAndAdvisesAgainstANetworkForAShortJob() throws IOException {
        JsonNode estimate = new TrainRuns(folder)
                .train("model", TrainRuns.PENGUINS, "--label=species", "--estimate", "--budget=60");

        assertThat(estimate.get("cost").asText()).isEqualTo("60");
        assertThat(estimate.get("uploadBytes").asLong()).isBetween(10_000L, 100_000L);
        assertThat(estimate.get("advice").asText()).contains("too short");
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "--gateway 127.0.0.1:1 --as a --budget 5, CONSENT_MISSING",
        "--gateway 127.0.0.1:1 --publish-data, FLAG_MISSING",
        "--detach, FLAG_INVALID",
        "--publish-data, FLAG_INVALID",
        "--gateway 127.0.0.1:1 --phase-seconds 2m, CONSENT_MISSING",
        "--search 0, FLAG_INVALID",
        "--search 65, FLAG_INVALID",
        "--search 4 --detach --gateway 127.0.0.1:1, FLAG_INVALID",
        "--solvers 65, FLAG_INVALID",
        "--rounds 0, FLAG_INVALID",
        "--coordinators 2, FLAG_INVALID",
        "--learning-rate NaN, FLAG_INVALID",
        "--lora 8, FLAG_INVALID",
        "--model cnn, MODEL_UNSUPPORTED",
        "--model resnet, MODEL_UNSUPPORTED"
    })
    void wrongOptionsAreRefusedBeforeANetworkIsUsed(String flags, String code) {
        var command = new TrainCommand();
        String[] words = new TrainRuns(folder)
                .command("model", TrainRuns.PENGUINS, "--label", "species", List.of(flags.split(" ", -1)), "--json");
        new CommandLine(command).parseArgs(Arrays.copyOfRange(words, 1, words.length));

        assertThatThrownBy(command::call).hasMessageStartingWith(code + ": ");
        assertThat(folder.resolve("model-run")).doesNotExist();
    }
}
