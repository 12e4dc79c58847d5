package computer.autonet.service.buying;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Risk;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.buying.SpendingLimit;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.UserCache;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.BuyerTabs;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps a server's budget on one tab for each of its models (BUY-02, BUY-06, BUY-07). Thread-safe; its methods block. */
final class ServerTabs {
    /** A provider stays at least this long after it has seen a new tab (SELL-05). */
    private static final long RENEWAL_MILLIS = 60_000;

    private static final long ACKNOWLEDGE_MILLIS = 10_000;

    private final BatchPurchase purchase;
    private final Session session;
    private final SpendingLimit budget;
    private final List<Tab> tabs = new ArrayList<>();
    private final Path folder;
    private Optional<TabRecord> record = Optional.empty();
    private boolean closed;

    ServerTabs(BatchPurchase purchase, SpendingLimit budget) {
        this.purchase = purchase;
        this.session = purchase.session();
        this.budget = budget;
        folder = purchase.order().journals().orElseGet(UserCache::folder).resolve("servers");
    }

    private BuyerTabs at(MarketClient market) {
        return new BuyerTabs(session, market, purchase.order(), line -> {});
    }

    /** Closes the tabs that this user's killed servers have left, at any market. */
    synchronized void closeAbandoned() {
        Map<String, Set<ProcessId>> markets = session
                .await(session.client()
                        .live()
                        .accept(Risk.RECEIPT)
                        .account(purchase.order().payer().owner()))
                .state()
                .locks()
                .values()
                .stream()
                .filter(lock -> lock.holder().kind() == MarketRules.KIND && !lock.released())
                .collect(Collectors.groupingBy(Lock::purpose, Collectors.mapping(Lock::holder, Collectors.toSet())));
        try {
            for (var locked : markets.entrySet()) {
                Optional<TabRecord> left = TabRecord.abandoned(folder, locked.getKey());
                if (left.isPresent()) {
                    close(left.get(), locked.getValue(), "an earlier server's tab");
                }
            }
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", folder, e);
        }
    }

    private void close(TabRecord owner, Set<ProcessId> markets, String name) throws IOException {
        boolean all = true;
        for (ProcessId id : markets) {
            try {
                BuyerTabs own = at(new MarketClient(session.client(), id));
                Amount returned = own.closeAll(owner.purpose());
                purchase.progress().accept("closed " + name + "; " + returned.brief() + " ATN returned");
            } catch (RuntimeException e) {
                all = false;
                purchase.progress()
                        .accept("warning: " + name + " is still open (" + e.getMessage()
                                + "); the next start closes it, and so does market close " + id.brief());
            }
        }
        owner.release(all);
    }

    /** It has no money before {@link #open}. */
    synchronized Tab add(MarketClient market) {
        var tab = new Tab(
                market,
                RulesFeature.FAST_SALES.isEnacted(session.await(session.client().law())));
        tabs.add(tab);
        return tab;
    }

    synchronized void open() {
        if (closed) {
            throw CliException.ours("INTERRUPTED", "the server was stopped", "start it again");
        }
        try {
            record = Optional.of(TabRecord.create(folder));
        } catch (IOException e) {
            throw new UserError(
                    "FILE_NOT_WRITTEN",
                    folder + " cannot be written (" + IoFailure.reason(e) + ")",
                    "name another folder with --journal",
                    e);
        }
        divide(Optional.empty(), Amount.ZERO);
        purchase.progress()
                .accept("locked " + budget.free().brief() + " ATN at "
                        + tabs.stream().map(tab -> tab.market.id().brief()).collect(Collectors.joining(" and "))
                        + "; stopping the server returns what is left");
    }

    /** Makes the tabs hold only what the budget has now. */
    synchronized void divide() {
        divide(Optional.empty(), Amount.ZERO);
    }

    /** Each tab gets an equal share of what the needy one leaves. */
    private void divide(Optional<Tab> needy, Amount needed) {
        if (closed) {
            return;
        }
        Amount returned = tabs.stream().map(Tab::close).reduce(Amount.ZERO, Amount::plus);
        Amount free = budget.free();
        Amount first = free.min(needed);
        Amount share = free.minus(first).share(1, tabs.size());
        if (!returned.isZero()) {
            at(tabs.get(0).market).awaitBalance(returned.min(free));
        }
        tabs.forEach(tab -> tab.open(needy.filter(tab::equals).isPresent() ? share.plus(first) : share));
    }

