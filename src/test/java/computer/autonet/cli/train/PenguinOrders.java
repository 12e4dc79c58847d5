package computer.autonet.cli.train;

import computer.autonet.base.Amount;
import computer.autonet.cli.progress.Screen;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.law.Law;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** Prepares orders on the penguins as {@code train} does, without a network. */
final class PenguinOrders implements AutoCloseable {
    static final Law LAW = EmbeddedNetwork.defaultLaw();

    private final DataImporter importer;

    PenguinOrders(String... splitFlags) {
        importer = new DataImporter(
                CommandLine.populateCommand(new ReadingFlags(), "--label=species")
                        .options(),
                CommandLine.populateCommand(new SplitFlags(), splitFlags).options(),
                note -> {});
    }

    static RecipeFlags flags(String... flags) {
        return CommandLine.populateCommand(new RecipeFlags(), flags);
    }

    TrainWorkflow workflow(Screen screen, Trainer trainer, Path folder, Optional<Path> test) {
        return new TrainWorkflow(
                screen,
                importer,
                trainer,
                new TrainWorkflow.Locations(
                        folder.resolve("model"), test, Optional.of(folder.resolve("run")), Optional.empty()));
    }

    TrainingOrder order(String... flags) {
        return order(Path.of(TrainRuns.PENGUINS), RecipeFlags.Scaling.ON, flags);
    }

    TrainingOrder order(Path data, RecipeFlags.Scaling scaling, String... flags) {
        return workflow(Screen.silent(), DispatchingTrainer.withThreads(1), Path.of("unused"), Optional.empty())
                .prepare(data, flags(flags), scaling)
                .order();
    }

    static TrainingOffer offer(String budget) {
        return new TrainingOffer(
                Amount.parseTokens(budget),
                List.of(),
                Optional.empty(),
                Optional.of(plan -> Duration.ofMillis(1)),
                Optional.empty());
    }

    TrainingQuote quote(String budget, KnownWorkers workers, String... flags) {
        return new TrainingQuote(order(flags), offer(budget), workers, LAW);
    }

    /** Solvers and three coordinators, each with that balance. */
    static KnownWorkers workers(int solvers, long atn) {
        return new KnownWorkers(
                Collections.nCopies(solvers, Amount.ofTokens(atn)), Collections.nCopies(3, Amount.ofTokens(atn)));
    }

    @Override
    public void close() {
        importer.close();
    }
}
