package computer.autonet.engine.batch;

import computer.autonet.base.ProcessId;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketDirectory;
import java.util.Set;

/** Finds out whether a job lacks providers because they serve other jobs (BATCH-02). It looks once in each piece time. Thread-safe. */
final class BusySellers {
    private final MarketClient market;
    private final MarketDirectory directory;
    private final long pauseMillis;
    private long nextMillis;
    private int count;

    BusySellers(MarketClient market, ProcessId court, BatchPolicy policy) {
        this.market = market;
        directory = new MarketDirectory(market.client(), court);
        pauseMillis = policy.pieceMillis();
        nextMillis = market.client().timer().millis() + pauseMillis;
    }

    /** The sellers at the court's other funded markets. It is 0 until the job has had no provider for a piece time, in which a free one joins. */
    synchronized int count(boolean hasProviders) {
        long now = market.client().timer().millis();
        if (hasProviders || now >= nextMillis) {
            count = hasProviders ? 0 : directory.busySellers(Set.of(market.id()));
            nextMillis = now + pauseMillis;
        }
        return count;
    }

    /** Such as "3 sellers are busy with other jobs". */
    static String describe(int count) {
        return count + (count == 1 ? " seller is" : " sellers are") + " busy with other jobs";
    }
}
