package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Origin;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.process.RulesFeature;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The rules of an inference market. They know prices, deadlines and stakes, and never run a model. */
public final class MarketRules implements Rules<MarketState, MarketCommand, MarketEvent> {
    public static final Kind KIND = Kind.MARKET;

    /** An input or output as it is logged; with its envelope and signature it fits in one message. */
    public static final int MAX_PAYLOAD_BYTES = 240_000;

    /** An encrypted input or output in a blob. A larger one counts as one that does not decrypt (MARKET-19). */
    public static final int MAX_BLOB_BYTES = 16 << 20;

    /** With {@link #MAX_CAPACITY} and {@link #MAX_TABS}: one page of the state has all providers, tabs and pending requests. */
    public static final int MAX_PROVIDERS = 50;

    static final int MAX_CAPACITY = 20;
    static final int MAX_TABS = 1_000;
    static final int MAX_REASON_BYTES = 1_000;

    /** Unsettled requests of one provider. */
    static final int MAX_OPEN = 10_000;

    /** MARKET-39: a larger stake allows one for each {@link #STAKE_PER_OPEN}, up to this many. */
    public static final int MAX_STAKED_OPEN = 100_000;

    static final Amount STAKE_PER_OPEN = Amount.parseTokens("0.01");

    /** Requests in one {@link MarketCommand.Acknowledge}. */
    public static final int MAX_ACKNOWLEDGED = 1_000;

    static final int MAX_DEBTS = 200;

    static Optional<Refusal> invalid(String cause, String remedy) {
        return Optional.of(new Refusal(Code.INVALID_ARGUMENT, cause, remedy));
    }

    static Optional<Refusal> unfit(Backing money, Context context) {
        return RulesFeature.MARKETS
                .unlessEnacted(context.law())
                .or(() -> money.asset().isAtn()
                        ? Optional.empty()
                        : invalid("a market takes no other asset than ATN", "use ATN"));
    }

    /** Why an input or output cannot be logged. */
    public static Optional<Refusal> oversized(Bytes payload) {
        return oversized(payload, false);
    }

    /** Why an input or output cannot be sent, even as a blob if those are allowed. */
    public static Optional<Refusal> oversized(Bytes payload, boolean blobs) {
        int limit = blobs ? MAX_BLOB_BYTES : MAX_PAYLOAD_BYTES;
        return payload.size() <= limit
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Code.TOO_LARGE,
                        "the request or its answer has " + payload.size() + " bytes, and the limit is " + limit,
                        "split the request"));
    }

    @Override
    public Kind kind() {
        return KIND;
    }

    @Override
    public MarketState initial(ProcessId id, Genesis genesis) {
        return MarketState.NONE;
    }

    @Override
    public boolean exists(MarketState state) {
        return state.terms().isPresent();
    }

    @Override
    public Decision<MarketEvent> decide(MarketState state, MarketCommand command, Context context) {
        return command instanceof Act && !(context.origin() instanceof Origin.Signer)
                ? Decision.refuse(Code.NOT_AUTHORISED, "a process cannot send this command", "sign it")
                : new MarketHandler(state, context).decide(command);
    }

    @Override
    public MarketState evolve(MarketState state, MarketEvent event) {
        return MarketUpdate.evolve(state, event);
    }

    @Override
    public OptionalLong deadlineMillis(MarketState state) {
        return Stream.of(
                        firstDue(state.pending()),
                        firstDue(state.answered())
                                .map(due -> due + state.terms().orElseThrow().settlementMillis()),
                        state.firstReopened().stream()
                                .mapToLong(row -> row.getValue().liableMillis()))
                .flatMapToLong(dues -> dues)
                .map(due -> due + state.outageMillis())
                .min();
    }

    private static LongStream firstDue(SortedMap<Long, MarketRequest> requests) {
        return Tables.page(requests, 0, 1).stream()
                .mapToLong(row -> row.getValue().dueMillis());
    }

    @Override
    public MarketState extended(MarketState state, long byMillis) {
        return MarketUpdate.extended(state, byMillis);
    }

    @Override
    public Decision.Accepted<MarketEvent> onDeadline(MarketState state, Context context) {
        return new MarketTransition(state, context)
                .expire()
                .settle()
                .endLiabilities()
                .accepted();
    }

    @Override
    public Decision.Accepted<MarketEvent> onDone(MarketState state, Command ours, List<Event> events, Context context) {
        var next = new MarketTransition(state, context);
        if (ours instanceof BridgeCommand.CheckOpen open) {
            state.terms().flatMap(MarketTerms::chain).ifPresent(to -> next.withdrawRoyalty(to, open.amount()));
        } else if (ours instanceof AccountCommand.Pay pay) {
            next.recordFees(pay.payments());
        }
        return next.accepted();
    }

    /** MARKET-09, MARKET-16. */
    @Override
    public Decision.Accepted<MarketEvent> onBounce(MarketState state, Command ours, Refusal refusal, Context context) {
        var next = new MarketTransition(state, context);
        if (ours instanceof BridgeCommand.CheckOpen
                && (refusal.code() == Code.EXPIRED || refusal.code() == Code.NOT_THE_CREATOR)) {
            next.sweepRoyalty();
        } else if (ours instanceof AccountCommand.Pay pay && RulesFeature.MARKET_REMEDIES.isEnacted(context.law())) {
            next.recordDebts(context.sender(), pay.payments());
        }
        return next.accepted();
    }
}
