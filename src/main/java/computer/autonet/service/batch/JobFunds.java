package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.output.Report;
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
                "the cost of " + Report.count(rows.count(), "input") + " is at least " + cost.briefUp() + " ATN, and ";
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

    /** SELL-09: a new job asks for a discount if its limits are too low, but a named or continued market keeps its price. */
    private Optional<String> warningOfPrice(JobMarkets markets, MarketClient market) {
        if (markets.work().function().isEmpty()) {
            return Optional.empty();
        }
        if (market.terms().hasDiscount()) {
            return order.market().isPresent() ? Optional.empty() : Optional.of(warningOfDiscount(markets.fullPrice()));
        }
        Amount price = markets.defaultPrice(Optional.of(market));
        if (price.equals(SellerPolicy.BASE_PRICE)
                || providers.stream().anyMatch(each -> !each.offer().price().covers(price))) {
            return Optional.empty();
        }
        String asked = "warning: the default price for this model is " + price + " ATN for a row or token";
        if (order.maxPrice().filter(limit -> !limit.covers(price)).isPresent()) {
            return Optional.of(asked + ", so only a cheaper provider can take the job; raise --max-price");
        }
        Amount cost = price.share(rows.units(rows.all()), 1);
        return order.budget()
                .filter(budget -> !budget.covers(cost))
                .map(budget -> asked + ", so the rows cost up to " + cost.briefUp() + " ATN, and --budget is " + budget
                        + "; the job stops when that is spent, and a new run continues it");
    }

    private String warningOfDiscount(Amount fullPrice) {
        return "warning: this job asks for a discount, to " + SellerPolicy.BASE_PRICE + " ATN for a row or token, so"
                + " workers serve other jobs first, and some may refuse it; the default price needs --budget "
                + fullPrice.share(rows.units(rows.all()), 1).briefUp()
                + (order.maxPrice().isPresent() ? " and --max-price " + fullPrice : "");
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
