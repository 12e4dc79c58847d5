package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.batch.BatchJournal;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTab;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.process.Code;
import computer.autonet.support.Interruptibly;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Opens, finds and closes the tabs of one buyer at one market. */
public record BuyerTabs(Session session, MarketClient market, BatchOrder order, Consumer<String> progress) {
    private static final int REFUND_POLLS = 100;
    private static final long POLL_MILLIS = 100;
    private static final int MAX_NAMED_MARKETS = 5;

    /** The wait for a provider, in piece times. */
    private static final int PROVIDER_WAITS = 6;

    private static final String OWN_TAB = "the tab";

    /** A tab, what it can still pay, and whether this command has opened it. */
    public record Funds(long tab, Amount available, boolean isNew) {}

    Optional<Funds> open() {
        MarketState state = market.state();
        long neededUntil = session.nowMillis() + state.terms().orElseThrow().lockMillis();
        return state.tabs().entrySet().stream()
                .filter(row -> isOpenForPayer(row.getValue()) && row.getValue().untilMillis() > neededUntil)
                .map(row -> new Funds(row.getKey(), row.getValue().available(), false))
                .findFirst();
    }

    /** The open tab, or else a new one. */
    public Funds reuseOrLock() {
        Optional<Funds> open = open();
        open.ifPresent(funds -> progress.accept("using tab " + funds.tab + ", which has " + funds.available.brief()
                + " ATN left; for a new budget, run market close first"));
        return open.orElseGet(() -> lock(budget(order), Optional.empty()));
    }

    /**
     * BATCH-08: opens a tab that a later run finds even if this one never learns its number. Earlier runs' tabs are closed first,
     * which stops their requests that are still on their way. After their payments, the balance may cover only a part of the budget.
     */
    Funds lockFor(BatchJournal journal) {
        Amount amount = budget(order);
        if (journal.tab().isPresent() || journal.locks().isPresent()) {
            Amount balance = account().balance();
            Amount available = balance.plus(closeAll(journal, "an earlier run's tab"));
            amount = available.isZero() || journal.tab().isEmpty() ? amount : amount.min(available);
            awaitBalance(amount.min(available));
        }
        if (journal.locks().isEmpty()) {
            journal.setLocks(new BatchJournal.Locks(market.id(), newPurpose()));
        }
        return lock(amount, journal.locks().map(BatchJournal.Locks::purpose));
    }

    /** A refund reaches the account a moment after its tab is closed. If it does not, the lock reports that. */
    public void awaitBalance(Amount needed) {
        for (int i = 0; i < REFUND_POLLS && !account().balance().covers(needed); i++) {
            market.await(CompletableFuture.runAsync(
                    () -> {}, session.client().timer().after(POLL_MILLIS)));
        }
    }

    /** Closes the tabs of a job, and returns what they had left. */
    Amount closeAll(BatchJournal journal) {
        return closeAll(journal, OWN_TAB);
    }

    private Amount closeAll(BatchJournal journal, String name) {
        Set<Long> tabs = new TreeSet<>();
        journal.tab().ifPresent(tab -> tabs.add(tab.number()));
        journal.locks().ifPresent(own -> tabs.addAll(lockedFor(own.purpose())));
        return tabs.stream().map(tab -> close(tab, name)).reduce(Amount.ZERO, Amount::plus);
    }

    /** Marks the locks of one job or server. */
    public static String newPurpose() {
        return "tab-" + Long.toHexString(new SecureRandom().nextLong());
    }

    /** Closes the tabs whose locks have this purpose, and returns what they had left. */
    public Amount closeAll(String purpose) {
        return lockedFor(purpose).stream().map(this::close).reduce(Amount.ZERO, Amount::plus);
    }

