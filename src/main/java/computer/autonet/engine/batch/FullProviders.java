package computer.autonet.engine.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The providers that have no room for a job's next row, so that their price is not available (BATCH-02). */
final class FullProviders {
    /** One quote proves nothing: it may have been read while the job's own piece took the room. */
    private Set<Hash> suspected = Set.of();

    private Set<Hash> full = Set.of();

    /** {@code units} are those of the next row, and an {@code idle} provider has no piece of the job. */
    void update(List<ProviderQuote> quotes, long units, Predicate<Hash> idle) {
        List<ProviderQuote> lacking = quotes.stream()
                .filter(quote -> idle.test(quote.provider())
                        && !quote.room().covers(quote.price().share(units, 1)))
                .toList();
        full = lacking.stream()
                .filter(quote -> suspected.contains(quote.provider())
                        || !quote.maxRoom().covers(quote.price().share(units, 1)))
                .map(ProviderQuote::provider)
                .collect(Collectors.toSet());
        suspected = lacking.stream().map(ProviderQuote::provider).collect(Collectors.toSet());
    }

    /** The lowest price of a provider with room, or the highest if all are full. The quotes come cheapest first. */
    Amount availablePrice(List<ProviderQuote> quotes) {
        return quotes.stream()
                .filter(quote -> !full.contains(quote.provider()))
                .findFirst()
                .orElse(quotes.get(quotes.size() - 1))
                .price();
    }
}
