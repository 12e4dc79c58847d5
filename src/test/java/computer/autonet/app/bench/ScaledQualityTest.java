package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** On real data, the defaults for many solvers lose at most 2% of validation loss to plain averaging. */
@Tag("models")
@Timeout(1_200)
class ScaledQualityTest {
    private static final long SEED = 2;

    @Test
    void penguinsAreLearnedAsWell() {
        requireNoHarm(Path.of("examples/penguins.csv"), "sex");
        requireNoHarm(Path.of("examples/penguins.csv"), "body_mass_g");
    }

    @Test
    void adultIsLearnedAsWell(@TempDir Path folder) throws IOException {
        Path table = Files.writeString(
                folder.resolve("adult.csv"),
                "age,work,weight,school,years,married,job,family,race,sex,gain,loss,hours,country,income\n");
        try (var in = new GZIPInputStream(Files.newInputStream(TestData.require("data/adult/adult.data.gz")))) {
            Files.write(table, in.readAllBytes(), StandardOpenOption.APPEND);
        }
        requireNoHarm(table, "income");
        requireNoHarm(table, "age");
    }

    /** Trains on the smaller file, because encoding the texts takes most of the time. */
    @Test
    void aTextHeadIsLearnedAsWell() {
        Path texts = TestData.require("data/banking77/test.csv");
        var options = ReadOptions.of(Optional.of("category"), Optional.of("text"), Optional.empty());
        Path encoder = PretrainedModel.fetch(PretrainedModel.DEFAULT, note -> {});
        requireNoHarm("banking77", RecipeComparison.of("bert", texts, options, Optional.of(encoder), SEED));
    }

    private static void requireNoHarm(Path table, String label) {
        requireNoHarm(label, RecipeComparison.of("mlp", table, ReadOptions.labelled(label), Optional.empty(), SEED));
    }

    private static void requireNoHarm(String name, RecipeComparison data) {
        for (int solvers : List.of(4, 16)) {
            double plain = data.averaged(data.plain(solvers), solvers).loss();
            double scaled = data.averaged(data.scaled(solvers), solvers).loss();
            System.out.printf("%s, %d solvers, seed %d: plain %.4f, scaled %.4f%n", name, solvers, SEED, plain, scaled);
            assertThat(scaled).as(name).isLessThan(1.02 * plain);
        }
    }
}
