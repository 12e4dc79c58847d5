package computer.autonet.protocol.bridge;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.Payment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A mutable copy of a {@link BridgeState}, to which one event is applied. */
final class BridgeUpdate {
    private final BridgeState before;
    private final List<SignerVote> votes;
    private Optional<Identity> owner;
    private Optional<BridgeTerms> terms;
    private BridgeMembers members;
    private long nextEvent;
    private Amount reserve;
    private long dueMillis;
    private boolean open;
    private Optional<Attestation.Checkpoint> signed;
    private boolean discredited;
    private boolean closed;
    private SortedMap<Long, Payment> deposits;
    private SortedMap<Hash, Amount> deferred;
    private SortedMap<Long, BridgeWithdrawal> withdrawals;
    private SortedMap<Long, FinalRound> rounds;
    private SortedMap<Hash, Integer> latestRounds;
    private SortedMap<Long, AnchoredCheckpoint> checkpoints;
    private Optional<WithdrawalFrontier> frontier;
    private Optional<PrunedHistory> pruned;

    private BridgeUpdate(BridgeState state) {
        before = state;
        votes = new ArrayList<>(state.votes());
        owner = state.owner();
        terms = state.terms();
        members = state.members();
        nextEvent = state.nextEvent();
        reserve = state.reserve();
        dueMillis = state.dueMillis();
        open = state.open();
        signed = state.signed();
        discredited = state.discredited();
        closed = state.closed();
        deposits = state.deposits();
        deferred = state.deferred();
        withdrawals = state.withdrawals();
        rounds = state.rounds();
        latestRounds = state.latestRounds();
        checkpoints = state.checkpoints();
        frontier = state.frontier();
        pruned = state.pruned();
    }

    static BridgeState evolve(BridgeState state, BridgeEvent event) {
        return new BridgeUpdate(state).apply(event);
    }

    private BridgeState apply(BridgeEvent event) {
        if (event instanceof BridgeEvent.Founded founded) {
            owner = Optional.of(founded.owner());
            terms = Optional.of(founded.terms());
            members = founded.members();
            reserve = founded.terms().outside();
            dueMillis = founded.dueMillis();
        } else if (event instanceof BridgeEvent.WithdrawalAdded added) {
            withdrawals = Tables.with(withdrawals, added.index(), added.withdrawal());
            reserve = reserve.plus(added.withdrawal().amount());
        } else if (event instanceof BridgeEvent.Voted voted) {
            votes.removeIf(old -> old.topic() == voted.vote().topic()
                    && old.signer().equals(voted.vote().signer()));
            votes.add(voted.vote());
        } else if (event instanceof BridgeEvent.Confirmed confirmed) {
            confirm(confirmed.event(), confirmed.atMillis());
        } else if (event instanceof BridgeEvent.RoundAdded added) {
            rounds = Tables.with(rounds, before.leafCount(), added.round());
            latestRounds = Tables.with(
                    latestRounds, added.round().project(), added.round().round());
            clearVotes(VoteTopic.ROUNDS);
        } else if (event instanceof BridgeEvent.CheckpointDue due) {
            schedule(due.atMillis(), true);
        } else if (event instanceof BridgeEvent.CheckpointSigned quorum) {
            signed = Optional.of(quorum.checkpoint());
        } else if (event instanceof BridgeEvent.FrontierMoved moved) {
            frontier = Optional.of(moved.frontier());
        } else if (event instanceof BridgeEvent.Pruned removal) {
            prune(removal.history());
        } else if (event instanceof BridgeEvent.Reseated reseated) {
            seat(reseated.members());
        } else if (event instanceof BridgeEvent.CreditDeferred bounced) {
            Payment credit = bounced.credit();
            deferred = Tables.with(
                    deferred,
                    credit.owner(),
                    deferred.getOrDefault(credit.owner(), Amount.ZERO).plus(credit.amount()));
        } else {
            deferred = Tables.without(deferred, ((BridgeEvent.CreditRetried) event).owner());
        }
        return new BridgeState(
                owner,
                terms,
                members,
                votes,
                nextEvent,
                reserve,
                dueMillis,
                open,
                signed,
                discredited,
                closed,
                deposits,
                deferred,
                withdrawals,
                rounds,
                latestRounds,
                checkpoints,
                frontier,
                pruned);
    }

