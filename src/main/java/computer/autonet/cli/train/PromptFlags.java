package computer.autonet.cli.train;

import computer.autonet.api.Generation;
import computer.autonet.api.Model;
import computer.autonet.api.PredictOptions;
import computer.autonet.base.Hash;
import computer.autonet.base.TerminalText;
import computer.autonet.support.ProgressMeter;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Topic;
import java.util.ArrayList;
import java.util.List;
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

    PredictOptions options() {
        PredictOptions options = PredictOptions.defaults()
                .chat(chat)
                .maxTokens(maxTokens)
                .temperature(temperature)
                .topP(topP)
                .seed(seed)
                .stop(stop.toArray(String[]::new));
        return system == null ? options : options.system(system);
    }

    /** Prints the continuation as it is generated, or as JSON at the end. */
    void generate(Model model, PredictOptions options, OutputOptions output) {
        String text = Objects.requireNonNull(prompt);
        if (output.json()) {
            Generation result;
            try (var meter = ProgressMeter.start("generating", ProgressMeter.UNKNOWN, "tokens")) {
                result = model.generate(text, options, piece -> {
                    meter.advance(1);
                    return true;
                });
            }
            output.print(new Report()
                    .with("model", Hash.ofHex(model.hash()))
                    .with("text", result.text())
                    .with("finish", result.finish())
                    .with("prompt tokens", result.promptTokens())
                    .with("generated tokens", result.generatedTokens()));
        } else {
            model.generate(text, options, piece -> {
                output.raw(printable(piece));
                return !output.unread();
            });
            output.raw("\n");
        }
    }

    private static String printable(String text) {
        return Stream.of(text.split("\n", -1)).map(TerminalText::escape).collect(Collectors.joining("\n"));
    }
}