    synchronized void close() {
        closed = true;
        tabs.forEach(Tab::acknowledgeAndWait);
        try {
            if (record.isPresent()) {
                close(
                        record.get(),
                        tabs.stream().map(tab -> tab.market.id()).collect(Collectors.toCollection(TreeSet::new)),
                        "the tab");
                // A batch returns its share through a tab of its own.
                purchase.progress().accept(budget.free().brief() + " ATN of the budget were not spent");
            }
        } catch (IOException e) {
            purchase.progress().accept("warning: " + folder + " was not tidied (" + IoFailure.reason(e) + ")");
        }
        record = Optional.empty();
    }

    /** The tab of one model. Its number changes with each renewal. */
    final class Tab {
        private final MarketClient market;
        private final boolean acknowledges;
        private final Queue<Long> received = new ConcurrentLinkedQueue<>();
        private final AtomicBoolean scheduled = new AtomicBoolean();
        private LongConsumer follower = number -> {};
        private volatile long number;
        private boolean isOpen;
        private long openedMillis;

        private Tab(MarketClient market, boolean acknowledges) {
            this.market = market;
            this.acknowledges = acknowledges;
        }

        MarketClient market() {
            return market;
        }

        long number() {
            return number;
        }

        /** {@code listener} gets this and each later number, and replaces any earlier listener. */
        void follow(LongConsumer listener) {
            synchronized (ServerTabs.this) {
                follower = listener;
                listener.accept(number);
            }
        }

        private void open(Amount amount) {
            openedMillis = session.client().timer().millis();
            if (!amount.isZero()) {
                number = at(market).lock(amount, record.map(TabRecord::purpose)).tab();
                isOpen = true;
                follower.accept(number);
            }
        }

        private Amount close() {
            acknowledgeAndWait();
            Amount left = isOpen ? at(market).close(number) : Amount.ZERO;
            isOpen = false;
            return left;
        }

        /** Moves money from the other tabs, unless another renewal has just done enough. */
        void refill(Amount needed) {
            synchronized (ServerTabs.this) {
                if (!at(market).available(number).covers(needed)) {
                    divide(Optional.of(this), needed);
                }
            }
        }

        /** Workers that have left an idle market return only for a new tab (SELL-05). */
        void renew() {
            synchronized (ServerTabs.this) {
                if (closed || session.client().timer().millis() - openedMillis < RENEWAL_MILLIS) {
                    return;
                }
                Amount left = close().min(budget.free());
                if (left.covers(budget.free().share(1, 2L * tabs.size()))) {
                    at(market).awaitBalance(left);
                    open(left);
                } else {
                    divide();
                }
            }
        }

        /** MARKET-41. It does not block. */
        void received(long request) {
            if (acknowledges) {
                received.add(request);
                if (!scheduled.getAndSet(true)) {
                    session.client().timer().after(ACKNOWLEDGE_MILLIS).execute(() -> {
                        scheduled.set(false);
                        var unused = acknowledge();
                    });
                }
            }
        }

        private void acknowledgeAndWait() {
            var unused = session.client().timer().await(acknowledge());
        }

        /** A failure only makes nodes keep the payloads longer. */
        private CompletableFuture<Boolean> acknowledge() {
            List<Long> requests = Stream.generate(received::poll)
                    .takeWhile(Objects::nonNull)
                    .limit(MarketRules.MAX_ACKNOWLEDGED)
                    .sorted()
                    .toList();
            if (requests.isEmpty()) {
                return CompletableFuture.completedFuture(true);
            }
            CompletableFuture<Boolean> told = session.client()
                    .submit(
                            purchase.order().payer().key(),
                            market.id(),
                            new MarketCommand.Acknowledge(number, requests))
                    .thenCompose(receipt -> acknowledge())
                    .toCompletableFuture();
            return session.client().timer().within(ACKNOWLEDGE_MILLIS / 2, told).exceptionally(failure -> false);
        }
    }
}
