package computer.autonet.cli.pipe;

import computer.autonet.api.report.JobReports;
import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.values.SharedBase;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Downloads and describes a pretrained model for later calls. Its result is empty for any other path (CLI-22). */
@Command(name = "load", mixinStandardHelpOptions = true)
final class PipedLoad {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Parameters(paramLabel = "MODEL")
    Path source = Path.of("");

    @Option(names = "--quantize")
    Quantization quantization = Quantization.NONE;

    @Option(names = "--embed")
    boolean embed;

    void run(LoadedModels models, Consumer<String> progress) {
        if (!JobModel.namesBase(source)) {
            output.print(new Report());
            return;
        }
        var choice =
                new SharedBase.Choice(source, quantization, new EncoderUse(embed, Optional.empty(), Optional.empty()));
        models.useBase(choice, progress, base -> output.print(JobReports.of(base.model())));
    }
}
