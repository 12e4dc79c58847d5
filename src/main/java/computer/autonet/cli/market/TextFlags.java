package computer.autonet.cli.market;

import computer.autonet.api.PredictOptions;
import computer.autonet.cli.project.PredictionOptions;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.batch.FileRequest;
import computer.autonet.service.batch.PromptSettings;
import computer.autonet.service.serve.PredictionOutput;
import computer.autonet.terminal.Topic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for language models and text encoders that {@code predict} and {@code infer} share. */
@Topic("Language models")
public final class TextFlags {
    @Option(names = "--chat", description = "Send the prompt as a user's message, in the model's chat template.")
    boolean chat;

    @Option(names = "--system", paramLabel = "TEXT", description = "The system message of the chat.")
    @Nullable
    String system;

    @Option(
            names = "--max-tokens",
            paramLabel = "N",
            description = "The most tokens to generate (default: ${DEFAULT-VALUE}).")
    int maxTokens = 128;

    @Option(
            names = "--temperature",
            paramLabel = "T",
            description = "From 0, always the most probable token, to 2 (default: ${DEFAULT-VALUE}).")
    double temperature = 0.7;

    @Option(
            names = "--top-p",
            paramLabel = "P",
            description = "Sample from the likeliest tokens with this total probability (default: ${DEFAULT-VALUE}).")
    double topP = 0.9;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The same seed gives the same text (default: ${DEFAULT-VALUE}).")
    long seed = 1;

    @Option(names = "--stop", paramLabel = "TEXT", description = "End before this text. May be repeated.")
    List<String> stop = new ArrayList<>();

    @Option(
            names = "--quantize",
            paramLabel = "TYPE",
            description =
                    "int8 rounds a language model's weights: half the memory, more speed, and slightly different text (default: ${DEFAULT-VALUE}).")
    Quantization quantization = Quantization.NONE;

    @Option(names = "--embed", description = "Write each text's embedding, also if the model classifies.")
    boolean embed;

    int maxTokens() {
        return maxTokens;
    }

    public Quantization quantization() {
        return quantization;
    }

    public boolean embeds() {
        return embed;
    }

    public PredictOptions options() {
        PredictOptions options = PredictOptions.defaults()
                .quantize(quantization.name())
                .chat(chat)
                .maxTokens(maxTokens)
                .temperature(temperature)
                .topP(topP)
                .seed(seed)
                .stop(stop.toArray(String[]::new));
        return system == null ? options : options.system(system);
    }

    public FileRequest request(
            PredictionOptions options,
            Path input,
            boolean json,
            boolean keepGoing,
            Optional<FileRequest.BuiltIn> builtIn) {
        PredictionOutput output = options.output(json);
        return new FileRequest(
                options.file(input),
                new PredictionOutput(output.out(), output.probabilities(), json, keepGoing),
                embed,
                new PromptSettings(
                        chat,
                        Optional.ofNullable(system),
                        new GenerationSettings(maxTokens, temperature, topP, seed, stop, 0)),
                builtIn);
    }
}
