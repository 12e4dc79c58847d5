package computer.autonet.service.train;

import computer.autonet.base.Amount;
import computer.autonet.client.Subscription;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.local.NodeHost;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.ReferenceMachine;
import computer.autonet.service.train.plan.TrainingJob;
import computer.autonet.service.train.plan.TrainingOffer;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.service.train.run.EmbeddedNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntConsumer;

/** A project of {@code train}, run silently for measurements. */
public final class BenchmarkProject {
    private final TrainingJob job;
    private final Optional<Double> workerSpeed;

    public BenchmarkProject(SavedModel initial, ImportedData data, TrainSettings settings) {
        var planner = new JobPlanner(settings);
        this.job = planner.adapted(planner.job(initial, data, JobPlanner.Scaling.ON));
        this.workerSpeed = settings.find(TrainOption.WORKER_SPEED);
    }

    /** With {@code recipe} in place of the family's defaults. */
    public BenchmarkProject(
            SavedModel initial, ImportedData data, ModelFamily.Hyperparameters recipe, TrainSettings settings) {
        this.job = new JobPlanner(settings).job(initial, data, JobPlanner.Scaling.ON, recipe);
        this.workerSpeed = settings.find(TrainOption.WORKER_SPEED);
    }

    /** The terms that {@code train} offers a network for the uploaded data. */
    public ProjectTerms terms(OwnerData uploaded, ModelTiming timing, Amount budget, Law law) {
        return new TrainingOffer(
                        budget,
                        List.of(),
                        Optional.empty(),
                        Optional.of(new ReferenceMachine(plan -> timing, workerSpeed)),
                        Optional.empty())
                .terms("benchmark", job.withoutEarlyStop(), uploaded, job.rounds(), 1, law);
    }

    /** The planned schedule and optimiser. */
    public ModelFamily.Hyperparameters recipe() {
        return job.hyperparameters();
    }

    public int rounds() {
        return job.rounds();
    }

    /** The steps of one solver in one round. */
    public int steps() {
        return job.plan().steps();
    }

    /**
     * Runs all its rounds in an empty folder, on a full node, so that its cost is that of a real network.
     *
     * @param trainers called for each participant; those with different trainers share no result
     * @param published called with the number of each published round
     */
    public void run(Path folder, Function<Role, Trainer> trainers, IntConsumer published) {
        var ended = new CompletableFuture<Void>();
        try (var network = new EmbeddedNetwork(
                        folder, new TrainingOrder(job.withoutEarlyStop()), trainers, WorkListener.NONE, NodeHost::new);
                Subscription watch = network.session()
                        .client()
                        .watch(network.start(TrainingListener.NONE).get(0), 0, entry -> {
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