    private void prune(PrunedHistory next) {
        PrunedHistory last = before.removed();
        for (long number = last.deposits(); number < next.deposits(); number++) {
            deposits = Tables.without(deposits, number);
        }
        for (long epoch = last.epochs() + 1; epoch <= next.epochs(); epoch++) {
            checkpoints = Tables.without(checkpoints, epoch);
        }
        for (long index = last.leaves().size(); index < next.leaves().size(); index++) {
            BridgeWithdrawal withdrawal = withdrawals.get(index);
            if (withdrawal == null) {
                rounds = Tables.without(rounds, index);
            } else if (withdrawal.claimed()) {
                withdrawals = Tables.without(withdrawals, index);
            }
        }
        pruned = Optional.of(next);
    }

    private void confirm(ChainEvent event, long atMillis) {
        nextEvent++;
        clearVotes(VoteTopic.EVENTS);
        if (event instanceof ChainEvent.Deposited deposit) {
            deposits = Tables.with(deposits, deposit.number(), new Payment(deposit.to(), deposit.amount()));
            reserve = deposit.number() == 0 ? reserve : reserve.minus(deposit.amount());
        } else if (event instanceof ChainEvent.Seated seated) {
            discredited = false;
            // Signers that the steward seated also report their predecessors' seatings.
            if (seated.signers().number() >= members.signers().number()) {
                seat(new BridgeMembers(seated.signers(), members.candidates(), members.referees()));
            }
        } else if (event instanceof ChainEvent.Anchored anchored) {
            long leaves = signed.filter(ours -> ours.digest(before).equals(anchored.id()))
                    .map(Attestation.Checkpoint::leaves)
                    .orElse(0L);
            checkpoints = Tables.with(
                    checkpoints,
                    anchored.epoch(),
                    new AnchoredCheckpoint(
                            anchored.id(),
                            AnchorStatus.PENDING,
                            leaves,
                            open ? dueMillis : 0,
                            anchored.untilSeconds()));
            schedule(atMillis + terms.orElseThrow().intervalMillis(), false);
        } else if (event instanceof ChainEvent.StatusChanged changed) {
            changeStatus(changed, atMillis);
        } else if (event instanceof ChainEvent.Claimed claimed) {
            BridgeWithdrawal paid = withdrawals.get(claimed.index());
            if (paid != null && claimed.index() < before.removed().leaves().size()) {
                withdrawals = Tables.without(withdrawals, claimed.index());
            } else if (paid != null) {
                withdrawals = Tables.with(
                        withdrawals,
                        claimed.index(),
                        new BridgeWithdrawal(paid.payer(), paid.recipient(), paid.amount(), true));
            }
        } else {
            closed = true;
        }
    }

    private void changeStatus(ChainEvent.StatusChanged changed, long atMillis) {
        AnchoredCheckpoint old = Tables.at(checkpoints, changed.epoch());
        if (changed.status() == AnchorStatus.REJECTED) {
            checkpoints = Tables.without(checkpoints, changed.epoch());
            discredited = true;
            // The epoch keeps its time: an honest signer that has signed for it must not be asked for a second
            // checkpoint.
            schedule(old.openedMillis() == 0 ? atMillis : old.openedMillis(), true);
        } else {
            checkpoints = Tables.with(
                    checkpoints,
                    changed.epoch(),
                    new AnchoredCheckpoint(
                            old.id(), changed.status(), old.leaves(), old.openedMillis(), old.untilSeconds()));
        }
    }

    private void schedule(long atMillis, boolean due) {
        dueMillis = atMillis;
        open = due;
        signed = Optional.empty();
        clearVotes(VoteTopic.CHECKPOINT);
    }

    private void seat(BridgeMembers next) {
        members = next;
        votes.clear();
    }

    private void clearVotes(VoteTopic topic) {
        votes.removeIf(vote -> vote.topic() == topic);
    }
}
