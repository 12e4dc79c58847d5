package computer.autonet.service.work;

import computer.autonet.base.Hash;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.ModelPool;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTab;
import computer.autonet.protocol.market.ProviderHistory;
import computer.autonet.protocol.market.ProviderStatus;
import java.util.Optional;
import java.util.SortedMap;

/** An automatic provider in one market, and when it has last had work there. For one thread, except for {@link #leave} and {@link #isBusy}. */
final class ServedMarket implements AutoCloseable {
    /** Keeps the model loaded for a buyer's next command. */
    private static final long LINGER_MILLIS = 30_000;

    /** After this long without work, or {@link #TURN_MILLIS} with it, a waiting market gets the place. */
    private static final long YIELD_MILLIS = 60_000;

    private static final long TURN_MILLIS = 5 * 60_000;

    /** A market's state has every provider's key, so the node's work for these reads grows with the square of their number. */
    private static final long BUSY_READ_MILLIS = 120_000;

    /** Each miss is charged, so a buyer that can cause them must not do so for ever. */
    private static final int MAX_MISSES = 3;

    /** Why a provider leaves. */
    enum Ending {
        OVER("its job is over"),
        IDLE("it has no work for this machine"),
        DISPLACED("another market is waiting"),
        MISSED("this machine has missed " + MAX_MISSES + " deadlines");

        final String reason;

        Ending(String reason) {
            this.reason = reason;
        }
    }

    private final MarketClient market;
    private final Hash address;
    private final InferenceProvider provider;
    private final ModelPool.Lease models;
    private final long joinedMillis;

    private long activeMillis;
    private long fundedMillis;
    private long readMillis;
    private long newestTab;
    private boolean declining;
    private volatile boolean busy;
    private ProviderHistory history;
    private final ProviderHistory earlier;

    /** @param before the market's state before the provider started */
    ServedMarket(
            MarketClient market,
            MarketState before,
            Hash address,
            InferenceProvider provider,
            ModelPool.Lease models,
            long nowMillis) {
        this.market = market;
        this.address = address;
        this.provider = provider;
        this.models = models;
        this.joinedMillis = nowMillis;
        this.activeMillis = nowMillis;
        this.fundedMillis = nowMillis;
        this.newestTab = newestTab(before, nowMillis);
        this.earlier = Optional.ofNullable(before.providers().get(address))
                .map(MarketProvider::history)
                .orElse(new ProviderHistory(0, 0, 0, 0));
        this.history = earlier;
    }

    /** The number of the newest open tab, or 0. */
    static long newestTab(MarketState state, long nowMillis) {
        SortedMap<Long, MarketTab> tabs = SellerPolicy.openTabs(state, nowMillis);
        return tabs.isEmpty() ? 0 : tabs.lastKey();
    }

    /** Whether the last review found requests pending. */
    boolean isBusy() {
        return busy;
    }

    /** The newest tab that this provider has been available to. */
    long newestTab() {
        return newestTab;
    }

    /**
     * Renews the offer, or says why it is time to leave (SELL-05).
     *
     * @param contended whether another market waits for a place
     */
    Optional<Ending> review(boolean contended, long nowMillis) {
        if (busy && !contended && nowMillis - readMillis < BUSY_READ_MILLIS && provider.isWorkingNormally()) {
            fundedMillis = nowMillis;
            return Optional.empty();
        }
        MarketState state = read();
        readMillis = nowMillis;
        MarketProvider own = state.providers().get(address);
        if (own == null || own.status() == ProviderStatus.LEAVING) {
            return Optional.of(Ending.IDLE);
        }
        busy = own.pending() > 0;
        long tab = newestTab(state, nowMillis);
        boolean earned = own.history().answered() > history.answered();
        // Requests that only ever end in declines are not work.
        declining = !earned && (declining || own.history().declined() > history.declined());
        if (earned || (!declining && (busy || tab > newestTab))) {
            activeMillis = nowMillis;
        }
        if (tab > 0 || busy) {
            fundedMillis = nowMillis;
        }
        newestTab = Math.max(newestTab, tab);
        history = own.history();
        Optional<Ending> ending = ending(contended, nowMillis);
        if (ending.isEmpty()) {
            provider.refresh();
        }
        return ending;
    }

    /** A short page spares the thousands of unsettled answers of a large job. */
    private MarketState read() {
        MarketState page = market.observe(MarketRules.MAX_PROVIDERS).state();
        return page.tabs().size() < MarketRules.MAX_PROVIDERS ? page : market.state();
    }

    private Optional<Ending> ending(boolean contended, long nowMillis) {
        if (history.missed() >= earlier.missed() + MAX_MISSES) {
            return Optional.of(Ending.MISSED);
        } else if (nowMillis - fundedMillis > (contended ? 0 : LINGER_MILLIS)) {
            return Optional.of(Ending.OVER);
        } else if (nowMillis - activeMillis >= (contended ? YIELD_MILLIS : AutoJoiner.IDLE.toMillis())) {
            return Optional.of(Ending.IDLE);
        }
        return contended && nowMillis - joinedMillis >= TURN_MILLIS ? Optional.of(Ending.DISPLACED) : Optional.empty();
    }

    InferenceProvider provider() {
        return provider;
    }

    void leave() {
        provider.leave();
    }

    @Override
    public void close() {
        provider.close();
        models.close();
    }
}