    private List<Long> lockedFor(String purpose) {
        var locks = account().locks();
        return market.state().tabs().entrySet().stream()
                .filter(row -> isOpenForPayer(row.getValue())
                        && Optional.ofNullable(locks.get(row.getValue().lock()))
                                .filter(lock -> lock.purpose().equals(purpose))
                                .isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** What a tab can still pay; nothing if it is closed, or expires too soon. */
    public Amount available(long tab) {
        return Optional.ofNullable(SellerPolicy.openTabs(market.state(), session.nowMillis())
                        .get(tab))
                .map(MarketTab::available)
                .orElse(Amount.ZERO);
    }

    /**
     * BATCH-04: automatic workers join only for a new tab (SELL-05). So if nobody offers the round at a market that they serve, this
     * opens or renews the buyer's tab and waits for them. A budget that it has locked in vain returns.
     */
    public void attractProviders(int round) {
        BooleanSupplier offered = () -> market.offers(order.providers()).stream()
                .anyMatch(row -> row.getValue().offer().round() == round);
        if (offered.getAsBoolean() || !mayAttract(round)) {
            return;
        }
        Optional<Funds> earlier = open();
        Amount amount = earlier.map(funds -> close(funds.tab)).orElseGet(() -> budget(order));
        if (earlier.isPresent()) {
            awaitBalance(amount);
        }
        Funds funds = lock(amount, Optional.empty());
        progress.accept("waiting for a provider");
        long end = session.client().timer().millis() + PROVIDER_WAITS * order.pieceMillis();
        while (!offered.getAsBoolean()) {
            if (session.client().timer().millis() > end
                    || Thread.currentThread().isInterrupted()) {
                if (earlier.isEmpty()) {
                    Interruptibly.deferring(() -> close(funds.tab));
                }
                return;
            }
            session.pause(5 * POLL_MILLIS);
        }
    }

    private boolean mayAttract(int round) {
        MarketTerms terms = market.terms();
        Law law = session.await(session.client().law());
        return open().map(Funds::available)
                        .or(order::budget)
                        .filter(funds -> !funds.isZero())
                        .isPresent()
                && (terms.function().isPresent() || market.project().servedRound() == round)
                && NetworkCourt.of(session.await(session.client().genesis()))
                        .filter(court -> new SellerPolicy(court, Optional.empty())
                                .objection(terms, law)
                                .isEmpty())
                        .isPresent();
    }

    private boolean isOpenForPayer(MarketTab tab) {
        return !tab.closing()
                && tab.buyer().equals(order.payer().owner())
                && tab.agent().equals(agent());
    }

    private AccountState account() {
        return session.await(session.client()
                        .live()
                        .accept(Risk.RECEIPT)
                        .account(order.payer().owner()))
                .state();
    }

    public Funds lock(Amount amount, Optional<String> purpose) {
        BatchOrder.Payer payer = order.payer();
        AccountCommand.Lock usual = MarketCommand.OpenTab.lock(market.id(), amount, agent(), session.nowMillis());
        var lock = new AccountCommand.Lock(
                usual.holder(),
                purpose.orElse(usual.purpose()),
                usual.asset(),
                amount,
                usual.untilMillis(),
                usual.act());
        long tab;
        try {
            tab = market.lock(payer.key(), payer.owner(), payer.locking().apply(session, lock));
        } catch (RefusedException e) {
            throw e.is(Code.INSUFFICIENT_FUNDS) ? withOpenTabs(e) : e;
        }
        // A listener may fail on an interrupted thread, and the caller must learn of the tab to close it.
        Interruptibly.deferring(() -> progress.accept("locked " + amount.brief() + " ATN; "
                + (purpose.isPresent() ? "if the job stops, the same command continues it, or " : "")
                + "market close " + market.id().brief() + " returns what is left"));
        return new Funds(tab, amount, true);
    }

    /** BATCH-08: names the markets at which the account's money is in open tabs, such as those of killed jobs. */
    private RefusedException withOpenTabs(RefusedException refusal) {
        List<ProcessId> holders = account().locks().values().stream()
                .filter(lock -> lock.holder().kind() == MarketRules.KIND
                        && lock.purpose().startsWith("tab")
                        && !lock.released())
                .sorted(Comparator.comparing(Lock::amount).reversed())
                .map(Lock::holder)
                .distinct()
                .limit(MAX_NAMED_MARKETS)
                .toList();
        List<String> tabs = new ArrayList<>();
        List<String> commands = new ArrayList<>();
        for (ProcessId holder : holders) {
            Amount left = new MarketClient(session.client(), holder)
                    .state().tabs().values().stream()
                            .filter(tab -> !tab.closing()
                                    && tab.buyer().equals(order.payer().owner()))
                            .map(MarketTab::available)
                            .reduce(Amount.ZERO, Amount::plus);
            if (!left.isZero()) {
                tabs.add(left.brief() + " ATN at " + holder.brief());
                commands.add("market close " + holder.brief());
            }
        }
        return tabs.isEmpty()
                ? refusal
                : new RefusedException(
                        refusal.code(),
                        refusal.detail() + ", and your open tabs hold " + String.join(", ", tabs),
                        "unless a running job uses them, run " + String.join(" and ", commands) + ", or "
                                + refusal.remedy());
    }

    static Amount budget(BatchOrder order) {
        return order.budget()
                .orElseThrow(() ->
                        CliException.users("BUDGET_MISSING", "you have no open tab at this market", "give --budget"));
    }

    /** Returns what was left; nothing if the tab is closed already. */
    public Amount close(long tab) {
        return close(tab, OWN_TAB);
    }

    private Amount close(long tab, String name) {
        try {
            Amount left = market.closeTab(order.payer().key(), tab);
            progress.accept("closed " + name + "; " + left.brief() + " ATN returned");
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
