package computer.autonet.cli.pipe;

import computer.autonet.api.Progress;
import computer.autonet.cli.market.MarketInferOptions;
import computer.autonet.cli.project.InferCommand;
import computer.autonet.support.Notice;
import computer.autonet.terminal.CliContext;
import java.nio.file.Path;
import java.util.Optional;

/** Connects {@code infer} to a call's files in memory and to its events. */
record PipedInfer(PipeCall call) implements MarketInferOptions.Caller {
    InferCommand command() {
        CliContext context = StandardContext.create();
        return new InferCommand(context, new MarketInferOptions(context, Optional.of(this)));
    }

    @Override
    public Path path(String input) {
        return call.path(input);
    }

    @Override
    public void progress(String line) {
        call.report(Notice.in(line)
                .filter(Notice::isWarning)
                .<Progress>map(notice -> new Progress.Warning(notice.message(), line))
                .orElse(new Progress.Info(line)));
    }
}
