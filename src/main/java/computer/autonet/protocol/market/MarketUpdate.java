package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;

/** Applies one event to the tables of a market. */
final class MarketUpdate {
    private final Optional<MarketTerms> terms;
    private SortedMap<Hash, MarketProvider> providers;
    private SortedMap<Long, MarketTab> tabs;
    private SortedMap<Long, MarketRequest> pending;
    private SortedMap<Long, MarketRequest> answered;
    private SortedMap<Long, MarketTrial> trials;
    private MarketDebts debts;

    private MarketUpdate(MarketState state) {
        terms = state.terms();
        providers = state.providers();
        tabs = state.tabs();
        pending = state.pending();
        answered = state.answered();
        trials = state.trials();
        debts = state.debts().orElse(MarketDebts.NONE);
    }

    static MarketState evolve(MarketState state, MarketEvent event) {
        var update = new MarketUpdate(state);
        update.applyToParties(event);
        update.applyToRequests(event);
        update.applyToTrials(event);
        update.applyToDebts(event);
        return event instanceof MarketEvent.Founded founded
                ? update.build(Optional.of(founded.founder()), Optional.of(founded.terms()), 0)
                : update.build(state.founder(), state.terms(), state.outageMillis());
    }

    static MarketState extended(MarketState state, long byMillis) {
        var update = new MarketUpdate(state);
        state.providers().keySet().forEach(address -> update.changeFineLimit(address, FineLimit::afterOutage));
        return update.build(state.founder(), state.terms(), state.outageMillis() + byMillis);
    }

    private MarketState build(Optional<Identity> founder, Optional<MarketTerms> fixed, long outageMillis) {
        return new MarketState(
                founder,
                fixed,
                providers,
                tabs,
                pending,
                answered,
                trials,
                outageMillis,
                debts.rows().isEmpty() ? Optional.empty() : Optional.of(debts));
    }

    private void applyToParties(MarketEvent event) {
        if (event instanceof MarketEvent.Offered offered) {
            providers = Tables.with(providers, offered.provider(), offered.state());
        } else if (event instanceof MarketEvent.Left left) {
            providers = Tables.without(providers, left.provider());
        } else if (event instanceof MarketEvent.TabOpened opened) {
            tabs = Tables.with(tabs, opened.tab(), opened.state());
        } else if (event instanceof MarketEvent.TabRefunded refunded) {
            changeTab(refunded.tab(), tab -> tab.with(Amount.ZERO, 0).closed());
        } else if (event instanceof MarketEvent.TabEnded ended) {
            tabs = Tables.without(tabs, ended.tab());
        }
    }

    private void applyToRequests(MarketEvent event) {
        if (event instanceof MarketEvent.Asked asked) {
            pending = Tables.with(pending, asked.request(), asked.state());
            reserve(asked.state());
            changeProvider(asked.state().provider(), provider -> provider.counting(1, ProviderHistory.NONE));
        } else if (event instanceof MarketEvent.Answered answer) {
            MarketRequest request =
                    endPending(answer.request(), ProviderHistory.ANSWER).answered(answer.units(), answer.slot());
            answered = Tables.with(answered, answer.request(), request);
            reserve(request);
            Amount stake = Tables.at(providers, request.provider()).stake();
            changeFineLimit(
                    request.provider(),
                    limit -> limit.earning(terms.orElseThrow().lessRoyalty(request.cost()), stake));
        } else if (event instanceof MarketEvent.Declined declined) {
            endPending(declined.request(), ProviderHistory.DECLINE);
        } else if (event instanceof MarketEvent.Missed missed) {
            boolean excused = Tables.at(providers, missed.provider()).isExcused(missed.request());
            endPending(missed.request(), excused ? ProviderHistory.NONE : ProviderHistory.MISS);
            changeFineLimit(missed.provider(), limit -> limit.fined(missed.charge()));
            changeProvider(missed.provider(), provider -> provider.penalized(missed.charge()));
        } else if (event instanceof MarketEvent.Settled settled) {
            for (Map.Entry<Long, MarketRequest> row : answered.entrySet().stream()
                    .takeWhile(each -> each.getKey() <= settled.through())
                    .toList()) {
                answered = Tables.without(answered, row.getKey());
                release(row.getValue(), Amount.ZERO);
            }
        }
    }

