package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.PackedForm;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.TrainingException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The heap that a language model needs on the CPU. It refuses one that would not fit, before its weights are fetched, and decides how
 * many layers' activations are recomputed (LLAMA-02).
 */
public final class DecoderMemory {
    /** Parameters, moments, gradients and trace points. */
    private static final int ADAPTER_COPIES = 10;

    /** A blob that is being read, the pieces or shards that it is made of, and the blob before it. */
    private static final int BLOBS_IN_FLIGHT = 3;

    /** A layer's backward pass holds its activations, their gradients, and an operator's operands and result. */
    private static final int WORKING_LAYERS = 3;

    /** Generation is refused unless the KV caches, which get half of the free memory, have room for this many tokens. */
    static final int MIN_CACHED_TOKENS = 512;

    private static final String SMALLER = "a smaller model";

    private final DecoderShape shape;
    private final LoraAdapter lora;
    private final long storedBytes;
    private final long weightBytes;
    private final long adapterBytes;

    /** Takes the size of the frozen weights in their files. */
    DecoderMemory(DecoderShape shape, LoraAdapter lora, long storedBytes) {
        this.shape = shape;
        this.lora = lora;
        this.storedBytes = storedBytes;
        this.weightBytes = storedBytes + Float.BYTES * padding(shape);
        this.adapterBytes = (long) Float.BYTES * ADAPTER_COPIES * lora.layout().size();
    }

    /** Checks the weights, and a pass over a micro-batch. */
    public static void requireRoom(LlamaConfig config) {
        DecoderMemory.of(config, 1, List.of()).requireTraining(1);
    }

    /** Checks generation. */
    public static void requireRoom(LlamaConfig config, Quantization quantization) {
        DecoderMemory.of(config, 1, List.of())
                .requireGeneration(quantization, Runtime.getRuntime().maxMemory());
    }

    /** The size of a quantized model's tensors, in memory and in the cache. */
    public static long quantizedBytes(DecoderShape shape, Quantization quantization) {
        return PackedTensor.totalBytes(PackedTensor.of(shape, quantization));
    }

    /** The least size of a checkpoint's files. */
    public static long checkpointBytes(DecoderShape shape) {
        return Short.BYTES * sumOverMatrices(shape, DecoderBlobs::size);
    }

    /**
     * Checks training on sequences of up to {@code maxTokens}, and that the model has these LoRA targets.
     *
     * @param loraRank 0 for the default
     * @param loraTargets empty for the default
     */
    public static void requireRoom(LlamaConfig config, int maxTokens, int loraRank, List<String> loraTargets) {
        DecoderMemory.of(config, loraRank, loraTargets)
                .requireTraining(Math.min(maxTokens, config.shape().positions()));
    }

    static DecoderMemory of(LlamaConfig config, int loraRank, List<String> loraTargets) {
        DecoderShape shape = config.shape();
        long stored = config.encoding().width() * sumOverMatrices(shape, DecoderBlobs::size);
        return new DecoderMemory(shape, LoraAdapter.choose(shape, loraRank, loraTargets), stored);
    }

    /** The most heap that the frozen weights of an opened model take. */
    public static long weightBytes(ModelManifest manifest) {
        return BlobRef.totalSize(manifest.frozen()) + Float.BYTES * padding(DecoderShape.of(manifest));
    }

    /** Counts both dimensions, because a matrix may be stored transposed. */
    private static long padding(DecoderShape shape) {
        return sumOverMatrices(
                shape,
                matrix -> FrozenMatrix.packedSize(matrix[0], matrix[1])
                        + FrozenMatrix.packedSize(matrix[1], matrix[0])
                        - 2L * DecoderBlobs.size(matrix));
    }

    private static long sumOverMatrices(DecoderShape shape, ToLongFunction<int[]> term) {
        return shape.tensors().shapes().values().stream()
                .filter(tensor -> tensor.length == 2)
                .mapToLong(term)
                .sum();
    }

    private static void requireStorable(long storedBytes, long limit, Supplier<String> alternative) {
        if (storedBytes > limit) {
            throw new TrainingException(
                    TrainingException.Reason.RECIPE_INVALID,
                    "the language model has " + storedBytes / 1_000_000 + " MB of weights, and the limit is "
                            + limit / 1_000_000,
                    "use " + alternative.get());
        }
    }

    void requireTraining(int maxTokens) {
        requireStorable(storedBytes, DecoderBlobs.MAX_BYTES, () -> SMALLER);
        long needed = minimumHeap(Math.max(LlamaModel.MICRO_BATCH_TOKENS, maxTokens));
        requireHeap(needed, Runtime.getRuntime().maxMemory(), () -> "a smaller model or --max-tokens");
    }

    /** For a decoder that embeds or scores texts, and so has no quantization. */
    void requireStates(int rows) {
        requireStorable(storedBytes, DecoderBlobs.MAX_BYTES, () -> SMALLER);
        requireHeap(minimumHeap(rows), Runtime.getRuntime().maxMemory(), () -> SMALLER);
    }

