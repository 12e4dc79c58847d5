package computer.autonet.cli.project;

import computer.autonet.service.serve.RemoteModel;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import computer.autonet.v1.Sample;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Further flags of {@code infer} that replace the gateway's free inference. The application supplies them. */
public interface InferenceSource {
    /**
     * What {@code infer} was asked to do.
     *
     * @param file empty without {@code --input}
     */
    record Invocation(GatewayOptions gateway, OutputOptions output, int round, Optional<FilePurchase> file) {}

    /** Buys a model's predictions for {@code --input}, and prints them with a report. */
    interface FilePurchase {
        void run(RemoteModel model, Seller seller, Report report);
    }

    /** Sells a model's outputs. */
    interface Seller {
        /** Throws if the buyer's funds or limits cannot cover this many inputs. Locks and pays nothing. */
        void requireAffordable(long inputs);

        /** Passes on each output, in order, as soon as it is paid for. */
        void buy(List<Sample> samples, Consumer<float[]> outputs);
    }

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
