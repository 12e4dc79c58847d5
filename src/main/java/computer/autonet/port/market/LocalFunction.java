package computer.autonet.port.market;

import computer.autonet.port.training.BlobSource;
/** A function whose {@link MarketFunction#blobs} are on this machine, ready to run or to publish. */
public record LocalFunction(MarketFunction function, BlobSource blobs) {}
