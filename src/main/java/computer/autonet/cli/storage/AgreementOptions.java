package computer.autonet.cli.storage;

import computer.autonet.base.Amount;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.v1.SpreadBlob;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags that set the terms of a storage agreement. */
final class AgreementOptions {
    /** Of an audit: whoever lacks half of the chunks is found out in 15 of 16. */
    private static final int SAMPLES = 4;

    /** How long a node has for the answer to an audit, if the period is long enough. */
    private static final long ANSWER_MILLIS = Duration.ofMinutes(10).toMillis();

    @Option(
            names = "--price",
            paramLabel = "ATN",
            description = "Price per fragment and period (default: the providers' asking price).")
    @Nullable
    String price;

    @Option(
            names = "--bond",
            paramLabel = "ATN",
            description = "Provider bond per fragment (default: 1, or its maximum earnings if less).")
    @Nullable
    String bond;

    @Option(
            names = "--periods",
            paramLabel = "N",
            defaultValue = "28",
            description = "Number of periods; providers are challenged and paid in each (default: ${DEFAULT-VALUE}).")
    int periods;

    @Option(
            names = "--period",
            paramLabel = "TIME",
            defaultValue = "1d",
            description = "Such as 12h or 1w (default: ${DEFAULT-VALUE}).")
    String period = "";

    @Option(
            names = "--budget",
            paramLabel = "ATN",
            description = "Most to lock for all blobs and periods (default: no limit).")
    @Nullable
    String budget;

    /** Nodes choose a blob's providers and any provider can ask any price, so no proof could bound the cost. */
    void requireBudget(Session session, OutputOptions output, Amount cost) {
        if (budget != null && !Parse.amount(budget).covers(cost)) {
            throw CliException.users(
                    "BUDGET_TOO_SMALL",
                    "the fragments at gateway " + session.address() + " cost " + cost.briefUp()
                            + " ATN, and nothing was paid",
                    "raise --budget, or lower --price or --periods");
        }
        if (budget == null && price == null && session.client().verifies()) {
            output.progress("note: the asking prices are unverified; --budget limits the cost");
        }
    }

    long periodMillis() {
        return Parse.time("--period", period).toMillis();
    }

    AgreementTerms terms(Session session, AgreementGroup group, long periodMillis) {
        int shards = group.kept().size();
        Amount pay = price == null
                ? asked(session, group, periodMillis)
                : Parse.amount(price).share(shards, 1);
        return new AgreementTerms(
                group.kept(),
                group.places(),
                pay,
                bond == null
                        ? Amount.ofTokens(shards).min(pay.share(periods, 1))
                        : Parse.amount(bond).share(shards, 1),
                periods,
                periodMillis,
                SAMPLES,
                Math.min(ANSWER_MILLIS, periodMillis / 2));
    }

    /** What keepers take for a place and a period. */
    private static Amount asked(Session session, AgreementGroup group, long periodMillis) {
        var prices = new HashMap<String, Amount>();
        ProviderCommands.nodes(session)
                .forEach(node ->
                        ProviderCommands.storage(node).ifPresent(offer -> prices.put(node.getId(), offer.price())));
        SpreadBlob first = group.blobs().get(0);
        List<Amount> asked = first.getKeepersList().stream()
                .map(keeper -> prices.getOrDefault(keeper.getNode(), Amount.ZERO))
                .toList();
        long chunks = group.kept().stream().mapToLong(KeptBlob::chunks).sum();
        Amount price = AgreementTerms.price(AgreementTerms.fair(asked, first.getData()), chunks, periodMillis);
        if (price.isZero()) {
            throw CliException.users(
                    "PRICE_MISSING", "enough of the blob's providers have no asking price", "set a price with --price");
        }
        return price;
    }
}
