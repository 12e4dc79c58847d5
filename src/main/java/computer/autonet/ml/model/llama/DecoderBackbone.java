package computer.autonet.ml.model.llama;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.FrozenBlobs;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.PackedSequences;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.TrainingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** A decoder without its output layer, as Qwen3-Embedding uses it (KERNEL-08). Its weights are stored and held as a language model's. */
public final class DecoderBackbone implements TextBackbone {
    /** The {@code model_type} in a config, and the architecture in a manifest. */
    public static final String TYPE = "qwen3";

    /** The memory for training on this many tokens also suffices to embed the longest text. */
    private static final int MIN_ROWS = 512;

    private final DecoderShape shape;
    private final long storedBytes;

    private DecoderBackbone(DecoderShape shape, long storedBytes) {
        this.shape = shape;
        this.storedBytes = storedBytes;
    }

    /** From a {@code config.json}. Some embedding models drop the causal mask, by a key or by Python code of their own. */
    public static TextBackbone parse(JsonNode json) {
        if (!json.path("is_causal").asBoolean(true)
                || json.path("use_bidirectional_attention").asBoolean()
                || json.hasNonNull("auto_map")) {
            throw new TrainingException(
                    TrainingException.Reason.RECIPE_INVALID,
                    "a Qwen3 with bidirectional attention or its own code (auto_map) is not supported",
                    "use Qwen/Qwen3-Embedding-0.6B or a model that was tuned from it");
        }
        LlamaConfig config = LlamaConfig.parse(json);
        DecoderShape shape = config.shape().withoutHead();
        long values = shape.tensors().shapes().values().stream()
                .mapToLong(DecoderBlobs::size)
                .sum();
        return new DecoderBackbone(shape, config.encoding().width() * values);
    }

    public static Checkpoint open(Path folder) {
        var source = new DecoderCheckpoint(folder);
        return new Checkpoint(parse(ConfigFile.read(folder.resolve("config.json"))), () -> {
            DecoderBlobs blobs = DecoderBlobs.encode(source.shape().withoutHead(), source);
            return new FrozenBlobs(blobs.references(), blobs.contents());
        });
    }

    /** The weights that turn a state into the logit of one token, in a folder of a whole language model. */
    public static float[] outputWeights(Path folder, int token) {
        var source = new DecoderCheckpoint(folder);
        DecoderShape shape = source.shape();
        return source.read(
                        shape.head(),
                        new int[] {shape.vocabulary(), shape.width()},
                        token * shape.width(),
                        shape.width())
                .values();
    }

    /** From the settings of a manifest whose frozen blobs have this size. */
    public static TextBackbone read(ModelSettings settings, long storedBytes) {
        DecoderShape shape = DecoderShape.read(settings);
        if (shape.architecture() != Architecture.QWEN3 || !shape.tied()) {
            throw ModelSettings.invalid("encoder is not a Qwen3 without an output layer");
        }
        return new DecoderBackbone(shape, storedBytes);
    }

    @Override
    public int width() {
        return shape.width();
    }

    @Override
    public int vocabulary() {
        return shape.vocabulary();
    }

    @Override
    public int positions() {
        return shape.positions();
    }

    @Override
    public long cost(int tokens) {
        return shape.cost(tokens) - (long) tokens * width() * vocabulary();
    }

    @Override
    public Map<String, String> toSettings() {
        return shape.toSettings();
    }

    @Override
    public void requireRoom(int maxTokens, int loraRank) {
        new DecoderMemory(shape, adapter(loraRank), storedBytes).requireTraining(Math.max(MIN_ROWS, maxTokens));
    }

    @Override
    public DeviceFootprint inferenceFootprint(Quantization quantization, int tokens) {
        return DecoderFootprint.ofStates(shape, storedBytes, tokens);
    }

    @Override
    public void requireRoomToRun(int maxTokens) {
        new DecoderMemory(shape, adapter(0), storedBytes).requireStates(MIN_ROWS);
    }

    private LoraAdapter adapter(int rank) {
        LoraAdapter lora = LoraAdapter.choose(shape, rank, List.of());
        return rank == 0 ? lora.disabled() : lora;
    }

    @Override
    public Layers declare(FrozenWeights frozen, int loraRank) {
        LoraAdapter lora = adapter(loraRank);
        var memory = new DecoderMemory(shape, lora, storedBytes);
        Supplier<DecoderWeights> weights =
                frozen.declareReader(blobs -> DecoderWeights.open(shape, blobs.references(), blobs.contents()));
        return new Layers() {
            @Override
            public void addAdapters(ParameterLayout layout) {
                lora.addTo(layout);
            }

            @Override
            public <T> T states(Ops<T> ops, Function<String, T> adapters, PackedSequences batch) {
                int recomputed = memory.recomputedLayers(
                        batch.tokens().length, Runtime.getRuntime().maxMemory());
                return new LlamaPass<>(ops, shape, weights.get(), lora, adapters).states(batch, recomputed);
            }
        };
    }
}
