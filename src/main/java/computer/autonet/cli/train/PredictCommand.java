package computer.autonet.cli.train;

import computer.autonet.api.Model;
import computer.autonet.api.PredictOptions;
import computer.autonet.api.Prediction;
import computer.autonet.api.Progress;
import computer.autonet.api.report.JobReports;
import computer.autonet.api.report.PredictionReports;
import computer.autonet.base.Hash;
import computer.autonet.cli.infer.EncoderFlags;
import computer.autonet.cli.infer.PredictionOptions;
import computer.autonet.cli.market.CacheFlags;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.service.batch.CacheSettings;
import computer.autonet.service.batch.FileInference;
import computer.autonet.service.batch.FileRequest;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.batch.JobResult;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.service.predict.PredictionTable;
import computer.autonet.support.Activity;
import computer.autonet.support.Cores;
import computer.autonet.support.ProgressScope;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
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
            "         autonet predict prices new.csv --interval 90 --explain",
            "         autonet predict tuned --no-chat --prompt ROMEO:",
            "         autonet predict photos-model photos/ --out predictions.csv"
        })
public final class PredictCommand implements Callable<Integer> {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    PredictionOptions prediction = new PredictionOptions();

    @Mixin
    DetailFlags details = new DetailFlags();

    @Mixin
    PromptFlags prompting = new PromptFlags();

    @Mixin
    EncoderFlags encoder = new EncoderFlags();

