package computer.autonet.app.demo;

import static computer.autonet.support.JsonMappers.PRETTY_JSON;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonProcessingException;
import computer.autonet.adapter.sandbox.Bubblewrap;
import computer.autonet.cli.progress.ProgressTicker;
import computer.autonet.cli.progress.Screen;
import computer.autonet.cli.progress.Stopping;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.service.migrate.EarlierRelease;
import computer.autonet.support.OperatingSystem;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The command {@code demo}: one node with every role trains a model in front of its user. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = "Run one node with every role, and train a model on real data.",
        footer = {
            "Example: autonet demo",
            "         autonet demo --adversary solver:random --adversary coordinator:liar",
            "         autonet demo --programs",
            "         autonet demo --governance",
            "         autonet demo --federation",
            "         autonet demo --self-play",
            "         autonet demo --dataset fashion --model cnn --rounds 20 --json",
            "With --json stdout ends with one object, whose amounts are numbers of ATN; progress goes to stderr.",
            "Exits with 130 on Ctrl-C and 143 on SIGTERM; acknowledged messages stay in the data folder."
        })
public final class DemoCommand implements Callable<Integer> {
    /** What a shell expects of a program that was stopped by Ctrl-C. */
    private static final int STOPPED = 130;

    private static final String ANEW = "stopped; this demo cannot be resumed, so restart it in another folder";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private final OutputOptions output = new OutputOptions();

    @Mixin
    private final DemoOptions options = new DemoOptions();

    @Override
    public Integer call() throws Exception {
        if (options.federation) {
            FederationDemo.check(spec.commandLine().getParseResult());
        }
        options.check();
        if (options.dataDir != null) {
            EarlierRelease.refuseDataFolder(options.dataDir);
        }
        if (options.selfPlay) {
            return new SelfPlayDemo(options, folder("self-play"), output).run();
        }
        quieten();
        PrintStream out = output.json() ? System.err : System.out;
        var screen = new Screen(out, Boolean.getBoolean("autonet.terminal"), DemoCommand::unread);
        if (options.adversaryMatrix) {
            OperatingSystem.CURRENT.requireLinux("the adversary matrix");
            return run(
                    screen,
                    () -> "stopped; run the same command to resume after the last completed run",
                    () -> matrix(screen));
        }
        if (options.programs) {
            return run(screen, () -> ANEW, () -> programs(screen));
        }
        if (options.federation) {
            return run(screen, () -> ANEW, () -> federation(screen));
        }
        if (options.cloud) {
            return run(screen, () -> ANEW, () -> cloud(screen));
        }
        if (options.governance) {
            return run(screen, () -> ANEW, () -> governance(screen));
        }
        OperatingSystem.CURRENT.requireLinux("this demo, unlike demo --federation and train,");
        var demo = new Demo(options, screen, new PyTorchTrainer(PyTorchTrainer.defaultCache()));
        return run(
                screen,
                () -> "stopped; nothing acknowledged is lost, resume with\n  " + options.command(demo.dataDir())
                        + (options.serve ? " --serve --gateway-port " + options.gatewayPort : ""),
                () -> {
                    demo.run(result -> report(out, screen, demo, result));
                    return 0;
                });
    }

    /**
     * Runs one until it ends or the program is told to stop; what fails from then on is no error.
     *
     * @param farewell what is said where it is stopped
     */
    private static int run(Screen screen, Supplier<String> farewell, Callable<Integer> demo) throws Exception {
        PrintStream errors = System.err;
        try (var ticker = new ProgressTicker(screen, errors);
                var stopping = new Stopping(errors, () -> {
                    screen.close();
                    return farewell.get();
                })) {
            try {
                return demo.call();
            } catch (Exception e) { // also what Scala throws without declaring it
                if (stopping.begun()) {
                    return STOPPED;
                }
                screen.endStatus();
                throw e;
            }
        }
    }

    private int programs(Screen screen) throws IOException, InterruptedException {
        var demo = new ProgramsDemo(
                options.seed, folder("programs"), new PyTorchTrainer(PyTorchTrainer.defaultCache()), screen);
        ProgramsDemo.Result result = demo.run();
        if (output.json()) {
            System.out.println(PRETTY_JSON.writeValueAsString(result));
        } else {
            demo.print(result);
        }
        return result.holds() ? 0 : 1;
    }

    private int governance(Screen screen) throws IOException, InterruptedException {
        var demo = new GovernanceDemo(
                options.seed,
                folder("governance"),
                new PyTorchTrainer(PyTorchTrainer.defaultCache()),
                options.models(),
                Duration.ofSeconds(10),
                screen);
        GovernanceDemo.Result result = demo.run();
        if (output.json()) {
            System.out.println(PRETTY_JSON.writeValueAsString(result));
        } else {
            demo.print(result);
        }
        return result.holds() ? 0 : 1;
    }

    private int federation(Screen screen) throws IOException, InterruptedException {
        var demo = new FederationDemo(options.seed, folder("federation"), screen);
        FederationDemo.Result result = demo.run();
        if (output.json()) {
            System.out.println(PRETTY_JSON.writeValueAsString(result));
        } else {
            demo.print(result);
        }
        return result.identicalModels() ? 0 : 1;
    }

    private int cloud(Screen screen) throws IOException, InterruptedException {
        CloudDemo.Result result = new CloudDemo(folder("cloud"), screen).run(Bubblewrap.detect());
        if (output.json()) {
            System.out.println(PRETTY_JSON.writeValueAsString(result));
        }
        return result.holds() ? 0 : 1;
    }

    private Path folder(String what) {
        return options.dataDir != null
                ? options.dataDir
                : Path.of(".autonet", what + "-" + Demo.stamp("yyyyMMdd-HHmmss"));
    }

    private int matrix(Screen screen) throws IOException, InterruptedException {
        var trainer = new PyTorchTrainer(PyTorchTrainer.defaultCache());
        AdversaryMatrix.Result result = new AdversaryMatrix(options, trainer, screen).run();
        if (output.json()) {
            System.out.println(PRETTY_JSON.writeValueAsString(result));
        }
        return 0;
    }

    /** On a thread of its own, since the end waits for those that work. */
    private static void unread() {
        new Thread(() -> System.exit(OutputOptions.UNREAD), "autonet-unread").start();
    }

    /** Warnings go to the node's log file, and to the terminal only if AUTONET_LOG asks for them. */
    private static void quieten() {
        System.setProperty("autonet.terminal.level", "ERROR");
    }

    /** The JSON of {@code --chain}: the usual keys and one more. */
    record WithChain(@JsonUnwrapped DemoResult result, ChainDemo.Settled chain) {}

    private void report(PrintStream out, Screen screen, Demo demo, DemoResult result) {
        screen.endStatus();
        if (output.json()) {
            try {
                System.out.println(PRETTY_JSON.writeValueAsString(demo.settled()
                        .<Object>map(chain -> new WithChain(result, chain))
                        .orElse(result)));
            } catch (JsonProcessingException e) {
                throw new IllegalStateException("a result has no JSON", e);
            }
        } else {
            new Summary(out).print(result, options.command(demo.dataDir()), options.dataset, options.privateData);
            demo.settled().ifPresent(chain -> out.println("\n" + chain.summary()));
        }
    }
}
