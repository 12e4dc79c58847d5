package computer.autonet.api;

import static computer.autonet.api.AutonetException.guard;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.folder.MergedFolder;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.service.predict.MemoryFiles;
import computer.autonet.service.predict.SharedModel;
import computer.autonet.support.ProgressScope;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A trained model that runs in this JVM. Threads can share it. Calls block, print nothing, and throw {@link AutonetException};
 * interrupting the thread cancels a call with the code {@code INTERRUPTED}. Listeners run on the calling thread.
 */
public final class Model implements AutoCloseable {
    private final SharedModel shared;
    private final ModelManifest manifest;
    private final String hash;
    private final LearningTask task;
    private final List<String> classes;

    private Model(SharedModel shared) {
        this.shared = shared;
        SavedModel saved = shared.saved();
        manifest = saved.manifest();
        hash = saved.id().toString();
        task = Preprocessing.from(saved.preprocessing()).task();
        classes = task == LearningTask.GENERATION
                ? List.of()
                : List.copyOf(ModelFiles.installed().labels(manifest, saved.preprocessing()));
    }

    /**
     * Reads the folder that a training wrote, or a zip archive of it, and checks its hashes. Pretrained weights of more than
     * 128 MiB are read on first use, so their folder must stay.
     */
    public static Model load(Path folder) {
        return guard(() -> new Model(SharedModel.read(folder)));
    }

    /** Like {@link #load}, but also takes a Hugging Face language model: its folder, or OWNER/NAME to download it. */
    public static Model loadLanguageModel(String nameOrFolder, Consumer<Progress> progress) {
        return loadLanguageModel(nameOrFolder, PredictOptions.defaults(), progress);
    }

    /** Also admits a model that fits in memory only with {@link PredictOptions#quantize}. Pass the same options to {@link #generate}. */
    public static Model loadLanguageModel(String nameOrFolder, PredictOptions options, Consumer<Progress> progress) {
        try (var scope = phases(progress)) {
            return guard(() -> {
                var shared = new SharedModel(
                        LanguageModels.load(nameOrFolder, options.quantization(), lines(progress)), Optional.empty());
                var unused = shared.loader(options.computeEngine(), lines(progress));
                return new Model(shared);
            });
        }
    }

    /** The SHA-256 of the parameters, in hex. */
    public String hash() {
        return hash;
    }

    /** {@code classification}, {@code regression}, {@code tags}, {@code embedding} or {@code generation}. */
    public String task() {
        return task.toString();
    }

    /** The labels in the order of {@link Prediction#probabilities}; empty unless the task is classification or tags. */
    public List<String> classes() {
        return classes;
    }

    /** Whether the inputs are images, rather than rows or prompts. */
    public boolean readsImages() {
        return manifest.schema().input() instanceof ExampleSchema.Pixels;
    }

    /** Predicts each row of a table, an image, or each image of a folder, in order. Blank rows are skipped. */
    public List<Prediction> predict(Path input) {
        List<Prediction> results = new ArrayList<>();
        predict(input, PredictOptions.defaults(), event -> {}, results::add);
        return Collections.unmodifiableList(results);
    }

    /**
     * Predicts each row, without writing it to disk. A row maps column names to numbers, booleans, lists, maps, or other values,
     * which are read as their text. Null and NaN are missing values.
     */
    public List<Prediction> predict(List<? extends Map<String, ?>> rows) {
        List<Prediction> results = new ArrayList<>();
        predict(rows, PredictOptions.defaults(), event -> {}, results::add);
        return Collections.unmodifiableList(results);
    }

    /** Streams the results of {@link #predict(List)}. */
    public void predict(
            List<? extends Map<String, ?>> rows,
            PredictOptions options,
            Consumer<Progress> progress,
            Consumer<Prediction> results) {
        if (!rows.isEmpty()) {
            predict(guard(() -> MemoryFiles.table(rows)), options, progress, results);
        }
    }

    /**
     * Streams the results of {@link #predict(Path)}, for an input of any size.
     *
     * @param progress gets notes and warnings about the input, such as unknown categories, and the status of a long call
     */
    public void predict(Path input, PredictOptions options, Consumer<Progress> progress, Consumer<Prediction> results) {
        guard(Executors.callable(() -> {
            try (var scope = phases(progress)) {
                shared.predict(
                        options.computeEngine(),
                        options.quantization(),
                        options.file(input),
                        options.details(),
                        lines(progress),
                        result -> results.accept(new Prediction(result, task, classes)));
            }
        }));
    }

    /** A chat model's answer to the prompt, or another model's continuation of it; see {@link PredictOptions#chat}. */
    public Generation generate(String prompt, PredictOptions options) {
        return generate(prompt, options, piece -> true);
    }

    /** Also passes each piece of the text to {@code pieces}, which returns false to end the generation early. */
    public Generation generate(String prompt, PredictOptions options, Predicate<String> pieces) {
        return guard(() -> shared.withGenerator(options.computeEngine(), options.quantization(), generator -> {
            int[] ids = options.encode(manifest, generator, prompt);
            var ended = new AtomicBoolean();
            GeneratedText text = generator.generate(
                    ids,
                    options.generation(),
                    () -> ended.get() || Thread.currentThread().isInterrupted(),
                    token -> ended.set(!pieces.test(token.text())));
            Cancellation.check();
            return new Generation(text, ids.length);
        }));
    }

    /** Writes a language model into a new or empty folder in Hugging Face's format, with the adapter merged into its weights. */
    public void exportMerged(Path folder, Consumer<Progress> progress) {
        export(folder, Optional.empty(), progress);
    }

    /** Also keeps the whole context length and the tokenizer.model of {@code base}, the name or folder of the base model. */
    public void exportMerged(Path folder, String base, Consumer<Progress> progress) {
        export(folder, Optional.of(base), progress);
    }

    private void export(Path folder, Optional<String> base, Consumer<Progress> progress) {
        try (var scope = phases(progress)) {
            guard(Executors.callable(() -> MergedFolder.write(shared.saved(), folder, base, lines(progress))));
        }
    }

    private static ProgressScope phases(Consumer<Progress> progress) {
        return ProgressScope.open(activity -> progress.accept(ProgressEvents.of(activity)));
    }

    private static Consumer<String> lines(Consumer<Progress> progress) {
        return line -> progress.accept(ProgressEvents.of(line));
    }

    /**
     * Frees a language model's native memory; other models need not be closed. Running calls finish, and later ones throw
     * {@link IllegalStateException}.
     */
    @Override
    public void close() {
        shared.close();
    }

    /** The family and the shape, for people. */
    @Override
    public String toString() {
        return manifest.toString();
    }
}
