package computer.autonet.service.train.plan;

import computer.autonet.api.ParsedFlags;
import computer.autonet.base.Amount;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.law.Law;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.run.EmbeddedNetwork;
import computer.autonet.service.train.run.TrainWorkflow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Prepares orders on the penguins as {@code train} does, without a network. */
public final class PenguinOrders implements AutoCloseable {
    static final Law LAW = EmbeddedNetwork.defaultLaw();

    private final DataImporter importer;

    public PenguinOrders(String... splitFlags) {
        importer = new DataImporter(
                ParsedFlags.of("--label=species").reading(),
                ParsedFlags.of(splitFlags).splitting(),
                note -> {});
    }

    public static JobPlanner flags(String... flags) {
        return new JobPlanner(ParsedFlags.of(flags));
    }

    public TrainWorkflow workflow(TrainingListener listener, Trainer trainer, Path folder, Optional<Path> test) {
        return new TrainWorkflow(
                listener,
                importer,
                trainer,
                new TrainWorkflow.Locations(
                        folder.resolve("model"), test, Optional.of(folder.resolve("run")), Optional.empty()));
    }

    public TrainingOrder order(String... flags) {
        return order(Path.of(TrainRuns.PENGUINS), JobPlanner.Scaling.ON, flags);
    }

    public TrainingOrder order(Path data, JobPlanner.Scaling scaling, String... flags) {
        return workflow(TrainingListener.NONE, DispatchingTrainer.withThreads(1), Path.of("unused"), Optional.empty())
                .prepare(data, flags(flags), scaling)
                .order();
    }

    static ReferenceMachine machine(Duration step) {
        return new ReferenceMachine(plan -> new ModelTiming(step, Duration.ZERO), Optional.empty());
    }

    static TrainingOffer offer(String budget) {
        return new TrainingOffer(
                Amount.parseTokens(budget),
                List.of(),
                Optional.empty(),
                Optional.of(machine(Duration.ofMillis(1))),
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
