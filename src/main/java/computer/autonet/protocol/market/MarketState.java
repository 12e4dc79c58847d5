package computer.autonet.protocol.market;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The state of a market. Tabs and requests are numbered by the slot that created them, so the first row is due first.
 *
 * @param outageMillis by how much outages of the host have moved all deadlines
 * @param debts absent if no buyer owes anything
 */
public record MarketState(
        Optional<Identity> founder,
        Optional<MarketTerms> terms,
        SortedMap<Hash, MarketProvider> providers,
        SortedMap<Long, MarketTab> tabs,
        SortedMap<Long, MarketRequest> pending,
        SortedMap<Long, MarketRequest> answered,
        SortedMap<Long, MarketTrial> trials,
        long outageMillis,
        Optional<MarketDebts> debts) {
    static final MarketState NONE = new MarketState(
            Optional.empty(),
            Optional.empty(),
            Tables.empty(),
            Tables.empty(),
            Tables.empty(),
            Tables.empty(),
            Tables.empty(),
            0,
            Optional.empty());

    public MarketState {
        providers = Tables.copyOf(providers);
        tabs = Tables.copyOf(tabs);
        pending = Tables.copyOf(pending);
        answered = Tables.copyOf(answered);
        trials = Tables.copyOf(trials);
    }

    /** The unpaid debts, oldest first. */
    public List<MarketDebt> unpaid() {
        return debts.orElse(MarketDebts.NONE).rows();
    }

    /** The oldest challenged answer, if it awaits another challenge. Liabilities end in order, so that no entry scans all trials. */
    Optional<Map.Entry<Long, ContestedAnswer>> firstReopened() {
        return Tables.page(trials, 0, 1).stream()
                .filter(row -> row.getValue().isReopened())
                .map(row -> Map.entry(row.getKey(), row.getValue().answer().orElseThrow()))
                .findFirst();
    }

    /** The time until which a tab can pay for a new request; 0 if none can. */
    public long fundedUntilMillis() {
        return tabs.values().stream()
                .filter(tab ->
                        !tab.closing() && (tab.open() > 0 || !tab.available().isZero()))
                .mapToLong(tab -> tab.untilMillis() - terms.orElseThrow().lockMillis())
                .max()
                .orElse(0);
    }

    /** MARKET-21: the time until which the market has a funded tab or a provider that is not away, unless its log grows. */
    public long openUntilMillis() {
        return providers.values().stream().allMatch(provider -> provider.status() == ProviderStatus.AWAY)
                ? fundedUntilMillis()
                : Long.MAX_VALUE;
    }

    /** The active providers, cheapest first; at equal prices the larger stake comes first. */
    public List<Map.Entry<Hash, MarketProvider>> ranking() {
        return providers.entrySet().stream()
                .filter(row -> row.getValue().status() == ProviderStatus.ACTIVE)
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(
                                (MarketProvider provider) -> provider.offer().price())
                        .thenComparing(MarketProvider::stake, Comparator.reverseOrder())))
                .toList();
    }
}
