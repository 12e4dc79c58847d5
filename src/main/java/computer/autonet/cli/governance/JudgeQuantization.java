package computer.autonet.cli.governance;

import computer.autonet.port.llm.LocalModel;
import computer.autonet.port.training.Quantization;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads {@code --quantize} for a {@link LocalModel}, whose weights are always rounded. */
public final class JudgeQuantization implements ITypeConverter<Quantization> {
    public static final String HELP = "Round the weights of a model on this machine to int8 or int4. "
            + "int4 needs less memory, and answers differently (default: int8).";

    @Override
    public Quantization convert(String name) {
        return LocalModel.quantization(name).orElseThrow(() -> new TypeConversionException("give int8 or int4"));
    }
}
