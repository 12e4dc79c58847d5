package computer.autonet.cli.audit;

import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.audit.bridge.CheckpointAuditor;
import computer.autonet.audit.bridge.UnverifiedException;
import computer.autonet.base.Hash;
import computer.autonet.port.BridgeChain;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.terminal.output.Report;
import java.util.Optional;

/**
 * BRIDGE-16: the result of comparing an export with the last final checkpoint on a chain.
 *
 * @param certificate the certificate that the checkpoint anchors; it covers the logs from their first entries
 */
record AnchorCheck(BridgeContracts contracts, long epoch, Optional<Hash> certificate, Optional<String> problem) {
    static AnchorCheck of(BridgeLog log, BridgeChain chain) {
        BridgeContracts contracts = log.last().contracts();
        long epoch = chain.lastFinalEpoch();
        if (epoch == 0) {
            return new AnchorCheck(
                    contracts, epoch, Optional.empty(), Optional.of("the bridge has no final checkpoint yet"));
        }
        try {
            Hash certificate = new CheckpointAuditor(log, chain)
                    .verify(chain.checkpointAt(epoch))
                    .certificate()
                    .id();
            return new AnchorCheck(contracts, epoch, Optional.of(certificate), Optional.empty());
        } catch (UnverifiedException e) {
            return new AnchorCheck(
                    contracts,
                    epoch,
                    Optional.empty(),
                    Optional.of("final checkpoint " + epoch + " on the chain: " + e.getMessage()));
        }
    }

    void addTo(Report report) {
        report.with("chain", contracts.chainId())
                .with("contract", EvmWords.hex(contracts.anchor()))
                .with("anchored checkpoint", epoch)
                .with("anchored certificate", certificate);
    }
}