    /** For weights in the checkpoint's encoding. */
    void requireGeneration(Quantization quantization, long heap) {
        if (quantization == Quantization.NONE) {
            requireStorable(storedBytes, DecoderBlobs.MAX_BYTES, () -> alternative(heap));
            requireHeap(minimumHeap(LlamaModel.MICRO_BATCH_TOKENS), heap, () -> alternative(heap));
            return;
        }
        requireStorable(storedBytes, DecoderBlobs.MAX_QUANTIZED_BYTES, () -> SMALLER);
        // Room for the matrices is taken before they are read, and markets admit a model by the size of its blobs.
        if (storedBytes < checkpointBytes(shape)) {
            throw ModelSettings.invalid("frozen weights are too small for its dimensions");
        }
        requireHeap(quantizedHeap(quantization), heap, () -> alternative(heap));
    }

    /** For {@link PackedBlobs}, whose quantization is fixed. */
    void requirePacked(Quantization quantization, long heap) {
        requireStorable(checkpointBytes(shape), DecoderBlobs.MAX_QUANTIZED_BYTES, () -> SMALLER);
        requireHeap(quantizedHeap(quantization), heap, () -> SMALLER);
    }

    /** The most precise quantization that fits. */
    private String alternative(long heap) {
        return Stream.of(Quantization.values())
                .filter(each -> storedBytes <= DecoderBlobs.MAX_QUANTIZED_BYTES)
                .filter(each -> each != Quantization.NONE && quantizedHeap(each) <= heap)
                .max(Comparator.comparingLong(this::quantizedHeap))
                .map(each -> "--quantize " + each + ", which needs " + (quantizedHeap(each) >> 20) + " MiB")
                .orElse(SMALLER);
    }

    /**
     * Quantized weights lie outside the heap, and both together must stay within {@link PackedForm#memoryLimit}. The blobs that are
     * being packed are gone before the weights are mapped.
     */
    long quantizedHeap(Quantization quantization) {
        int rows = LlamaModel.MICRO_BATCH_TOKENS;
        long keysAndValues = 2L * Float.BYTES * shape.layers() * shape.keyWidth() * MIN_CACHED_TOKENS;
        long working = WORKING_LAYERS * layerBytes(rows) + logitBytes(rows);
        long running = quantizedBytes(shape, quantization) + keysAndValues + Math.max(keysAndValues, working);
        return Math.max(running * 5 / 6, working + blobBytes());
    }

    private static void requireHeap(long needed, long heap, Supplier<String> alternative) {
        if (needed > heap) {
            throw new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE,
                    "this language model needs a heap of at least " + (needed >> 20) + " MiB, and there are "
                            + (heap >> 20),
                    "set AUTONET_HEAP=" + (((needed + needed / 8) >> 30) + 1)
                            + "g if the machine has that much memory, or use " + alternative.get());
        }
    }

    /**
     * The heap for training on {@code rows} tokens at a time with all layers recomputed. A sixth of it stays free, and at least room for
     * the logits: free space may be divided between two generations, and an array must fit into one.
     */
    long minimumHeap(int rows) {
        long live = weightBytes + workingBytes(rows);
        return live + Math.max(live / 5, logitBytes(rows));
    }

    /** Activations take at most half of the heap that is to spare, because other work shares it. */
    int recomputedLayers(int rows, long heap) {
        long spare = Math.max(0, heap - minimumHeap(rows)) / 2;
        return (int) Math.max(0, shape.layers() - spare / layerBytes(rows));
    }

    private long workingBytes(int rows) {
        long layerInputs = (long) shape.layers() * rows * shape.width();
        // Each thread has the weights and the score gradients of a block of queries.
        long attention = 2L * DecoderOps.MAX_KEPT_ATTENTION * rows * shape.keyValueHeads();
        return adapterBytes
                + blobBytes()
                + WORKING_LAYERS * layerBytes(rows)
                + logitBytes(rows)
                + Float.BYTES * (layerInputs + attention);
    }

    private long blobBytes() {
        return BLOBS_IN_FLIGHT * Math.min(storedBytes, DecoderBlobs.bytesPerBlob(storedBytes));
    }

    private long logitBytes(int rows) {
        return Float.BYTES * Math.min(DecoderOps.MAX_LOGITS, (long) rows * shape.vocabulary());
    }

    /** What the backward pass needs of one layer. */
    private long layerBytes(int rows) {
        long attentionInputs = shape.queryWidth() + 2L * shape.keyWidth();
        long perRow = 2L * shape.width()
                + (shape.architecture() == Architecture.LLAMA ? 1 : 2) * attentionInputs
                + 2L * shape.intermediate()
                + shape.extraActivations()
                + (long) shape.heads() * DecoderOps.MAX_KEPT_ATTENTION
                + lora.targets().stream()
                        .mapToLong(target -> (long) target.inputs() + lora.rank())
                        .sum();
        return Float.BYTES * perRow * rows;
    }
}
