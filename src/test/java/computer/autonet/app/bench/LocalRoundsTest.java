package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.mlp.MlpFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.learning.Optimization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalRoundsTest {
    private static final Hyperparameters RECIPE =
            new Hyperparameters(4, 3, 4, 1_000, 3, new Optimization(500_000, 1_000_000, true));
    private static final EncodedExamples EXAMPLES = RandomExamples.of(
            new ExampleSchema(new ExampleSchema.Features(3, List.of()), new ExampleSchema.Classes(2)), 400, 1);

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void anInterruptedRunResumesToTheSameModel(int solvers, @TempDir Path folder) throws IOException {
        var saved = new SavedResults(Optional.of(folder));
        float[] whole = train(solvers, 1, saved);
        Files.delete(folder.resolve("3.json"));
        Files.move(folder.resolve("4.json"), folder.resolve("3.partial"));

        assertThat(train(solvers, 1, saved)).isEqualTo(whole);
        assertThat(train(solvers, 2, SavedResults.NONE)).isNotEqualTo(whole);
        assertThat(train(solvers, 2, saved))
                .as("saved rounds are not trained again")
                .isEqualTo(whole);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void examplesThatARunDoesNotDrawHaveNoEffectOnItsModel(int solvers) {
        BitSet drawn = driver(EXAMPLES).drawn(RECIPE, solvers, 1);
        EncodedExamples replaced = EXAMPLES.select(IntStream.range(0, EXAMPLES.count())
                .map(i -> drawn.get(i) ? i : 0)
                .toArray());

        assertThat(drawn.cardinality()).isLessThan(EXAMPLES.count() / 2);
        assertThat(train(driver(replaced), solvers, 1, SavedResults.NONE))
                .isEqualTo(train(solvers, 1, SavedResults.NONE));
    }

    private static LocalRounds driver(EncodedExamples training) {
        var family = new MlpFamily();
        ModelManifest manifest =
                family.design(RandomExamples.request(EXAMPLES, 0)).manifest();
        return new LocalRounds(manifest, family.open(manifest, Map.of(), 1), training, EXAMPLES);
    }

    private static float[] train(int solvers, long seed, SavedResults saved) {
        return train(driver(EXAMPLES), solvers, seed, saved);
    }

    private static float[] train(LocalRounds driver, int solvers, long seed, SavedResults saved) {
        return solvers == 1
                ? driver.uninterrupted(RECIPE, seed, saved)
                : driver.rounds(RECIPE, solvers, solvers, seed, saved)
                        .get(3)
                        .parameters()
                        .toArray();
    }
}
