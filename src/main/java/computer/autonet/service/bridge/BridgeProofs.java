package computer.autonet.service.bridge;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.BridgeFunds;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.audit.bridge.CheckpointAuditor;
import computer.autonet.audit.bridge.Settlement;
import computer.autonet.audit.bridge.UnverifiedException;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.MerkleTree;
import computer.autonet.protocol.bridge.BridgeWithdrawal;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.bridge.ExitBalance;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.terminal.CliException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Claims and exits: payments that the contract makes against a Merkle proof. They work from an export as well as from a node. */
public final class BridgeProofs {
    /** The withdrawal tree of a final checkpoint. */
    public record FinalTree(long epoch, MerkleTree tree) {}

    /**
     * What an exit paid to an address.
     *
     * @param accounts how many accounts registered the address
     * @param exited their balances
     * @param claimed final withdrawals
     * @param refunded deposits that were never credited
     */
    public record Exit(Bytes address, long accounts, Amount exited, Amount claimed, Amount refunded) {}

    private final BridgeLog log;
    private final AnchorClient chain;
    private final BridgeFunds funds;

    public BridgeProofs(BridgeLog log, BridgeConnection link) {
        this.log = log;
        this.chain = new AnchorClient(link, 1);
        this.funds = new BridgeFunds(link);
    }

    /** The newest final tree that the log has all leaves of. */
    public FinalTree finalTree() {
        chain.finalizeDue();
        for (long epoch = chain.lastFinalEpoch(); epoch > 0; epoch--) {
            Optional<MerkleTree> tree = log.treeWithRoot(chain.withdrawalRootAt(epoch));
            if (tree.isPresent()) {
                return new FinalTree(epoch, tree.get());
            }
        }
        return new FinalTree(0, MerkleTree.of(List.of()));
    }

    /** Pays a withdrawal to its recipient. Any account may send the transaction. */
    public BridgeWithdrawal claim(long index) {
        BridgeWithdrawal withdrawal = log.read().withdrawals().get(index);
        if (withdrawal == null) {
            throw CliException.users(
                    "WITHDRAWAL_UNKNOWN",
                    "the bridge has no withdrawal " + index,
                    "look up its number with bridge show");
        }
        if (funds.isClaimed(index)) {
            throw CliException.users(
                    "ALREADY_DONE",
                    "withdrawal " + index + " was paid to " + EvmWords.hex(withdrawal.recipient()),
                    "nothing is left to do");
        }
        FinalTree proof = finalTree();
        if (index >= proof.tree().size()) {
            throw CliException.users(
                    "NOT_FINAL",
                    "no final checkpoint covers withdrawal " + index,
                    funds.isClosed()
                            ? "the bridge is closed: run bridge exit"
                            : "retry when bridge show says that it is final");
        }
        funds.claim(proof.epoch(), index, withdrawal, proof.tree());
        return withdrawal;
    }

    /** BRIDGE-14: closes the bridge if nobody has, and pays an address its exit balances, final withdrawals and uncredited deposits. */
    public Exit exit(Bytes address) {
        FinalTree proof = finalTree();
        long closable = Math.min(funds.closableAfterSeconds(), Instant.MAX.getEpochSecond());
        if (!funds.isClosed() && chain.nowSeconds() <= closable) {
            throw CliException.users(
                    "BRIDGE_OPEN",
                    "the bridge cannot be closed before " + Instant.ofEpochSecond(closable),
                    "use bridge withdraw while the network runs");
        }
        Optional<Settlement> last = lastSettlement();
        if (!funds.isClosed()) {
            last.ifPresentOrElse(
                    known -> funds.closeBridge(
                            known.certificate().id(), known.exitTree().root(), known.creditedDeposits()),
                    () -> funds.closeBridge(Certificate.NO_PARENT, Certificate.NO_PARENT, 0));
        }
        Amount exited = Amount.ZERO;
        List<ExitBalance> balances = last.map(Settlement::exits).orElse(List.of());
        for (int index = 0; index < balances.size(); index++) {
            ExitBalance balance = balances.get(index);
            if (balance.recipient().equals(address)
                    && funds.exit(index, balance, last.orElseThrow().exitTree())) {
                exited = exited.plus(balance.amount());
            }
        }
        Amount claimed = Amount.ZERO;
        for (Map.Entry<Long, BridgeWithdrawal> row : log.last().withdrawals().entrySet()) {
            if (row.getKey() < proof.tree().size()
                    && row.getValue().recipient().equals(address)
                    && !funds.isClaimed(row.getKey())) {
                funds.claim(proof.epoch(), row.getKey(), row.getValue(), proof.tree());
                claimed = claimed.plus(row.getValue().amount());
            }
        }
        long accounts = balances.stream()
                .filter(balance -> balance.recipient().equals(address))
                .count();
        return new Exit(address, accounts, exited, claimed, funds.refundDeposits(address));
    }

    private Optional<Settlement> lastSettlement() {
        long epoch = chain.lastFinalEpoch();
        try {
            return epoch == 0
                    ? Optional.empty()
                    : Optional.of(new CheckpointAuditor(log, chain).verify(chain.checkpointAt(epoch)));
        } catch (UnverifiedException e) {
            throw CliException.users(
                    "EXPORT_UNUSABLE",
                    "final checkpoint " + epoch + ": " + e.getMessage(),
                    "get a newer export from any operator or watcher");
        }
    }
}
