package computer.autonet.agent;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTab;
import computer.autonet.protocol.process.Draft;
import computer.autonet.support.UserError;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Buys one answer from an agent's allowance. It draws only what its tab lacks, and leaves the change there for the next purchase. */
public record AgentPurchase(PaidRequest request, MarketClient market) {
    private static final String CLOSE = "close";
    private static final String OPEN = "open";
    private static final String ASK = "ask";

    /** @param providers those that may get the request; any if empty */
    public PaidAnswer buy(Bytes question, int units, Set<Hash> providers, Optional<Amount> maxPrice) {
        SigningKey key = request.agent().key();
        Optional<PaidAnswer> earlier = request.applied(ASK, market.id())
                .flatMap(LoggedRequest::of)
                .flatMap(asked -> asked.answer(market, key));
        if (earlier.isPresent()) {
            return earlier.get();
        }
        MarketClient.requireNone(MarketRules.oversized(question));
        int round = market.servedRound(providers);
        Amount price = market.offers(providers).stream()
                .map(Map.Entry::getValue)
                .filter(provider -> provider.offer().round() == round
                        && maxPrice.map(most -> most.covers(provider.offer().price()))
                                .orElse(true))
                .sorted(Comparator.comparing(provider -> provider.history().convicted() > 0))
                .findFirst()
                .orElseThrow(() -> new UserError(
                        "NO_PROVIDER",
                        "no provider offers the model at this price",
                        "compare max_price with the market's offers"))
                .offer()
                .price();
        var buyer = new MarketBuyer(market, key, tabWith(price.share(units, 1)));
        try {
            buyer.restrictTo(providers);
            return request.recording(ASK, market.id(), () -> buyer.ask(question.toArray(), units, round, maxPrice));
        } finally {
            buyer.detach();
        }
    }

    /** A tab cannot grow, so one that is too small or about to expire is replaced. */
    private long tabWith(Amount cost) {
        ActingAgent agent = request.agent();
        MarketState state = market.state();
        long now = agent.session().nowMillis();
        long neededUntil = now + state.terms().orElseThrow().lockMillis();
        Optional<Map.Entry<Long, MarketTab>> tab = state.tabs().entrySet().stream()
                .filter(row ->
                        !row.getValue().closing() && row.getValue().buyer().equals(agent.address()))
                .max(Comparator.comparing(row -> row.getValue().available()));
        if (Stream.of(AgentPayments.STEP, CLOSE, OPEN).noneMatch(request::hasBegun)
                && tab.filter(row -> row.getValue().available().covers(cost)
                                && row.getValue().untilMillis() > neededUntil)
                        .isPresent()) {
            return tab.orElseThrow().getKey();
        }
        long from = request.firstSlot(market.id());
        ProcessId account = agent.session().account(agent.address());
        Draft lock = request.applied(OPEN, account).orElseGet(() -> {
            Amount budget = collect(cost, tab);
            return request.submit(
                    OPEN, account, () -> MarketCommand.OpenTab.lock(market.id(), budget, agent.address(), now));
        });
        Draft opened = market.awaitLock(from, account, lock.slot());
        if (opened.bounced().isPresent()) {
            request.forget(OPEN);
            MarketClient.requireNone(opened.bounced());
        }
        request.forget(AgentPayments.STEP, CLOSE, OPEN);
        return opened.slot();
    }

    /** Brings the old tab's change and the rest of the cost into the agent's account. A refusal leaves the tab open. */
    private Amount collect(Amount cost, Optional<Map.Entry<Long, MarketTab>> tab) {
        var payments = new AgentPayments(request);
        Optional<Amount> refunded = request.applied(CLOSE, market.id()).map(AgentPurchase::refund);
        Amount change =
                refunded.or(() -> tab.map(row -> row.getValue().available())).orElse(Amount.ZERO);
        Amount missing = cost.minus(cost.min(change));
        Amount drawn = missing.isZero()
                        && request.applied(
                                        AgentPayments.STEP, request.agent().id().tree())
                                .isEmpty()
                ? Amount.ZERO
                : payments.draw(missing);
        Amount budget = drawn.plus(refunded.or(() -> tab.map(row ->
                        refund(request.submit(CLOSE, market.id(), () -> new MarketCommand.CloseTab(row.getKey())))))
                .orElse(Amount.ZERO));
        payments.awaitBalance(budget);
        return budget;
    }

    private static Amount refund(Draft closing) {
        return MarketClient.event(closing, MarketEvent.TabRefunded.class)
                .map(MarketEvent.TabRefunded::amount)
                .orElse(Amount.ZERO);
    }
}
