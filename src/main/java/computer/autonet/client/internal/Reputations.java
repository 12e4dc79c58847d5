package computer.autonet.client.internal;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.solver.ProviderRecord;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A buyer's view of providers' records on one network (MARKET-11). Each is read at most once a minute. Thread-safe. */
public final class Reputations {
    private static final long LIFETIME_MILLIS = 60_000;
    private static final int MAX_REMEMBERED = 1_024;

    /**
     * What a buyer chooses by.
     *
     * @param convicted by the market's court or the network's own, in any market
     * @param fees the length of its record
     */
    public record Standing(boolean convicted, Amount fees) {}

    private record Read(ProviderRecord record, long untilMillis) {}

    private final Map<Hash, Read> known = Collections.synchronizedMap(new LruMap<>(MAX_REMEMBERED));

    /** The standing of each provider of a market that names this court. */
    public CompletionStage<Map<Hash, Standing>> of(
            NetworkClient client, ProcessId court, Collection<Map.Entry<Hash, MarketProvider>> providers) {
        return client.law().thenCompose(law -> {
            Map<Hash, CompletableFuture<ProviderRecord>> records = new HashMap<>();
            providers.forEach(row -> records.put(
                    row.getKey(),
                    RulesFeature.REPUTATION.isEnacted(law)
                            ? record(client, row.getKey())
                            : CompletableFuture.completedFuture(ProviderRecord.NONE)));
            return CompletableFuture.allOf(records.values().toArray(CompletableFuture<?>[]::new))
                    .thenCompose(read -> client.genesis())
                    .thenApply(genesis -> {
                        Optional<ProcessId> networks = NetworkCourt.of(genesis);
                        Map<Hash, Standing> standings = new HashMap<>();
                        for (Map.Entry<Hash, MarketProvider> row : providers) {
                            ProviderRecord record =
                                    Tables.at(records, row.getKey()).join();
                            boolean convicted = row.getValue().history().convicted() > 0
                                    || record.isConvictedBy(court)
                                    || networks.filter(record::isConvictedBy).isPresent();
                            standings.put(row.getKey(), new Standing(convicted, record.fees()));
                        }
                        return standings;
                    });
        });
    }

    private CompletableFuture<ProviderRecord> record(NetworkClient client, Hash provider) {
        long now = client.timer().millis();
        Read earlier = known.get(provider);
        return earlier != null && now < earlier.untilMillis
                ? CompletableFuture.completedFuture(earlier.record)
                : ProviderRecords.read(client, provider)
                        .thenApply(record -> {
                            known.put(provider, new Read(record, now + LIFETIME_MILLIS));
                            return record;
                        })
                        .toCompletableFuture();
    }
}
