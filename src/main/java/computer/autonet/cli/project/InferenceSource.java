package computer.autonet.cli.project;

import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.output.OutputOptions;
import java.util.OptionalInt;

/** Further flags of {@code infer} that replace the gateway's free inference. The application supplies them. */
public interface InferenceSource {
    /** Runs the command and returns its exit status, or nothing if the flags do not select this source. */
    OptionalInt run(Invocation invocation);

    /**
     * What {@code infer} was asked to do.
     *
     * @param input empty without {@code --input}
     */
    record Invocation(
            GatewayOptions gateway,
            OutputOptions output,
            int round,
            String input,
            PredictionOptions options,
            BuiltInPredictions builtIn) {}

    /** Whether {@code --input} may name a file that only this source can find. */
    default boolean resolvesInput() {
        return false;
    }

    /** Adds no flags. */
    @picocli.CommandLine.Command
    final class FreeOnly implements InferenceSource {
        @Override
        public OptionalInt run(Invocation invocation) {
            return OptionalInt.empty();
        }
    }
}
