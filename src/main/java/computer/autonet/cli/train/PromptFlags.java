package computer.autonet.cli.train;

import computer.autonet.api.Generation;
import computer.autonet.api.Model;
import computer.autonet.api.PredictOptions;
import computer.autonet.base.Hash;
import computer.autonet.base.TerminalText;
import computer.autonet.cli.infer.TextFlags;
import computer.autonet.support.ProgressMeter;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Topic;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The flags and the output of {@code predict} for a language model. */
@Topic("Language models")
final class PromptFlags {
    @Option(
            names = "--prompt",
            paramLabel = "TEXT",
            description = "Have a language model answer or continue this text.")
    @Nullable
    String prompt;

    @Mixin
    TextFlags settings = new TextFlags();

    @Option(
            names = "--keep-going",
            description = "For any model: give a bad row an error in its own output line, instead of failing.")
    boolean keepGoing;

    /** Requires either a prompt or an input file, each with its own flags only. */
    void check(CommandSpec command, boolean hasInput) {
        var given = new GivenFlags(command);
        if (!hasInput) {
            given.onlyWith(
                    "INPUT",
                    "--embed",
                    "--keep-going",
                    "--template",
                    "--template-file",
                    "--choices",
                    "--describe",
                    "--schema");
        }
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
        return settings.options();
    }

    /** Whether a flag is given that only a batch job has. */
    boolean hasJobFlags() {
        return keepGoing || settings.embeds() || settings.fillsColumns();
    }

    /** For a model that does not generate. */
    void refuseSampling(CommandSpec command) {
        new GivenFlags(command)
                .onlyWith(
                        "--prompt",
                        "--chat",
                        "--no-chat",
                        "--system",
                        "--max-tokens",
                        "--temperature",
                        "--top-p",
                        "--seed",
                        "--stop");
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
