package computer.autonet.port;

/** A blocking client of an EVM chain. Each call throws {@link ChainException} if the chain does not answer. */
public interface EvmChain extends AutoCloseable {
    long chainId();

    /** The number of the newest block. */
    long height();

    @Override
    void close();
}
