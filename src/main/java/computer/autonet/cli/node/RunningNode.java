package computer.autonet.cli.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.journal.SnapshotDatabase;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.awareness.ChainHead;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.port.llm.LocalModel;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.crypto.NativeBulk;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.bridge.BridgeService;
import computer.autonet.service.log.TerminalLog;
import computer.autonet.service.node.CutOffException;
import computer.autonet.service.node.JoinNotice;
import computer.autonet.service.node.Membership;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeKeystore;
import computer.autonet.service.node.TurnedAway;
import computer.autonet.service.node.WatchedChain;
import computer.autonet.service.work.AutoJoiner;
import computer.autonet.service.work.AutoJudges;
import computer.autonet.service.work.AutoMarkets;
import computer.autonet.service.work.Console;
import computer.autonet.service.work.CountingListener;
import computer.autonet.service.work.JoinPolicy;
import computer.autonet.service.work.JudgeModel;
import computer.autonet.service.work.ParticipantConfig;
import computer.autonet.service.work.ProjectTargets;
import computer.autonet.service.work.ProjectWork;
import computer.autonet.service.work.WorkReporter;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.CourtChoice;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * One stay of a node in its cluster, for people who watch it: from its start until it is told to stop, or until the others
 * continue without it.
 */
final class RunningNode {
    /** Why it is over, where nothing has to be mended. */
    enum End {
        STOPPED,
        /** The others could not reach it, such as after a machine's sleep; all of it has ended, and it can start again. */
        CUT_OFF
    }

    private final Config config;
    private final Genesis genesis;
    private final List<ParticipantConfig> jobs;
    private final ProjectTargets targets;
    private final Console console;
    private final OutputOptions output;
    private volatile Optional<AutoMarkets> markets = Optional.empty();

    RunningNode(
            Config config,
            Genesis genesis,
            List<ParticipantConfig> jobs,
            ProjectTargets targets,
            Console console,
            OutputOptions output) {
        this.config = config;
        this.genesis = genesis;
        this.jobs = jobs;
        this.targets = targets;
        this.console = console;
        this.output = output;
    }

