package computer.autonet.app;

import computer.autonet.app.bench.BenchCommand;
import computer.autonet.app.demo.DemoCommand;
import computer.autonet.base.CodedException;
import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.audit.VerifyCommand;
import computer.autonet.cli.bridge.BridgeCommands;
import computer.autonet.cli.cloud.CloudCommands;
import computer.autonet.cli.console.ConsoleCommand;
import computer.autonet.cli.device.DeviceCommand;
import computer.autonet.cli.identity.IdCommands;
import computer.autonet.cli.infer.InferCommand;
import computer.autonet.cli.infer.ReceiptCommand;
import computer.autonet.cli.market.MarketCommands;
import computer.autonet.cli.market.ModelPublishCommand;
import computer.autonet.cli.market.ProgramMapCommand;
import computer.autonet.cli.market.ProgramResolveCommand;
import computer.autonet.cli.mcp.McpCommand;
import computer.autonet.cli.migrate.MigrateCommand;
import computer.autonet.cli.node.CassandraCommand;
import computer.autonet.cli.node.ChainCommand;
import computer.autonet.cli.node.ChallengeCommand;
import computer.autonet.cli.node.ClusterCommand;
import computer.autonet.cli.node.GrowCommand;
import computer.autonet.cli.node.JudgeCommand;
import computer.autonet.cli.node.JudgeExamCommand;
import computer.autonet.cli.node.JudgeModelCommand;
import computer.autonet.cli.node.NetworkCommand;
import computer.autonet.cli.node.NodeCommand;
import computer.autonet.cli.node.OperatorCommand;
import computer.autonet.cli.node.ProvideCommand;
import computer.autonet.cli.node.RepeatCommand;
import computer.autonet.cli.node.RestoreCommand;
import computer.autonet.cli.node.ResurrectCommand;
import computer.autonet.cli.node.SoakCommand;
import computer.autonet.cli.node.TestCommand;
import computer.autonet.cli.node.WatchdogCommand;
import computer.autonet.cli.node.WorkerCommand;
import computer.autonet.cli.pipe.PipeServer;
import computer.autonet.cli.pipe.StandardContext;
import computer.autonet.cli.serve.ServeCommand;
import computer.autonet.cli.train.DataCommand;
import computer.autonet.cli.train.ModelVerifyFlags;
import computer.autonet.cli.train.PredictCommand;
import computer.autonet.cli.train.TrainCommand;
import computer.autonet.codec.UnfitKindException;
import computer.autonet.port.file.NativeLoadFailure;
import computer.autonet.port.file.OptionalLibrary;
import computer.autonet.service.train.Preloader;
import computer.autonet.support.DaemonThreads;
import computer.autonet.terminal.CliContext;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The program's entry: every command of {@code ./autonet} that needs Java. */
@Command(
        name = "autonet",
        mixinStandardHelpOptions = true,
        description = {
            "Train AI models that anyone can check, alone or among parties that do not trust each other.",
            "",
            "Start with: autonet train examples/penguins.csv --label species --model auto --out model",
            "            autonet verify model --data examples/penguins.csv",
            "            autonet predict model examples/penguins.csv",
            "For a practice network on this machine: autonet network start"
        },
        footer = "All commands: autonet help all    One command: autonet COMMAND --help    Release: autonet --version")
public final class Main implements Runnable {
    private static final Set<String> VERSION = Set.of("-V", "--version");
    private static final Set<String> HELP = Set.of("-h", "--help");
    private static final int OUR_FAULT = 1;
    private static final int THEIR_FAULT = 2;

