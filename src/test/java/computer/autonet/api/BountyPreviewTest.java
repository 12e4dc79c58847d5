package computer.autonet.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an owner is told, and refused, before a bounty reaches a network. */
class BountyPreviewTest {
    @TempDir
    Path folder;

    private final List<Progress> events = new ArrayList<>();

    private TrainOptions bounty(int rows, boolean learnable) throws IOException {
        var random = new Random(1);
        List<String> lines = new ArrayList<>(List.of("x,y"));
        for (int row = 0; row < rows; row++) {
            double x = random.nextGaussian();
            lines.add(x + "," + (learnable ? x > 0 : random.nextBoolean()));
        }
        return TrainOptions.of(Files.write(folder.resolve("test.csv"), lines))
                .label("y")
                .bounty("1000")
                .steps(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePreviewHasThePriceFeesAndReadersAndWarnsOnlyOfAWeakSignal(boolean learnable) throws IOException {
        TrainEstimate estimate = Autonet.estimate(bounty(160, learnable), events::add);

        assertThat(estimate.cost()).isEqualByComparingTo("1025");
        assertThat(events.toString())
                .contains(
                        "boosted trees",
                        "ATN for each 1%",
                        "at most 25 ATN more",
                        "of the loss is not paid for",
                        "anyone can read up to 160",
                        "by cross-validation");
        assertThat(events)
                .filteredOn(event ->
                        event instanceof Progress.Warning && event.text().contains("signal is weak"))
                .hasSize(learnable ? 0 : 1);
    }

    @Test
    void aStartingModelThatHasLearnedTheTestRowsIsNamedInsteadOfScored() throws IOException {
        TrainOptions options = bounty(160, true);
        Path earlier = folder.resolve("earlier");
        Autonet.train(TrainOptions.of(folder.resolve("test.csv"))
                .label("y")
                .model("trees")
                .rounds(1)
                .out(earlier)
                .dataDir(folder.resolve("run")));

        Autonet.estimate(options.from(earlier), events::add);
        assertThat(events.toString())
                .contains("was trained on these test rows")
                .doesNotContain("by cross-validation", "signal is weak");

        events.clear();
        Autonet.estimate(bounty(200, true).from(earlier), events::add);
        assertThat(events.toString()).contains("by cross-validation", "if the --from model was trained on some");
    }

    @Test
    void unusableOptionsAndTooFewRowsAreRefusedByName() throws IOException {
        TrainOptions options = bounty(79, true);

        Map.of(
                        options,
                        "DATASET_TOO_SMALL: 79 test rows",
                        options.budget("5"),
                        "FLAG_INVALID: --budget",
                        options.members("bob"),
                        "FLAG_INVALID: --member",
                        options.rounds(17),
                        "FLAG_INVALID: --rounds 17",
                        options.bounty("0"),
                        "FLAG_INVALID: --bounty 0",
                        TrainOptions.withoutData().joiningTime(Duration.ofHours(1)),
                        "FLAG_INVALID: --joining-time")
                .forEach((given, error) -> assertThatThrownBy(() -> Autonet.estimate(given, events::add))
                        .hasMessageStartingWith(error));
        assertThatThrownBy(() -> Autonet.submit(options, events::add)).hasMessageContaining("must keep running");
        assertThatThrownBy(() -> Autonet.train(options)).hasMessageStartingWith("FLAG_MISSING");
    }
}
