package computer.autonet.cli.train;

import computer.autonet.cli.project.PredictionOptions;
import computer.autonet.ml.data.folder.ModelFolder;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.service.serve.Predictor;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet predict}: runs a saved model on this machine. */
@Command(
        name = "predict",
        mixinStandardHelpOptions = true,
        description = "Run a trained model on new data, without a node.",
        footer = {
            "Example: autonet predict model new.csv",
            "         autonet predict model new.csv --keep id --probabilities --out predictions.csv",
            "         autonet predict tuned --prompt ROMEO:",
            "         autonet predict photos-model photos/ --out predictions.csv"
        })
public final class PredictCommand implements Callable<Integer> {
    /** A batch is too small to keep more threads busy. */
    private static final int MAX_THREADS = 8;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    PredictionOptions prediction = new PredictionOptions();

    @Mixin
    PromptFlags prompting = new PromptFlags();

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description =
                    "cpu, which gives the same bits on every machine, or djl for PyTorch (default: ${DEFAULT-VALUE}).")
    ComputeEngine engine = ComputeEngine.CPU;

    @Parameters(
            index = "0",
            paramLabel = "MODEL",
            description = "The folder that train wrote, or the console's zip; with --prompt also a Hugging Face model.")
    Path folder = Path.of("");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "INPUT",
            description = "A table with the model's columns, an image, a folder of images, or - for standard input.")
    @Nullable
    Path input;

    @Override
    public Integer call() {
        prompting.check(output.command, input != null);
        int threads = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
        if (input == null) {
            prompting.generate(folder.toString(), engine, threads, output);
            return 0;
        }
        SavedModel saved = ModelFolder.read(folder);
        TrainableModel model = engine.apply(saved.open(threads), threads);
        float[] parameters = saved.parameters().toArray();
        prediction.run(
                new Predictor(saved.manifest(), saved.preprocessing(), inputs -> model.predict(parameters, inputs)),
                input,
                new Report().with("model", saved.id()).with("shape", saved.manifest()),
                output);
        return 0;
    }
}
