package computer.autonet.app.demo;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import computer.autonet.adapter.chain.AnvilInstaller;
import computer.autonet.adapter.journal.SnapshotDatabase;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.audit.AuditReport;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.LogSource;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.progress.Screen;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.port.file.WorkingFolder;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.NativeBulk;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Program;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs one node with every role on an embedded journal and trains a model on it, from genesis to the published model. */
final class Demo {
    private static final String HTTP_PORT = "autonet.http.port";

    /** Silence of an adversary costs a whole reveal or open phase, so these are short; the others end early. */
    private static final PhaseTimes SHORT_PHASES = new PhaseTimes(15_000, 60_000, 5_000, 30_000, 5_000, 15_000);

    static final PhaseTimes PHASES = PhaseTimes.each(DemoParticipants.PATIENCE.toMillis());

    private final DemoOptions options;
    private final Screen screen;
    private final Trainer trainer;
    private final Path dataDir;
    private Optional<ChainDemo.Settled> settled = Optional.empty();
    private final long startedNanos = System.nanoTime();
    private final Map<DemoRun.Part, Long> begunMillis = new EnumMap<>(DemoRun.Part.class);

    /** @param trainer whose engine is loaded while the node starts */
    Demo(DemoOptions options, Screen screen, Trainer trainer) {
        this.trainer = trainer;
        this.options = options;
        this.screen = screen;
        this.dataDir =
                options.dataDir != null ? options.dataDir : Path.of(".autonet", "demo-" + stamp("yyyyMMdd-HHmmss"));
    }

    static String stamp(String pattern) {
        return LocalDateTime.now(ZoneId.systemDefault()).format(DateTimeFormatter.ofPattern(pattern, Locale.ROOT));
    }

    /** Where its pages can be read, as long as it runs. */
    private static String console(Node node) {
        InetSocketAddress at = node.http().orElseThrow();
        return "http://" + new HostPort(at.getHostString(), at.getPort()) + "/console/";
    }

    /** When this part of its run began, by the system's clock. */
    long begun(DemoRun.Part part) {
        return Tables.at(begunMillis, part);
    }

    private void begin(DemoRun.Part part) {
        begunMillis.put(part, System.currentTimeMillis());
    }

    /** The result of {@code --chain}, once the demo is over. */
    Optional<ChainDemo.Settled> settled() {
        return settled;
    }

    /** Where this demo's journal is. */
    Path dataDir() {
        return dataDir;
    }

    /**
     * Runs all rounds, or those that the folder's journal does not have yet.
     *
     * @param report called with the result; with {@code --serve} the node keeps serving until the thread is interrupted
     */
    void run(Consumer<DemoResult> report) throws IOException, InterruptedException {
        begin(DemoRun.Part.START);
        TrainingScenario lesson = TrainingScenario.of(
                        options.dataset, options.model, options.split, options.solvers, options.rounds, options.seed)
                .stretched(options.stretch);
        var cast =
                new DemoParticipants(options.seed, options.solvers, options.coordinators, options.parsedAdversaries());
        Config config = config(dataDir, options.gatewayPort);
        Node.check(config);
        if (options.chain) {
            AnvilInstaller.ensure(screen::note);
        }
        claimDataDir(options.fingerprint(lesson));
        screen.line(
                "Autonet demo: %s on %s, %s, %d participants, journal in %s",
                lesson.model(),
                options.dataset + (options.privateData ? " as private data" : ""),
                Plural.count(options.rounds, "round"),
                cast.players().size(),
                dataDir);
        screen.status("loading the training library");
        CompletionStage<Void> able = trainer.warmUp();
        if (Files.exists(projectFile())) {
            // The deadlines of a round that was interrupted run again as soon as the node does.
            able.toCompletableFuture().join();
        }
        screen.status("starting the node");
        Genesis genesis = cast.genesis(lesson, rulesVersion());
        Hash network = genesis.networkId();
        try (Node node = Node.start(config, genesis, trainer, process -> cast.clock(process, network))) {
            // The launcher gives a demo the quick compiler only. By now the node has loaded the library, for
            // signatures.
            NativeBulk.use();
            DemoResult result = run(node, lesson, cast, able);
            begin(DemoRun.Part.STOP);
            report.accept(result);
            if (options.serve) {
                serve(node, result);
            }
        }
    }

    /** A node that is alone has nobody to hand its processes to, so it does not take the time for that when it stops. */
    static Config config(Path dataDir, int gatewayPort) {
        Config config = NodeConfig.embedded(dataDir, gatewayPort);
        if (config.getInt(HTTP_PORT) < 0) {
            config = config.withValue(HTTP_PORT, ConfigValueFactory.fromAnyRef(0));
        }
        for (String phase : List.of("cluster-sharding-shutdown-region", "cluster-exiting")) {
            config = config.withValue(
                    "pekko.coordinated-shutdown.phases." + phase + ".timeout", ConfigValueFactory.fromAnyRef("500 ms"));
        }
        return config;
    }

