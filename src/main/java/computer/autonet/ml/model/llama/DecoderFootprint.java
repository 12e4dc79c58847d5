package computer.autonet.ml.model.llama;

import computer.autonet.ml.tensor.Batching;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.KeyValueCache;
import computer.autonet.ml.tensor.PageStore;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import java.util.Optional;

/** Estimates a decoder's device memory (KERNEL-15). Unlike the heap, a device holds every tensor of a layer until the layer ends. */
final class DecoderFootprint {
    /** The parameters, their gradients, and the buffer through which those are read. */
    private static final int ADAPTER_COPIES = 3;

    /** The embeddings and the input of the output layer, with their gradients. */
    private static final int OUTER_TENSORS = 8;

    /** Row indices and norm statistics, for each token and layer. */
    private static final int TABLE_VALUES = 32;

    private DecoderFootprint() {}

    /** Empty if an example can be longer than a sliding window, which devices lack. */
    static Optional<DeviceFootprint> of(ModelManifest manifest) {
        DecoderShape shape = DecoderShape.of(manifest);
        LoraAdapter lora = LoraAdapter.of(manifest);
        int length = manifest.schema()
                .input()
                .textPart()
                .map(ExampleSchema.Tokens::maxLength)
                .orElse(1);
        if (length > shape.local().window()) {
            return Optional.empty();
        }
        long rows = Math.max(LlamaModel.MICRO_BATCH_TOKENS, length);
        long attention = Math.min(DecoderOps.MAX_LOGITS, rows * length * shape.heads());
        long logits = Math.min(DecoderOps.MAX_LOGITS, rows * shape.vocabulary());
        long layerWithGradients = 2 * (rows * layerValuesPerToken(shape, lora) + attention);
        long layerInputs = rows * (shape.layers() + OUTER_TENSORS) * (shape.width() + TABLE_VALUES);
        long parameters = manifest.parameterCount();
        long pass = layerWithGradients + layerInputs + rows * shape.headSize() + logits + ADAPTER_COPIES * parameters;
        long widest = shape.tensors().projections().stream()
                .mapToLong(Projection::outputs)
                .max()
                .orElseThrow();
        long largest = Math.max(Math.max(attention, logits), Math.max(rows * widest, parameters));
        long stored = BlobRef.totalSize(manifest.frozen());
        return Optional.of(new DeviceFootprint(
                stored, Float.BYTES * pass, Math.max(Float.BYTES * largest, largestWeightBytes(shape, stored))));
    }

    static PageStore.Shape pages(DecoderShape shape) {
        return new PageStore.Shape(shape.layers(), shape.keyValueHeads(), shape.headSize());
    }

    /** For the largest step of generation, and the fewest pages that are worth having. */
    static DeviceFootprint ofGeneration(DecoderShape shape, long weightBytes, int parameters, Batching batching) {
        long rows = (long) batching.promptTokens() + batching.sequences();
        DeviceFootprint layers = ofStates(shape, weightBytes, rows);
        long logits = Float.BYTES * rows * shape.vocabulary();
        long pages = KeyValueCache.pagesFor(DecoderMemory.MIN_CACHED_TOKENS)
                * pages(shape).pageBytes();
        return new DeviceFootprint(
                weightBytes + (long) Float.BYTES * parameters,
                layers.passBytes() + logits + pages,
                Math.max(layers.largestTensorBytes(), logits));
    }

    /** For the layers in a pass without gradients, which holds one layer's tensors and their rounded forms. Any module may have an adapter. */
    static DeviceFootprint ofStates(DecoderShape shape, long weightBytes, long rows) {
        var outputs = shape.tensors().projections().stream()
                .mapToLong(Projection::outputs)
                .summaryStatistics();
        long perToken = 4 * outputs.getSum() + OUTER_TENSORS * (long) shape.width() + 3L * shape.intermediate();
        // No format has more bits for a value than twice the average.
        var sizes = shape.tensors().shapes().values().stream()
                .mapToLong(DecoderBlobs::size)
                .summaryStatistics();
        long largestWeight = (long) (sizes.getMax() * Math.min(Float.BYTES, 2.0 * weightBytes / sizes.getSum()));
        return new DeviceFootprint(
                weightBytes,
                Float.BYTES * rows * perToken,
                Math.max(Math.min(largestWeight, weightBytes), Float.BYTES * rows * outputs.getMax()));
    }

    private static long layerValuesPerToken(DecoderShape shape, LoraAdapter lora) {
        long projections = shape.tensors().projections().stream()
                .mapToLong(Projection::outputs)
                .sum();
        long adapters = lora.targets().stream()
                .mapToLong(target -> lora.rank() + 2L * target.outputs())
                .sum();
        long normsAndResiduals = 4L * shape.width();
        long heads = 3L * shape.queryWidth() + 2L * shape.keyWidth() + 2L * shape.heads();
        return projections
                + adapters
                + normsAndResiduals
                + heads
                + 2L * shape.intermediate()
                + shape.extraActivations();
    }

    /** A manifest names no formats, but every other value takes at least 16 bits of the files. */
    private static long largestWeightBytes(DecoderShape shape, long storedBytes) {
        var sizes = shape.tensors().shapes().values().stream()
                .mapToLong(DecoderBlobs::size)
                .summaryStatistics();
        return Math.min(Float.BYTES * sizes.getMax(), storedBytes - Short.BYTES * (sizes.getSum() - sizes.getMax()));
    }
}
