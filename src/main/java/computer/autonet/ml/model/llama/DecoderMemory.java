package computer.autonet.ml.model.llama;

import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.training.TrainingException;
import java.util.List;

/** Refuses a language model that would not fit a manifest or the heap, before its weights are fetched or copied. */
public final class DecoderMemory {
    /** A manifest has room for about 140 blobs. */
    private static final long MAX_WEIGHT_BYTES = 3_200_000_000L;

    /** Parameters, moments, gradients and trace points. */
    private static final int ADAPTER_COPIES = 10;

    private DecoderMemory() {}

    /** Checks the least that the architecture needs. */
    public static void requireRoom(DecoderShape shape) {
        requireRoom(shape, StoredTensor.Encoding.BF16, 0, 0);
    }

    /** Checks training on sequences of up to {@code tokens}. */
    static void requireRoom(DecoderShape shape, StoredTensor.Encoding encoding, int tokens, int parameters) {
        List<int[]> matrices = shape.tensors().values().stream()
                .filter(tensor -> tensor.length == 2)
                .toList();
        long stored = encoding.width()
                * matrices.stream().mapToLong(DecoderWeights::size).sum();
        if (stored > MAX_WEIGHT_BYTES) {
            throw new TrainingException(
                    TrainingException.Reason.RECIPE_INVALID,
                    "the language model has " + stored / 1_000_000 + " MB of weights, and the limit is "
                            + MAX_WEIGHT_BYTES / 1_000_000,
                    "use a smaller model");
        }
        long packed = (encoding == StoredTensor.Encoding.BF16 ? Short.BYTES : Float.BYTES)
                * matrices.stream()
                        .mapToLong(matrix -> FrozenMatrix.packedSize(matrix[0], matrix[1]))
                        .sum();
        long perLayer = 3L * shape.width()
                + shape.queryWidth()
                + 2L * shape.keyWidth()
                + 2L * shape.intermediate()
                + (long) shape.heads() * Math.min(tokens, DecoderOps.MAX_KEPT_ATTENTION);
        long activations = Math.max(LlamaModel.MICRO_BATCH_TOKENS, tokens)
                * ((shape.layers() + 1) * perLayer + shape.vocabulary() + 2L * tokens * shape.keyValueHeads());
        // Weights are packed for both directions, and a sixth of the heap stays free.
        long needed = (stored + 2 * packed + Float.BYTES * (activations + (long) ADAPTER_COPIES * parameters)) * 6 / 5;
        long heap = Runtime.getRuntime().maxMemory();
        if (needed > heap) {
            // A trainer also gives no more than a sixth of its heap to frozen blobs.
            throw new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE,
                    "this language model needs a heap of at least " + (needed >> 20) + " MiB, and there are "
                            + (heap >> 20),
                    "set AUTONET_HEAP=" + ((Math.max(needed, 6 * stored) >> 30) + 2)
                            + "g, or use a smaller model or --max-tokens");
        }
    }
}
