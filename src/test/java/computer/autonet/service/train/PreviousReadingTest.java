package computer.autonet.service.train;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs and studies of release d98cdfe3 keep its reading. */
class PreviousReadingTest {
    @TempDir
    Path temp;

    @Test
    void aRepeatedCommandFindsTheRunWithThePreviousEncoding() {
        try (var orders = new PenguinOrders()) {
            TrainWorkflow workflow =
                    orders.workflow(TrainingListener.NONE, DispatchingTrainer.withThreads(1), temp, Optional.empty());
            Function<TrainWorkflow, TrainWorkflow.Prepared> preparation = reading -> reading.prepare(
                    Path.of(TrainRuns.PENGUINS), PenguinOrders.flags("--model=auto"), JobPlanner.Scaling.ON);
            // The name of the marker that the release wrote for this command.
            Predicate<TrainingOrder> released =
                    order -> order.fingerprint().brief().equals("8b31102e");
            assertThat(workflow.currentOrPrevious(preparation, List.of(ReaderRevision.SECOND), released)
                            .order())
                    .matches(released);
            assertThat(workflow.currentOrPrevious(preparation, List.of(ReaderRevision.SECOND), order -> false)
                            .order())
                    .matches(released.negate());
        }
    }

    @Test
    void imagesAreNotReadTwice() throws IOException {
        try (var orders = new PenguinOrders()) {
            TrainWorkflow workflow =
                    orders.workflow(TrainingListener.NONE, DispatchingTrainer.withThreads(1), temp, Optional.empty());
            TrainSettings settings = PenguinOrders.flags("--model=auto").settings();
            assertThat(workflow.differingRevisions(Path.of(TrainRuns.PENGUINS), settings, revision -> true))
                    .containsExactly(ReaderRevision.SECOND);
            assertThat(workflow.differingRevisions(
                            LocalModels.images(temp.resolve("images")), settings, revision -> true))
                    .isEmpty();
        }
    }
}
