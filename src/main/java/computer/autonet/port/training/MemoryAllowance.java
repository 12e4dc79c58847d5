package computer.autonet.port.training;

/** Refuses a model that would not fit the heap, which is all the memory that a process allows for models (SEAM-05). */
public final class MemoryAllowance {
    /** The base, two training points with their moments, and the gradient. */
    private static final int PARAMETER_COPIES = 8;

    private MemoryAllowance() {}

    /** The bytes that training needs in any family, before activations. */
    public static long forWeights(long parameters, long frozenBytes) {
        return parameters * Float.BYTES * PARAMETER_COPIES + 2 * frozenBytes;
    }

    /** The heap that holds this much live data: the collector keeps a third for new objects. */
    public static long heapFor(long bytes) {
        return bytes + bytes / 2;
    }

    /** Throws ENGINE_UNAVAILABLE unless the heap has room for this much live data. */
    public static void require(String what, long bytes) {
        long needed = heapFor(bytes);
        long allowed = Runtime.getRuntime().maxMemory();
        if (needed > allowed) {
            throw new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE,
                    what + " needs about " + (needed >> 20) + " MiB of memory, and this process allows "
                            + (allowed >> 20),
                    "set AUTONET_HEAP=" + ((needed >> 30) + 2) + "g, or choose a smaller model");
        }
    }
}
