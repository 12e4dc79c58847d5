package computer.autonet.app.demo;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.service.node.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A project of one round, in which a few participants train a model of digits on a demo's own node. */
final class OneRound {
    static final int PARTICIPANTS = 3;
    private static final long LOOK_MILLIS = 250;
    private static final long PATIENCE_MILLIS = 180_000;
    private static final PhaseTimes PHASES = new PhaseTimes(15_000, 60_000, 15_000, 30_000, 15_000, 15_000);

    private final Node node;
    private final DemoParticipants cast;
    private final Path folder;
    private final TrainingScenario lesson;

    OneRound(Node node, DemoParticipants cast, Path folder, long seed) {
        this.node = node;
        this.cast = cast;
        this.folder = folder;
        this.lesson = TrainingScenario.of("digits", "mlp", "iid", PARTICIPANTS, 1, seed);
    }

    /** @param accuracy on digits that no participant has seen */
    record Trained(BlobId model, double accuracy) {}

    /** Those who train, with what they stake. */
    static DemoParticipants cast(long seed) {
        return new DemoParticipants(seed, PARTICIPANTS, PARTICIPANTS, List.of());
    }

    TrainingScenario lesson() {
        return lesson;
    }

    ProcessId found() {
        return lesson.found(node, cast, PHASES, false);
    }

    /** @param meanwhile is done again and again until there is a model */
    Trained train(ProcessId project, Runnable meanwhile) throws InterruptedException {
        // Participants that cannot train would try again without an end.
        node.trainer().warmUp().toCompletableFuture().join();
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (var engine = new WorkEngine(
                node.client(),
                node.trainer(),
                new WorkFolder(folder.resolve("work")),
                threads,
                node.awareness()::fresh,
                WorkListener.NONE)) {
            lesson.start(engine, project, cast);
            BlobId model = published(project, meanwhile);
            byte[] trained = Citizens.await(node.client().getBlob(model));
            return new Trained(
                    model,
                    lesson.measured(node.trainer(), Parameters.decode(trained)).accuracy());
        } finally {
            threads.shutdownNow();
        }
    }

    private BlobId published(ProcessId project, Runnable meanwhile) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE_MILLIS * 1_000_000;
        while (System.nanoTime() < end) {
            var state = Citizens.await(node.client().state(project, ProjectState.Founded.class))
                    .orElseThrow();
            if (state.stage() instanceof Stage.Complete) {
                return state.models().get(0);
            }
            meanwhile.run();
            Thread.sleep(LOOK_MILLIS);
        }
        throw new IllegalStateException(project + " was not complete in " + PATIENCE_MILLIS / 1_000 + " s");
    }
}
