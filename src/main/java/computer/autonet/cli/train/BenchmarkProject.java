package computer.autonet.cli.train;

import computer.autonet.cli.progress.Screen;
import computer.autonet.client.Subscription;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.role.Role;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntConsumer;

/** A project of {@code train} with its default options, run silently for measurements. */
public final class BenchmarkProject {
    private final TrainingJob job;

    public BenchmarkProject(SavedModel initial, ImportedData data) {
        this.job = new RecipeFlags().job(initial, data);
    }

    public int rounds() {
        return job.rounds();
    }

    /** The steps of one solver in one round. */
    public int steps() {
        return job.plan().steps();
    }

    /**
     * Runs it on an embedded network in an empty folder.
     *
     * @param trainers called for each participant; those with different trainers share no result
     * @param published called with the number of each published round
     */
    public void run(Path folder, Function<Role, Trainer> trainers, IntConsumer published) {
        var silent = new Screen(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8), false, () -> {});
        var ended = new CompletableFuture<Void>();
        try (var network = new EmbeddedNetwork(folder, job, trainers, WorkListener.NONE);
                Subscription watch = network.session().client().watch(network.start(silent), 0, entry -> {
                    for (Event event : entry.draft().events()) {
                        if (event instanceof ProjectEvent.AttemptEnded attempt
                                && attempt.summary().model().isPresent()) {
                            published.accept(attempt.summary().round());
                        } else if (event instanceof ProjectEvent.Paused paused) {
                            ended.completeExceptionally(
                                    new IllegalStateException("the project paused: " + paused.reason()));
                        } else if (event instanceof ProjectEvent.Completed) {
                            ended.complete(null);
                        }
                    }
                })) {
            ended.join();
        }
    }
}
