package computer.autonet.service.predict;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.prediction.DetailRequest;
import computer.autonet.ml.prediction.ModelStatistics;
import computer.autonet.ml.prediction.PredictionAnnotator;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingColumns;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;

/** A saved model that threads can share. It is opened on first use, once for each engine and quantization. */
public final class SharedModel implements AutoCloseable {
    /** A batch is too small to keep more threads busy. */
    private static final int THREADS = Math.min(8, Runtime.getRuntime().availableProcessors());

    private record Arithmetic(ComputeEngine engine, Quantization quantization) {
        ModelLoader loader() {
            return new ModelLoader(engine.backend(THREADS), THREADS);
        }
    }

    private final SavedModel saved;
    private final PredictionAnnotator annotator;
    private final TrainingColumns training;

    /** Guards the fields below, and each batch, because a {@link TrainableModel} serves one thread at a time. */
    private final Lock lock = new ReentrantLock(true);

    private final Map<Arithmetic, Predictor> predictors = new HashMap<>();
    private final Map<Arithmetic, TextGenerator> generators = new HashMap<>();
    private int generations;
    private boolean closed;

    public SharedModel(SavedModel saved, Optional<ModelStatistics> statistics) {
        this.saved = saved;
        annotator = new PredictionAnnotator(saved, statistics, THREADS);
        training = statistics.map(ModelStatistics::columns).orElse(TrainingColumns.UNKNOWN);
    }

    /** Streams the predictions with the requested details. Each call has its own readers and tokenizer. */
    public void predict(
            ComputeEngine engine,
            Quantization quantization,
            ModelFiles.InputFile input,
            DetailRequest request,
            Consumer<String> progress,
            Consumer<Predictor.Result> results) {
        // A language model is refused for its input, not for its quantization.
        boolean generates = LanguageModels.generatesText(saved.manifest());
        Predictor predictor = predictor(new Arithmetic(engine, generates ? Quantization.NONE : quantization));
        PredictionAnnotator.Pass pass = annotator.start(request);
        Function<Float, Number> values = predictor.values();
        predictor.read(input, progress, batch -> {
            float[][] outputs = predictor.outputs().apply(batch.inputs());
            pass.add(
                    batch,
                    outputs,
                    (details, row) -> results.accept(Predictor.Result.of(batch, row, outputs[row], values)
                            .with(details)));
        });
    }

    private Predictor predictor(Arithmetic arithmetic) {
        return Cancellation.locked(lock, () -> {
            requireOpen();
            return predictors.computeIfAbsent(arithmetic, this::open);
        });
    }

    private Predictor open(Arithmetic arithmetic) {
        TrainableModel model = arithmetic.loader().predictor(arithmetic.quantization.apply(saved));
        float[] parameters = saved.parameters().toArray();
        return new Predictor(
                saved.manifest(),
                saved.preprocessing(),
                training,
                inputs -> Cancellation.locked(lock, () -> model.predict(parameters, inputs)));
    }

    /** Keeps the generator open while {@code work} runs. Concurrent generations are computed as one batch. */
    public <T> T withGenerator(ComputeEngine engine, Quantization quantization, Function<TextGenerator, T> work) {
        TextGenerator generator = Cancellation.locked(lock, () -> {
            requireOpen();
            TextGenerator opened = generators.computeIfAbsent(
                    new Arithmetic(engine, quantization), key -> key.loader().generator(quantization.apply(saved)));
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
