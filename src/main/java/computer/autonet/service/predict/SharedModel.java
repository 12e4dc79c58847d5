package computer.autonet.service.predict;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.folder.EarlierRefit;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.inference.ModelFailover;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.prediction.DetailRequest;
import computer.autonet.ml.prediction.ModelStatistics;
import computer.autonet.ml.prediction.PredictionAnnotator;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingColumns;
import computer.autonet.support.Cores;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;

/** A saved model that threads can share. It is opened on first use, once for each engine and quantization. */
public final class SharedModel implements AutoCloseable {
    private static final int THREADS = Cores.DEFAULT_THREADS;

    private record Arithmetic(EngineChoice engine, Quantization quantization) {}

    private final SavedModel saved;
    private final PredictionAnnotator annotator;
    private final TrainingColumns training;
    private final boolean narrowIntervals;

    /** Guards the fields below, and each batch, because a {@link TrainableModel} serves one thread at a time. */
    private final Lock lock = new ReentrantLock(true);

    private final Map<Arithmetic, Predictor> predictors = new HashMap<>();
    private final Map<Arithmetic, TextGenerator> generators = new HashMap<>();
    private int generations;
    private boolean closed;

    /** A device outlives the call that opened it, so its notices go to the latest caller. */
    private volatile Consumer<String> notices = line -> {};

    /** @param folder empty for a language model that was loaded by name */
    public SharedModel(SavedModel saved, Optional<Path> folder) {
        Optional<ModelStatistics> statistics = folder.flatMap(source -> ModelStatistics.read(source, saved));
        this.saved = saved;
        annotator = new PredictionAnnotator(saved, statistics, THREADS);
        training = statistics.map(ModelStatistics::columns).orElse(TrainingColumns.UNKNOWN);
        narrowIntervals = saved.manifest().schema().target() instanceof ExampleSchema.Regression
                && statistics.isPresent()
                && folder.filter(EarlierRefit::isRecordedIn).isPresent();
    }

    /** Reads the folder that a training wrote, or a zip archive of it. */
    public static SharedModel read(Path folder) {
        return new SharedModel(ModelFolder.read(folder), Optional.of(folder));
    }

    /** The same for a command that predicts at once, while the folder is still there. */
    public static SharedModel readForInference(Path folder) {
        return new SharedModel(ModelFolder.readForInference(folder), Optional.of(folder));
    }

    public TrainingColumns training() {
        return training;
    }

    /** Streams the predictions with the requested details. Each call has its own readers and tokenizer. */
    public void predict(
            EngineChoice engine,
            Quantization quantization,
            ModelFiles.InputFile input,
            DetailRequest request,
            Consumer<String> progress,
            Consumer<Predictor.Result> results) {
        Predictor.requireKeepable(input.keep(), saved.manifest().schema().input() instanceof ExampleSchema.Pixels);
        var unused = loader(engine, progress);
        Predictor predictor = predictor(engine, quantization);
        details(request).predict(predictor, input, progress, results);
    }

    /** Throws if the model cannot answer the request. */
    public RowDetails details(DetailRequest request) {
        return request.isEmpty()
                ? RowDetails.NONE
                : new RowDetails(
                        Optional.of(annotator.start(request)),
                        narrowIntervals && request.interval().isPresent());
    }

    /** Opens and checks the engine's device on first use. */
    public ModelLoader loader(EngineChoice engine, Consumer<String> progress) {
        notices = progress;
        return loader(engine);
    }

    private ModelLoader loader(EngineChoice engine) {
        ModelLoader.requireSupport(engine, saved.manifest());
        return ModelLoader.on(engine, THREADS, line -> notices.accept(line));
    }

    public Predictor predictor(EngineChoice engine, Quantization quantization) {
        // A language model is refused for its input, not for its quantization.
        boolean generates = LanguageModels.generatesText(saved.manifest());
        var arithmetic = new Arithmetic(engine, generates ? Quantization.NONE : quantization);
        return Cancellation.locked(lock, () -> {
            requireOpen();
            return predictors.computeIfAbsent(arithmetic, this::open);
        });
    }

    private Predictor open(Arithmetic arithmetic) {
        ModelFailover<TrainableModel> models =
                loader(arithmetic.engine).failover(loader -> loader.predictor(arithmetic.quantization.apply(saved)));
        float[] parameters = saved.parameters().toArray();
        return new Predictor(
                saved.manifest(),
                saved.preprocessing(),
                training,
                inputs -> Cancellation.locked(lock, () -> models.apply(model -> model.predict(parameters, inputs))));
    }

    /** Keeps the generator open while {@code work} runs. Concurrent generations are computed as one batch. */
    public <T> T withGenerator(EngineChoice engine, Quantization quantization, Function<TextGenerator, T> work) {
        TextGenerator generator = Cancellation.locked(lock, () -> {
            requireOpen();
            TextGenerator opened = generators.computeIfAbsent(
                    new Arithmetic(engine, quantization), key -> loader(engine).generator(quantization.apply(saved)));
            generations++;
            return opened;
        });
        try {
            return work.apply(generator);
        } finally {
            releaseAfter(() -> generations--);
        }
    }

    /** The model as it was read; throws once this is closed. */
    public SavedModel saved() {
        return Cancellation.locked(lock, () -> {
            requireOpen();
            return saved;
        });
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the model is closed");
        }
    }

    /** Running calls finish first: freeing a tokenizer that is in use would crash the JVM. */
    @Override
    public void close() {
        releaseAfter(() -> closed = true);
    }

    private void releaseAfter(Runnable change) {
        lock.lock();
        try {
            change.run();
            if (closed && generations == 0) {
                generators.values().forEach(TextGenerator::close);
                generators.clear();
                predictors.clear();
            }
        } finally {
            lock.unlock();
        }
    }
}
