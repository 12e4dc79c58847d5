package computer.autonet.agent;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Intent;
import computer.autonet.client.RefusedException;
import computer.autonet.client.encryption.SignedKeys;
import computer.autonet.client.market.AvoidedProviders;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTab;
import computer.autonet.protocol.process.Draft;
import computer.autonet.support.UserError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Buys one answer from an agent's allowance. It draws only what its tab and account lack, and keeps the change for the next purchase. */
public record AgentPurchase(PaidRequest request, MarketClient market, AvoidedProviders avoided) {
    private static final String CLOSE = "close";
    private static final String OPEN = "open";
    private static final String ASK = "ask";

    /** Without a limit, one provider with an absurd price would take the whole allowance whenever the others decline. */
    private static final int DEFAULT_PRICE_FACTOR = 10;

    private static final Set<String> OUTAGES = Set.of("UNAVAILABLE", "TIMEOUT", "NO_CAPACITY", SignedKeys.UNVERIFIED);

    /** @param providers those that may get the request; any if empty */
    public PaidAnswer buy(Bytes question, int units, Set<Hash> providers, Optional<Amount> maxPrice) {
        SigningKey key = request.agent().key();
        Optional<PaidAnswer> earlier = request.applied(ASK, market.id())
                .map(shown -> request.confirm(ASK, market.id(), shown))
                .flatMap(LoggedRequest::of)
                .flatMap(asked -> asked.answer(market, key));
        if (earlier.isPresent()) {
            return earlier.get();
        }
        MarketClient.requireNone(MarketRules.oversized(question, market.terms().blobPayloads()));
        ProcessId court = market.terms().court();
        List<Map.Entry<Hash, MarketProvider>> candidates = candidates(providers, maxPrice);
        List<Map.Entry<Hash, MarketProvider>> offers = avoided.byReputation(
                market, court, providers.isEmpty() ? avoided.unconvicted(market, court, candidates) : candidates);
        Amount limit = maxPrice.orElseGet(
                () -> offers.get(0).getValue().offer().price().share(DEFAULT_PRICE_FACTOR, 1));
        Map<Hash, RefusedException> failures = new LinkedHashMap<>();
        List<RuntimeException> limits = new ArrayList<>();
        for (Map.Entry<Hash, MarketProvider> row : avoided.inTurn(market, court, offers)) {
            MarketOffer offer = row.getValue().offer();
            if (!limit.covers(offer.price())) {
                limits.add(new UserError(
                        "NO_PROVIDER",
                        "the cheaper providers did not answer, and the next asks " + offer.price() + " ATN per unit",
                        "retry later, or give that max_price with a new request_id"));
                continue;
            }
            try {
                Optional<PaidAnswer> answer = ask(row.getKey(), offer, question, units, failures);
                if (answer.isPresent()) {
                    avoided.answeredAfter(market, failures);
                    return answer.get();
                }
            } catch (OwnerActionException e) {
                // The allowance may still cover an avoided provider.
                limits.add(e);
            }
        }
        // More money would not help a faulty request.
        boolean outage = failures.values().stream().allMatch(why -> OUTAGES.contains(why.code()));
        if (outage && !limits.isEmpty()) {
            throw limits.get(0);
        }
        RefusedException first = failures.values().iterator().next();
        throw limits.isEmpty()
                ? first
                : new RefusedException(
                        first.code(),
                        first.detail(),
                        first.remedy() + ", or reach dearer providers with a higher max_price or allowance");
    }

    /** At least one offer of the best round. */
    private List<Map.Entry<Hash, MarketProvider>> candidates(Set<Hash> providers, Optional<Amount> maxPrice) {
        int round = market.servedRound(providers);
        List<Map.Entry<Hash, MarketProvider>> offers = market.offers(providers).stream()
                .filter(row -> row.getValue().offer().round() == round
                        && maxPrice.map(most ->
                                        most.covers(row.getValue().offer().price()))
                                .orElse(true))
                .toList();
        if (offers.isEmpty()) {
            throw new UserError(
                    "NO_PROVIDER",
                    "no provider offers the model at this price",
                    "compare max_price with the market's offers");
        }
        return offers;
    }

    /** The request's record carries a refused message's nonce over to the next provider. */
    private Optional<PaidAnswer> ask(
            Hash provider, MarketOffer offer, Bytes question, int units, Map<Hash, RefusedException> failures) {
        var buyer = new MarketBuyer(
                market, request.agent().key(), tabWith(offer.price().share(units, 1)));
        try {
            return request.recording(
                    ASK,
                    market.id(),
                    () -> buyer.attempt(
                            provider, offer, question, units, new Intent(), why -> failures.put(provider, why)));
        } catch (RefusedException e) {
            if (e.code().equals("ANSWER_INVALID")) {
                avoided.add(market, provider);
            }
            throw e;
        } finally {
            buyer.detach();
        }
    }

    /** A tab cannot grow, so one that is too small or about to expire is replaced. A refused draw leaves it open. */
    private long tabWith(Amount cost) {
        ActingAgent agent = request.agent();
        ProcessId account = agent.session().account(agent.address());
        long from = request.firstSlot(market.id());
        request.applied(CLOSE, market.id()).ifPresent(this::awaitRefund);
        request.applied(OPEN, account).ifPresent(lock -> awaitTab(from, account, lock));

        MarketState state = market.state();
        long now = agent.session().nowMillis();
        long neededUntil = now + state.terms().orElseThrow().lockMillis();
        Optional<Map.Entry<Long, MarketTab>> tab = state.tabs().entrySet().stream()
                .filter(row ->
                        !row.getValue().closing() && row.getValue().buyer().equals(agent.address()))
                .max(Comparator.comparing(row -> row.getValue().available()));
        var payments = new AgentPayments(request);
        if (tab.isPresent()) {
            long number = tab.get().getKey();
            MarketTab old = tab.get().getValue();
            if (old.available().covers(cost) && old.untilMillis() > neededUntil) {
                return number;
            }
            payments.cover(cost.minus(cost.min(old.available())));
            awaitRefund(request.submit(CLOSE, market.id(), () -> new MarketCommand.CloseTab(number)));
        }
        payments.cover(cost);
        return awaitTab(
                from,
                account,
                request.submit(
                        OPEN, account, () -> MarketCommand.OpenTab.lock(market.id(), cost, agent.address(), now)));
    }

    private void awaitRefund(Draft closing) {
        new AgentPayments(request).awaitDelivery(market.id(), closing);
        request.forget(CLOSE);
    }

    private long awaitTab(long fromSlot, ProcessId account, Draft lock) {
        Draft opened = market.awaitLock(fromSlot, account, lock.slot());
        if (opened.bounced().isPresent()) {
            new AgentPayments(request).awaitDelivery(market.id(), opened);
        }
        request.forget(OPEN);
        MarketClient.requireNone(opened.bounced());
        return opened.slot();
    }
}
