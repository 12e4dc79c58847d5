package computer.autonet.cli.train;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.Autonet;
import computer.autonet.api.Progress;
import computer.autonet.api.VerifyOptions;
import computer.autonet.api.VerifyResult;
import computer.autonet.base.TerminalText;
import computer.autonet.cli.audit.VerifyCommand;
import computer.autonet.cli.progress.ProgressTicker;
import computer.autonet.cli.progress.Screen;
import computer.autonet.ml.folder.RecordedFolder;
import computer.autonet.service.receipt.ReceiptCheck;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.output.OutputOptions;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The part of {@code autonet verify} that checks a model folder, a receipt or a bought file. */
public final class ModelVerifyFlags implements VerifyCommand.ModelCheck {
    @Option(
            names = "--data",
            paramLabel = "DATA",
            description =
                    "The training data, the environment of a model that learned from one, or the input of a bought file.")
    @Nullable
    Path data;

    @Option(
            names = "--validation",
            paramLabel = "DATA",
            description = "The validation data, if the training had its own.")
    @Nullable
    Path validation;

    @Option(
            names = "--test",
            paramLabel = "DATA",
            description = "The test data, to recompute the metrics that were measured on it.")
    @Nullable
    Path test;

    @Option(
            names = "--probe",
            paramLabel = "DATA",
            description = "The labelled images of an encoder's probe, to recompute its figures.")
    @Nullable
    Path probe;

    @Option(names = "--reward", paramLabel = "FILE", description = "The reward program, if it was a file.")
    @Nullable
    Path reward;

    @Option(names = "--from", paramLabel = "MODEL", description = "The earlier model that the training continued.")
    @Nullable
    Path from;

    @Option(
            names = "--base",
            paramLabel = "PATH",
            description =
                    "The base model, if it was a local folder or an ONNX file. Default: the copy in the model folder. With --recompute, the model, if it is not on the Hub.")
    @Nullable
    Path base;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The encoding of the data, such as windows-1252. Default: the record's, or else UTF-8.")
    @Nullable
    String encoding;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Threads for training again or recomputing. Default: one per core, at most 8.")
    @Nullable
    Integer threads;

    @Option(
            names = "--recompute",
            description =
                    "For a receipt or a bought file: also run the model on this machine, and download it if necessary.")
    boolean recompute;

    @Override
    public boolean appliesTo(Path folder) {
        return Stream.of(data, validation, test, probe, reward, from, base, encoding, threads)
                        .anyMatch(Objects::nonNull)
                || recompute
                || RecordedFolder.isModel(folder)
                || ReceiptCheck.appliesTo(folder);
    }

    /** Runs the check without printing. An interrupt cancels it. */
    public VerifyResult run(Path folder, Consumer<Progress> listener) {
        VerifyOptions options = VerifyOptions.defaults().recompute(recompute);
        options = data == null ? options : options.data(data);
        options = validation == null ? options : options.validation(validation);
        options = test == null ? options : options.test(test);
        options = probe == null ? options : options.probe(probe);
        options = reward == null ? options : options.reward(reward);
        options = from == null ? options : options.from(from);
        options = base == null ? options : options.base(base);
        options = encoding == null ? options : options.encoding(encoding);
        options = threads == null ? options : options.threads(threads);

        return Autonet.verify(folder, options, listener);
    }

    @Override
    public int check(Path folder, OutputOptions output) {
        VerifyResult result;
        Screen screen = Screen.forCommand(output.json() ? System.err : System.out);
        PrintStream errors = System.err;
        try (var ticker = new ProgressTicker(screen, errors)) {
            result = run(folder, screen::show);
        } finally {
            screen.close();
        }
        output.raw(output.json() ? result.json() + System.lineSeparator() : text(result));
        result.problem()
                .ifPresent(problem -> output.progress("DOES_NOT_HOLD: " + problem
                        + "; check that you have the original files, and otherwise do not rely on "
                        + (ReceiptCheck.appliesTo(folder) ? "them" : "this model")));
        return result.holds() ? 0 : CliException.OURS;
    }

    /** Names of files share a line. */
    private static Stream<String> lines(String key, JsonNode values) {
        Stream<String> texts = (values.isArray() ? values.valueStream() : Stream.of(values)).map(JsonNode::asText);
        return key.equals("notRecomputed") ? texts.reduce((left, right) -> left + ", " + right).stream() : texts;
    }

    /** A line for each value of the JSON result. "reproduced false" is left out, because it reads as a failure. */
    private static String text(VerifyResult result) {
        var text = new StringBuilder();
        try {
            JsonMappers.JSON.readTree(result.json()).forEachEntry((key, values) -> {
                String name = key.replaceAll("(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
                if (result.reproduced() || !key.equals("reproduced")) {
                    lines(key, values)
                            .forEach(line -> text.append(
                                    String.format(Locale.ROOT, "%-10s %s%n", name, TerminalText.escape(line))));
                }
            });
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
