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
 * An open model's part of the heap. Half of what the weights of all open models leave free is for the KV caches on the heap, in equal parts.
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

    private final boolean cachesOnHeap;

    private HeapShare(boolean cachesOnHeap) {
        this.cachesOnHeap = cachesOnHeap;
    }

    /** Of a model whose keys and values are on a device, only the weights count. */
    static HeapShare open(Weights weights, boolean cachesOnHeap) {
        var share = new HeapShare(cachesOnHeap);
        synchronized (OPEN) {
            OPEN.put(share, weights);
        }
        return share;
    }

    /** It shrinks when another model is opened. */
    long cacheBytes() {
        synchronized (OPEN) {
            long parts =
                    OPEN.keySet().stream().filter(share -> share.cachesOnHeap).count();
            return cacheBytes(Runtime.getRuntime().maxMemory(), OPEN.values(), parts);
        }
    }

    /** Models on the same base, such as two rounds of a project, hold its weights once. */
    static long cacheBytes(long heap, Collection<Weights> models, long parts) {
        Set<Weights> distinct = Set.copyOf(models);
        long quantized = distinct.stream().mapToLong(Weights::quantizedBytes).sum();
        long free = Math.min(heap, PackedForm.memoryLimit(heap) - quantized)
                - distinct.stream().mapToLong(Weights::heapBytes).sum();
        return Math.max(0, free) / 2 / Math.max(1, parts);
    }

    @Override
    public void close() {
        synchronized (OPEN) {
            OPEN.remove(this);
        }
    }
}
