package computer.autonet.port.training;

/** A quantized language model whose frozen blobs hold the tensors as the kernels use them, instead of the checkpoint's (LLAMA-13). */
public final class PackedForm {
    /** No family knows this setting, so a manifest that has it cannot be trained. */
    private static final String SETTING = "packed";

    private PackedForm() {}

    public static boolean isPacked(ModelManifest manifest) {
        return "1".equals(manifest.settings().get(SETTING));
    }

    /** The same manifest with the setting. Its blobs must be replaced too. */
    public static ModelManifest mark(ModelManifest manifest) {
        return manifest.withSetting(SETTING, "1");
    }

    /** The manifest as its family reads it: without this setting and the quantization. */
    public static ModelManifest unmark(ModelManifest manifest) {
        return Quantization.NONE.apply(isPacked(manifest) ? manifest.withoutSetting(SETTING) : manifest);
    }

    /** The memory for a model's frozen weights: exact if they are packed, and otherwise an estimate. */
    public static long heldBytes(ModelManifest manifest) {
        return isPacked(manifest)
                ? BlobRef.totalSize(manifest.frozen())
                : Quantization.of(manifest).heldBytes(manifest.frozen());
    }

    /**
     * The limit for the heap and the quantized weights together, which lie outside it. The default heap is three quarters of the
     * machine's memory, so a tenth stays free.
     */
    public static long memoryLimit(long heap) {
        return heap + Math.min(heap / 5, Long.MAX_VALUE - heap);
    }
}
