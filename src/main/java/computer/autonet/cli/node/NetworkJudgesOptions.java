package computer.autonet.cli.node;

import computer.autonet.cli.governance.JudgeQuantization;
import computer.autonet.port.training.Quantization;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that give a new network its language-model judges (GEN-07). */
final class NetworkJudgesOptions {
    @Option(
            names = "--judges",
            paramLabel = "MODEL",
            description =
                    "Give a new network language-model judges, which its nodes run. MODEL is a folder or a "
                            + "Hugging Face name, such as HuggingFaceTB/SmolLM3-3B (a download of 6 GB; each node needs 8 GB of memory).")
    @Nullable
    String model;

    @Option(
            names = "--quantize",
            paramLabel = "TYPE",
            converter = JudgeQuantization.class,
            defaultValue = "int8",
            description = "Round the weights of the judges' model to int8 or int4 (default: ${DEFAULT-VALUE}).")
    Quantization quantization = Quantization.INT8;
}
