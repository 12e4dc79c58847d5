package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.app.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table with 5% fraud, which is likelier for a high risk but never the likeliest class. */
@Tag("models")
@Timeout(600)
class RareClassTest {
    @TempDir
    Path folder;

    private Path table(String name, long seed) throws IOException {
        var random = new SplittableRandom(seed);
        List<String> lines = new ArrayList<>(List.of("risk,noise,y"));
        for (int i = 0; i < 3_000; i++) {
            int risk = random.nextInt(4);
            lines.add(
                    risk + "," + random.nextInt(100) + "," + (risk == 3 && random.nextInt(5) == 0 ? "fraud" : "paid"));
        }
        return Files.write(folder.resolve(name), lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mlp", "trees"})
    void theWarningNamesTheOptionThatFindsTheRareClass(String family) throws IOException {
        var runs = new TrainRuns(folder);
        List<Object> job = List.of(
                table("train.csv", 1), "--label=y", "--rounds=2", "--solvers=1", "--test", table("test.csv", 2));

        JsonNode plain = runs.train("plain", job, "--model", family);
        assertThat(plain.at("/evaluation/warnings").toString())
                .contains("does not beat the baseline", "--class-weight balanced");

        JsonNode balanced = runs.train("balanced", job, "--model", family, "--class-weight=balanced");
        assertThat(balanced.at("/evaluation/warnings")).isEmpty();
        assertThat(balanced.at("/evaluation/classes/0/recall").asDouble()).isGreaterThan(0.7);
        assertThat(balanced.at("/evaluation/importance/0/column").asText()).isEqualTo("risk");
        assertThat(Main.run("verify", balanced.get("export").asText())).isZero();

        JsonNode continued = runs.train("continued", job, "--from", folder.resolve("balanced"));
        assertThat(continued.at("/evaluation/classWeight").asText()).isEqualTo("balanced");
    }
}