    private void applyToTrials(MarketEvent event) {
        if (event instanceof MarketEvent.Challenged again && trials.containsKey(again.request())) {
            trials = Tables.with(trials, again.request(), again.trial());
        } else if (event instanceof MarketEvent.Challenged challenged) {
            answered = Tables.with(
                    answered,
                    challenged.request(),
                    Tables.at(answered, challenged.request()).contested());
            beginLiability(challenged.request(), challenged.trial());
        } else if (event instanceof MarketEvent.Reopened reopened) {
            beginLiability(reopened.request(), reopened.trial());
        } else if (event instanceof MarketEvent.LiabilityEnded ended) {
            endLiability(ended.request());
        } else if (event instanceof MarketEvent.Adjudged adjudged) {
            MarketTrial trial = Tables.at(trials, adjudged.request());
            endLiability(adjudged.request());
            if (adjudged.verdict().outcome() == ChallengeOutcome.FALSE) {
                changeProvider(
                        trial.provider(),
                        provider -> provider.counting(0, ProviderHistory.CONVICTION)
                                .penalized(adjudged.refund().plus(adjudged.slash())));
            } else if (trial.isWithheld(adjudged.verdict())) {
                changeProvider(
                        trial.provider(),
                        provider -> provider.counting(0, ProviderHistory.MISS).penalized(adjudged.refund()));
            }
        }
    }

    private void beginLiability(long request, MarketTrial trial) {
        trials = Tables.with(trials, request, trial);
        changeProvider(trial.provider(), provider -> provider.holding(trial.cost()));
    }

    private void endLiability(long request) {
        MarketTrial trial = Tables.at(trials, request);
        trials = Tables.without(trials, request);
        changeProvider(trial.provider(), provider -> provider.releasing(trial.cost()));
    }

    private void applyToDebts(MarketEvent event) {
        if (event instanceof MarketEvent.DebtRecorded recorded) {
            debts = debts.plus(recorded.debt());
        } else if (event instanceof MarketEvent.DebtCollected collected) {
            debts = debts.without(collected.debt());
            Amount paid = collected.debt().payment().amount();
            changeTab(collected.tab(), tab -> tab.with(tab.available().minus(paid), 0));
        }
    }

    private MarketRequest endPending(long number, ProviderHistory outcome) {
        MarketRequest request = Tables.at(pending, number);
        changeFineLimit(request.provider(), limit -> limit.resumed(pending.lastKey()));
        pending = Tables.without(pending, number);
        release(request, request.cost());
        changeProvider(request.provider(), provider -> provider.counting(-1, outcome));
        return request;
    }

    private void reserve(MarketRequest request) {
        changeTab(request.tab(), tab -> tab.with(tab.available().minus(request.cost()), 1));
        changeProvider(request.provider(), provider -> provider.holding(request.cost()));
    }

    private void release(MarketRequest request, Amount unspent) {
        changeTab(request.tab(), tab -> tab.with(tab.available().plus(unspent), -1));
        changeProvider(request.provider(), provider -> provider.releasing(request.cost()));
    }

    private void changeTab(long number, UnaryOperator<MarketTab> change) {
        tabs = Tables.with(tabs, number, change.apply(Tables.at(tabs, number)));
    }

    private void changeFineLimit(Hash address, UnaryOperator<FineLimit> change) {
        changeProvider(address, provider -> provider.withFineLimit(change));
    }

    private void changeProvider(Hash address, UnaryOperator<MarketProvider> change) {
        providers = Tables.with(providers, address, change.apply(Tables.at(providers, address)));
    }
}
