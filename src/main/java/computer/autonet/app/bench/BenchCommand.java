package computer.autonet.app.bench;

import computer.autonet.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Stack;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code autonet bench} without the sources. In a checkout, the launcher runs the benchmarks of the test sources instead. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description = "Benchmark this build on this machine. Needs a checkout, where --help lists the benchmarks.",
        footer = "Example: autonet bench train --part small")
public final class BenchCommand implements Runnable {
    @Parameters(paramLabel = "NAME", description = "What to measure.", parameterConsumer = IgnoreRest.class)
    List<String> names = new ArrayList<>();

    /** Accepts the benchmarks' flags, which this build does not know. */
    static final class IgnoreRest implements IParameterConsumer {
        @Override
        public void consumeParameters(Stack<String> arguments, ArgSpec parameter, CommandSpec command) {
            arguments.clear();
        }
    }

    @Override
    public void run() {
        throw new UserError(
                "SOURCES_MISSING",
                "bench needs Autonet's sources, and a release has none",
                "run ./autonet bench in a checkout of the repository");
    }
}
