package computer.autonet.protocol.bridge;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.RulesFeature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Decides one command of a bridge. Each step sees the state after the events before it. */
final class BridgeHandler {
    private final Context context;
    private final Acts<BridgeEvent> acts;
    private final ProcessId account;
    private BridgeState state;

    BridgeHandler(BridgeState state, Context context) {
        this.state = state;
        this.context = context;
        this.acts = Acts.in(context);
        this.account = context.accountOf(context.self().hash());
    }

    Decision<BridgeEvent> decide(BridgeCommand command) {
        if (command instanceof BridgeCommand.Found found) {
            return state.terms().isPresent()
                    ? Decision.refuse(Code.ALREADY_DONE, "the bridge exists", "create another one")
                    : backedBy(found.owner().address(), found, lock -> found(found, lock));
        }
        if (state.terms().isEmpty()) {
            return Decision.refuse(Code.NO_SUCH_PROCESS, "the bridge does not exist", "create it first");
        }
        if (command instanceof BridgeCommand.Withdraw withdraw) {
            return backedBy(context.self().hash(), withdraw, payment -> withdraw(withdraw, payment));
        }
        if (command instanceof BridgeCommand.Reseat reseat) {
            return backedBy(state.terms().get().steward(), reseat, lock -> {
                record(new BridgeEvent.Reseated(reseat.members()));
                return release(lock);
            });
        }
        return command instanceof BridgeCommand.Attest vote ? attest(vote) : checkOpen();
    }

    private Decision<BridgeEvent> checkOpen() {
        if (state.isLost(context.timestampMillis())) {
            return Decision.refuse(Code.EXPIRED, "the bridge is closed or abandoned", "use another bridge");
        }
        return state.isActive() ? acts.accept() : inactive();
    }

    private static Decision<BridgeEvent> inactive() {
        return Decision.refuse(Code.WRONG_PHASE, "the bridge is not active", "see autonet bridge show");
    }

