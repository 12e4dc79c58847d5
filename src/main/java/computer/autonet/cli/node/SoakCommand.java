package computer.autonet.cli.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet soak}: a long campaign of the tests of the sources that this program was built from. */
@Command(
        name = "soak",
        mixinStandardHelpOptions = true,
        description =
                "Run a soak test (crashes, partitions, faults, ...) with many seeds. Without a name, list the tests.",
        footer = {
            "Example: autonet soak faults --minutes 60",
            "It resumes after the previous run, retries failed seeds first, and appends a row for",
            "docs/measurements.md to target/soak/results.md. Exit 0: none failed. 1: one did."
        })
public final class SoakCommand implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "The campaign.")
    @Nullable
    String name;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            defaultValue = "10",
            description = "Duration. Default: ${DEFAULT-VALUE}.")
    int minutes;

    @Option(names = "--seed", paramLabel = "S", description = "Run only this seed, to reproduce a failure.")
    @Nullable
    Long seed;

    @Option(
            names = "-D",
            paramLabel = "NAME=VALUE",
            description = "A campaign's property, such as -Dautonet.soak.projects=100.")
    Map<String, String> properties = new LinkedHashMap<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>();
        if (name != null) {
            arguments.addAll(List.of(name, "--minutes", minutes + ""));
        }
        if (seed != null) {
            arguments.addAll(List.of("--seed", seed + ""));
        }
        properties.forEach((property, value) -> arguments.add("-D" + property + "=" + value));
        return TestCommand.run("soak", arguments);
    }
}
