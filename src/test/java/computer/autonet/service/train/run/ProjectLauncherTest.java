package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.proposal.ProposalRules;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.PenguinOrders;
import computer.autonet.service.train.plan.TrainingOffer;
import computer.autonet.service.train.plan.TrainingOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class ProjectLauncherTest {
    private static final TrainingOffer OFFER = new TrainingOffer(
            Amount.ofTokens(20), List.of(), Optional.of(PhaseTimes.each(600_000)), Optional.empty(), Optional.empty());

    @Test
    void learn18AModelThatThisFolderOrderedMustBeFetchedBeforeANewOrder(@TempDir Path folder) throws IOException {
        Path notes = Files.createDirectory(folder.resolve("notes"));
        var locations = new TrainWorkflow.Locations(folder, Optional.empty(), Optional.of(notes), Optional.empty());
        Trainer trainer = DispatchingTrainer.withThreads(1);
        try (var penguins = new PenguinOrders()) {
            TrainingOrder order = penguins.order("--rounds=2", "--solvers=1");
            try (var network = new EmbeddedNetwork(folder.resolve("net"), order, role -> trainer, WorkListener.NONE)) {
                ProjectLauncher launcher = network.launcher(TrainingListener.NONE);
                ProcessId project =
                        launcher.launch(order, OFFER, Optional.empty(), true).get(0);
                List<ProcessId> orders = List.of(project, ProcessId.created(ProposalRules.KIND, project, 0, 0));

                for (ProcessId id : orders) {
                    launcher.requireFetched(project, id, locations);
                    Path note = Files.createFile(LaunchNote.of(locations, id).file());
                    assertThatThrownBy(() -> launcher.requireFetched(project, id, locations))
                            .hasMessageContainingAll("RUN_UNFINISHED", "--resume " + id.brief(), "delete " + note);
                }

                Files.createDirectories(
                        notes.resolve("train-1/export-" + project.hash().brief()));
                orders.forEach(id -> launcher.requireFetched(project, id, locations));
            }
        }
    }

    @Test
    void learn18ASearchIsFetchedOnceAnyOfItsTrialsIs(@TempDir Path folder) throws IOException {
        Path notes = Files.createDirectory(folder.resolve("notes"));
        var locations = new TrainWorkflow.Locations(folder, Optional.empty(), Optional.of(notes), Optional.empty());
        Trainer trainer = DispatchingTrainer.withThreads(1);
        try (var penguins = new PenguinOrders()) {
            TrainingOrder order = penguins.order("--search=2", "--rounds=2", "--solvers=1");
            try (var network = new EmbeddedNetwork(folder.resolve("net"), order, role -> trainer, WorkListener.NONE)) {
                ProjectLauncher launcher = network.launcher(TrainingListener.NONE);
                List<ProcessId> trials = launcher.launch(order, OFFER, Optional.empty(), true);
                ProcessId loser = trials.get(0);
                Files.createFile(LaunchNote.of(locations, loser).file());

                assertThatThrownBy(() -> launcher.requireFetched(loser, loser, locations))
                        .hasMessageContainingAll("RUN_UNFINISHED", "never fetched");

                Files.createDirectories(
                        notes.resolve("train-1/export-" + trials.get(1).hash().brief()));
                launcher.requireFetched(loser, loser, locations);
            }
        }
    }
}
