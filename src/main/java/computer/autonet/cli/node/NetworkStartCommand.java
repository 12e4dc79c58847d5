package computer.autonet.cli.node;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.codec.LawCodec;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.service.practice.PracticeFolder;
import computer.autonet.service.practice.PracticeLayout;
import computer.autonet.service.practice.PracticeProcesses;
import computer.autonet.service.practice.PracticeProfile;
import computer.autonet.service.work.Console;
import computer.autonet.support.OperatingSystem;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.profile.ProfileOption;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet network start}: creates a practice network if there is none, and runs it until it is told to stop. */
@Command(
        name = "start",
        mixinStandardHelpOptions = true,
        description = {
            "Run a practice network with workers on this machine, until Ctrl-C.",
            "The first start creates it, and later ones continue it. Its profile is selected while it runs."
        },
        footer = {"Example: autonet network start", "         autonet network start --nodes a,b,c"})
final class NetworkStartCommand implements Callable<Integer> {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Parameters(
            paramLabel = "DIR",
            arity = "0..1",
            description = "The network's folder (default: data/practice; with several nodes, data/practice-cluster).")
    @Nullable
    Path path;

    @Option(
            names = "--nodes",
            paramLabel = "NAMES",
            split = ",",
            description = "A new network's nodes (default: a). Several form a Pekko cluster on Cassandra, which Maven "
                    + "downloads the first time.")
    @Nullable
    List<String> nodeNames;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The first port; each node has ten. 0 finds free ones (default: that of the last start, or "
                    + PracticeLayout.DEFAULT_PORT + ").")
    @Nullable
    Integer port;

    @Option(names = "--profile", paramLabel = "NAME", description = "The profile's name (default: ${DEFAULT-VALUE}).")
    String profileName = "practice";

    @Option(
            names = "--law",
            paramLabel = "NAME=VALUE",
            description = "A new network's protocol parameter, such as report-time=5s; repeatable.")
    Map<String, String> lawChanges = new TreeMap<>();

    @Mixin
    NetworkJudgesOptions judges = new NetworkJudgesOptions();

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean stopping;

    @Override
    public Integer call() throws IOException, InterruptedException {
        OperatingSystem.CURRENT.requirePosix("a node");
        Thread main = Thread.currentThread();
        var hook = new Thread(() -> stop(main), "autonet-stop");
        Runtime.getRuntime().addShutdownHook(hook);
        boolean cluster = nodeNames != null && nodeNames.size() > 1;
        try (var folder = new PracticeFolder(
                requireNonNullElse(path, Path.of("data", cluster ? "practice-cluster" : "practice")))) {
            run(folder);
        } catch (IOException | InterruptedException | RuntimeException e) {
            // Whatever the interruption has broken off is no failure.
            if (!stopping) {
                throw e;
            }
        } finally {
            ended.complete(null);
            forget(hook);
        }
        return 0;
    }

    private void run(PracticeFolder folder) throws IOException, InterruptedException {
        new GivenFlags(output.command).onlyWith("--judges", "--quantize");
        Law law = NetworkPlan.law(lawChanges);
        Optional<PracticeLayout> saved = folder.open();
        PracticeLayout layout = layout(saved);
        if (saved.isPresent()) {
            requireSame(folder, saved.get(), law);
        }
        var profile = new PracticeProfile(ProfileStore.ofUser(), profileName, folder);
        profile.requireAvailable();
        layout.requireFreePorts();
        Optional<Path> cassandra = layout.isCluster() ? Optional.of(CassandraCommand.installed()) : Optional.empty();
        if (saved.isEmpty()) {
            FirstCourts courts = FirstCourts.of(List.of(), judges.model != null, law)
                    .withJudges(judges.model, judges.quantization, output::progress);
            var plan = new NetworkPlan(
                    "practice", law, NetworkPlan.TRIAL_DIVISOR, layout.nodes(), List.of(), courts, Optional.empty());
            folder.create(layout, plan::write);
        } else {
            folder.configure(layout);
        }
        Genesis genesis = genesis(folder);
        try (var processes = new PracticeProcesses(folder, layout, new NodeLines(folder, output))) {
            if (cassandra.isPresent()) {
                processes.startDatabase(cassandra.get());
            }
            Map<String, Long> ids = processes.startNodes(
                    output.command.root().userObject().getClass(),
                    genesis.judgesCourt().isPresent());
            profile.saveAndSelect(genesis, layout);
            ProfileOption.overrides(true).forEach(output::progress);
            new PracticeBanner(folder, layout, profileName).print(output, genesis, saved.isEmpty(), ids);
            processes.watch();
        }
    }

    private PracticeLayout layout(Optional<PracticeLayout> saved) {
        List<String> nodes =
                requireNonNullElse(nodeNames, saved.map(PracticeLayout::nodes).orElse(List.of("a")));
        NetworkCommand.requireNames(nodes);
        int first =
                requireNonNullElse(port, saved.map(PracticeLayout::firstPort).orElse(PracticeLayout.DEFAULT_PORT));
        return first == 0 ? PracticeLayout.atFreePorts(nodes) : new PracticeLayout(nodes, first);
    }

    /** Nodes and parameters are part of the genesis, so a flag that asks for others cannot be obeyed. */
    private void requireSame(PracticeFolder folder, PracticeLayout saved, Law law) {
        if (nodeNames != null && !nodeNames.equals(saved.nodes())) {
            throw differs(folder, "the nodes " + String.join(",", saved.nodes()), "--nodes");
        }
        if (judges.model != null
                && !FirstCourts.isJudgeOf(genesis(folder), judges.model, judges.quantization, output::progress)) {
            throw differs(
                    folder,
                    genesis(folder).judgesCourt().isEmpty() ? "no judges" : "another model or --quantize",
                    "--judges");
        }
        Map<String, String> has = LawCodec.toText(genesis(folder).law());
        Map<String, String> asked = LawCodec.toText(law);
        for (String parameter : lawChanges.keySet()) {
            if (!Objects.equals(has.get(parameter), asked.get(parameter))) {
                throw differs(folder, "another " + parameter, "--law");
            }
        }
    }

    private static UserError differs(PracticeFolder folder, String what, String flag) {
        return new UserError(
                "NETWORK_DIFFERS",
                "the network in " + folder.path() + " was created with " + what,
                "leave out " + flag + ", or name a new folder");
    }

    private static Genesis genesis(PracticeFolder folder) {
        return NodeCommand.genesis(folder.path().resolve("genesis.json").toString());
    }

    private void stop(Thread main) {
        stopping = true;
        SecondSignal.ends();
        var console = new Console(new EventPrinter(output));
        console.say("stopping", "press Ctrl-C again to stop immediately", event -> event);
        main.interrupt();
        ended.join();
        RunningNode.end(console);
    }

    private static void forget(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            // The hook is running, and ends the program.
        }
    }

    private record NodeLines(PracticeFolder folder, OutputOptions output) implements PracticeProcesses.Listener {
        @Override
        public boolean json() {
            return output.json();
        }

        @Override
        public void progress(String line) {
            output.progress(line);
        }

        @Override
        public void event(String line) {
            output.line(line, new Report());
        }

        @Override
        public void event(ObjectNode fields) {
            output.raw(fields + "\n");
        }

        @Override
        public void ended(String node, int status) {
            String restart = Program.called() + " node --config "
                    + Program.word(folder.nodeFile(node).toString());
            new Console(new EventPrinter(output))
                    .say(
                            "ended",
                            "node " + node + ", with status " + status + "; to bring it back: " + restart,
                            event -> event.with("node", node).with("status", status));
        }
    }
}