    private Decision<BridgeEvent> backedBy(
            Hash owner, Backed command, Function<Backing, Decision<BridgeEvent>> handler) {
        if (command.backing().isEmpty() || !context.sentBy(context.accountOf(owner))) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    context.origin() + " may not send this command",
                    "send it through the account of " + owner);
        }
        Backing backing = command.backing().get();
        return command.unfit(backing, context)
                .<Decision<BridgeEvent>>map(Decision.Refused::new)
                .orElseGet(() -> handler.apply(backing));
    }

    private Decision<BridgeEvent> found(BridgeCommand.Found found, Backing lock) {
        record(new BridgeEvent.Founded(
                found.owner(),
                found.terms(),
                found.members(),
                context.timestampMillis() + found.terms().intervalMillis()));
        acts.send(
                context.sender(),
                new AccountCommand.Pay(
                        lock.lock(), List.of(new Payment(context.self().hash(), lock.amount()))));
        return release(lock);
    }

    private Decision<BridgeEvent> withdraw(BridgeCommand.Withdraw withdraw, Backing payment) {
        if (!state.isActive()) {
            return inactive();
        }
        record(new BridgeEvent.WithdrawalAdded(
                state.leafCount(),
                new BridgeWithdrawal(payment.owner(), withdraw.recipient(), payment.amount(), false)));
        return release(payment);
    }

    private Decision<BridgeEvent> attest(BridgeCommand.Attest vote) {
        Attestation statement = vote.statement();
        if (!statement.fits(state)) {
            return Decision.refuse(
                    Code.WRONG_PHASE,
                    "the statement is malformed or out of date",
                    "read the bridge's state and vote again");
        }
        Hash digest = statement.digest(state);
        Optional<Bytes> signer = Secp256k1Key.signer(digest, vote.signature());
        Hash delivery = BridgeCommand.Attest.delivery(context.self(), context.signer(), digest);
        if (signer.isEmpty() || !signer.equals(Secp256k1Key.signer(delivery, vote.authorization()))) {
            return Decision.refuse(
                    Code.BAD_SIGNATURE,
                    "the vote was not signed for this sender",
                    "sign the statement and its delivery with one chain key");
        }
        List<Bytes> voters = statement.topic() == VoteTopic.RULING
                ? state.members().referees()
                : state.signers().addresses();
        if (!voters.contains(signer.get())) {
            return Decision.refuse(
                    Code.NOT_A_MEMBER,
                    EvmWords.hex(signer.get()) + " has no seat",
                    "use a key that autonet bridge show lists");
        }
        if (state.signatures(statement).containsKey(signer.get())) {
            return Decision.refuse(Code.ALREADY_DONE, "the vote is recorded", "wait for the other keys");
        }
        if (statement instanceof Attestation.Checkpoint checkpoint && !hasOwnLeaves(checkpoint)) {
            return Decision.refuse(
                    Code.COMMITMENT_MISMATCH,
                    "the withdrawal root is not that of the bridge's leaves",
                    "compute it from the bridge's log");
        }
        record(new BridgeEvent.Voted(new SignerVote(statement.topic(), signer.get(), digest, vote.signature())));
        return state.signers().isQuorum(state.signatures(statement).keySet()) ? adopt(statement) : acts.accept();
    }

    private boolean hasOwnLeaves(Attestation.Checkpoint checkpoint) {
        return state.prefix(checkpoint.leaves())
                .root()
                .equals(checkpoint.roots().withdrawalRoot());
    }

    /** Rotations and rulings take effect on the chain, and come back as its events. */
    private Decision<BridgeEvent> adopt(Attestation statement) {
        retryDeferredCredits();
        if (statement instanceof Attestation.Events report) {
            return confirm(report.events());
        }
        if (statement instanceof Attestation.FinalRounds rounds) {
            rounds.rounds().forEach(round -> record(new BridgeEvent.RoundAdded(round)));
            prune();
        } else if (statement instanceof Attestation.Checkpoint checkpoint
                && !state.signed().equals(Optional.of(checkpoint))) {
            record(new BridgeEvent.CheckpointSigned(checkpoint));
            if (RulesFeature.BOUNDED_HISTORY.isEnacted(context.law())) {
                record(new BridgeEvent.FrontierMoved(state.prefix(checkpoint.leaves())));
            }
        }
        return acts.accept();
    }

    private Decision<BridgeEvent> confirm(List<ChainEvent> events) {
        for (ChainEvent event : events) {
            if (!isPossible(event)) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "event " + state.nextEvent() + " of the chain contradicts the bridge's state",
                        "check the RPC endpoint, and that the contract was deployed for this bridge");
            }
            record(new BridgeEvent.Confirmed(event, context.timestampMillis()));
            if (event instanceof ChainEvent.Deposited deposit
                    && deposit.number() > 0
                    && !deposit.amount().isZero()) {
                acts.send(account, new AccountCommand.Transfer(deposit.to(), deposit.amount()));
            }
        }
        prune();
        return acts.accept();
    }

    /** BRIDGE-19. */
    private void prune() {
        if (RulesFeature.ARCHIVED_HISTORY.isEnacted(context.law())) {
            PrunedHistory next = state.removed().next(state);
            if (!next.equals(state.removed())) {
                record(new BridgeEvent.Pruned(next));
            }
        }
    }

    /** BRIDGE-05: not even a quorum can credit a deposit twice, or more than the reserve. */
    private boolean isPossible(ChainEvent event) {
        if (event instanceof ChainEvent.Deposited deposit) {
            return deposit.number() == state.depositCount()
                    && (deposit.number() == 0
                            ? locksSupply(deposit)
                            : state.reserve().covers(deposit.amount()));
        }
        if (event instanceof ChainEvent.Anchored anchored) {
            return anchored.epoch() == state.lastEpoch() + 1;
        }
        if (event instanceof ChainEvent.StatusChanged changed) {
            AnchoredCheckpoint checkpoint = state.checkpoints().get(changed.epoch());
            return checkpoint != null
                    && checkpoint.status() != AnchorStatus.FINAL
                    && (changed.status() != AnchorStatus.REJECTED || changed.epoch() == state.lastEpoch());
        }
        return true;
    }

    private boolean locksSupply(ChainEvent.Deposited first) {
        Amount supply = context.genesis().issued().getOrDefault(Asset.ATN, Amount.ZERO);
        return first.to().equals(context.self().hash())
                && first.amount().units().add(state.reserve().units()).equals(supply.units());
    }

    private void retryDeferredCredits() {
        for (Map.Entry<Hash, Amount> credit : Tables.page(state.deferred(), 0, Attestation.MAX_ITEMS)) {
            record(new BridgeEvent.CreditRetried(credit.getKey()));
            acts.send(account, new AccountCommand.Transfer(credit.getKey(), credit.getValue()));
        }
    }

    private Decision<BridgeEvent> release(Backing lock) {
        return acts.send(context.sender(), new AccountCommand.Release(lock.lock(), 0))
                .accept();
    }

    private void record(BridgeEvent event) {
        acts.event(event);
        state = BridgeUpdate.evolve(state, event);
    }
}
