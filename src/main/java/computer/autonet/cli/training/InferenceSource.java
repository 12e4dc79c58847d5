package computer.autonet.cli.training;

import computer.autonet.service.serve.RemoteModel;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;

/** Further flags of {@code infer} that replace the gateway's free inference. The application supplies them. */
public interface InferenceSource {
    /**
     * What {@code infer} was asked to do.
     *
     * @param file predicts {@code --input} with a model and prints the result with a report; empty without that flag
     */
    record Invocation(
            GatewayOptions gateway, OutputOptions output, int round, Optional<BiConsumer<RemoteModel, Report>> file) {}

    /** Runs the command and returns its exit status, or nothing if the flags do not select this source. */
    OptionalInt run(Invocation invocation);

    /** Adds no flags. */
    @picocli.CommandLine.Command
    final class FreeOnly implements InferenceSource {
        @Override
        public OptionalInt run(Invocation invocation) {
            return OptionalInt.empty();
        }
    }
}
