package computer.autonet.ml.device;

/**
 * Decides how a pass uses its device. No result depends on it.
 *
 * @param spareBytes the most activations that are kept although they could be recomputed, and the slack of the pool
 * @param maxChunk logits and attention weights of more values are computed in parts
 * @param units a product takes its largest tiles only if they occupy this many multiprocessors
 * @param tensorCores whether quantized products use {@code mma}
 */
record PassLimits(long spareBytes, int maxChunk, int units, boolean tensorCores) {}
