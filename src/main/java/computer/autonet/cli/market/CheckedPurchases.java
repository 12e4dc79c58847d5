package computer.autonet.cli.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.client.RefusedException;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.engine.market.AnswerExaminer;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Report;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests of one {@code infer --market}: limits them, recomputes a random share, and lists them in the report. */
final class CheckedPurchases implements AutoCloseable {
    /** {@code check} is in millionths. */
    record Limits(Optional<Amount> budget, Optional<Amount> maxPrice, long check, Set<Hash> providers) {}

    private final MarketClient market;
    private final SigningKey key;
    private final int round;
    private final Limits limits;
    private final LongSupplier tab;
    private final PublishedModels models;
    private final Report report;
    private final List<Report> requests = new ArrayList<>();
    private final CheckSampler sampler;

    private Amount spent = Amount.ZERO;
    private @Nullable MarketBuyer buyer;

    /** {@code tab} is called before the first request, so that unreadable input locks nothing. */
    CheckedPurchases(
            MarketClient market,
            SigningKey key,
            int round,
            Limits limits,
            LongSupplier tab,
            PublishedModels models,
            Report report) {
        this.market = market;
        this.key = key;
        this.round = round;
        this.limits = limits;
        this.tab = tab;
        this.models = models;
        this.report = report;
        this.sampler = new CheckSampler(limits.check(), new SecureRandom());
    }

    /** Announces the number of inputs, if they may need several requests. */
    void expect(long inputs) {
        sampler.expect(inputs);
    }

    MarketBuyer buyer() {
        if (buyer == null) {
            buyer = new MarketBuyer(market, key, tab.getAsLong());
            buyer.restrictTo(limits.providers());
        }
        return buyer;
    }

    /** CLI-15: refuses inputs that cannot all be bought, even at the lowest price. */
    void requireAffordable(long inputs, Optional<Amount> tabBalance) {
        Amount price = market.offers(limits.providers()).stream()
                .map(row -> row.getValue().offer())
                .filter(offer -> offer.round() == round)
                .findFirst()
                .orElseThrow(() -> CliException.users(
                        "NO_PROVIDER",
                        "no active provider offers round " + round,
                        "see the offers with market show " + market.id().brief()))
                .price();
        requireCovered(
                limits.maxPrice(),
                price,
                "the lowest price is " + price.briefUp() + " ATN, and --max-price is ",
                "raise it");
        Amount cost = price.share(inputs, 1);
        String need = "the cost of " + Report.count(inputs, "input") + " is at least " + cost.briefUp() + " ATN, and ";
        requireCovered(
                tabBalance,
                cost,
                need + "your open tab has ",
                "run market close and give a larger --budget, or send fewer inputs");
        requireCovered(limits.budget(), cost, need + "--budget is ", "raise it, or send fewer inputs");
    }

    private static void requireCovered(Optional<Amount> limit, Amount needed, String problem, String remedy) {
        if (limit.isPresent() && !limit.get().covers(needed)) {
            throw CliException.users("INSUFFICIENT_FUNDS", problem + limit.get(), remedy);
        }
    }

    PaidAnswer ask(byte[] request, int units) {
        Optional<Amount> affordable =
                limits.budget().map(budget -> budget.minus(spent).share(1, units));
        PaidAnswer answer = buyer().ask(
                        request,
                        units,
                        round,
                        Stream.concat(affordable.stream(), limits.maxPrice().stream())
                                .min(Comparator.naturalOrder()));
        boolean checked = sampler.choose(units);
        if (checked) {
            check(answer);
        }
        spent = spent.plus(answer.cost());
        requests.add(new Report()
                .with("request", answer.request())
                .with("provider", answer.provider())
                .with("units", answer.units())
                .with("checked", checked));
        report.with("cost", spent).with("checked", sampler.chosen()).with("requests", requests);
        return answer;
    }

    private void check(PaidAnswer answer) {
        MarketCommand.ChallengeAnswer challenge =
                LoggedRequest.read(market, answer.request()).challenge(market, key);
        MarketTerms terms = market.terms();
        new AnswerExaminer(market.client(), models, Duration.ofMillis(terms.answerMillis() + terms.windowMillis()))
                .findFault(market, challenge)
                .ifPresent(fault -> {
                    String remedy;
                    try {
                        remedy = "it is challenged in "
                                + new ChallengeFiler(market.client(), key)
                                        .file(terms.court(), market.id(), challenge)
                                        .trial()
                                + "; follow it with jury show";
                    } catch (RefusedException e) {
                        remedy = "its challenge was refused (" + e.getMessage() + ")";
                    }
                    throw CliException.ours(
                            "ANSWER_FALSE",
                            "request " + answer.request() + " to "
                                    + answer.provider().brief() + ": " + fault,
                            remedy);
                });
    }

    @Override
    public void close() {
        if (buyer != null) {
            buyer.detach();
        }
        models.close();
    }
}