    @Mixin
    CacheFlags cache = new CacheFlags();

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description =
                    "cpu, which gives the same bits on every machine, or djl for PyTorch (default: ${DEFAULT-VALUE}).")
    ComputeEngine engine = ComputeEngine.CPU;

    @Parameters(
            index = "0",
            paramLabel = "MODEL",
            description = "The folder that train wrote, the console's zip, or a Hugging Face model.")
    Path folder = Path.of("");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "INPUT",
            description =
                    "A table with the model's columns, OpenAI batch lines, an image, a folder of images, or - for standard input.")
    @Nullable
    Path input;

    @Override
    public Integer call() {
        PredictOptions options = options();
        if (input != null && isJob()) {
            boolean trained = !needsJob();
            if (trained) {
                prompting.refuseSampling(output.command);
            }
            runInPieces(input, trained);
            return 0;
        }
        try (Model model = input == null
                ? Model.loadLanguageModel(folder.toString(), options, shown(output::progress))
                : Model.load(folder)) {
            print(model, options);
        }
        return 0;
    }

    /** Whether the input runs as a batch job, which loads the model itself. */
    public boolean isJob() {
        return input != null && (needsJob() || gainsFromJob());
    }

    private boolean needsJob() {
        return prompting.runsInPieces(folder) || encoder.anyGiven();
    }

    /**
     * BATCH-13: whether a trained model is slow enough that a killed run should continue. A job first copies its inputs to the
     * temporary folder, which images may fill, so they need a flag of the cache.
     */
    private boolean gainsFromJob() {
        CacheSettings settings = cache.settings();
        if (prediction.output(false).out().isEmpty()
                || details.anyGiven()
                || engine != ComputeEngine.CPU
                || !settings.isEnabled()
                || !Files.exists(folder)) {
            return false;
        }
        return ModelFolder.manifest(folder)
                .map(ModelManifest::schema)
                .filter(schema -> !(schema.target() instanceof ExampleSchema.NextToken))
                .filter(schema -> schema.input() instanceof ExampleSchema.Tokens
                        || (schema.input() instanceof ExampleSchema.Pixels && !settings.equals(CacheSettings.DEFAULTS)))
                .isPresent();
    }

    /** Refuses the flags that a stream of a loaded model's outputs would ignore. */
    public void requirePlainOutputs() {
        if (encoder.anyGiven() || prompting.settings.fillsColumns()) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "a prefix, dimensions, a query, a template, choices and a schema need a batch job",
                    "call autonet.predict(data, model=...)");
        }
    }

    /** The parameter MODEL. */
    public Path folder() {
        return folder;
    }

    /** The parameter INPUT; empty with a prompt. */
    public Optional<Path> input() {
        return Optional.ofNullable(input);
    }

    /** Checks the flags, and returns those that the library takes. */
    public PredictOptions options() {
        prompting.check(output.command, input != null);
        PredictOptions options = prompting.options().engine(engine.name());
        if (input == null) {
            new GivenFlags(output.command).onlyWith("INPUT", EncoderFlags.NAMES.toArray(String[]::new));
            if (details.anyGiven()) {
                throw new UserError(
                        "OPTIONS_INVALID",
                        "--explain, --interval and --threshold do not apply to a prompt",
                        "leave them out");
            }
            return options;
        }
        ModelFiles.InputFile file = prediction.file(input);
        options = file.text().map(options::text).orElse(options);
        options = file.decimalComma()
                .map(comma -> comma ? "comma" : "point")
                .map(options::decimal)
                .orElse(options);
        options = file.dateOrder().map(options::dateOrder).orElse(options);
        options = file.encoding().map(options::encoding).orElse(options);
        options = file.sheet().map(options::sheet).orElse(options);
        return details.addTo(options)
                .keepGoing(prompting.keepGoing)
                .keep(file.keep().toArray(String[]::new));
    }

    /** Runs a loaded model, and prints the command's result. */
    public void print(Model model, PredictOptions options) {
        Path file = input;
        if (file == null) {
            prompting.generate(model, options, output);
            return;
        }
        if (model.task().equals("generation") || needsJob()) {
            runInPieces(file, false);
            return;
        }
        prompting.refuseSampling(output.command);
        PredictionOutput.Shape shape = shape(model);
        prediction.run(
                shape,
                (progress, results) ->
                        model.predict(file, options, shown(progress), each -> results.accept(details.row(shape, each))),
                file,
                new Report()
                        .with("model", Hash.ofHex(model.hash()))
                        .with("shape", model.toString())
                        .with("interval", Optional.ofNullable(details.interval))
                        .with("threshold", details.describeThreshold(model)),
                output);
    }

    /** Runs a file as {@code infer} does at a market. */
    private void runInPieces(Path file, boolean withShape) {
        if (details.anyGiven() || engine != ComputeEngine.CPU) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "--explain, --interval, --threshold and --engine do not apply to prompts, pretrained encoders, --embed or --keep-going",
                    "leave them out");
        }
        FileRequest request = prompting
                .settings
                .request(prediction, file, output.json(), prompting.keepGoing, Optional.empty())
                .withEncoder(encoder.settings());
        JobModel model = JobModel.local(
                folder, prompting.settings.quantization(), request.use(), Cores.DEFAULT_THREADS, output::progress);
        JobResult result = new FileInference(model, request, output::progress).runHere(cache.settings());
        Report report = withShape
                ? JobReports.add(
                        JobReports.of(model).with("shape", model.definition().toString()), result)
                : JobReports.of(result);
        output.print(report, request.output().out());
    }

    /** A status goes to the command's display of phases, and any other event to {@code lines}. */
    private static Consumer<Progress> shown(Consumer<String> lines) {
        Consumer<Activity> phases = ProgressScope.listener();
        return event -> {
            if (event instanceof Progress.Status) {
                phases.accept(Activity.of(event.text()));
            } else {
                lines.accept(event.text());
            }
        };
    }

    /** Turns predictions into the rows of {@code --json}; empty if those say no more than the model's output. */
    public Optional<Function<Prediction, String>> detailedRows(Model model) {
        PredictionOutput.Shape shape = shape(model);
        if (!details.anyGiven() && !shape.tags()) {
            return Optional.empty();
        }
        var table = new PredictionTable(shape, false, false, note -> {});
        return Optional.of(each -> PredictionReports.row(shape, table.addJson(details.row(shape, each)))
                .json());
    }

    private static PredictionOutput.Shape shape(Model model) {
        return new PredictionOutput.Shape(
                model.classes(),
                model.task().equals("embedding"),
                model.readsImages(),
                model.task().equals("tags"));
    }
}
