package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.CpuModel;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Computes the sentence embeddings of a text encoder. Thread-safe. */
public final class SentenceEncoder {
    /** Scalar operations for each character. */
    private static final long TOKENIZING_COST = 500;

    private final PooledEncoder encoder;
    private final Function<String, FloatMatrix> adapters;
    private final Backend backend;
    private final int threads;

    private SentenceEncoder(
            PooledEncoder encoder, Function<String, FloatMatrix> adapters, Backend backend, int threads) {
        this.backend = backend;
        this.encoder = encoder;
        this.adapters = adapters;
        this.threads = threads;
    }

    /**
     * Reads a Hugging Face folder, with the pooling that it declares. Throws OPTIONS_INVALID if the encoder does not have the quantization.
     *
     * @param threads for tokenizing
     */
    public static SentenceEncoder pretrained(Path folder, Quantization quantization, Backend backend, int threads) {
        Pooling pooling = declaredPooling(folder);
        TextBackbone.Checkpoint source = Backbones.openForInference(folder);
        TextBackbone backbone = source.backbone();
        backbone.requireRoomToRun(Math.min(BertNetwork.MICRO_BATCH_TOKENS, backbone.positions()));
        var frozen = new FrozenWeights(source.weights().get());
        var encoder = new PooledEncoder(backbone, frozen, 0, pooling);
        EncoderCache.ofUser(BlobOrigin.LOCAL).load(encoder.layers(), frozen, quantization, threads);
        return of(encoder, backend, threads);
    }

    static SentenceEncoder of(PooledEncoder frozen, Backend backend, int threads) {
        return new SentenceEncoder(frozen, noAdapters(), backend, threads);
    }

    static <T> Function<String, T> noAdapters() {
        return name -> {
            throw new IllegalStateException("a frozen encoder has no adapter " + name);
        };
    }

    /** Refuses a folder whose embeddings need further layers. */
    static Pooling declaredPooling(Path folder) {
        SentenceModules modules = SentenceModules.ofEmbeddings(folder);
        if (modules.unsupported().isPresent()) {
            throw new TrainingException(
                    TrainingException.Reason.RECIPE_INVALID,
                    "the model's embeddings need " + modules.unsupported().get() + ", which is not supported",
                    "use a model with mean or CLS pooling and no further layers, such as sentence-transformers/all-MiniLM-L6-v2");
        }
        return modules.pooling();
    }

    /** The encoder of a trained text model, including its LoRA adapter; empty for other models. The two share their weights and back end. */
    public static Optional<SentenceEncoder> of(TrainableModel model, float[] parameters, int threads) {
        return model instanceof CpuModel cpu && cpu.network() instanceof BertNetwork bert
                ? Optional.of(new SentenceEncoder(
                        bert.encoder(), bert.layout().bind(slot -> slot.read(parameters)), cpu.backend(), threads))
                : Optional.empty();
    }

    public int width() {
        return encoder.backbone().width();
    }

    /** The longest sequence that it embeds. */
    public int maxTokens() {
        return Backbones.maxTokens(encoder.backbone());
    }

    /** The token ids of each text. Several threads call {@code tokenizer} at once. */
    public int[][] tokenize(List<String> texts, Function<String, int[]> tokenizer) {
        int[][] ids = new int[texts.size()][];
        long cost = TOKENIZING_COST * texts.stream().mapToLong(String::length).sum();
        new ParallelLoop(threads).runEach(ids.length, cost, i -> ids[i] = tokenizer.apply(texts.get(i)));
        return ids;
    }

    /** Whether the sequence has a token, and none that the model's tokenizer has added beyond its vocabulary. */
    public boolean reads(int[] ids) {
        return ids.length > 0
                && Arrays.stream(ids).allMatch(id -> id < encoder.backbone().vocabulary());
    }

    /** One unit-length embedding per sequence of token ids. {@code beforeBatch} may throw to cancel the rest, and is called on any thread. */
    public List<float[]> embed(List<int[]> sequences, Runnable beforeBatch) {
        return embed(sequences, true, beforeBatch);
    }

    /** Unless {@code normalized}, the vectors keep the lengths that the pooling gives. */
    public List<float[]> embed(List<int[]> sequences, boolean normalized, Runnable beforeBatch) {
        return encoder.embed(
                backend,
                adapters,
                sequences,
                normalized,
                beforeBatch,
                vector -> normalized ? normalize(vector) : vector);
    }

    /** Scales a vector to length 1, in place. */
    public static float[] normalize(float[] vector) {
        double squares = 0;
        for (float value : vector) {
            squares += (double) value * value;
        }
        double length = Math.max(Math.sqrt(squares), Double.MIN_NORMAL);
        for (int i = 0; i < vector.length; i++) {
            vector[i] = (float) (vector[i] / length);
        }
        return vector;
    }
}
