package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.api.ParsedFlags;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.PenguinOrders;
import computer.autonet.service.train.plan.TrainingOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs and studies of earlier releases keep their reading. */
class PreviousReadingTest {
    @TempDir
    Path temp;

    @Test
    void theSecondReaderGivesTheJobOfItsRelease() {
        try (var orders = new PenguinOrders()) {
            TrainWorkflow workflow =
                    orders.workflow(TrainingListener.NONE, DispatchingTrainer.withThreads(1), temp, Optional.empty());
            Function<TrainWorkflow, TrainWorkflow.Prepared> preparation = reading -> reading.prepare(
                    Path.of(TrainRuns.PENGUINS), PenguinOrders.flags("--model=auto"), JobPlanner.Scaling.ON);
            // The name of the marker that the release wrote for this command.
            Predicate<TrainingOrder> released =
                    order -> order.fingerprint().brief().equals("8b31102e");
            assertThat(preparation
                            .apply(workflow.silent(workflow.importer().earlier(ReaderRevision.SECOND)))
                            .order())
                    .matches(released);
            assertThat(preparation.apply(workflow).order()).matches(released.negate());
        }
    }

    @Test
    void aRunOfTheFourthReaderKeepsItsTags() throws IOException {
        Path data = Files.write(
                temp.resolve("t.csv"),
                IntStream.range(0, 200)
                        .mapToObj(i -> i == 0 ? "a,species" : i % 7 + ".5,[0 1 " + i % 2 + "]")
                        .toList());
        Path run = Files.createDirectory(temp.resolve("run"));
        Files.createFile(run.resolve("job-8b31102e-rules-5"));
        JobPlanner planner = PenguinOrders.flags("--task=tags");
        try (var importer = new DataImporter(
                ParsedFlags.of("--label=species", "--task=tags").reading(), note -> {})) {
            var workflow = new TrainWorkflow(
                    TrainingListener.NONE,
                    importer,
                    DispatchingTrainer.withThreads(1),
                    new TrainWorkflow.Locations(
                            temp.resolve("model"), Optional.empty(), Optional.of(run), Optional.empty()));
            Function<TrainWorkflow, TrainWorkflow.Prepared> preparation =
                    reading -> reading.prepare(data, planner, JobPlanner.Scaling.ON);
            Predicate<TrainingOrder> started = order ->
                    order.first().initial().manifest().schema().target().equals(new ExampleSchema.Tags(2));
            ReaderRevision reader = RunFolder.find(run).orElseThrow().reader();

            assertThat(preparation.apply(workflow).order()).matches(started.negate());
            assertThat(preparation
                            .apply(workflow.silent(importer.earlier(reader)))
                            .order())
                    .matches(started);
        }
    }
}
