package computer.autonet.cli.governance;

import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.LocalModel;
import computer.autonet.port.llm.Writer;
import computer.autonet.port.llm.Writers;
import computer.autonet.port.training.Quantization;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.TextFile;
import computer.autonet.terminal.Topic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags that select the user's language model, at an endpoint or on this machine. */
@Topic("Language model")
public final class WriterOptions {
    /** A small model on a slow machine writes a few words a second. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** About 4,000 tokens. A model's whole context could take hours on a CPU. */
    private static final int MAX_LOCAL_CHARACTERS = 16_000;

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            description = "Base URL before /chat/completions, such as http://127.0.0.1:8080/v1."
                    + " Without it, the model runs on this machine.")
    @Nullable
    URI endpoint;

    @Option(
            names = "--model",
            required = true,
            paramLabel = "NAME",
            description = "Model name at the endpoint, or else a Hugging Face name or a model folder.")
    String model = "";

    @Option(names = "--key-file", paramLabel = "FILE", description = "File with the endpoint's API key, if required.")
    @Nullable
    Path keyFile;

    @Option(
            names = "--quantize",
            paramLabel = "TYPE",
            converter = JudgeQuantization.class,
            description = JudgeQuantization.HELP)
    Quantization quantization = Quantization.INT8;

    /** Loads a local model at once, so that a missing one is reported before the first question. */
    public ProposalAssistant assistant(Writers writers, Consumer<String> progress) {
        return new ProposalAssistant(open(writers, progress), model);
    }

    /** The model stays loaded until the command ends. */
    private Writer local(Consumer<String> progress) {
        LocalModel local =
                LocalModel.open(model, quantization, Runtime.getRuntime().availableProcessors(), progress);
        return (instruction, material) -> {
            if (material.length() > MAX_LOCAL_CHARACTERS) {
                throw new JudgeException(
                        JudgeException.Reason.CONTEXT_EXCEEDED,
                        "without --endpoint, a model reads at most " + MAX_LOCAL_CHARACTERS + " characters",
                        "use an endpoint");
            }
            return local.write(instruction, material);
        };
    }

    Writer open(Writers writers, Consumer<String> progress) {
        if (endpoint == null) {
            if (keyFile != null) {
                throw CliException.users(
                        "FLAG_INVALID", "--key-file is for an endpoint", "add --endpoint, or leave out --key-file");
            }
            return local(progress);
        }
        if (quantization != Quantization.INT8) {
            throw CliException.users(
                    "FLAG_INVALID", "--quantize is for a model on this machine", "leave out --endpoint or --quantize");
        }
        try {
            return writers.open(endpoint, model, TextFile.token(keyFile), PATIENCE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
