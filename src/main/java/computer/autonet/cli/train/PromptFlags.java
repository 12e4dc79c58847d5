package computer.autonet.cli.train;

import computer.autonet.base.TerminalText;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.SavedModel;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The flags and the output of {@code predict} for a language model. */
@Topic("Language models")
final class PromptFlags {
    @Option(names = "--prompt", paramLabel = "TEXT", description = "Generate a continuation of this text.")
    @Nullable
    String prompt;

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

    /** Requires either a prompt or an input file, each with its own flags only. */
    void check(CommandSpec command, boolean hasInput) {
        var given = new GivenFlags(command)
                .onlyWith("--prompt", "--chat", "--max-tokens", "--temperature", "--top-p", "--seed", "--stop")
                .onlyWith("--chat", "--system");
        if (prompt == null && !hasInput) {
            throw new ParameterException(command.commandLine(), "give INPUT, or --prompt for a language model");
        }
        if (prompt != null
                && (hasInput
                        || Stream.of("--text", "--decimal", "--keep", "--probabilities", "--out")
                                .anyMatch(given::has))) {
            throw new ParameterException(
                    command.commandLine(),
                    "--prompt takes no INPUT, --text, --decimal, --keep, --probabilities or --out; quote a prompt of several words");
        }
    }

    /** Prints the continuation as it is generated, or as JSON at the end. */
    void generate(String model, ComputeEngine engine, int threads, OutputOptions output) {
        var settings = new GenerationSettings(maxTokens, temperature, topP, seed, stop, 0);
        SavedModel saved = LanguageModels.load(model, output::progress);
        try (TextGenerator generator = LanguageModels.open(saved, threads, engine)) {
            int[] ids = encode(generator, Objects.requireNonNull(prompt));
            if (output.json()) {
                GeneratedText result = generator.generate(ids, settings);
                output.print(new Report()
                        .with("model", saved.id())
                        .with("text", result.text())
                        .with("finish", result.finish().name().toLowerCase(Locale.ROOT))
                        .with("prompt tokens", ids.length)
                        .with("generated tokens", result.tokens().size()));
            } else {
                generator.generate(ids, settings, output::unread, token -> output.raw(printable(token.text())));
                output.raw("\n");
            }
        }
    }

    private int[] encode(TextGenerator generator, String text) {
        if (!chat) {
            return generator.encode(text);
        }
        var question = new ChatTurn("user", text);
        return generator.encodeChat(
                system == null ? List.of(question) : List.of(new ChatTurn("system", system), question));
    }

    private static String printable(String text) {
        return Stream.of(text.split("\n", -1)).map(TerminalText::escape).collect(Collectors.joining("\n"));
    }
}
