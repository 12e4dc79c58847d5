package computer.autonet.ml.language;

import computer.autonet.ml.model.llama.DecoderMemory;
import computer.autonet.ml.model.llama.DecoderShape;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.PackedForm;
import computer.autonet.port.training.Quantization;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * An open model's part of the heap. Half of what the weights of all open models leave free is for KV caches, in equal parts.
 * The rest is for activations, requests and the garbage collector.
 */
final class HeapShare implements AutoCloseable {
    /** A model's frozen weights, which are in the heap unless they are quantized. */
    record Weights(Map<String, BlobRef> blobs, long heapBytes, long quantizedBytes) {
        static Weights of(ModelManifest manifest) {
            Quantization quantization = Quantization.of(manifest);
            return quantization == Quantization.NONE
                    ? new Weights(manifest.frozen(), BlobRef.totalSize(manifest.frozen()), 0)
                    : new Weights(
                            manifest.frozen(),
                            0,
                            DecoderMemory.quantizedBytes(DecoderShape.of(manifest), quantization));
        }
    }

    private static final Map<HeapShare, Weights> OPEN = new WeakHashMap<>();

    private HeapShare() {}

    static HeapShare open(Weights weights) {
        var share = new HeapShare();
        synchronized (OPEN) {
            OPEN.put(share, weights);
        }
        return share;
    }

    /** It shrinks when another model is opened. */
    long cacheBytes() {
        synchronized (OPEN) {
            return cacheBytes(Runtime.getRuntime().maxMemory(), OPEN.values());
        }
    }

    /** Models on the same base, such as two rounds of a project, hold its weights once. */
    static long cacheBytes(long heap, Collection<Weights> models) {
        Set<Weights> distinct = Set.copyOf(models);
        long quantized = distinct.stream().mapToLong(Weights::quantizedBytes).sum();
        long free = Math.min(heap, PackedForm.memoryLimit(heap) - quantized)
                - distinct.stream().mapToLong(Weights::heapBytes).sum();
        return Math.max(0, free) / 2 / Math.max(1, models.size());
    }

    @Override
    public void close() {
        synchronized (OPEN) {
            OPEN.remove(this);
        }
    }
}
