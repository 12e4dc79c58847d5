package computer.autonet.cli.node;

import computer.autonet.cli.governance.JudgeQuantization;
import computer.autonet.port.training.Quantization;
import picocli.CommandLine.Option;

/** {@code --quantize} for a judge's model on this machine. */
final class JudgeQuantizeOption {
    @Option(
            names = "--quantize",
            paramLabel = "TYPE",
            converter = JudgeQuantization.class,
            defaultValue = "int8",
            description = JudgeQuantization.HELP)
    Quantization type = Quantization.INT8;
}
