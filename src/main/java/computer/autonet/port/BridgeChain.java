package computer.autonet.port;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.bridge.AnchorRoots;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.bridge.RefereeVerdict;
import computer.autonet.protocol.bridge.SignerSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A blocking client of a bridge's contracts, for one thread. Every call can throw {@link ChainException}. */
public interface BridgeChain extends AutoCloseable {
    /** An open dispute. From {@code overdueSeconds} on, referees stop waiting for missing logs. */
    record OpenDispute(long number, long overdueSeconds) {}

    /**
     * All events in finalized blocks, in order; a watcher's client does not wait for finality. It throws rather than return a history
     * that the contract's state contradicts (BRIDGE-17).
     */
    List<ChainEvent> events();

    /** The contents of a checkpoint that {@link #events} has named. */
    Optional<AnchorRoots> roots(Hash checkpoint);

    /** The timestamp of the newest block. */
    long nowSeconds();

    long challengeSeconds();

    long lastEpoch();

    long lastFinalEpoch();

    Hash checkpointAt(long epoch);

    /** Empty if the contract never accepted the checkpoint. */
    Optional<AnchorStatus> status(Hash checkpoint);

    /** The {@link SignerSet#number} of the contract's signers. */
    long signerSetNumber();

    boolean isBonded(Bytes signer, Amount stake);

    /** Whether the checkpoint was ever challenged, which is possible only once. */
    boolean wasDisputed(Hash checkpoint);

    OpenDispute dispute(Hash checkpoint);

    SignerSet referees();

    Hash rulingDigest(long dispute, RefereeVerdict verdict);

    /** Like all transactions below, returns once it is in a block. Signatures are keyed by address. */
    void submit(AnchorRoots checkpoint, SignerSet signers, Map<Bytes, Bytes> signatures);

    void finalizeEpoch(long epoch);

    void rotate(SignerSet next, SignerSet signers, Map<Bytes, Bytes> signatures);

    /** Pays the challenger's bond from the wallet. */
    void challenge(Hash checkpoint);

    void rule(long dispute, RefereeVerdict verdict, Map<Bytes, Bytes> signatures);

    /** Ends overdue disputes about checkpoints that fell with an ancestor, collects the bonds that the wallet is owed, and returns their sum. */
    Amount collectBonds();

    @Override
    void close();
}
