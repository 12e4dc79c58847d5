package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Subscription;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.PenguinOrders;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.terminal.ProjectStatus;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.TinyLlama;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A solver changes the last bit of one weight in the middle of an otherwise honest training. */
@Tag("integration")
class ForgedAdapterTest {
    private final Trainer honest = DispatchingTrainer.withThreads(1);

    private Trainer.Trained forge(TrainingPlan plan, float[] base, Examples examples) {
        TrainingPoint point = TrainingPoint.start(base);
        List<Hash> roots = new ArrayList<>(List.of(point.root()));
        while (point.step() < plan.steps()) {
            point = honest.advance(plan, point, examples).toCompletableFuture().join();
            if (roots.size() == 2) {
                point.parameters()[0] = Math.nextUp(point.parameters()[0]);
            }
            roots.add(point.root());
        }
        return new Trainer.Trained(point.parameters(), new Trace(roots));
    }

    private Trainer forger() {
        return (Trainer) Proxy.newProxyInstance(
                Trainer.class.getClassLoader(),
                new Class<?>[] {Trainer.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "train" ->
                        CompletableFuture.supplyAsync(() ->
                                forge((TrainingPlan) arguments[0], (float[]) arguments[1], (Examples) arguments[2]));
                    case "withBlobs" -> self;
                    case "hashCode" -> 0;
                    default -> method.invoke(honest, arguments);
                });
    }

    @Test
    @Timeout(300)
    void aCheckerWithdrawsTheForgedRoundAndOnlyItsRepetitionIsDelivered(@TempDir Path folder) throws Exception {
        var joined = new AtomicBoolean();
        var text = new ByteArrayOutputStream();
        TrainingListener listener = new PrintStream(text, true, StandardCharsets.UTF_8)::println;
        Queue<Trainer> forgers = new ArrayDeque<>(List.of(forger()));
        try (var penguins = new PenguinOrders();
                var network = new EmbeddedNetwork(
                        folder,
                        penguins.order("--rounds=1", "--solvers=1"),
                        role -> role == Role.SOLVER && !forgers.isEmpty() ? forgers.remove() : honest,
                        WorkListener.NONE)) {
            ProcessId project = network.start(listener).get(0);
            Session session = network.session();
            SigningKey newcomer = network.launcher(listener).owner();
            try (var engine = new WorkEngine(
                            session.client(),
                            honest,
                            new WorkFolder(folder.resolve("newcomer")),
                            ForkJoinPool.commonPool(),
                            () -> true,
                            WorkListener.NONE);
                    Subscription watch = session.client().watch(project, 0, entry -> {
                        if (entry.draft().events().stream().anyMatch(ProjectEvent.TaskCreated.class::isInstance)
                                && joined.compareAndSet(false, true)) {
                            var unused = engine.solver(newcomer, project, Stake.USUAL, Duties.OWED);
                        }
                    })) {
                ProjectFollower.Finished run = new ProjectFollower(
                                session, project, listener, new TrainingProgress(listener, () -> 0), "")
                        .follow(session.project(project).terms(), Optional.empty());

                assertThat(run.withdrawn()).startsWith(1);
                assertThat(run.rounds())
                        .extracting(RoundSummary::accepted)
                        .containsExactly(List.of(newcomer.identity()));
                assertThat(ProjectStatus.lastRound(session.project(project)))
                        .isEqualTo(run.rounds().get(0).round());
                assertThat(text.toString(StandardCharsets.UTF_8))
                        .contains("is forged", "1  withdrawn and repeated")
                        .doesNotContain("warning");
            }
        }
    }

    @Test
    void replayConvictsTheForgerAndAcceptsTheOthers(@TempDir Path folder) throws Exception {
        var flags = PenguinOrders.flags(
                "--model=" + TinyLlama.write(folder.resolve("base")),
                "--rounds=1",
                "--batch=1",
                "--steps=12",
                "--samples=0");
        Path text = Files.writeString(folder.resolve("text"), "To be, or not to be. ".repeat(100));
        TrainingListener listener = TrainingListener.NONE;
        Queue<Trainer> forgers = new ArrayDeque<>(List.of(forger()));
        var ended = new CompletableFuture<RoundSummary>();
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, note -> {})) {
            var locations = new TrainWorkflow.Locations(folder, Optional.empty(), Optional.empty(), Optional.empty());
            TrainingOrder order = new TrainWorkflow(listener, importer, honest, locations)
                    .prepare(text, flags, JobPlanner.Scaling.ON)
                    .order();
            try (var network = new EmbeddedNetwork(
                            folder.resolve("run"),
                            order,
                            role -> role == Role.SOLVER && !forgers.isEmpty() ? forgers.remove() : honest,
                            WorkListener.NONE);
                    Subscription watch = network.session()
                            .client()
                            .watch(
                                    network.start(listener).get(0),
                                    0,
                                    entry -> entry.draft().events().forEach(event -> {
                                        if (event instanceof ProjectEvent.AttemptEnded attempt) {
                                            ended.complete(attempt.summary());
                                        }
                                    }))) {
                RoundSummary round = ended.get(5, TimeUnit.MINUTES);
                Identity first = Ed25519Key.ofSeed(
                                Hash.digest("autonet/train/solver-1").toArray())
                        .identity();
                assertThat(round.wrong()).map(MemberKey::identity).containsExactly(first);
                assertThat(round.accepted()).hasSize(2).doesNotContain(first);
            }
        }
    }
}
