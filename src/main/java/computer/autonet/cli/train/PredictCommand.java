package computer.autonet.cli.train;

import computer.autonet.api.Model;
import computer.autonet.api.PredictOptions;
import computer.autonet.api.Progress;
import computer.autonet.api.report.JobReports;
import computer.autonet.api.report.PredictionReports;
import computer.autonet.cli.device.EngineOption;
import computer.autonet.cli.infer.EncoderFlags;
import computer.autonet.cli.infer.PredictionOptions;
import computer.autonet.cli.market.CacheFlags;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.prediction.DetailRequest;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.batch.FileInference;
import computer.autonet.service.batch.FileRequest;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.batch.JobOutput;
import computer.autonet.service.batch.JobResult;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.service.predict.PredictionTable;
import computer.autonet.service.predict.Predictor;
import computer.autonet.service.predict.SharedModel;
import computer.autonet.service.values.SharedBase;
import computer.autonet.support.Activity;
import computer.autonet.support.Cores;
import computer.autonet.support.ProgressScope;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

    @Mixin
    EngineOption compute = new EngineOption();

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
                    "A table with the model's columns, OpenAI batch lines, an image, a Markdown file, a folder of images or documents, or - for standard input.")
    @Nullable
    Path input;

    @Override
    public Integer call() {
        PredictOptions options = options();
        if (input == null) {
            try (Model model = Model.loadLanguageModel(folder.toString(), options, shown(output::progress))) {
                generate(model, options);
            }
        } else if (JobModel.namesBase(folder)) {
            predictWithBase();
        } else {
            try (SharedModel model = SharedModel.readForInference(folder)) {
                predict(model);
            }
        }
        return 0;
    }

    /** Checks the flags, and returns those for a prompt. */
    public PredictOptions options() {
        prompting.check(output.command, input != null);
        PredictOptions options =
                prompting.options().engine(compute.choice().engine().name());
        options = compute.choice().device().map(options::device).orElse(options);
        boolean plain = details.request().isEmpty();
        if (input == null) {
            new GivenFlags(output.command).onlyWith("INPUT", EncoderFlags.NAMES.toArray(String[]::new));
            if (!plain) {
                throw new UserError(
                        "OPTIONS_INVALID",
                        "--explain, --interval and --threshold do not apply to a prompt",
                        "leave them out");
            }
        }
        return options;
    }

    /** The parameter MODEL. */
    public Path folder() {
        return folder;
    }

    /** Whether there is an INPUT, instead of a prompt. */
    public boolean hasInput() {
        return input != null;
    }

    /** Whether INPUT runs as a batch job that needs more than a loaded model's plain predictions. */
    public boolean needsJob() {
        return prompting.hasJobFlags() || encoder.anyGiven() || JobModel.namesBase(folder);
    }

    /** Prints a loaded model's answer to the prompt. */
    public void generate(Model model, PredictOptions options) {
        prompting.generate(model, options, output);
    }

    /** Runs a loaded model over INPUT, and prints the result. */
    public void predict(SharedModel trained) {
        FileRequest request = request();
        EngineChoice engine = compute.choice();
        ModelLoader loader = trained.loader(engine, output::progress);
        JobModel model = JobModel.of(trained, prompting.settings.quantization(), loader);
        boolean plain = !model.generates() && !needsJob();
        if (plain) {
            prompting.refuseSampling(output.command);
        }
        JobResult result = new FileInference(model, request, output::progress)
                .runHere(trained, engine, details.request(), cache.settings());
        Report report = plain
                ? new Report()
                        .with("model", model.id())
                        .with("shape", model.definition().toString())
                : JobReports.of(model);
        if (result.output() instanceof JobOutput.Predictions predictions) {
            details.addTo(report, predictions.delivered().model());
        }
        output.print(JobReports.add(report, result), request.output().out());
    }

    /** The pretrained model that runs over INPUT, if it runs on the CPU and so can stay loaded. */
    public Optional<SharedBase.Choice> sharedBase() {
        if (input == null || !JobModel.namesBase(folder) || !compute.choice().equals(EngineChoice.CPU)) {
            return Optional.empty();
        }
        FileInference.requirePlain(compute.choice(), details.request());
        return Optional.of(new SharedBase.Choice(
                folder, prompting.settings.quantization(), request().use()));
    }

    /** Runs the model of {@link #sharedBase} over INPUT, and prints the result. */
    public void predict(SharedBase base) {
        FileRequest request = request();
        output.print(
                JobReports.of(base.run(request, cache.settings(), output::progress)),
                request.output().out());
    }

    private void predictWithBase() {
        FileInference.requirePlain(compute.choice(), details.request());
        FileRequest request = request();
        JobModel model = JobModel.local(
                folder,
                prompting.settings.quantization(),
                request.use(),
                compute.exactChoice(),
                Cores.DEFAULT_THREADS,
                output::progress);
        JobResult result = new FileInference(model, request, output::progress).runHere(cache.settings());
        output.print(JobReports.of(result), request.output().out());
    }

    private FileRequest request() {
        return prompting
                .settings
                .request(
                        prediction, Objects.requireNonNull(input), output.json(), prompting.keepGoing, Optional.empty())
                .withEncoder(encoder.settings());
    }

    /** Refuses the flags that {@link #streamOutputs} would ignore. */
    public void requirePlainOutputs() {
        if (encoder.anyGiven() || prompting.settings.fillsColumns()) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "a prefix, dimensions, a query, a template, choices and a schema need a batch job",
                    "call autonet.predict(data, model=...)");
        }
    }

    /** Passes on each result for INPUT with its JSON: the model's output, or the row of {@code --json} if that says more. */
    public void streamOutputs(
            SharedModel trained, Consumer<String> progress, BiConsumer<Predictor.Result, String> results) {
        Quantization quantization = prompting.settings.quantization();
        DetailRequest wanted = details.request();
        EngineChoice engine = compute.choice();
        var shape = PredictionOutput.Shape.of(trained.predictor(engine, quantization));
        var table = new PredictionTable(shape, false, false, note -> {});
        Function<Predictor.Result, String> json = wanted.isEmpty() && !shape.tags()
                ? PredictCommand::vector
                : result -> PredictionReports.row(shape, table.addJson(result)).json();
        trained.predict(
                engine,
                quantization,
                prediction.file(Objects.requireNonNull(input)).withKeepGoing(prompting.keepGoing),
                wanted,
                progress,
                result -> results.accept(result, json.apply(result)));
    }

    private static String vector(Predictor.Result result) {
        return result.value()
                .map(value -> "[" + value.predicted() + "]")
                .orElseGet(() -> Arrays.toString(result.output()));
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
}
