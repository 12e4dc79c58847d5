package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.client.RefusedException;
import computer.autonet.client.market.MarketClient;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTab;
import computer.autonet.protocol.process.Code;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.util.Optional;
import java.util.function.Consumer;

/** Opens, finds and closes the tabs of one buyer at one market. */
public record BuyerTabs(Session session, MarketClient market, BatchOrder order, Consumer<String> progress) {
    /** A tab, and what it can still pay. */
    public record Funds(long tab, Amount available) {}

    Optional<Funds> open() {
        MarketState state = market.state();
        long neededUntil = session.nowMillis() + state.terms().orElseThrow().lockMillis();
        return state.tabs().entrySet().stream()
                .filter(row -> {
                    MarketTab tab = row.getValue();
                    return !tab.closing()
                            && tab.buyer().equals(order.payer().owner())
                            && tab.agent().equals(agent())
                            && tab.untilMillis() > neededUntil;
                })
                .map(row -> new Funds(row.getKey(), row.getValue().available()))
                .findFirst();
    }

    /** The open tab, or else a new one. */
    public Funds reuseOrLock() {
        Optional<Funds> open = open();
        open.ifPresent(funds -> progress.accept("using tab " + funds.tab + ", which has " + funds.available.brief()
                + " ATN left; for a new budget, run market close first"));
        return open.orElseGet(this::lock);
    }

    /**
     * Closes an earlier run's tab, which also stops its requests that are still on their way. After that run's payments, the
     * balance may cover only a part of the budget.
     */
    Funds replace(long tab) {
        Amount balance = session.await(session.client().account(order.payer().owner()))
                .state()
                .balance();
        Amount available = balance.plus(close(tab));
        return available.isZero() ? lock() : lock(budget(order).min(available));
    }

    Funds lock() {
        return lock(budget(order));
    }

    private Funds lock(Amount amount) {
        BatchOrder.Payer payer = order.payer();
        long tab = market.lock(
                payer.key(),
                payer.owner(),
                payer.locking()
                        .apply(session, MarketCommand.OpenTab.lock(market.id(), amount, agent(), session.nowMillis())));
        progress.accept(
                "locked " + amount.brief() + " ATN; market close " + market.id().brief() + " returns what is left");
        return new Funds(tab, amount);
    }

    static Amount budget(BatchOrder order) {
        return order.budget()
                .orElseThrow(() ->
                        CliException.users("BUDGET_MISSING", "you have no open tab at this market", "give --budget"));
    }

    /** Returns what was left; nothing if the tab is closed already. */
    Amount close(long tab) {
        try {
            Amount left = market.closeTab(order.payer().key(), tab);
            progress.accept("closed the tab; " + left.brief() + " ATN returned");
            return left;
        } catch (RefusedException e) {
            if (!e.is(Code.NO_SUCH_LOCK)) {
                throw e;
            }
            return Amount.ZERO;
        }
    }

    private Hash agent() {
        return order.payer().key().identity().address();
    }
}
