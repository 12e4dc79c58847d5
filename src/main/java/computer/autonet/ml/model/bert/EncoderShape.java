package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.FrozenBlobs;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.LocalAttention;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.kernel.CpuFeatures;
import computer.autonet.ml.tensor.kernel.NativeKernels;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingException.Reason;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The dimensions of a BERT encoder.
 *
 * @param intermediate width of the feed-forward layers
 * @param positions the longest sequence, in tokens
 * @param epsilon of layer normalization
 * @param relativePositions whether attention has a bias for the distance between tokens, as in MPNet
 * @param modernBert the local layers if it is a ModernBERT
 */
public record EncoderShape(
        int layers,
        int width,
        int heads,
        int intermediate,
        int vocabulary,
        int positions,
        float epsilon,
        boolean relativePositions,
        Optional<LocalAttention> modernBert)
        implements TextBackbone {
    private static final String ARCHITECTURE = "architecture";
    private static final String RELATIVE_BUCKETS = "relative_buckets";

    static final String LAYERS = "encoder.layer.";
    static final String WORDS = "embeddings.word_embeddings.weight";
    static final String POSITIONS = "embeddings.position_embeddings.weight";
    static final String TOKEN_TYPE = "embeddings.token_type_embeddings.weight";

    public EncoderShape {
        requireRange("layers", layers, 48);
        requireRange("hidden units", width, 2_048);
        requireRange("attention heads", heads, 32);
        requireRange("intermediate units", intermediate, 8_192);
        requireRange("vocabulary entries", vocabulary, ExampleSchema.MAX_VOCABULARY);
        requireRange("positions", positions, ExampleSchema.MAX_TOKENS);
        if (width % heads != 0) {
            throw unsupported(width + " hidden units, which its " + heads + " attention heads do not divide");
        }
        if (modernBert.isPresent() && (relativePositions || width / heads % 2 != 0)) {
            throw unsupported("rotary positions beside relative ones, or on heads of an odd size");
        }
        if (!(epsilon > 0 && epsilon <= 1)) {
            throw unsupported("a layer_norm_eps of " + epsilon);
        }
    }

    /** An encoder with BERT's layers. */
    public EncoderShape(
            int layers,
            int width,
            int heads,
            int intermediate,
            int vocabulary,
            int positions,
            float epsilon,
            boolean relativePositions) {
        this(layers, width, heads, intermediate, vocabulary, positions, epsilon, relativePositions, Optional.empty());
    }

    /** An encoder with absolute positions only. */
    public EncoderShape(
            int layers, int width, int heads, int intermediate, int vocabulary, int positions, float epsilon) {
        this(layers, width, heads, intermediate, vocabulary, positions, epsilon, false);
    }

    private static void requireRange(String what, int value, int max) {
        if (value < 1 || value > max) {
            throw unsupported(value + " " + what + ", and 1 to " + max + " are supported");
        }
    }

    private static TrainingException unsupported(String what) {
        return new TrainingException(Reason.RECIPE_INVALID, "the encoder has " + what, "choose another model");
    }

    static EncoderShape read(ModelSettings settings) {
        int max = ExampleSchema.MAX_VOCABULARY;
        boolean modern = settings.has(ARCHITECTURE);
        if (modern && !settings.text(ARCHITECTURE).equals(ModernBertConfig.TYPE)) {
            throw ModelSettings.invalid("setting " + ARCHITECTURE + " is not " + ModernBertConfig.TYPE);
        }
        return new EncoderShape(
                settings.integer("layers", 1, max),
                settings.integer("width", 1, max),
                settings.integer("heads", 1, max),
                settings.integer("intermediate", 1, max),
                settings.integer("vocabulary", 1, max),
                settings.integer("positions", 1, max),
                settings.fraction("epsilon"),
                settings.has(RELATIVE_BUCKETS)
                        && settings.integer(RELATIVE_BUCKETS, RelativePositions.BUCKETS, RelativePositions.BUCKETS) > 0,
                modern ? Optional.of(LocalAttention.read(settings)) : Optional.empty());
    }

    @Override
    public Map<String, Object> toSettings() {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "layers",
                layers,
                "width",
                width,
                "heads",
                heads,
                "intermediate",
                intermediate,
                "vocabulary",
                vocabulary,
                "positions",
                positions,
                "epsilon",
                Float.toHexString(epsilon)));
        if (relativePositions) {
            settings.put(RELATIVE_BUCKETS, RelativePositions.BUCKETS);
        }
        modernBert.ifPresent(local -> {
            settings.put(ARCHITECTURE, ModernBertConfig.TYPE);
            settings.putAll(local.toSettings());
        });
        return settings;
    }

    /** The word embeddings are stored in parts of this many rows, named {@link #WORDS}, a dot and their number. */
    int wordsPerPart() {
        return FrozenWeights.VALUES_PER_BLOB / width;
    }

    @Override
    public long cost(int tokens) {
        long feedForward = (modernBert.isPresent() ? 3L : 2L) * intermediate;
        return (long) layers * tokens * width * (4L * width + feedForward + 2L * tokens);
    }

    /** The values that a layer computes for a token, without attention weights. */
    long activationsPerToken() {
        return modernBert.isPresent() ? 16L * width + 5L * intermediate : 14L * width + 3L * intermediate;
    }

    @Override
    public void requireRoom(int maxTokens, int loraRank) {
        // Weights are held as blobs, as floats, and packed for each direction in use.
        requireHeap(heapBytes(
                (loraRank > 0 ? 4 : 3) * size("") + activations(maxTokens) * (loraRank > 0 ? layers + 1 : 1)));
    }

    @Override
    public void requireRoomToRun(int maxTokens) {
        requireHeap(heapToRun(maxTokens, modernBert.isEmpty() && CpuFeatures.kernels() instanceof NativeKernels));
    }

    /**
     * Embeddings stay in their blobs. So do the layers of a pass on the native kernels, beside which their 8-bit form may be held.
     * Otherwise they are also decoded and packed.
     */
    long heapToRun(int maxTokens, boolean nativePass) {
        return heapBytes(size("") + (nativePass ? size(LAYERS) / 3 : 2 * size(LAYERS)) + activations(maxTokens));
    }

    /** The values of the tensors whose names start with this prefix. */
    private long size(String prefix) {
        return tensors().entrySet().stream()
                .filter(tensor -> tensor.getKey().startsWith(prefix))
                .mapToLong(tensor -> Arrays.stream(tensor.getValue()).reduce(1, Math::multiplyExact))
                .sum();
    }

    private long activations(int maxTokens) {
        return (activationsPerToken() + (long) heads * maxTokens) * Math.max(BertNetwork.MICRO_BATCH_TOKENS, maxTokens);
    }

    /** A quarter of the heap stays free. */
    private static long heapBytes(long floats) {
        return Float.BYTES * floats * 4 / 3;
    }

    private static void requireHeap(long bytes) {
        if (bytes > Runtime.getRuntime().maxMemory()) {
            throw new TrainingException(
                    Reason.ENGINE_UNAVAILABLE,
                    "this encoder needs a heap of about " + (bytes >> 20) + " MiB, and there are "
                            + (Runtime.getRuntime().maxMemory() >> 20),
                    "set AUTONET_HEAP=" + ((bytes >> 30) + 2) + "g, or use a smaller model");
        }
    }

    @Override
    public DeviceFootprint inferenceFootprint(Quantization quantization, int tokens) {
        return EncoderFootprint.ofInference(this, quantization, tokens);
    }

    @Override
    public Layers declare(FrozenWeights frozen, int loraRank) {
        // Word embeddings are read in place, and so are matrices on the native kernels.
        frozen.declareStored(tensors());
        var weights = new EncoderWeights(this, frozen, loraRank);
        return modernBert.isPresent() ? new ModernBertEncoder(weights, modernBert.get()) : new BertEncoder(weights);
    }

    /** {@code source} gives each of the {@link #tensors} by its name and shape. */
    Checkpoint withWeights(BiFunction<String, int[], float[]> source) {
        return new Checkpoint(this, () -> FrozenBlobs.of(FrozenWeights.encode(tensors(), source)));
    }

    static String layer(int index) {
        return LAYERS + index + ".";
    }

    /** The shapes of the frozen tensors, under the names of transformers' {@code BertModel}. */
    Map<String, int[]> tensors() {
        Map<String, int[]> tensors = new LinkedHashMap<>();
        for (int first = 0; first < vocabulary; first += wordsPerPart()) {
            tensors.put(
                    WORDS + "." + first / wordsPerPart(),
                    new int[] {Math.min(wordsPerPart(), vocabulary - first), width});
        }
        if (modernBert.isPresent()) {
            ModernBertEncoder.addTensors(this, tensors);
            return tensors;
        }
        tensors.put(POSITIONS, new int[] {positions, width});
        tensors.put(TOKEN_TYPE, new int[] {1, width});
        if (relativePositions) {
            tensors.put(RelativePositions.TENSOR, new int[] {RelativePositions.BUCKETS, heads});
        }
        addLayer(tensors, "embeddings.LayerNorm", width);
        for (int i = 0; i < layers; i++) {
            for (String projection : List.of("self.query", "self.key", "self.value", "output.dense")) {
                addLayer(tensors, layer(i) + "attention." + projection, width, width);
            }
            addLayer(tensors, layer(i) + "attention.output.LayerNorm", width);
            addLayer(tensors, layer(i) + "intermediate.dense", intermediate, width);
            addLayer(tensors, layer(i) + "output.dense", width, intermediate);
            addLayer(tensors, layer(i) + "output.LayerNorm", width);
        }
        return tensors;
    }

    private static void addLayer(Map<String, int[]> tensors, String name, int... shape) {
        tensors.put(name + ".weight", shape);
        tensors.put(name + ".bias", new int[] {shape[0]});
    }
}
