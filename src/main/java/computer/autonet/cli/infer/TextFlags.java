package computer.autonet.cli.infer;

import computer.autonet.api.PredictOptions;
import computer.autonet.ml.inference.GenerationJson;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.batch.FileRequest;
import computer.autonet.service.batch.PromptSettings;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.TextFile;
import computer.autonet.terminal.Topic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for language models and text encoders that {@code predict} and {@code infer} share. */
@Topic("Language models")
public final class TextFlags {
    @Option(
            names = "--chat",
            description =
                    "Send the prompt as a user's message, in the model's chat template. Default for a chat model.")
    @Nullable
    Boolean chat;

    @Option(names = "--no-chat", description = "Continue the prompt as it is, also with a chat model.")
    boolean noChat;

    @Option(names = "--system", paramLabel = "TEXT", description = "The system message of the chat.")
    @Nullable
    String system;

    @Option(
            names = "--template",
            paramLabel = "TEXT",
            description = "Make each row's prompt from this text, in which {NAME} stands for a column.")
    @Nullable
    String template;

    @Option(names = "--template-file", paramLabel = "FILE", description = "Read --template from this file.")
    @Nullable
    Path templateFile;

    @Option(
            names = "--choices",
            paramLabel = "LIST",
            description =
                    "Label each row with one of these, by a language model or an embedding model. Put commas between them, or repeat the flag.")
    List<String> choices = new ArrayList<>();

    @Option(
            names = "--describe",
            paramLabel = "CHOICE=TEXT",
            description = "Say what one of --choices means. May be repeated.")
    Map<String, String> descriptions = new LinkedHashMap<>();

    @Option(
            names = "--schema",
            paramLabel = "FILE",
            description =
                    "Allow only JSON of this schema, and write its fields as columns. It also takes the schema itself.")
    @Nullable
    String schema;

    @Option(
            names = "--max-tokens",
            paramLabel = "N",
            description = "The most tokens to generate (default: ${DEFAULT-VALUE}).")
    int maxTokens = 128;

    @Option(
            names = "--temperature",
            paramLabel = "T",
            description =
                    "From 0, always the most probable token, to 2 (default: 0.7, or 0 with --choices or --schema).")
    @Nullable
    Double temperature;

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
                    "Round the weights: int8 halves a language model's memory, and int4 cuts it to a third. Both are faster, and change the text a little. Text encoders take only int8 (default: ${DEFAULT-VALUE}).")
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

    /** Whether a flag is given that only a language model's run over a file has. */
    public boolean fillsColumns() {
        return template != null
                || templateFile != null
                || !choices.isEmpty()
                || !descriptions.isEmpty()
                || schema != null;
    }

    public PredictOptions options() {
        PredictOptions options = PredictOptions.defaults()
                .quantize(quantization.name())
                .maxTokens(maxTokens)
                .temperature(temperature())
                .topP(topP)
                .seed(seed)
                .stop(stop.toArray(String[]::new));
        options = chat().map(options::chat).orElse(options);
        return system == null ? options : options.system(system);
    }

    private Optional<Boolean> chat() {
        if (noChat && Boolean.TRUE.equals(chat)) {
            throw CliException.users("OPTIONS_INVALID", "--chat and --no-chat exclude each other", "leave out one");
        }
        return noChat ? Optional.of(false) : Optional.ofNullable(chat);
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
                prompts(),
                builtIn);
    }

    private double temperature() {
        return temperature == null
                ? PromptSettings.defaultTemperature(!choices.isEmpty() || schema != null)
                : temperature;
    }

    PromptSettings prompts() {
        if (template != null && templateFile != null) {
            throw CliException.users(
                    "OPTIONS_INVALID", "--template and --template-file exclude each other", "leave out one");
        }
        return new PromptSettings(
                chat(),
                Optional.ofNullable(system),
                new GenerationSettings(maxTokens, temperature(), topP, seed, stop, 0),
                Optional.ofNullable(templateFile).map(TextFlags::readTemplate).or(() -> Optional.ofNullable(template)),
                choices.size() == 1 ? List.of(choices.get(0).split(",", -1)) : choices,
                descriptions,
                Optional.ofNullable(schema).map(TextFlags::readSchema));
    }

    /** Neither an editor's line ends nor its final one belong to the prompt. */
    private static String readTemplate(Path file) {
        try {
            return TextFile.read(file, GenerationJson.MAX_BYTES, "a template")
                    .replaceAll("\r\n?", "\n")
                    .replaceFirst("\n\\z", "");
        } catch (IOException e) {
            throw CliException.io("FILE_UNREADABLE", file, e);
        }
    }

    private static String readSchema(String textOrFile) {
        if (textOrFile.strip().startsWith("{")) {
            return textOrFile;
        }
        Path file = PathNames.existing(textOrFile)
                .orElseThrow(() -> CliException.users(
                        "FILE_UNREADABLE",
                        "there is no file " + textOrFile,
                        "give --schema a JSON schema or its file"));
        try {
            return TextFile.readJson(file, GenerationJson.MAX_BYTES, "a schema");
        } catch (IOException e) {
            throw CliException.io("FILE_UNREADABLE", file, e);
        }
    }
}
