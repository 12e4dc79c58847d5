package computer.autonet.service.batch;

import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.service.serve.PredictionOutput;
import computer.autonet.service.serve.Samples;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Report;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What to compute for a file, and where the result goes.
 *
 * @param embed whether to embed texts with a model that would otherwise classify them
 * @param builtIn how to read and show the inputs of a built-in network
 */
public record FileRequest(
        ModelFiles.InputFile input,
        PredictionOutput output,
        boolean embed,
        PromptSettings prompts,
        Optional<BuiltIn> builtIn) {
    /** The inputs of a built-in network may name a data set, and its results are only printed. */
    public interface BuiltIn {
        Samples read(ModelSpec model);

        void show(Samples samples, List<float[]> probabilities, Report report);
    }

    boolean keepGoing() {
        return output.errors();
    }

    FileTask task(JobModel model, Consumer<String> progress) {
        refuseIf(
                !model.generates() && !prompts.equals(PromptSettings.DEFAULTS),
                "the model does not generate text",
                "leave out the flags for language models");
        refuseIf(
                embed && (model.generates() || !(model.definition().schema().input() instanceof ExampleSchema.Tokens)),
                "--embed needs a text encoder",
                "leave it out");
        if (model.definition() instanceof ModelSpec spec) {
            refuseIf(
                    builtIn.isEmpty() || keepGoing(),
                    "the market sells a built-in network",
                    "use the command infer, without --keep-going");
            return new BuiltInTask(spec, builtIn.orElseThrow());
        }
        if (!model.generates() && !model.isBase() && !embed) {
            return new PredictionTask(model, this, progress);
        }
        refuseIf(
                !model.generates() && !model.takesPieces(),
                "this market's terms are too old for --embed",
                "name the project with --model instead of --market");
        refuseIf(output.probabilities(), "--probabilities needs a model that predicts classes", "leave it out");
        refuseIf(
                input.decimalComma().isPresent() || input.dateOrder().isPresent(),
                "--decimal and --date-order do not apply to texts",
                "leave them out");
        return new TextTask(model, this, progress);
    }

    static void refuseIf(boolean condition, String problem, String remedy) {
        if (condition) {
            throw CliException.users("OPTIONS_INVALID", problem, remedy);
        }
    }
}