    /**
     * Runs it to its end.
     *
     * @param again it was a member before: then it waits for the others for as long as it takes
     * @throws UserError if it was turned away
     */
    End run(Trainer trainer, boolean again) {
        Optional<JoinPolicy> policy = JoinPolicy.of(config);
        List<ProcessId> courts = JoinPolicy.courts(config.getStringList("autonet.accepted-courts"));
        Optional<SellerPolicy> sales = AutoMarkets.policy(
                CourtChoice.trusted(config.getString("autonet.court")), config.getString("autonet.min-price"));
        List<ProcessId> judgeCourts = JoinPolicy.courts(config.getStringList("autonet.judge-courts"));
        var bridgeSettings = BridgeService.BridgeSettings.of(config);
        long workSize = WorkFolder.checkedLimit(config.getBytes("autonet.work-size"));
        Node node = start(trainer);
        ExecutorService threads = Executors.newFixedThreadPool(2, DaemonThreads.named("autonet-work"));
        NativeBulk.useForSealing();
        Path data = Path.of(config.getString("autonet.data-dir"));
        var engine = new WorkEngine(
                node.client(),
                node.trainer(),
                WorkFolder.bounded(data.resolve("work"), workSize),
                threads,
                node.awareness()::fresh,
                new WorkReporter(console, false));
        engine.acceptCourts(courts);
        engine.joins(policy.isPresent());
        var snapshot = new SnapshotDatabase(data.resolve("certified"));
        var certifier = new Certifier(node.client(), engine::members, node.awareness()::fresh, snapshot)
                .sharing(engine.committee());
        node.applyBackpressure();
        var work = new ProjectWork(
                node.client(), engine, node.keys(), jobs, threads, new CountingListener(node.metrics(), console));
        Optional<ChainHead> chain = WatchedChain.start(config, node.metrics(), console);
        Optional<BridgeService> bridge = bridgeSettings.map(settings -> new BridgeService(
                settings, node, (word, text) -> console.say(word, text, event -> event.with("what", text))));
        var stopping = new CompletableFuture<Void>();
        var hook = new Thread(() -> stop(node, work, stopping), "autonet-stop");
        Runtime.getRuntime().addShutdownHook(hook);
        Optional<AutoJoiner> joiner = Optional.empty();
        Optional<AutoJudges> judges = Optional.empty();
        try {
            certifier
                    .servingWhile(node.serveStates(snapshot, certifier.proofs())::isKeeper)
                    .start();
            tell(node);
            joiner = policy.map(limits -> new AutoJoiner(
                    node.client(), work, node.keys(), JoinPolicy.candidates(jobs, node.keys()), limits, console));
            if (joiner.isPresent() && sales.isPresent()) {
                markets = Optional.of(new AutoMarkets(
                        joiner.get(),
                        work,
                        sales.get(),
                        AutoMarkets.JuryService.STANDING,
                        node.trainer(),
                        ModelLoader.cpu(ThreadsOption.of(config)),
                        console));
            }
            judges = joiner.filter(auto -> !judgeCourts.isEmpty()).map(auto -> judges(auto, work, judgeCourts, data));
            judges.ifPresent(auto -> node.joined().thenRun(auto::start));
            joiner.ifPresent(auto -> node.joined().thenRun(auto::start));
            markets.ifPresent(auto -> node.joined().thenRun(auto::start));
            Membership.tell(node.system(), new News(console));
            JoinNotice.tellLater(node, config);
            bridge.ifPresent(any -> node.joined()
                    .thenCompose(joined -> node.client().law().exceptionally(unanswered -> genesis.law()))
                    .thenAccept(law -> seatValidators(node, engine, policy, law)));
            if (!jobs.isEmpty()) {
                node.joined().thenRun(() -> targets.begin(work, output::progress));
            }
            var fault = node.ended().toCompletableFuture().join();
            if (stopping.isDone()) {
                return End.STOPPED;
            }
            if (fault.isPresent() && !(again && TurnedAway.unanswered(node.system()))) {
                throw fault.get();
            }
            if (!node.system().whenTerminated().isCompleted()) {
                throw cutOff();
            }
            // Its files and ports are free for the next.
            node.close();
        } catch (IllegalStateException e) {
            // What is asked of a system that was turned away meanwhile fails, but is not the cause.
            Optional<UserError> turnedAway = TurnedAway.reason(node.system());
            throw turnedAway.isPresent() ? turnedAway.get() : e;
        } finally {
            // What failed here ends the program with its own status: the hook has nothing left to say.
            boolean unasked = stopping.complete(null);
            chain.ifPresent(ChainHead::close);
            bridge.ifPresent(BridgeService::close);
            joiner.ifPresent(AutoJoiner::close);
            judges.ifPresent(AutoJudges::close);
            markets.ifPresent(AutoMarkets::close);
            markets = Optional.empty();
            certifier.close();
            work.close();
            if (unasked && !node.hasEnded()) {
                node.close();
            }
            threads.shutdownNow();
        }
        return forget(hook) ? End.CUT_OFF : End.STOPPED;
    }

    /** Judgements have their own folder, because no training's files may displace one that is not revealed yet. */
    private AutoJudges judges(AutoJoiner joiner, ProjectWork work, List<ProcessId> courts, Path data) {
        var model = new JudgeModel(
                config.getString("autonet.judge-model"),
                (name, progress) -> LocalModel.open(name, judgeQuantization(), ThreadsOption.of(config), progress),
                Runtime.getRuntime().maxMemory(),
                bytes -> markets.ifPresent(auto -> auto.leaveRoomFor(bytes)));
        return new AutoJudges(joiner, work, courts, model, new WorkFolder(data.resolve("judgements")), console);
    }

    private Quantization judgeQuantization() {
        String name = config.getString("autonet.judge-quantize");
        return LocalModel.quantization(name)
                .orElseThrow(() -> new UserError(
                        "CONFIG_INVALID", "autonet.judge-quantize is '" + name + "'", "write int8 or int4"));
    }

    /** A bridge needs certificates even while no project is running. */
    private void seatValidators(Node node, WorkEngine engine, Optional<JoinPolicy> policy, Law law) {
        policy.map(auto -> auto.validators(jobs, node.keys(), law)).orElse(jobs).stream()
                .filter(job -> job.role() == Role.COORDINATOR)
                .forEach(job -> engine.validator(
                        NodeKeystore.signer(node.keys(), job.identity()), ProcessId.committee(genesis.networkId())));
    }

    private Node start(Trainer trainer) {
        try {
            return Node.start(config, genesis, trainer);
        } catch (CutOffException e) {
            throw cutOff();
        }
    }