    private static String gateway(Node node) {
        InetSocketAddress at = node.gateway().orElseThrow();
        return new HostPort(at.getHostString(), at.getPort()).toString();
    }

    /** Until Ctrl-C ends the program. */
    private void serve(Node node, DemoResult result) throws InterruptedException {
        String gateway = gateway(node);
        screen.line("");
        screen.line("serving at %s until Ctrl-C; in another terminal:", gateway);
        screen.line(
                "  %s infer --gateway %s --project %s --input %s:0-9",
                Program.called(),
                gateway,
                result.project().replaceFirst("^project:", ""),
                Program.word(options.dataset));
        new CountDownLatch(1).await();
    }

    /** A folder of a demo with other flags or images is refused: its journal holds another project. */
    private void claimDataDir(String fingerprint) throws IOException {
        Path marker = dataDir.resolve("demo");
        if (Files.exists(marker)) {
            String before = Files.readString(marker, StandardCharsets.UTF_8).strip();
            if (!before.equals(fingerprint)) {
                throw new UserError(
                        "DATA_DIR_OF_ANOTHER_DEMO",
                        dataDir + " holds the demo " + before,
                        "use the same flags and images, or another --data-dir");
            }
        } else {
            WorkingFolder.create(dataDir);
            Files.writeString(
                    dataDir.resolve(Parameter.RULES_VERSION.label()),
                    KnownVersions.latest().rulesVersion() + "\n");
            Files.writeString(marker, fingerprint + "\n", StandardCharsets.UTF_8);
        }
    }

    /** A resumed demo keeps its genesis. Releases that had only version 1 of the rules did not record it. */
    private long rulesVersion() throws IOException {
        Path file = dataDir.resolve(Parameter.RULES_VERSION.label());
        return Files.exists(file) ? Unit.NUMBER.parse(Files.readString(file)) : 1;
    }

