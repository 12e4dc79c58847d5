package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares a job with the present offers, which come cheapest first, before it locks anything. */
record JobFunds(BatchOrder order, RowSpool rows, List<MarketProvider> providers) {
    /** CLI-15: refuses rows that cannot all be bought, even at the lowest price. */
    void requireAffordable(ProcessId market, int round, Optional<BuyerTabs.Funds> tab) {
        if (providers.isEmpty()) {
            throw CliException.users(
                    "NO_PROVIDER",
                    "no active provider offers round " + round,
                    "see the offers with market show " + market.brief());
        }
        Amount price = providers.get(0).offer().price();
        requireCovered(
                order.maxPrice(),
                price,
                "the lowest price is " + price.briefUp() + " ATN, and --max-price is ",
                "raise it");
        Amount cost = price.share(rows.count(), 1);
        String need =
                "the cost of " + Plural.count(rows.count(), "input") + " is at least " + cost.briefUp() + " ATN, and ";
        requireCovered(
                tab.map(BuyerTabs.Funds::available),
                cost,
                need + "your open tab has ",
                "run market close and give a larger --budget, or send fewer inputs");
        requireCovered(order.budget(), cost, need + "--budget is ", "raise it, or send fewer inputs");
    }

    private static void requireCovered(Optional<Amount> limit, Amount needed, String problem, String remedy) {
        if (limit.isPresent() && !limit.get().covers(needed)) {
            throw CliException.users("INSUFFICIENT_FUNDS", problem + limit.get(), remedy);
        }
    }

    /** What may slow the job down or end it early. */
    List<String> notes(JobMarkets markets, MarketClient market) {
        return Stream.concat(
                        warningOfPrice(markets, market).stream(),
                        noteOnStakes(markets.withinLimit(market, providers)).stream())
                .toList();
    }

    /** SELL-09: a job that continues, or that names its market or providers, is not refused for its limits. */
    private static Optional<String> warningOfPrice(JobMarkets markets, MarketClient market) {
        return markets.work()
                .function()
                .flatMap(sold -> markets.shortfall(Optional.of(market)))
                .map(shortfall -> "warning: " + shortfall.problem() + ", so the job may stop early");
    }

    private Optional<String> noteOnStakes(List<MarketProvider> usable) {
        long covered = JobMarkets.coveredUnits(usable);
        long units = rows.units(rows.all());
        return usable.isEmpty() || covered >= units
                ? Optional.empty()
                : Optional.of("note: the providers' stakes cover " + covered + " of up to " + units
                        + " units at a time, so the job may wait for settlements");
    }
}
