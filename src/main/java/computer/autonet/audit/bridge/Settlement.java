package computer.autonet.audit.bridge;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.protocol.bridge.AnchorRoots;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.ExitBalance;
import computer.autonet.protocol.bridge.FinalRound;
import computer.autonet.protocol.committee.Certificate;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Everything that a checkpoint says about the network at one certificate.
 *
 * @param bridge the bridge's state at the certificate
 * @param finalRounds of all projects, in the order of project and round
 */
public record Settlement(
        BridgeContracts contracts,
        Certificate certificate,
        BridgeState bridge,
        List<ExitBalance> exits,
        List<FinalRound> finalRounds) {
    public Settlement {
        exits = List.copyOf(exits);
        finalRounds = List.copyOf(finalRounds);
    }

    /** Deposit 0 backs every balance, so it is never refundable, even if the certificate is older than its confirmation. */
    public long creditedDeposits() {
        return Math.max(1, bridge.deposits().size());
    }

    public MerkleTree exitTree() {
        return MerkleTree.of(IntStream.range(0, exits.size())
                .mapToObj(index -> exits.get(index).leaf(index, contracts))
                .toList());
    }

    public AnchorRoots roots(long epoch, Hash parent) {
        Hash batch = Commitment.tagged("autonet/batch/1")
                .with(certificate.id())
                .with(exitTree().root())
                .with(creditedDeposits())
                .hash();
        return new AnchorRoots(
                epoch,
                parent,
                certificate.logRoot(),
                certificate.stateRoot(),
                MerkleTree.of(bridge.leaves()).root(),
                batch);
    }
}
