package computer.autonet.protocol.bridge;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;

/** A checkpoint as the contract stores it: its {@code Checkpoint} struct. */
public record AnchorRoots(long epoch, Hash parent, Hash logRoot, Hash stateRoot, Hash withdrawalRoot, Hash batchHash) {
    /** The digest that signers sign. */
    public Hash id(BridgeContracts contracts) {
        return Commitment.tagged("autonet/checkpoint/1")
                .with(contracts.chainId())
                .with(contracts.anchor())
                .with(epoch)
                .with(parent)
                .with(logRoot)
                .with(stateRoot)
                .with(withdrawalRoot)
                .with(batchHash)
                .hash();
    }
}
