package computer.autonet.protocol.bridge;

import computer.autonet.base.Bytes;
import java.util.stream.Stream;

/**
 * The location of a bridge's contracts.
 *
 * @param firstBlock no event of the contracts is older
 * @param anchor the address of {@code AnchorBridge}
 */
public record BridgeContracts(
        long chainId,
        long firstBlock,
        Bytes anchor,
        Bytes token,
        Bytes rounds,
        Bytes shards,
        Bytes tasks,
        Bytes rewards) {
    boolean isWellFormed() {
        return chainId > 0
                && firstBlock >= 0
                && Stream.of(anchor, token, rounds, shards, tasks, rewards).allMatch(EvmWords::isAddress);
    }
}
