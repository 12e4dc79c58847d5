package computer.autonet.app.demo;

import computer.autonet.adapter.journal.SnapshotDatabase;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.progress.Screen;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.NativeBulk;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.node.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs the demo's project repeatedly on one network, because a single project can end before a bridge has anything to replay. */
public final class DemoLoad {
    private static final int WARM_UP_ROUNDS = 2;

    /** The owner's funds cover the rewards and stakes of this many. */
    private static final int MAX_PROJECTS = 50;

    /** The rounds after the warm-up, their time by the log, and the checkpoints that a bridge anchored during the run. */
    public record Throughput(int rounds, long millis, long checkpoints) {
        public double perMinute() {
            return rounds * 60_000.0 / millis;
        }
    }

    private final Trainer trainer;
    private final TrainingScenario scenario;
    private final DemoParticipants participants;

    /** @param stretch how many times the usual steps each training has */
    public DemoLoad(Trainer trainer, int stretch) {
        var usual = new DemoOptions();
        this.trainer = trainer;
        this.scenario = TrainingScenario.of(
                        usual.dataset, usual.model, usual.split, usual.solvers, usual.rounds, usual.seed)
                .stretched(stretch);
        this.participants =
                new DemoParticipants(usual.seed, usual.solvers, usual.coordinators, usual.parsedAdversaries());
    }

    /** Starts a network, and completes projects until the duration has passed. */
    public Throughput run(Path folder, Duration duration, boolean bridged) throws InterruptedException {
        trainer.warmUp().toCompletableFuture().join();
        Genesis genesis = participants.genesis(scenario, KnownVersions.latest().rulesVersion());
        Screen screen = DemoRun.silentScreen();
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (Node node = Node.start(Demo.config(folder, 0), genesis, trainer);
                ChainDemo chain = bridged ? new ChainDemo(node, folder, screen) : null;
                var engine = new WorkEngine(
                        node.client(),
                        node.trainer(),
                        new WorkFolder(folder.resolve("work")),
                        threads,
                        node.awareness()::fresh,
                        new Narrator(participants, screen));
                var certifier = new Certifier(
                                node.client(),
                                engine::members,
                                node.awareness()::fresh,
                                new SnapshotDatabase(folder.resolve("certified")))
                        .start()) {
            NativeBulk.use();
            if (chain != null) {
                chain.start(participants.owner());
            }
            List<Long> published = new ArrayList<>();
            long millis = -1;
            for (int projects = 0; projects < MAX_PROJECTS && millis < duration.toMillis(); projects++) {
                published.addAll(completeProject(node, engine));
                millis = published.get(published.size() - 1) - published.get(WARM_UP_ROUNDS - 1);
            }
            return new Throughput(published.size() - WARM_UP_ROUNDS, millis, chain == null ? 0 : chain.lastEpoch());
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns when each round was published. */
    private List<Long> completeProject(Node node, WorkEngine engine) throws InterruptedException {
        ProcessId project = scenario.found(node, participants, Demo.PHASES, false);
        ProcessId owner = ProcessId.owned(
                Kind.ACCOUNT,
                node.genesis().networkId(),
                participants.owner().identity().address());
        // The stakes of earlier projects are still locked.
        for (DemoParticipants.Player player : participants.players()) {
            var stake = new AccountCommand.Transfer(player.identity().address(), player.stake());
            node.client()
                    .submit(participants.owner(), owner, stake)
                    .toCompletableFuture()
                    .join();
        }
        var attempts = new Attempts();
        List<Long> published = new ArrayList<>();
        try (var watch = node.client().watch(project, 0, attempts::follow)) {
            scenario.start(engine, project, participants);
            for (var next = attempts.next(); next.isPresent(); next = attempts.next()) {
                if (next.get().summary().voided().isEmpty()) {
                    published.add(next.get().endedMillis());
                }
            }
        }
        return published;
    }
}
