package computer.autonet.engine.batch;

import computer.autonet.client.market.MarketClient;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.process.RulesFeature;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Tells a market which answers a job's journal has on disk, so that nodes can delete their payloads (MARKET-41). A failure only makes
 * nodes keep them longer. A resumed job begins again with its first answer. For one thread.
 */
public final class AnswerAcknowledger {
    private static final long INTERVAL_MILLIS = 10_000;

    private final MarketClient market;
    private final SigningKey key;
    private final long tab;
    private final BatchJournal journal;
    private final boolean enabled;

    /** Completes with the number of the journal's first answers that the market has heard of. It never fails. */
    private CompletableFuture<Integer> told = CompletableFuture.completedFuture(0);

    private long nextMillis;

    public AnswerAcknowledger(MarketClient market, SigningKey key, long tab, BatchJournal journal) {
        this.market = market;
        this.key = key;
        this.tab = tab;
        this.journal = journal;
        this.enabled =
                RulesFeature.FAST_SALES.isEnacted(market.await(market.client().law()));
        this.nextMillis = market.client().timer().millis() + INTERVAL_MILLIS;
    }

    /** Sends what is due, without waiting. */
    public void update() {
        long now = market.client().timer().millis();
        if (now >= nextMillis && told.isDone()) {
            nextMillis = now + INTERVAL_MILLIS;
            told = tellFrom(told.join());
        }
    }

    /** Sends the rest, and waits for it. Call it while the tab is open. */
    public void finish() {
        var unused = market.await(told.thenCompose(this::tellFrom));
    }

    private CompletableFuture<Integer> tellFrom(int index) {
        List<Long> requests = journal.boughtFrom(index).stream()
                .limit(MarketRules.MAX_ACKNOWLEDGED)
                .map(BatchJournal.Bought::request)
                .toList();
        if (!enabled || requests.isEmpty()) {
            return CompletableFuture.completedFuture(index);
        }
        int next = index + requests.size();
        return market.client()
                .submit(key, market.id(), new MarketCommand.Acknowledge(tab, requests))
                .thenCompose(receipt -> requests.size() < MarketRules.MAX_ACKNOWLEDGED
                        ? CompletableFuture.completedFuture(next)
                        : tellFrom(next))
                .exceptionally(failure -> index)
                .toCompletableFuture();
    }
}
