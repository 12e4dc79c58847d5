package computer.autonet.cli.pipe;

import computer.autonet.api.Progress;
import computer.autonet.cli.infer.InferCommand;
import computer.autonet.support.Notice;
import java.nio.file.Path;
import java.util.Optional;

/** Connects {@code infer} to a call's files in memory and to its events. */
record PipedInfer(PipeCall call) implements InferCommand.Caller {
    InferCommand command() {
        return new InferCommand(StandardContext.create(), Optional.of(this));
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