    private Main() {}

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** Without a command, prints the main commands. */
    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }

    public static void main(String[] given) {
        Charset output = LauncherContract.setUpOutput();
        String[] arguments = LauncherContract.decode(given);
        int status = OUR_FAULT;
        try {
            LauncherContract.endWithLauncher();
            LauncherContract.endWithSupervisor();
            status = start(arguments);
        } catch (Error e) {
            status = report(e, new PrintWriter(System.err, true, output));
        } finally {
            // Whatever happened: the threads of a node would keep the program alive without it.
            System.exit(status);
        }
    }

    /** Runs a JVM's first command. Other threads prepare it while this one reads its annotations. */
    static int start(String... arguments) {
        // The first change of a security property opens every jar.
        var nameCache =
                CompletableFuture.runAsync(NameCache::shorten, work -> DaemonThreads.start("autonet-start", work));
        if (arguments.length > 1 && arguments[0].equals(PipeServer.FLAG)) {
            nameCache.join();
            return PipeServer.serve(arguments[1], Main::report);
        }
        if (arguments.length > 1 && arguments[0].equals("train")) {
            Preloader.start();
        }
        CommandLine line = lineFor(arguments);
        nameCache.join();
        return ClientCommands.execute(line, arguments);
    }

    /** Prints an error of the JVM, and returns the exit status. */
    private static int report(Error error, PrintWriter err) {
        if (error instanceof UnsatisfiedLinkError e) {
            var failure = NativeLoadFailure.of(
                    e,
                    "the folder " + System.getProperty("java.io.tmpdir")
                            + " must have room and may not be mounted noexec: name another"
                            + " with JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=DIR");
            err.println("LIBRARY_UNUSABLE: a native library cannot be loaded (" + failure.cause() + "); "
                    + failure.remedy());
            return THEIR_FAULT;
        }
        Optional<CodedException> missing = OptionalLibrary.explain(error);
        if (missing.isPresent()) {
            err.println(missing.get().getMessage());
            return THEIR_FAULT;
        }
        Optional<UnfitKindException> unfit = UnfitKindException.behind(error);
        if (unfit.isPresent()) {
            err.println(unfit.get().getMessage());
        } else {
            err.println("INTERNAL: " + error + "; this is a bug or a system failure, see the trace");
            error.printStackTrace(err);
        }
        return OUR_FAULT;
    }

    public static int run(String... arguments) {
        return ClientCommands.execute(lineFor(arguments), arguments);
    }

    private static CommandLine lineFor(String[] arguments) {
        boolean asksWhich = arguments.length == 0 || arguments.length == 1 && HELP.contains(arguments[0]);
        String next = arguments.length > 1 ? arguments[1] : "";
        return asksWhich ? overview() : line(StandardContext.create(), arguments[0], next);
    }

    /** All commands with their descriptions, and without their options and what stands below them. */
    static CommandLine overview() {
        var line = new CommandLine(new Main());
        commands(StandardContext.create()).forEach((name, command) -> {
            Command declared = command.get().getClass().getAnnotation(Command.class);
            CommandSpec listed = CommandSpec.create();
            listed.usageMessage().description(declared.description());
            line.addSubcommand(name, listed);
        });
        return CommandGroups.apply(ClientCommands.shape(line));
    }

    /** All commands. */
    static CommandLine line() {
        return line(StandardContext.create(), "", "");
    }

    /** What makes the annotated object of each command, by its name. */
    private static Map<String, Supplier<Object>> commands(CliContext context) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("train", TrainCommand::new);
        commands.put("predict", PredictCommand::new);
        commands.put("serve", ServeCommand::new);
        commands.put("data", DataCommand::new);
        commands.put("demo", DemoCommand::new);
        commands.put("test", TestCommand::new);
        commands.put("soak", SoakCommand::new);
        commands.put("bench", BenchCommand::new);
        commands.put("network", NetworkCommand::new);
        commands.put("cassandra", CassandraCommand::new);
        commands.put("chain", ChainCommand::new);
        commands.put("worker", WorkerCommand::new);
        commands.put("device", DeviceCommand::new);
        commands.put("watchdog", WatchdogCommand::new);
        commands.put("node", NodeCommand::new);
        commands.put("cluster", ClusterCommand::new);
        commands.put("operator", OperatorCommand::new);
        commands.put("restore", RestoreCommand::new);
        commands.put("migrate", MigrateCommand::new);
        commands.put("help", HelpCommand::new);
        commands.put("completion", CompletionCommand::new);
        commands.put("mcp", () -> new McpCommand(context));
        commands.put("console", () -> new ConsoleCommand(context));
        commands.put("id", () -> new IdCommands(context));
        commands.put("cloud", () -> new CloudCommands(context));
        commands.put("bridge", () -> new BridgeCommands(context));
        commands.put("market", () -> new MarketCommands(context));
        commands.putAll(ClientCommands.commands(context));
        commands.put("infer", () -> new InferCommand(context));
        commands.put("receipt", ReceiptCommand::new);
        commands.put("verify", () -> new VerifyCommand(BridgeCommands::readChain).with(new ModelVerifyFlags()));
        return commands;
    }

    /** Only the named command if there is one: to read the annotations of all takes longer than most commands do. */
    static CommandLine line(CliContext context, String name, String next) {
        Map<String, Supplier<Object>> commands = commands(context);
        commands.put("node", NodeCommand::line);
        commands.computeIfPresent("market", (group, topic) -> () -> ((MarketCommands) topic.get()).line(next));
        commands.computeIfPresent("id", (group, topic) -> () -> ((IdCommands) topic.get()).line(next));
        commands.computeIfPresent("cloud", (group, topic) -> () -> ((CloudCommands) topic.get()).line(next));
        commands.computeIfPresent("bridge", (group, topic) -> () -> ((BridgeCommands) topic.get()).line(next));
        commands.computeIfPresent(
                "judge",
                (group, client) -> () -> ClientCommands.line(client.get(), next)
                        .addSubcommand(new JudgeModelCommand(context))
                        .addSubcommand(new JudgeExamCommand())
                        .addSubcommand(new JudgeCommand()));
        commands.computeIfPresent(
                "program",
                (group, client) -> () -> ClientCommands.line(client.get(), next)
                        .addSubcommand(new ProgramMapCommand(context))
                        .addSubcommand(new ProgramResolveCommand(context))
                        .addSubcommand(new ResurrectCommand()));
        commands.computeIfPresent(
                "model",
                (group, client) ->
                        () -> ClientCommands.line(client.get(), next).addSubcommand(new ModelPublishCommand(context)));
        commands.computeIfPresent(
                "provider",
                (group, client) -> () -> ClientCommands.line(client.get(), next).addSubcommand(new ProvideCommand()));
        commands.computeIfPresent(
                "spore",
                (group, client) -> () -> ClientCommands.line(client.get(), next).addSubcommand(new GrowCommand()));
        commands.computeIfPresent(
                "task",
                (group, client) -> () -> ClientCommands.line(client.get(), next)
                        .addSubcommand(new RepeatCommand())
                        .addSubcommand(new ChallengeCommand(context)));
        var line = new CommandLine(new Main());
        if (commands.containsKey(name) || VERSION.contains(name)) {
            commands.keySet().retainAll(Set.of(name));
        }
        commands.forEach((each, command) -> line.addSubcommand(ClientCommands.line(command.get(), next)));
        new ProgramVersion().addTo(line);
        return CommandGroups.apply(ClientCommands.shape(line));
    }
}
