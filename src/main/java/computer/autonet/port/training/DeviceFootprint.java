package computer.autonet.port.training;

/**
 * Upper bounds on the device memory that training a model needs.
 *
 * @param weightBytes the frozen weights
 * @param passBytes the other tensors of the largest micro-batch, if every layer that can be recomputed is
 * @param largestTensorBytes devices limit the size of a single buffer
 */
public record DeviceFootprint(long weightBytes, long passBytes, long largestTensorBytes) {}
