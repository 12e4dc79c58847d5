package computer.autonet.service.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.HostPort;
import computer.autonet.base.Tables;
import computer.autonet.client.market.MarketClient;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.PackedForm;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.SizedModels;
import computer.autonet.testkit.VirtualNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** SELL-07: the default price as a buyer sees it. */
class DefaultPriceTest {
    private static final SigningKey BUYER = LocalMarket.key("buyer");
    private static final MarketFunction BERT_BASE = SizedModels.encoder(12, 768);

    private final VirtualNetwork network = new VirtualNetwork(new Genesis(
            "prices",
            KnownVersions.latest(),
            10_080,
            new TreeMap<>(Map.of(BUYER.identity(), Amount.ofTokens(1_000))),
            Tables.empty(),
            LocalMarket.key("treasury").identity(),
            List.of()));
    private final Session session = new Session(
            network.gateway(), new HostPort("127.0.0.1", 1), Duration.ofMinutes(1), network.clock, () -> {});

    private JobMarkets job(MarketFunction function, String budget, Optional<String> maxPrice) {
        var order = new BatchOrder(
                BatchOrder.Payer.of(BUYER),
                Optional.of(Amount.parseTokens(budget)),
                maxPrice.map(Amount::parseTokens),
                Set.of(),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                10_000,
                Optional.empty(),
                BatchOrder.Consent.DEFAULT);
        return new JobMarkets(
                session,
                order,
                SoldWork.function(
                        new LocalFunction(function, BlobSource.of(List.of())), ModelFormats.embeddings(), () -> {
                            throw new AssertionError("nothing is computed");
                        }));
    }

    private String price(MarketFunction function) {
        return job(function, "1", Optional.empty())
                .defaultPrice(Optional.empty())
                .toString();
    }

    /** The dimensions are those of all-MiniLM-L6-v2, BERT base and large, and SmolLM2-1.7B. */
    @Test
    void itGrowsWithTheModelWhateverCostTheBuyerDeclares() {
        assertThat(price(SizedModels.encoder(6, 384))).isEqualTo("0.00001");
        assertThat(price(BERT_BASE)).isEqualTo("0.000079");
        assertThat(price(SizedModels.encoder(24, 1_024))).isEqualTo("0.00028");
        assertThat(price(SizedModels.decoder(24, 2_048, 8_192))).isEqualTo("0.000025");
    }

    @Test
    void itIsNeverBelowTheBasePrice() {
        assertThat(List.of(
                        SizedModels.encoder(2, 128),
                        SizedModels.decoder(30, 576, 1_536),
                        new MarketFunction.LogResolution()))
                .allSatisfy(function -> assertThat(price(function)).isEqualTo("0.00001"));
    }

    @Test
    void theEstimateAndTheJobsPolicyExpectIt() {
        JobMarkets job = job(BERT_BASE, "1", Optional.empty());
        var timing = new JobTiming(1, 100, 1_000, 1_000, 0, 0);
        var estimate = JobEstimate.of(job, timing, OptionalInt.empty()).compare(timing);

        assertThat(estimate.cost()).hasToString("0.079");
        assertThat(estimate.busyMachines()).isZero();
        assertThat(job.policyAt(job.create()).accepts(Amount.parseTokens("0.000079"), Amount.parseTokens("0.00001")))
                .as("one seller at the base price does not exclude the others")
                .isTrue();
    }

    @Test
    void batch15PackedWeightsLengthenDeadlinesAndCountInTheEstimate() {
        ModelManifest shape = SizedModels.decoder(32, 4_096, 14_336).manifest();
        byte[] last = new byte[1_000];
        Map<String, BlobRef> weights = new TreeMap<>();
        for (int i = 0; i < 100; i++) {
            weights.put("w" + i, new BlobRef(BlobId.of(i == 99 ? last : new byte[i]), 50_000_000));
        }
        ModelManifest large = shape.withFiles(weights, Map.of());
        JobMarkets packed =
                job(new MarketFunction.Model(PackedForm.mark(Quantization.INT4.apply(large))), "1", Optional.empty());
        JobMarkets earlier = job(new MarketFunction.Model(Quantization.INT8.apply(large)), "1", Optional.empty());
        var timing = new JobTiming(1, 2_000, 1_000, 1_000, 0, 0);
        var first = JobEstimate.of(packed, timing, OptionalInt.of(8)).compare(timing);
        network.result(network.client().putBlob(BUYER, last));
        var stored = JobEstimate.of(packed, timing, OptionalInt.of(8)).compare(timing);

        assertThat(first.uploadSeconds()).isEqualTo(2_000);
        assertThat(first.downloadSeconds()).isEqualTo(400);
        assertThat(first.localIsSooner()).isTrue();
        assertThat(first.cost()).hasToString("0.11");
        assertThat(stored.uploadSeconds()).isZero();
        assertThat(stored.localIsSooner()).isFalse();

        assertThat(earlier.create().terms().answerMillis()).isEqualTo(180_000);
        MarketClient market = packed.create();
        assertThat(market.terms().answerMillis()).isEqualTo(540_000);
        assertThat(market.terms().windowMillis()).isEqualTo(1_800_000);
        assertThat(60 * packed.policyAt(market).startMillis())
                .as("5 GB at 20 Mbit/s")
                .isBetween(1_999_000L, 2_000_000L);
    }

    @Test
    void sell09LimitsBelowTheDefaultPriceAreRefusedWithItBeforeAnythingIsUploaded() {
        assertThatThrownBy(job(BERT_BASE, "1", Optional.of("0.00001")).forUnits(100)::publish)
                .hasMessageContainingAll("INSUFFICIENT_FUNDS", "is 0.000079 ATN", "--max-price is 0.00001");
        assertThatThrownBy(job(BERT_BASE, "0.002", Optional.empty()).forUnits(100)::publish)
                .hasMessageContainingAll("INSUFFICIENT_FUNDS", "is 0.000079 ATN", "up to 0.0079", "--budget is 0.002");
        assertThatThrownBy(() -> network.result(network.client().getBlob(BlobId.of(BERT_BASE.toBytes()), 1 << 20)))
                .hasMessageContaining("NO_SUCH_BLOB");
    }

    @Test
    void sell09AJobThatIsNotRefusedWarnsOnlyOfLimitsBelowALargerModelsPrice() {
        assertThat(notes(job(BERT_BASE, "0.002", Optional.empty())))
                .singleElement()
                .asString()
                .contains("warning: ", "is 0.000079 ATN", "may stop early");
        assertThat(notes(job(BERT_BASE, "0.0079", Optional.of("0.000079")))).isEmpty();
        assertThat(notes(job(SizedModels.encoder(6, 384), "0.0001", Optional.empty())))
                .isEmpty();
    }

    private static List<String> notes(JobMarkets job) {
        try (var rows = new RowSpool()) {
            for (int i = 0; i < 100; i++) {
                rows.add(new BatchRow(PieceRows.text("row " + i), 1, 0, Bytes.EMPTY));
            }
            JobMarkets sized = job.forUnits(rows.units(rows.all()));
            MarketClient market = sized.existing().orElseGet(sized::create);
            return new JobFunds(job.order(), rows, List.of()).notes(sized, market);
        }
    }
}
