package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.challenge.ChallengeVerdict;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.solver.SolverCommand;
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

    MarketTransition ask(long tab, Hash provider, int units, Optional<Hash> saltHash, boolean acceptsBlob) {
        MarketOffer offer = Tables.at(state.providers(), provider).offer();
        long due = marketMillis() + state.terms().orElseThrow().answerMillis();
        // MARKET-33: the request fixes it, so that a change of the rules cannot invalidate an answer on its way.
        boolean commitsRows = saltHash.isPresent() && RulesFeature.ROW_COMMITMENTS.isEnacted(context.law());
        return record(new MarketEvent.Asked(
                context.slot(),
                new MarketRequest(
                        tab,
                        provider,
                        offer.round(),
                        offer.price(),
                        units,
                        saltHash,
                        due,
                        0,
                        false,
                        acceptsBlob,
                        commitsRows)));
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
            record(new MarketEvent.Left(address));
            provider.locks().forEach(lock -> release(address, lock));
        }
        return this;
    }

    private List<Map.Entry<Long, MarketRequest>> overdue(SortedMap<Long, MarketRequest> requests, long byMillis) {
        long latest = marketMillis() - byMillis;
        return requests.entrySet().stream()
                .takeWhile(row -> row.getValue().dueMillis() <= latest)
                .toList();
    }

    /** MARKET-06: the charge goes to the treasury, so that no buyer gains by causing a miss. */
    MarketTransition expire() {
        for (Map.Entry<Long, MarketRequest> row : overdue(state.pending(), 0)) {
            Hash address = row.getValue().provider();
            MarketProvider provider = Tables.at(state.providers(), address);
            Amount charge =
                    provider.fine(context.law(), row.getKey(), row.getValue().cost());
            payFromStake(address, provider, List.of(toTreasury(charge)));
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
        SortedMap<Long, SortedMap<Hash, Amount>> owed = new TreeMap<>();
        for (Map.Entry<Long, MarketRequest> row : due) {
            MarketRequest request = row.getValue();
            Amount earned = terms.lessRoyalty(request.cost());
            SortedMap<Hash, Amount> payees = owed.computeIfAbsent(request.tab(), tab -> new TreeMap<>());
            payees.merge(beneficiary(), request.cost().minus(earned), Amount::plus);
            payees.merge(request.provider(), earned, Amount::plus);
        }
        record(new MarketEvent.Settled(due.get(due.size() - 1).getKey()));
        owed.forEach((number, payees) -> {
            payEarnings(
                    Tables.at(state.tabs(), number),
                    payees.entrySet().stream()
                            .map(payee -> new Payment(payee.getKey(), payee.getValue()))
                            .toList());
            continueClosing(number);
        });
        due.stream().map(row -> row.getValue().provider()).distinct().forEach(this::continueLeaving);
        return this;
    }

    private Hash beneficiary() {
        MarketTerms terms = state.terms().orElseThrow();
        return terms.chain().isPresent() ? context.self().hash() : terms.beneficiary();
    }

    /** MARKET-28: an order with a fee asks for the account's answer, which leads to {@link #recordFees}. */
    private void payEarnings(MarketTab tab, List<Payment> earnings) {
        List<Payment> payments = state.terms().orElseThrow().networkFee().withhold(earnings, context.genesis());
        if (payments.size() > earnings.size()) {
            acts.ask(context.accountOf(lockOwner(tab)), new AccountCommand.Pay(tab.lock(), payments));
        } else {
            pay(lockOwner(tab), tab.lock(), payments);
        }
    }

    /**
     * MARKET-31: adds each provider's part of a paid order's fee to its record. An order that bounces adds nothing, or a provider
     * could buy from itself and withdraw the tab's lock during an outage.
     */
    MarketTransition recordFees(List<Payment> paid) {
        Amount fee = paid.get(paid.size() - 1).amount();
        List<Payment> earnings = paid.subList(0, paid.size() - 1);
        Amount total = earnings.stream().map(Payment::amount).reduce(Amount.ZERO, Amount::plus);
        for (Payment earning : earnings) {
            Amount part = fee.share(earning.amount().units(), total.units());
            if (!part.isZero() && !isOnlyRoyalty(earning.owner())) {
                acts.send(context.owned(Kind.SOLVER, earning.owner()), new SolverCommand.RecordFee(part));
            }
        }
        return this;
    }

    private boolean isOnlyRoyalty(Hash payee) {
        return payee.equals(beneficiary())
                && state.terms().orElseThrow().royalty() > 0
                && !state.providers().containsKey(payee);
    }

    /** MARKET-08: the stake pays the refund, so that a challenge cannot hold a payment back until its lock has ended. */
    MarketTransition adjudge(long request, ChallengeVerdict verdict) {
        MarketTrial trial = Tables.at(state.trials(), request);
        MarketProvider provider = Tables.at(state.providers(), trial.provider());
        boolean wrong = verdict.outcome() == ChallengeOutcome.FALSE;
        boolean withheld = trial.isWithheld(verdict);
        Amount refund = wrong || withheld ? trial.cost().min(provider.stake()) : Amount.ZERO;
        Amount slash = wrong ? provider.penalty(context.law(), Parameter.FORGERY_SLASH) : Amount.ZERO;
        Amount reward = slash.share(1, 2);
        // MARKET-20: if the buyer bore the fees, no cheap answer would be worth a challenge, and withholding would pay.
        Amount fees = withheld
                ? trial.fees().orElseThrow().min(provider.penalty(context.law(), Parameter.FORGERY_SLASH))
                : Amount.ZERO;
        payFromStake(
                trial.provider(),
                provider,
                List.of(
                        new Payment(trial.buyer(), refund),
                        new Payment(trial.challenger(), reward.plus(fees)),
                        toTreasury(slash.minus(reward))));
        record(new MarketEvent.Adjudged(request, verdict, refund.plus(fees), slash));
        // MARKET-31: also without an economy, or a cheat could keep its record clean by lying only in older markets.
        if (wrong && RulesFeature.REPUTATION.isEnacted(context.law())) {
            acts.send(
                    context.owned(Kind.SOLVER, trial.provider()),
                    new SolverCommand.RecordConviction(
                            state.terms().orElseThrow().court(), request));
        }
        if (verdict.outcome() == ChallengeOutcome.UNDECIDED) {
            trial.answer().ifPresent(answer -> reopen(request, trial, answer));
        }
        return continueLeaving(trial.provider()).endLiabilities();
    }

    /** MARKET-15: only the first trial sets the end, so that repeated challenges cannot hold a stake for ever. */
    private void reopen(long request, MarketTrial trial, ContestedAnswer answer) {
        long until = answer.liableMillis() == 0
                ? marketMillis() + state.terms().orElseThrow().retrialMillis()
                : answer.liableMillis();
        if (until > marketMillis()) {
            record(new MarketEvent.Reopened(request, trial.with(answer.reopenedUntil(until))));
        }
    }

    MarketTransition endLiabilities() {
        while (state.firstReopened()
                .filter(row -> row.getValue().liableMillis() <= marketMillis())
                .isPresent()) {
            long request = state.trials().firstKey();
            Hash provider = Tables.at(state.trials(), request).provider();
            record(new MarketEvent.LiabilityEnded(request)).continueLeaving(provider);
        }
        return this;
    }

    /** The time on the clock of the market's deadlines, which stops during outages. */
    private long marketMillis() {
        return context.timestampMillis() - state.outageMillis();
    }

    /** MARKET-16: a refund to the account's own owner is no debt. */
    MarketTransition recordDebts(ProcessId account, List<Payment> payments) {
        payments.stream()
                .filter(payment -> !payment.amount().isZero()
                        && !context.accountOf(payment.owner()).equals(account))
                .forEach(payment -> record(new MarketEvent.DebtRecorded(new MarketDebt(account, payment))));
        return this;
    }

    /** MARKET-16: a new tab pays each debt of its buyer that it covers. */
    MarketTransition collectDebts(long number) {
        for (MarketDebt debt : state.unpaid()) {
            MarketTab tab = Tables.at(state.tabs(), number);
            if (debt.account().equals(context.accountOf(tab.buyer()))
                    && tab.available().covers(debt.payment().amount())) {
                record(new MarketEvent.DebtCollected(number, debt));
                pay(tab.buyer(), tab.lock(), List.of(debt.payment()));
            }
        }
        return this;
    }

    /** MARKET-09: from rules version 3 the bridge is asked first, because a refused withdrawal returns without a message. */
    MarketTransition forwardRoyalty(ChainBeneficiary to, Amount amount) {
        if (!RulesFeature.MARKET_REMEDIES.isEnacted(context.law())) {
            return withdrawRoyalty(to, amount);
        }
        acts.ask(to.bridge(), new BridgeCommand.CheckOpen(amount));
        return this;
    }

    /** Only royalties are ever free in the market's account, and the account refuses more than it has. */
    MarketTransition withdrawRoyalty(ChainBeneficiary to, Amount amount) {
        acts.send(
                context.accountOf(context.self().hash()),
                BridgeCommand.Withdraw.transfer(to.bridge(), to.address(), amount));
        return this;
    }

    MarketTransition sweepRoyalty() {
        acts.send(
                context.accountOf(context.self().hash()),
                new AccountCommand.Sweep(state.terms().orElseThrow().beneficiary()));
        return this;
    }

    private Payment toTreasury(Amount amount) {
        return new Payment(context.genesis().treasury().address(), amount);
    }

    private void payFromStake(Hash owner, MarketProvider provider, List<Payment> payments) {
        provider.raised().divide(payments, provider.lock()).forEach((lock, parts) -> pay(owner, lock, parts));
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
