package computer.autonet.api;

import com.fasterxml.jackson.core.type.TypeReference;
import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.service.batch.CacheSettings;
import computer.autonet.service.batch.FileRequest;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.predict.MemoryFiles;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.service.values.SharedBase;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A Hugging Face model that stays loaded in this JVM, and does the job that its files declare. Threads can share it. Calls
 * block and fail as those of {@link Model} do.
 */
public final class HubModel implements AutoCloseable {
    private static final String TEXT = "text";

    private final SharedBase base;
    private final PredictOptions options;

    private HubModel(SharedBase base, PredictOptions options) {
        this.base = base;
        this.options = options;
    }

    /**
     * Opens a model by its folder, or by OWNER/NAME, which downloads it.
     *
     * @param options its quantization, and a language model's settings. It runs on the CPU
     */
    public static HubModel load(String nameOrFolder, PredictOptions options, Consumer<Progress> progress) {
        var call = new TrainingCall(progress);
        return call.run(() -> {
            Path source = Path.of(nameOrFolder);
            InferOptions.require(
                    options.computeEngine().equals(EngineChoice.CPU),
                    "a loaded Hugging Face model runs on the CPU",
                    "leave out engine and device, or call Autonet.predict");
            if (!JobModel.namesBase(source)) {
                throw new UserError(
                        "MODEL_NOT_FOUND",
                        nameOrFolder + " is no Hugging Face name or folder",
                        "check it, or open a trained model with Model.load");
            }
            var choice = new SharedBase.Choice(source, options.quantization(), EncoderUse.OWN_JOB);
            return new HubModel(new SharedBase(choice, line -> InferCall.report(call, line)), options);
        });
    }

    /**
     * Each text's row as {@code predict --out FILE.jsonl} writes it, in order. Its answer is under a key such as {@code embedding},
     * {@code class} or {@code score}, and {@code warning} says if the model did not read all of the text.
     */
    public List<Map<String, Object>> predict(List<String> texts) {
        if (texts.isEmpty()) {
            return List.of();
        }
        return AutonetException.guard(() -> {
            Path out = new MemoryFiles().path("result.jsonl");
            Path input = MemoryFiles.table(
                    texts.stream().map(text -> Map.of(TEXT, text)).toList());
            var request = new FileRequest(
                    options.text(TEXT).file(input),
                    new PredictionOutput(Optional.of(out), false, true, false),
                    false,
                    options.prompts(Optional.empty(), List.of(), Optional.empty()),
                    Optional.empty());
            var unused = base.run(request, CacheSettings.DEFAULTS.limitedTo(0), line -> {});
            try (var rows = JsonMappers.JSON
                    .readerFor(new TypeReference<Map<String, Object>>() {})
                    .<Map<String, Object>>readValues(Files.newInputStream(out))) {
                return List.copyOf(rows.readAll());
            }
        });
    }

    /**
     * Writes the bytes of {@link Autonet#predict} without loading the model again: for pairs, images, documents, choices, a schema or a
     * file of any size. The options name no model. Their settings for generation apply, and their threads do not.
     */
    public InferResult predict(InferOptions job, Consumer<? super Progress> listener) {
        return new InferCall(job, listener).predict(base);
    }

    /** Frees the model. Running calls finish, and later ones throw {@link IllegalStateException}. */
    @Override
    public void close() {
        base.close();
    }
}
