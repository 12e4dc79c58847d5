package computer.autonet.cli.node;

import computer.autonet.support.UserError;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** {@code autonet test}: the tests of the sources that this program was built from, by the same script as the launcher's. */
@Command(
        name = "test",
        mixinStandardHelpOptions = true,
        description =
                "Run the Java tests and, if Node.js is installed, the contract tests. Other arguments go to Maven.",
        footer = {
            "Example: autonet test",
            "         autonet test -Dtest=AuditTest",
            "Skipped tests are reported. With --json, stdout is one object with the test counts; everything",
            "else goes to stderr. Exit 0: all passed. 1: one did not."
        })
public final class TestCommand implements Callable<Integer> {
    @Option(names = "--all", description = "Run every suite.")
    boolean all;

    @Option(
            names = "--suite",
            paramLabel = "NAME",
            description =
                    "Run this suite: unit (the default), integration, compat, faults, cassandra, kubernetes, contracts-long, models, windows or devices. Repeatable.")
    List<String> suites = new ArrayList<>();

    @Option(names = "--again", description = "Also run what has passed with the same inputs before.")
    boolean again;

    @Option(names = "--resume", description = "Do not repeat a class that has passed but skipped some tests.")
    boolean resume;

    @Option(names = "--shard", paramLabel = "I/N", description = "Run only part I of N, such as 1/4.")
    Optional<String> shard = Optional.empty();

    @Mixin
    OutputOptions output = new OutputOptions();

    @Unmatched
    List<String> others = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>();
        if (all) {
            arguments.add("--all");
        }
        suites.forEach(suite -> arguments.add("--suite=" + suite));
        if (again) {
            arguments.add("--again");
        }
        if (resume) {
            arguments.add("--resume");
        }
        shard.ifPresent(part -> arguments.add("--shard=" + part));
        if (output.json()) {
            arguments.add("--json");
        }
        arguments.addAll(others);
        return run("test", arguments);
    }

    /** Runs a script of the sources that stands beside their tests. */
    static int run(String name, List<String> arguments) throws IOException, InterruptedException {
        Path script = Path.of(System.getProperty("autonet.home", "."), "src", "test", name);
        if (!Files.isExecutable(script)) {
            throw new UserError(
                    "SOURCES_MISSING",
                    "there is no " + script,
                    "run ./autonet " + name + " in the folder of the sources");
        }
        List<String> command = new ArrayList<>(List.of(script.toString()));
        command.addAll(arguments);
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
}
