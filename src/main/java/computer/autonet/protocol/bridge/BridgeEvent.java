package computer.autonet.protocol.bridge;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.process.Event;

/** A change of a bridge's state. */
public sealed interface BridgeEvent extends Event {
    /** The bridge was created. */
    record Founded(Identity owner, BridgeTerms terms, BridgeMembers members, long dueMillis) implements BridgeEvent {}

    /** A withdrawal got a leaf. */
    record WithdrawalAdded(long index, BridgeWithdrawal withdrawal) implements BridgeEvent {}

    /** A key signed a statement. */
    record Voted(SignerVote vote) implements BridgeEvent {}

    /** A quorum reported an event of the contract. */
    record Confirmed(ChainEvent event, long atMillis) implements BridgeEvent {}

    /** A round got the next leaf. */
    record RoundAdded(FinalRound round) implements BridgeEvent {}

    /** The next checkpoint is due. */
    record CheckpointDue(long atMillis) implements BridgeEvent {}

    /** A quorum signed the next checkpoint. */
    record CheckpointSigned(Attestation.Checkpoint checkpoint) implements BridgeEvent {}

    /** The steward replaced the members. */
    record Reseated(BridgeMembers members) implements BridgeEvent {}

    /** The bridge's account refused to credit a deposit. */
    record CreditDeferred(Payment credit) implements BridgeEvent {}

    /** An owner's deferred credits were sent again. */
    record CreditRetried(Hash owner) implements BridgeEvent {}

    /** Later checkpoint votes hash only the leaves beyond this prefix. */
    record FrontierMoved(WithdrawalFrontier frontier) implements BridgeEvent {}

    /** Settled rows were removed. Skipping these events gives the state with all rows. */
    record Pruned(PrunedHistory history) implements BridgeEvent {}
}
