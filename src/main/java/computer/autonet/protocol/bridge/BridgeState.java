package computer.autonet.protocol.bridge;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.Payment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The state of a bridge. Everything about the chain is as its signers have reported it.
 *
 * @param owner absent until the bridge is created, like {@code terms}
 * @param nextEvent how many of the contract's events were applied
 * @param reserve the ATN in the bridge's account that mirror those outside the contract
 * @param dueMillis when the next checkpoint is or was due
 * @param open whether that time has come
 * @param signed the next checkpoint, once a quorum has signed it
 * @param discredited whether a checkpoint was rejected since the signers were seated
 * @param deposits by number
 * @param deferred credits that the bridge's account could not cover yet, by owner
 * @param withdrawals by leaf index, in one tree with {@code rounds}
 * @param latestRounds the newest round with a leaf, by project
 * @param checkpoints by epoch, without rejected ones
 * @param frontier the leaves that the last signed checkpoint covers; absent before rules version 3
 * @param pruned the rows that were removed; absent while the tables are complete
 */
public record BridgeState(
        Optional<Identity> owner,
        Optional<BridgeTerms> terms,
        BridgeMembers members,
        List<SignerVote> votes,
        long nextEvent,
        Amount reserve,
        long dueMillis,
        boolean open,
        Optional<Attestation.Checkpoint> signed,
        boolean discredited,
        boolean closed,
        SortedMap<Long, Payment> deposits,
        SortedMap<Hash, Amount> deferred,
        SortedMap<Long, BridgeWithdrawal> withdrawals,
        SortedMap<Long, FinalRound> rounds,
        SortedMap<Hash, Integer> latestRounds,
        SortedMap<Long, AnchoredCheckpoint> checkpoints,
        Optional<WithdrawalFrontier> frontier,
        Optional<PrunedHistory> pruned) {
    /** How long a bridge may owe a checkpoint before it counts as lost. Signers that have left cannot report its end. */
    private static final long LOST_MILLIS = Duration.ofDays(30).toMillis();

    public static final BridgeState NONE = new BridgeState(
            Optional.empty(),
            Optional.empty(),
            new BridgeMembers(new SignerSet(0, List.of()), List.of(), List.of()),
            List.of(),
            0,
            Amount.ZERO,
            0,
            false,
            Optional.empty(),
            false,
            false,
            Tables.empty(),
            Tables.empty(),
            Tables.empty(),
            Tables.empty(),
            Tables.empty(),
            Tables.empty(),
            Optional.empty(),
            Optional.empty());

    public BridgeState {
        votes = List.copyOf(votes);
        deposits = Tables.copyOf(deposits);
        deferred = Tables.copyOf(deferred);
        withdrawals = Tables.copyOf(withdrawals);
        rounds = Tables.copyOf(rounds);
        latestRounds = Tables.copyOf(latestRounds);
        checkpoints = Tables.copyOf(checkpoints);
    }

    public BridgeContracts contracts() {
        return terms.orElseThrow().contracts();
    }

    public SignerSet signers() {
        return members.signers();
    }

    /** Whether the supply is locked on the chain and the contract still accepts the signers' checkpoints. */
    public boolean isActive() {
        return !deposits.isEmpty() && !discredited && !closed;
    }

    /** BRIDGE-02: whether the bridge is not expected to pay out new withdrawals. */
    public boolean isLost(long nowMillis) {
        return closed || nowMillis >= dueMillis + LOST_MILLIS;
    }

    public boolean awaitsCheckpoint() {
        return open && isActive();
    }

    public long lastEpoch() {
        return checkpoints.isEmpty() ? 0 : checkpoints.lastKey();
    }

    public long depositCount() {
        return nextKey(deposits);
    }

    private static long nextKey(SortedMap<Long, ?> table) {
        return table.isEmpty() ? 0 : table.lastKey() + 1;
    }

    PrunedHistory removed() {
        return pruned.orElse(PrunedHistory.NONE);
    }

    public Hash lastCheckpoint() {
        return checkpoints.isEmpty()
                ? terms.orElseThrow().genesisCheckpoint()
                : Tables.at(checkpoints, lastEpoch()).id();
    }

    public int latestRound(Hash project) {
        return latestRounds.getOrDefault(project, 0);
    }

    public long leafCount() {
        return Math.max(removed().leaves().size(), Math.max(nextKey(withdrawals), nextKey(rounds)));
    }

    /**
     * The leaf hashes of the withdrawal tree.
     *
     * @throws IllegalStateException if leaves were removed; see {@link BridgeEvent.Pruned}
     */
    public List<Hash> leaves() {
        return LongStream.range(0, leafCount()).mapToObj(this::leaf).toList();
    }

    private Hash leaf(long index) {
        BridgeWithdrawal withdrawal = withdrawals.get(index);
        return withdrawal != null
                ? withdrawal.leaf(index, contracts())
                : Tables.at(rounds, index).leaf(index);
    }

    /** The first {@code count} leaves of the withdrawal tree, which include all removed ones. */
    WithdrawalFrontier prefix(long count) {
        WithdrawalFrontier base = removed().leaves();
        return frontier.filter(last -> base.size() <= last.size() && last.size() <= count)
                .orElse(base)
                .at(count, this::leaf);
    }

    /** The signatures for a statement, by chain address. */
    public SortedMap<Bytes, Bytes> signatures(Attestation statement) {
        Hash digest = statement.digest(this);
        var signatures = new TreeMap<Bytes, Bytes>();
        votes.stream()
                .filter(vote ->
                        vote.topic() == statement.topic() && vote.digest().equals(digest))
                .forEach(vote -> signatures.put(vote.signer(), vote.signature()));
        return signatures;
    }
}
