package computer.autonet.service.train.bounty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectBudget;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.PenguinOrders;
import computer.autonet.service.train.run.EmbeddedNetwork;
import computer.autonet.service.train.run.ProjectLauncher;
import computer.autonet.service.train.run.TrainWorkflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class BountyTrainingTest {
    @Test
    void theTestRowsOfAnEarlierReadersBountyCannotJudgeANewOne(@TempDir Path folder) throws IOException {
        // Only the earlier reader uses the addresses.
        Path rows = Files.writeString(
                folder.resolve("test.csv"),
                IntStream.range(0, 160)
                        .mapToObj(i -> "p" + i % 16 + "@example.org," + i % 50 + ".5," + (i % 50 > 20))
                        .collect(Collectors.joining("\n", "contact,x,species\n", "\n")));
        TrainSettings settings = TrainSettings.DEFAULTS
                .with(TrainOption.DATA, rows)
                .with(TrainOption.LABEL, "species")
                .with(TrainOption.BOUNTY, "10");
        Trainer trainer = DispatchingTrainer.withThreads(1);
        try (var orders = new PenguinOrders();
                var network = new EmbeddedNetwork(
                        folder.resolve("net"), orders.order("--rounds=1"), role -> trainer, WorkListener.NONE)) {
            TrainWorkflow today = orders.workflow(TrainingListener.NONE, trainer, folder, Optional.empty());
            BountyOffer old =
                    BountyOffer.read(today.silent(today.importer().earlier(ReaderRevision.FIFTH)), rows, settings);
            assertThat(BountyOffer.read(today, rows, settings).sharesRowsWith(old.key()))
                    .isFalse();
            ProjectLauncher launcher = network.launcher(TrainingListener.NONE);
            Law law = launcher.session().await(launcher.session().client().law());
            ProjectTerms terms = old.terms(law, trainer, Optional.empty(), Duration.ZERO);
            ProcessId earlier = launcher.launch(terms, ProjectBudget.needed(terms, law));

            var larger = new BountyTraining(today, settings.with(TrainOption.BOUNTY, "20"));

            assertThatThrownBy(() -> larger.run(launcher.session(), launcher.owner()))
                    .hasMessageContainingAll("TEST_ROWS_PUBLIC", earlier.brief());
        }
    }
}