    private static CliException cutOff() {
        return CliException.ours(
                "CUT_OFF",
                "the cluster could not reach this node and removed it, so the node has stopped",
                "start it again when the network works: all acknowledged messages are in the journal");
    }

    /** Returns whether the program goes on. */
    private static boolean forget(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
            return true;
        } catch (IllegalStateException ending) {
            return false;
        }
    }

    /** Says what is waited for, and what is left undone in the end. */
    static void leave(ProjectWork work, Console console) {
        List<String> undone = work.leave(NodeCommand.LEAVE_PATIENCE, owed -> tellOwed(console, owed));
        if (!undone.isEmpty()) {
            console.say(
                    "undone",
                    "after " + NodeCommand.LEAVE_PATIENCE.toSeconds() + " s: " + String.join("; ", undone)
                            + ". Unless it restarts in time, each may cost up to 1% of its stake (protocol "
                            + "parameter silence-charge)",
                    event -> event.with("owed", undone));
        }
    }

    private static void tellOwed(Console console, List<String> owed) {
        console.say(
                "stopping",
                "waits up to " + NodeCommand.LEAVE_PATIENCE.toSeconds() + " s to finish pending work ("
                        + String.join("; ", owed) + "); press Ctrl-C again to stop immediately",
                event -> event.with("owed", owed));
    }

    private void stop(Node node, ProjectWork work, CompletableFuture<Void> stopping) {
        if (node.hasEnded() || !stopping.complete(null)) {
            return;
        }
        SecondSignal.ends();
        TerminalLog.silenceLibraries();
        markets.ifPresent(AutoMarkets::leave);
        leave(work, console);
        work.close();
        if (node.awareness().surroundings().up() > 1) {
            long seconds = config.getDuration("autonet.overlay.leave-time").toSeconds();
            console.say(
                    "leaving",
                    "hands off blob fragments and whole blobs that no other node holds, for at most " + seconds
                            + " s (autonet.overlay.leave-time), then its processes and leases",
                    event -> event.with("seconds", seconds));
        }
        node.close();
        end(console);
    }

    /** After SIGTERM the JVM would end with 143, which supervisors take for a fault. */
    static void end(Console console) {
        console.say("stopped", "", event -> event);
        Runtime.getRuntime().halt(0);
    }

    /** What people need to reach it, a line each; one object in JSON. */
    private void tell(Node node) {
        for (ParticipantConfig job : jobs) {
            var unused = NodeKeystore.signer(node.keys(), job.identity());
        }
        String name = config.getString("autonet.name");
        String network =
                node.genesis().name() + " " + node.genesis().networkId().brief();
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("cluster", node.address().hostPort());
        if (node.gateway().isPresent() || !output.json()) {
            lines.put("gateway", node.gateway().map(RunningNode::text).orElse("none"));
        }
        String scheme = config.getString("autonet.gateway.tls").isEmpty() ? "http://" : "https://";
        node.http().ifPresent(at -> {
            lines.put("http", scheme + text(at));
            lines.put("console", scheme + text(at) + "/console/");
        });
        node.operator().ifPresent(at -> lines.put("operator", text(at)));
        node.metricsAddress().ifPresent(at -> lines.put("metrics", "http://" + text(at) + "/metrics"));
        if (!jobs.isEmpty()) {
            lines.put(
                    "work",
                    String.join(
                            ", ", jobs.stream().map(ParticipantConfig::identity).toList()));
        }
        if (output.json()) {
            var report = new Report()
                    .with("event", "node")
                    .with("name", name)
                    .with("network", node.genesis().networkId());
            lines.forEach(report::with);
            output.line("", report);
        } else {
            var printer = new EventPrinter(output);
            printer.fact("node", name + " of network " + network);
            lines.forEach(printer::fact);
        }
    }

    private static String text(InetSocketAddress at) {
        return new HostPort(at.getHostString(), at.getPort()).toString();
    }

    /** Prints the members of the cluster. */
    private record News(Console console) implements Membership.Listener {
        @Override
        public void joined(int up) {
            console.say("joined", up + (up == 1 ? " node is up" : " nodes are up"), event -> event.with("up", up));
        }

        @Override
        public void changed(String what) {
            console.say("cluster", what, event -> event.with("what", what));
        }
    }
}
