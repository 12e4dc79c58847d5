package computer.autonet.cli.infer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.TerminalText;
import computer.autonet.cli.market.MarketCommands;
import computer.autonet.cli.market.MarketRequests;
import computer.autonet.client.RefusedException;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.engine.market.AnswerChallenges;
import computer.autonet.engine.market.AnswerExaminer;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.BuyerTabs;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.predict.RequestImages;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Buys and prints the one answer of {@code infer --prompt} or {@code --request}. With {@code onlyText}, people see just the reply. */
record SinglePurchase(BatchPurchase purchase, JobModel model, OutputOptions output, boolean onlyText) {
    void run(JsonNode given) {
        BatchOrder order = purchase.order();
        MarketClient market =
                MarketCommands.find(purchase.session(), order.market().orElseThrow());
        JsonNode request = model.definition() instanceof ModelManifest manifest
                        && manifest.schema().input() instanceof ExampleSchema.Pixels
                        && !manifest.preprocessing().isEmpty()
                        && market.terms().admits(order.payer().key().identity())
                ? RequestImages.encode(given, model.preprocessing(), output::progress)
                : given;
        int units = MarketRequests.maxUnits(request);
        Optional<Amount> limit = Stream.concat(
                        order.budget().map(budget -> budget.share(1, units)).stream(), order.maxPrice().stream())
                .min(Comparator.naturalOrder());
        var tabs = new BuyerTabs(purchase.session(), market, order, output::progress);
        tabs.attractProviders(model.function().isPresent() ? SoldFunction.ROUND : model.round());
        var buyer =
                new MarketBuyer(market, order.payer().key(), tabs.reuseOrLock().tab());
        try {
            buyer.restrictTo(order.providers());
            PaidAnswer paid = buyer.ask(MarketJson.write(request).toArray(), units, model.round(), limit);
            boolean checked = order.check().orElse(0) > 0;
            if (checked) {
                check(market, buyer, paid);
            }
            print(
                    MarketRequests.answer(paid).orElseThrow(() -> buyer.reject(paid.provider(), paid.request())),
                    new Report()
                            .with("market", market.id())
                            .with("round", paid.round())
                            .with("model", model.id())
                            .with("cost", paid.cost())
                            .with("checked", checked ? 1 : 0)
                            .with(
                                    "requests",
                                    List.of(new Report()
                                            .with("request", paid.request())
                                            .with("provider", paid.provider())
                                            .with("units", paid.units())
                                            .with("checked", checked))));
        } finally {
            buyer.detach();
        }
    }

    private void check(MarketClient market, MarketBuyer buyer, PaidAnswer answer) {
        SigningKey key = purchase.order().payer().key();
        MarketCommand.ChallengeAnswer challenge = buyer.challenge(answer.request());
        MarketTerms terms = market.terms();
        Optional<String> fault;
        try (var models = new PublishedModels(
                (definition, parameters, blobs) -> model.local().get(), Optional.of(key))) {
            fault = new AnswerExaminer(
                            market.client(), models, Duration.ofMillis(terms.answerMillis() + terms.windowMillis()))
                    .findFault(market, challenge);
        }
        if (fault.isEmpty()) {
            return;
        }
        purchase.markFalse(answer.provider());
        String remedy;
        try (var challenges = new AnswerChallenges(market, key, output::progress)) {
            remedy = "it is challenged in "
                    + challenges.file(challenge, OptionalInt.of(0)).trial() + "; follow it with jury show";
        } catch (RefusedException e) {
            remedy = "its challenge was refused (" + e.getMessage() + ")";
        }
        throw CliException.ours(
                "ANSWER_FALSE",
                "request " + answer.request() + " to " + answer.provider().brief() + ": " + fault.get(),
                remedy);
    }

    private void print(JsonNode answer, Report report) {
        if (output.json()) {
            var whole = (ObjectNode) MarketJson.read(Bytes.of(report.json().getBytes(UTF_8)));
            output.raw(TerminalText.escape(whole.set("answer", answer).toString()) + "\n");
        } else {
            report.text().lines().forEach(output::progress);
            output.lines(
                    (onlyText ? answer.path("text").asText() : answer.toString())
                            .lines()
                            .toList(),
                    report);
        }
    }
}