    private DemoResult run(Node node, TrainingScenario lesson, DemoParticipants cast, CompletionStage<Void> able)
            throws IOException, InterruptedException {
        screen.line("network %s, gateway %s", node.genesis().networkId().brief(), gateway(node));
        screen.line("watch it at %s", console(node));
        ExecutorService threads = Executors.newFixedThreadPool(2, DaemonThreads.named("autonet-work"));
        try (ChainDemo chain = options.chain ? new ChainDemo(node, dataDir, screen) : null) {
            begin(DemoRun.Part.FOUNDING);
            if (chain != null) {
                chain.start(cast.owner());
            }
            ProcessId project = project(node, lesson, cast);
            screen.line("project %s", project);
            screen.status("loading the training library");
            // Participants that cannot train would try again without an end.
            able.toCompletableFuture().join();
            begin(DemoRun.Part.ROUNDS);
            var attempts = new Attempts();
            var table = new RoundTable(
                    cast,
                    screen,
                    model -> node.client().getBlob(model).toCompletableFuture().join(),
                    model -> lesson.measured(node.trainer(), model));
            try (var engine = new WorkEngine(
                            node.client(),
                            node.trainer(),
                            new WorkFolder(dataDir.resolve("work")),
                            threads,
                            node.awareness()::fresh,
                            new Narrator(cast, screen));
                    var certifier = new Certifier(
                                    node.client(),
                                    engine::members,
                                    node.awareness()::fresh,
                                    new SnapshotDatabase(dataDir.resolve("certified")))
                            .start();
                    var watch = node.client().watch(project, 0, attempts::follow)) {
                lesson.start(engine, project, cast);
                List<DemoResult.Round> rounds = table.show(attempts, options.rounds);
                if (chain != null) {
                    Function<DemoParticipants.Player, Amount> earned =
                            player -> attempts.balance(new MemberKey(player.role(), player.identity()))
                                    .earned();
                    DemoParticipants.Player best = cast.players().stream()
                            .max(Comparator.comparing(earned))
                            .orElseThrow();
                    settled = Optional.of(chain.settle(project, options.rounds, best, earned.apply(best)));
                }
                return finish(node, lesson, cast, project, attempts, rounds);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private Path projectFile() {
        return dataDir.resolve("project");
    }

    /** Founds and funds the project, unless this folder's journal has it already. */
    private ProcessId project(Node node, TrainingScenario lesson, DemoParticipants cast) throws IOException {
        Path file = projectFile();
        if (Files.exists(file)) {
            screen.line("resuming from the journal");
            return ProcessId.parse(
                    Files.readString(file, StandardCharsets.UTF_8).strip());
        }
        screen.status("creating and funding the project");
        // A crash between founding and noting the project leaves one without members, and a second one is founded.
        PhaseTimes phases = cast.allHonest() ? PHASES : SHORT_PHASES;
        ProcessId project = lesson.found(node, cast, withTimeToTrain(phases, lesson, cast), options.privateData);
        Files.writeString(file, project + "\n", StandardCharsets.UTF_8);
        return project;
    }

    /** WORK-25: with many solvers or steps the usual phases are too short. Twice what a seat asks for, since speeds vary. */
    private PhaseTimes withTimeToTrain(PhaseTimes usual, TrainingScenario lesson, DemoParticipants cast) {
        long steps = (long) cast.ready(Role.SOLVER) * lesson.recipe().steps();
        long millis = trainer.stepTime(lesson.recipe())
                .toCompletableFuture()
                .join()
                .multipliedBy(4 * steps)
                .toMillis();
        return new PhaseTimes(
                usual.proposeMillis(),
                Math.max(usual.commitMillis(), millis),
                usual.revealMillis(),
                Math.max(usual.sealMillis(), millis),
                usual.openMillis(),
                usual.aggregateMillis());
    }

    private DemoResult finish(
            Node node,
            TrainingScenario lesson,
            DemoParticipants cast,
            ProcessId project,
            Attempts attempts,
            List<DemoResult.Round> rounds)
            throws IOException {
        begin(DemoRun.Part.CENTRAL);
        screen.status("training centrally on equally many examples, for comparison");
        double central = central(node.trainer(), lesson);
        begin(DemoRun.Part.CHECK);
        screen.status("exporting the log and checking it");
        var state = (ProjectState.Founded)
                node.client().project(project).toCompletableFuture().join().state();
        if (!(state.stage() instanceof Stage.Complete)) {
            throw new IllegalStateException("the project is not complete: " + state.stage());
        }
        CommitteeState committee =
                node.client().committee().toCompletableFuture().join().state();
        List<DemoResult.Participant> participants = new ArrayList<>();
        for (DemoParticipants.Player player : cast.players()) {
            Attempts.Balance balance = attempts.balance(new MemberKey(player.role(), player.identity()));
            Amount withheld = withheld(committee, node.genesis().law(), player);
            participants.add(new DemoResult.Participant(
                    player.name(),
                    player.identity().toString(),
                    player.role().label(),
                    player.behaviourLabel(),
                    atn(balance.earned()),
                    atn(withheld.plus(balance.charged())),
                    withheld.isZero() ? Caught.by(state.summaries(), player, attempts) : "silence"));
        }
        Path export = dataDir.resolve("export-" + stamp("HHmmss-SSS"));
        Exporter.Exported exported = export(GatewayLogSource.of(node.api()), export, participants, screen);
        AuditReport verdict = new Verifier(new ExportFolder(export)).verify();
        if (!verdict.holds()) {
            throw new IllegalStateException("the exported log is invalid: " + verdict.problem());
        }
        screen.endStatus();
        return new DemoResult(
                rounds,
                rounds.get(rounds.size() - 1).accuracy(),
                central,
                participants,
                state.terms().coordinators(),
                new DemoResult.Ledger(
                        atn(verdict.issued(Asset.ATN)),
                        atn(verdict.held(Asset.ATN).orElseThrow())),
                new DemoResult.Log(exported.processes(), exported.messages(), exported.entries(), export.toString()),
                project.toString(),
                node.genesis().networkId().toHex(),
                (System.nanoTime() - startedNanos) / 1e9);
    }

    /** Writes the logs to a folder. The rounds are over and paid then, which a full disk shall not hide. */
    static Exporter.Exported export(
            LogSource logs, Path folder, List<DemoResult.Participant> participants, Screen screen) {
        try {
            return new Exporter(logs, note -> {}).write(folder);
        } catch (RuntimeException e) {
            participants.forEach(participant -> screen.line(
                    "  %s earned %s ATN, charged %s ATN",
                    participant.id(), participant.earned(), participant.slashed()));
            throw e;
        }
    }

    /** What a coordinator was charged on the network's committee, where it stakes the least that the law asks for. */
    private static Amount withheld(CommitteeState committee, Law law, DemoParticipants.Player player) {
        CommitteeState.Member seat = committee.members().get(player.identity());
        return seat == null || player.role() != Role.COORDINATOR
                ? Amount.ZERO
                : law.amount(Parameter.COMMITTEE_STAKE).minus(seat.stake());
    }

    private double central(Trainer trainer, TrainingScenario lesson) {
        return trainer.train(
                        lesson.centralPlan(),
                        trainer.initial(lesson.model(), options.seed),
                        lesson.partition().central())
                .thenCompose(trained -> trainer.measure(
                        lesson.model(), trained.parameters(), lesson.partition().test()))
                .toCompletableFuture()
                .join()
                .accuracy();
    }

    private static BigDecimal atn(Amount amount) {
        return new BigDecimal(amount.toString());
    }
}
