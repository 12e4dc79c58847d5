package computer.autonet.service.train.bounty;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.testkit.TinyBounty;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys by which a repeated command finds its bounty. With a floor, these 160 rows get one round by default. */
class BountyOfferTest {
    private static final TrainSettings DEFAULT =
            TrainSettings.DEFAULTS.with(TrainOption.LABEL, "y").with(TrainOption.BOUNTY, "1000");
    private static final TrainSettings FOUR_ROUNDS = DEFAULT.with(TrainOption.ROUNDS, 4);
    private static final ProcessId PROJECT = ProcessId.created(
            Kind.PROJECT, ProcessId.owned(Kind.ACCOUNT, Hash.digest("network"), Hash.digest("owner")), 0, 0);

    @TempDir
    Path folder;

    private BountyOffer offer(TrainSettings settings) throws IOException {
        Path rows = Files.write(
                folder.resolve("test.csv"),
                Stream.concat(
                                Stream.of("x,y"),
                                IntStream.range(0, 160).mapToObj(row -> row % 50 + ".5," + (row % 50 > 20)))
                        .toList());
        try (var importer =
                new DataImporter(settings.reading().atMost(ReaderRevision.FIFTH), settings.splitting(), note -> {})) {
            var workflow = new TrainWorkflow(
                    TrainingListener.NONE,
                    importer,
                    new TinyBounty.DirectTrainer(),
                    new TrainWorkflow.Locations(folder, Optional.empty(), Optional.empty(), Optional.empty()));
            return BountyOffer.read(workflow, rows, settings);
        }
    }

    /** What the offer finds when the owner's only project has that key. */
    private static Stream<ProcessId> found(BountyOffer offer, String key, boolean hasFloor) {
        return offer.earlier(wanted -> wanted.equals(key) ? Optional.of(PROJECT) : Optional.empty(), id -> !hasFloor);
    }

    @Test
    void fourRoundsAreOtherOptionsThanADefaultOfOne() throws IOException {
        BountyOffer one = offer(DEFAULT);
        BountyOffer four = offer(FOUR_ROUNDS);

        assertThat(found(four, one.key(), true)).isEmpty();
        assertThat(found(one, four.key(), true)).isEmpty();
        assertThat(found(one, one.key(), true)).containsExactly(PROJECT);
        assertThat(found(four, four.key(), true)).containsExactly(PROJECT);
    }

    @Test
    void aBountyOfRulesVersion5IsFoundAfterTheUpgrade() throws IOException {
        String key = "train trees 00caf33d784ea5ad";

        assertThat(found(offer(DEFAULT), key, false)).containsExactly(PROJECT);
        assertThat(found(offer(FOUR_ROUNDS), key, false)).containsExactly(PROJECT);
    }
}
