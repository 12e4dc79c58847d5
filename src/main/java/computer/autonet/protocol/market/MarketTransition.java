package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.challenge.ChallengeVerdict;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Builds one entry of a market, with all the money that it moves. Each step sees the effects of the earlier ones. */
final class MarketTransition {
    private final Context context;
    private final Acts<MarketEvent> acts;
    private MarketState state;

    MarketTransition(MarketState state, Context context) {
        this.state = state;
        this.context = context;
        this.acts = Acts.in(context);
    }

    MarketTransition record(MarketEvent event) {
        acts.event(event);
        state = MarketUpdate.evolve(state, event);
        return this;
    }

    Decision.Accepted<MarketEvent> accepted() {
        return (Decision.Accepted<MarketEvent>) acts.accept();
    }

    MarketTransition ask(long tab, Hash provider, int units, Optional<Hash> saltHash) {
        MarketOffer offer = Tables.at(state.providers(), provider).offer();
        long due = context.timestampMillis()
                - state.outageMillis()
                + state.terms().orElseThrow().answerMillis();
        return record(new MarketEvent.Asked(
                context.slot(),
                new MarketRequest(tab, provider, offer.round(), offer.price(), units, saltHash, due, 0, false)));
    }

    /** Records how a pending request ended, and tells the program that made it, if one did. */
    MarketTransition conclude(MarketRequest request, MarketEvent outcome, UnaryOperator<PurchaseReply> message) {
        record(outcome);
        Tables.at(state.tabs(), request.tab())
                .reply()
                .map(PurchaseReply.class::cast)
                .map(message)
                .ifPresent(reply -> acts.send(reply.receiver(), reply));
        continueClosing(request.tab());
        return continueLeaving(request.provider());
    }

    private void continueClosing(long number) {
        MarketTab tab = Tables.at(state.tabs(), number);
        if (tab.closing() && (tab.open() == 0 || !tab.available().isZero())) {
            close(number);
        }
    }

    /** MARKET-03: returns what is available, and ends the lock if nothing is owed. */
    MarketTransition close(long number) {
        MarketTab tab = Tables.at(state.tabs(), number);
        record(new MarketEvent.TabRefunded(number, tab.available()));
        if (tab.open() > 0 || tab.reply().isPresent()) {
            pay(lockOwner(tab), tab.lock(), List.of(new Payment(tab.buyer(), tab.available())));
        }
        if (tab.open() == 0) {
            record(new MarketEvent.TabEnded(number)).release(lockOwner(tab), tab.lock());
        }
        return this;
    }

    private Hash lockOwner(MarketTab tab) {
        return tab.reply().isPresent() ? context.self().hash() : tab.buyer();
    }

    MarketTransition leave(Hash address) {
        MarketProvider provider = Tables.at(state.providers(), address);
        return record(new MarketEvent.Offered(address, provider.with(provider.offer(), ProviderStatus.LEAVING)))
                .continueLeaving(address);
    }

    private MarketTransition continueLeaving(Hash address) {
        MarketProvider provider = Tables.at(state.providers(), address);
        if (provider.status() == ProviderStatus.LEAVING && provider.open() == 0) {
            record(new MarketEvent.Left(address)).release(address, provider.lock());
        }
        return this;
    }

    private List<Map.Entry<Long, MarketRequest>> overdue(SortedMap<Long, MarketRequest> requests, long byMillis) {
        long latest = context.timestampMillis() - state.outageMillis() - byMillis;
        return requests.entrySet().stream()
                .takeWhile(row -> row.getValue().dueMillis() <= latest)
                .toList();
    }

    /** MARKET-06: the charge goes to the treasury, so that no buyer gains by causing a miss. */
    MarketTransition expire() {
        for (Map.Entry<Long, MarketRequest> row : overdue(state.pending(), 0)) {
            Hash address = row.getValue().provider();
            MarketProvider provider = Tables.at(state.providers(), address);
            Amount charge = provider.status() == ProviderStatus.ACTIVE
                    ? provider.penalty(context.law(), Parameter.SILENCE_CHARGE)
                    : Amount.ZERO;
            pay(address, provider.lock(), List.of(toTreasury(charge)));
            conclude(
                    row.getValue(),
                    new MarketEvent.Missed(row.getKey(), address, charge),
                    reply -> reply.refused(
                            new Refusal(Code.EXPIRED, "the provider did not answer in time", "ask again")));
        }
        return this;
    }

    /** MARKET-07: one payment per tab for all answers whose window has passed. */
    MarketTransition settle() {
        MarketTerms terms = state.terms().orElseThrow();
        List<Map.Entry<Long, MarketRequest>> due = overdue(state.answered(), terms.windowMillis());
        if (due.isEmpty()) {
            return this;
        }
        Hash beneficiary = terms.chain().isPresent() ? context.self().hash() : terms.beneficiary();
        SortedMap<Long, SortedMap<Hash, Amount>> owed = new TreeMap<>();
        for (Map.Entry<Long, MarketRequest> row : due) {
            MarketRequest request = row.getValue();
            Amount royalty = request.cost().share(terms.royalty(), Law.WHOLE);
            SortedMap<Hash, Amount> payees = owed.computeIfAbsent(request.tab(), tab -> new TreeMap<>());
            payees.merge(beneficiary, royalty, Amount::plus);
            payees.merge(request.provider(), request.cost().minus(royalty), Amount::plus);
        }
        record(new MarketEvent.Settled(due.get(due.size() - 1).getKey()));
        owed.forEach((number, payees) -> {
            MarketTab tab = Tables.at(state.tabs(), number);
            pay(
                    lockOwner(tab),
                    tab.lock(),
                    payees.entrySet().stream()
                            .map(payee -> new Payment(payee.getKey(), payee.getValue()))
                            .toList());
            continueClosing(number);
        });
        due.stream().map(row -> row.getValue().provider()).distinct().forEach(this::continueLeaving);
        return this;
    }

    /** MARKET-08: the stake pays the refund, so that a challenge cannot hold a payment back until its lock has ended. */
    MarketTransition adjudge(long request, ChallengeVerdict verdict) {
        MarketTrial trial = Tables.at(state.trials(), request);
        MarketProvider provider = Tables.at(state.providers(), trial.provider());
        boolean wrong = verdict.outcome() == ChallengeOutcome.FALSE;
        Amount refund = wrong ? trial.cost().min(provider.stake()) : Amount.ZERO;
        Amount slash = wrong ? provider.penalty(context.law(), Parameter.FORGERY_SLASH) : Amount.ZERO;
        Amount reward = slash.share(1, 2);
        pay(
                trial.provider(),
                provider.lock(),
                List.of(
                        new Payment(trial.buyer(), refund),
                        new Payment(trial.challenger(), reward),
                        toTreasury(slash.minus(reward))));
        return record(new MarketEvent.Adjudged(request, verdict, refund, slash)).continueLeaving(trial.provider());
    }

    private Payment toTreasury(Amount amount) {
        return new Payment(context.genesis().treasury().address(), amount);
    }

    private void pay(Hash owner, long lock, List<Payment> payments) {
        if (payments.stream().anyMatch(payment -> !payment.amount().isZero())) {
            acts.send(context.accountOf(owner), new AccountCommand.Pay(lock, payments));
        }
    }

    void release(Hash owner, long lock) {
        acts.send(context.accountOf(owner), new AccountCommand.Release(lock, 0));
    }
}
