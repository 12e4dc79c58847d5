package computer.autonet.app.aging;

import static computer.autonet.app.aging.AgingNetwork.OWNER;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.report.JobReports;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.CacheSettings;
import computer.autonet.service.batch.FileInference;
import computer.autonet.service.batch.FileRequest;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.batch.JobModels;
import computer.autonet.service.batch.PromptSettings;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One run of {@code infer --model --input}, which creates a function's market and buys predictions from the solvers in pieces. */
final class BatchInference {
    /** More than a first piece for each of four providers. */
    private static final int ROWS = 6_000;

    private static final Amount BUDGET = Amount.ofTokens(1);

    /** The buyer's loop waits a fiftieth of this in real time whenever it has nothing to do. */
    private static final long PIECE_MILLIS = 2_000;

    /** Longer than a seller's polling period. */
    private static final Duration JOINING_TIME = Duration.ofSeconds(3);

    private final AgingNetwork network;
    private final AgingLedger ledger;
    private final PointTable inputs;
    private final Path bought;
    private final Path computed;
    private final Path journals;

    BatchInference(AgingNetwork network) throws IOException {
        this.network = network;
        ledger = network.ledger;
        Path folder = Files.createTempDirectory(network.folder, "batch");
        inputs = PointTable.write(folder.resolve("inputs.csv"), ROWS, ledger.random);
        bought = folder.resolve("bought.csv");
        computed = folder.resolve("computed.csv");
        journals = folder.resolve("journals");
    }

    /** @param function a classifier for a {@link PointTable}, whose files the network has */
    JobOutcome run(MarketFunction.Model function) throws IOException {
        var payments = new JobPayments(network);
        var clock = new CommandClock(ledger);
        var gateway = new InstantGateway(ledger, clock);
        gateway.beforeRequest(clock::requireRunning);
        JsonNode report;
        try (Session session = gateway.session(clock)) {
            try {
                report = JsonMappers.JSON.readTree(buy(session, function).json());
            } finally {
                clock.stop();
            }
        }
        assertResults(report);

        ProcessId market = Parse.process(report.required("market").asText());
        network.until("the end of " + market, () -> {
            MarketState state = ledger.read(market, MarketState.class).orElseThrow();
            return state.tabs().isEmpty() && state.providers().isEmpty();
        });
        Amount cost = payments.assertSettled(market, earnings(market));
        // Two random rows can be equal, and are then bought once.
        assertThat(cost).as("cost of %s", market).isBetween(price(ROWS - ROWS / 100), BUDGET);
        // A late piece is bought twice, and its first answer may come after the report.
        if (!report.has("unanswered")) {
            assertThat(Amount.parseTokens(report.required("cost").asText()))
                    .as("reported cost of %s", market)
                    .isEqualTo(cost);
        }
        return new JobOutcome("batch jobs", market, gateway.bytes());
    }

    private Report buy(Session session, MarketFunction.Model function) {
        var order = new BatchOrder(
                BatchOrder.Payer.of(OWNER),
                Optional.of(BUDGET),
                Optional.empty(),
                Set.of(),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                PIECE_MILLIS,
                Optional.of(journals),
                BatchOrder.Consent.DEFAULT);
        // Pieces take no virtual time, so the first seller would otherwise finish the job alone.
        var purchase = new BatchPurchase(session, order, line -> {
            if (line.startsWith("locked")) {
                session.pause(JOINING_TIME.toMillis());
            }
        });
        BlobId description = session.await(session.client().putBlob(OWNER, function.toBytes()));
        JobModel model = new JobModels(purchase, 1, network::trainer)
                .find(Optional.of(description.hash().toHex()), 0, Quantization.NONE);
        inference(model, computed).runHere(CacheSettings.DEFAULTS);
        return JobReports.of(inference(model, bought).buy(purchase, result -> true));
    }

    private FileInference inference(JobModel model, Path out) {
        var output = new PredictionOutput(Optional.of(out), true, true, false);
        var request = new FileRequest(
                ModelFiles.InputFile.of(inputs.file()), output, false, PromptSettings.DEFAULTS, Optional.empty());
        return new FileInference(model, request, line -> {});
    }

    /** BATCH-05, BATCH-09. */
    private void assertResults(JsonNode report) throws IOException {
        assertThat(bought).hasSameBinaryContentAs(computed);
        List<List<String>> lines = Files.readAllLines(bought).stream()
                .map(line -> List.of(line.split(",", -1)))
                .toList();
        assertThat(lines).hasSize(1 + ROWS);
        int column = lines.get(0).indexOf("class");
        assertThat(IntStream.range(0, ROWS)
                        .filter(row -> lines.get(1 + row)
                                .get(column)
                                .equals(inputs.labels().get(row)))
                        .count())
                .as("correct predictions")
                .isGreaterThan(ROWS * 3 / 4);
        assertThat(report.required("pieces").asInt()).as("pieces").isGreaterThan(1);
        assertThat(report.required("checked").asInt()).as("recomputed pieces").isPositive();
        assertThat(journals).isEmptyDirectory();
    }

    /** The default price for each row that a provider has answered. */
    private Map<Identity, Amount> earnings(ProcessId market) {
        Map<Long, Identity> providers = ledger.events(market, MarketEvent.Asked.class)
                .collect(Collectors.toMap(
                        MarketEvent.Asked::request,
                        asked -> new Identity(asked.state().provider())));
        return ledger.events(market, MarketEvent.Answered.class)
                .collect(Collectors.toMap(
                        answer -> Tables.at(providers, answer.request()),
                        answer -> price(answer.units()),
                        Amount::plus));
    }

    private static Amount price(int rows) {
        return SellerPolicy.BASE_PRICE.share(rows, 1);
    }
}
