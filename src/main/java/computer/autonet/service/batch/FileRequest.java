package computer.autonet.service.batch;

import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.dataset.PassageInputs;
import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.service.output.ResultFormat;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.service.predict.Samples;
import computer.autonet.terminal.CliException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What to compute for a file, and where the result goes.
 *
 * @param embed whether to give vectors with a model that would otherwise classify
 * @param builtIn how to read the inputs of a built-in network
 */
public record FileRequest(
        ModelFiles.InputFile input,
        PredictionOutput output,
        boolean embed,
        PromptSettings prompts,
        Optional<BuiltIn> builtIn,
        EncoderSettings encoder) {
    public FileRequest(
            ModelFiles.InputFile input,
            PredictionOutput output,
            boolean embed,
            PromptSettings prompts,
            Optional<BuiltIn> builtIn) {
        this(input, output, embed, prompts, builtIn, EncoderSettings.DEFAULTS);
    }

    /** The inputs of a built-in network may name a data set. */
    public interface BuiltIn {
        Samples read(ModelSpec model);
    }

    public FileRequest withEncoder(EncoderSettings settings) {
        return new FileRequest(input, output, embed, prompts, builtIn, settings);
    }

    FileRequest withPrompts(PromptSettings settings) {
        return new FileRequest(input, output, embed, settings, builtIn, encoder);
    }

    /** What selects the function of a pretrained encoder. */
    public EncoderUse use() {
        return encoder.use(embed, input);
    }

    boolean keepGoing() {
        return output.errors();
    }

    /** Empty unless the opened input has documents, or is to be split. */
    Optional<PassageInputs> passages(DataFile file) {
        Optional<PassageInputs> found =
                PassageInputs.of(file, input, encoder.split().cells(), output.out());
        refuseIf(
                found.filter(passages -> !passages.hasDocuments()).isPresent() && BatchLines.areIn(file),
                "--split does not apply to batch lines",
                "give a table of texts");
        found.flatMap(any -> output.out()).ifPresent(ResultFormat::requirePassages);
        return found;
    }

    FileTask task(JobModel model, Consumer<String> progress) {
        refuseIf(
                !model.generates() && prompts.needsLanguageModel(),
                "the model does not generate text",
                "leave out the flags for language models");
        Optional<PretrainedHead> head = model.head().filter(kind -> kind != PretrainedHead.POOLING);
        boolean embedsTexts = head.isEmpty() && !model.generates() && (embed || model.isBase());
        refuseIf(
                !prompts.choices().isEmpty() && !model.generates() && !embedsTexts,
                "--choices needs a language model or an embedding model",
                "use one such as sentence-transformers/all-MiniLM-L6-v2, or leave out --choices");
        requireEncoderSettings(model, head, embedsTexts);
        refuseIf(
                encoder.split().cells()
                        && !model.generates()
                        && !embedsTexts
                        && head.filter(kind -> kind != PretrainedHead.IMAGE).isEmpty(),
                "--split needs a pretrained text encoder, a language model, or --embed",
                "leave it out");
        if (model.definition() instanceof ModelSpec spec) {
            refuseIf(
                    builtIn.isEmpty() || keepGoing(),
                    "the market sells a built-in network",
                    "use the command infer, without --keep-going");
            return new BuiltInTask(spec, builtIn.orElseThrow().read(spec));
        }
        if (head.map(PretrainedHead.IMAGE::equals).orElse(!model.generates() && !embedsTexts)) {
            return new PredictionTask(model, this, progress);
        }
        refuseIf(
                !model.generates() && !model.takesPieces(),
                "this market's terms are too old for --embed",
                "name the project with --model instead of --market");
        refuseIf(
                output.probabilities() && !head.equals(Optional.of(PretrainedHead.SEQUENCE)),
                "--probabilities needs a model that predicts classes",
                "leave it out");
        refuseIf(
                input.decimalComma().isPresent() || input.dateOrder().isPresent(),
                "--decimal and --date-order do not apply to texts",
                "leave them out");
        if (model.generates()) {
            return new TextTask(model, this, progress);
        }
        return embedsTexts ? new EmbeddingTask(model, this, progress) : new TextHeadTask(model, this, progress);
    }

    /** A market or a published id names one function, which the settings cannot change. */
    private void requireEncoderSettings(JobModel model, Optional<PretrainedHead> head, boolean embedsTexts) {
        ExampleSchema schema = model.definition().schema();
        refuseIf(
                embed && head.isPresent() && !schema.learnsEmbeddings(),
                "this function computes the model's head, and gives no vectors",
                "for --embed, give --model the model's name or folder");
        refuseIf(
                embed && head.isEmpty() && (model.generates() || !(schema.input() instanceof ExampleSchema.Tokens)),
                "--embed needs a text encoder",
                "leave it out");
        refuseIf(
                (encoder.query().isPresent() || encoder.alone()) && !head.equals(Optional.of(PretrainedHead.SEQUENCE)),
                (encoder.alone() ? "--no-query" : "--query") + " needs a pretrained reranker or text classifier",
                "leave it out");
        refuseIf(
                encoder.truncate()
                        && !embedsTexts
                        && head.filter(kind -> kind != PretrainedHead.IMAGE).isEmpty(),
                "--truncate needs a pretrained text encoder, or --embed",
                "leave it out");
        refuseIf(
                encoder.shapesVectors() && !embedsTexts,
                "--prefix, --dimensions and --no-normalize apply only to the vectors of texts",
                model.generates() || !(schema.input() instanceof ExampleSchema.Tokens)
                        ? "leave them out"
                        : "add --embed, or leave them out");
        boolean keepsLengths = model.head().isPresent();
        refuseIf(
                embedsTexts && encoder.normalize().equals(Optional.of(keepsLengths)),
                keepsLengths
                        ? "this function does not normalize its vectors"
                        : "this model or function gives only vectors of length 1",
                keepsLengths
                        ? "leave out --normalize"
                        : "for --no-normalize, give a pretrained encoder's name or folder");
    }

    static void refuseIf(boolean condition, String problem, String remedy) {
        if (condition) {
            throw CliException.users("OPTIONS_INVALID", problem, remedy);
        }
    }
}
