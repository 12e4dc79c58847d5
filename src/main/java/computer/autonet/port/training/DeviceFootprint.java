package computer.autonet.port.training;

/**
 * Upper bounds on the device memory that a model needs, in training or in inference.
 *
 * @param weightBytes the frozen weights
 * @param passBytes the other tensors of the largest pass, if every layer that can be recomputed is
 * @param largestTensorBytes devices limit the size of a single buffer
 */
public record DeviceFootprint(long weightBytes, long passBytes, long largestTensorBytes) {}
