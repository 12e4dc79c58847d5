package computer.autonet.toy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.app.Main;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.selection.InitialModel;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.testkit.Printed;
import computer.autonet.toy.linear.LinearFamily;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A new model family needs its own classes and one line in META-INF/services (docs/internals/extending.md). */
class ToyFamilyTest {
    private static final Path PENGUINS = Path.of("examples/penguins.csv");

    @Test
    @Tag("integration")
    @Timeout(600)
    void anInstalledFamilyIsTrainedReplayedPaidSavedAndRun(@TempDir Path folder) throws IOException {
        JsonNode result = new TrainRuns(folder)
                .train("model", PENGUINS, "--label", "species", "--model", "toy-linear", "--samples", 0);

        assertThat(result.at("/metrics/accuracy").asDouble()).isGreaterThan(0.9);
        assertThat(result.get("rounds").findValuesAsText("accepted")).containsExactly("3", "3");
        assertThat(result.get("participants"))
                .filteredOn(member -> member.get("role").asText().equals("solver"))
                .hasSize(3)
                .allSatisfy(
                        solver -> assertThat(new BigDecimal(solver.get("earned").asText()))
                                .isPositive());
        assertThat(Main.run("verify", result.get("export").asText())).isZero();

        Path model = folder.resolve("model");
        assertThat(ModelFolder.read(model).manifest().family()).isEqualTo("toy-linear");
        assertThat(Safetensors.open(model.resolve("model.safetensors")).names())
                .containsExactly("linear.weight", "linear.bias");

        List<String> rows = Files.readAllLines(PENGUINS);
        Path input = Files.write(
                folder.resolve("new.csv"),
                Stream.of(0, 1, 200)
                        .map(row -> rows.get(row).replaceFirst("Adelie|Gentoo", ""))
                        .toList());
        assertThat(Printed.by("predict", model.toString(), input.toString()))
                .containsSubsequence("Adelie", "Gentoo")
                .doesNotContain("Chinstrap");
    }

    @Test
    void aFamilyThatIsFirstOnTheClassPathIsUsedOnlyByName() {
        assertThat(ServiceLoader.load(ModelFamily.class).findFirst()).containsInstanceOf(LinearFamily.class);

        assertThat(chosenFamily(Optional.empty())).isEqualTo("mlp");
        assertThat(chosenFamily(Optional.of("toy-linear"))).isEqualTo("toy-linear");
    }

    @Test
    void namesAreLookedUpAmongTheBundledFamiliesFirst() {
        assertThat(ModelFamily.installed()).last().isInstanceOf(LinearFamily.class);
    }

    private static String chosenFamily(Optional<String> name) {
        var sample = new ModelDesigner.SampleData(
                PENGUINS, Optional.of("species"), Optional.empty(), Optional.empty(), Optional.empty());
        var choice = new ModelDesigner.Choice(name, 0, Optional.empty(), 1, List.of());
        return InitialModel.design(sample, choice, line -> {})
                .model()
                .manifest()
                .family();
    }
}
