package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.SimulatedMarket.BUYER;
import static computer.autonet.protocol.sim.SimulatedMarket.CHEAP;
import static computer.autonet.protocol.sim.SimulatedMarket.ECHO;
import static computer.autonet.protocol.sim.SimulatedMarket.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.retention.BlobPruner;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.storage.PrunableBlobs;
import computer.autonet.port.storage.TemporaryUploads;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.testkit.MemoryIndex;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Raised stakes and acknowledged answers, on virtual time. */
class FastSalesTest {
    private static final String PRICE = "0.000001";
    private static final int UNITS = 1_000;

    private static RequestOutcome.Answered buy(SimulatedMarket sim, MarketBuyer buyer, int units) {
        return (RequestOutcome.Answered) sim.market.await(sim.send(buyer, CHEAP, units));
    }

    @Test
    void market41Retain14ByDefaultAPayloadGoesOnceItIsSettledAndItsBuyerHasStoredItOrAfter30Days() {
        var sim = SimulatedMarket.ofFunction(1);
        Set<BlobId> pruned = new HashSet<>();
        var rows = new MemoryIndex();
        long named = sim.workshop.world.nowMillis();
        var pruner = new BlobPruner(
                sim.market.client(),
                rows,
                new PrunableBlobs() {
                    @Override
                    public CompletionStage<Boolean> hasExpired(long createdMillis, long settledMillis) {
                        return CompletableFuture.completedFuture(true);
                    }

                    @Override
                    public CompletionStage<Boolean> prune(BlobId id, Map<Identity, Long> released) {
                        assertThat(released.values())
                                .as("no later upload is released")
                                .allMatch(millis -> millis <= named + 300_000);
                        return CompletableFuture.completedFuture(pruned.add(id));
                    }
                },
                Duration.ZERO);
        sim.serve(CHEAP, PRICE, ECHO);
        MarketBuyer buyer = sim.buyer("1");
        long stored = buy(sim, buyer, UNITS).answer().request();
        long unread = buy(sim, buyer, UNITS).answer().request();
        sim.serve(SimulatedMarket.DEAR, PRICE, (request, units, cancelled) -> {
            throw new MarketModel.InvalidRequestException("INPUT_INVALID", "no", "send another");
        });
        assertThat(sim.market.await(sim.send(buyer, SimulatedMarket.DEAR, UNITS)))
                .isInstanceOf(RequestOutcome.Unpaid.class);
        BlobId declined =
                sim.inputBlob(sim.logged(MarketEvent.Declined.class).get(0).request());
        new TemporaryUploads(rows)
                .add(new TemporaryUploads.Upload(
                        Long.MAX_VALUE / 2, declined, key(BUYER).identity()));

        sim.market.submit(key(BUYER), new MarketCommand.Acknowledge(buyer.tab(), List.of(stored)));
        assertThatThrownBy(() ->
                        sim.market.submit(key(CHEAP), new MarketCommand.Acknowledge(buyer.tab(), List.of(unread))))
                .hasMessageContaining("NOT_YOURS");
        long strangersTab =
                MarketBuyer.open(sim.market, key(0), Amount.ofTokens(1)).tab();
        sim.market.submit(key(0), new MarketCommand.Acknowledge(strangersTab, List.of(unread)));
        pruner.sweep();
        assertThat(pruned).as("while a repeated request could be pending").isEmpty();
        sim.workshop.pass(360_000);
        pruner.sweep();
        assertThat(pruned).as("within the window").containsExactly(declined);

        sim.workshop.until(() -> sim.state().answered().isEmpty());
        long now = sim.workshop.world.nowMillis();
        pruner.sweep(now + Duration.ofDays(29).toMillis());
        BlobId answer =
                sim.logged(MarketEvent.Answered.class).get(0).outputBlob().orElseThrow();
        assertThat(pruned).containsExactlyInAnyOrder(declined, sim.inputBlob(stored), answer);
        assertThat(pruner.sweep(now + Duration.ofDays(31).toMillis())).isEqualTo(2);
        assertThat(pruned).contains(sim.inputBlob(unread));
    }

    @Test
    void market38ASlashTakesItsShareOfAllLocksAndLeavingReleasesThem() {
        var sim = SimulatedMarket.ofFunction(1);
        InferenceProvider provider = sim.serve(CHEAP, PRICE, ECHO);
        sim.atFault.add(CHEAP);
        provider.raise(Amount.ofTokens(5));
        provider.raise(Amount.ofTokens(10));
        assertThat(sim.provider(CHEAP).stake()).isEqualTo(Amount.ofTokens(215));
        sim.file(BUYER, buy(sim, sim.buyer("1"), UNITS).challenge());
        sim.judge();

        MarketProvider slashed = sim.provider(CHEAP);
        assertThat(slashed.stake()).isEqualTo(Amount.parseTokens("193.499"));
        assertThat(sim
                        .market
                        .await(sim.market.client().account(SimulatedMarket.address(CHEAP)))
                        .state()
                        .locks()
                        .values()
                        .stream()
                        .filter(lock -> lock.holder().equals(sim.market.id()))
                        .map(lock -> lock.amount())
                        .reduce(Amount.ZERO, Amount::plus))
                .isEqualTo(slashed.stake());
        assertThatThrownBy(() -> provider.raise(Amount.ofTokens(1))).hasMessageContaining("WRONG_PHASE");
        sim.finish();
    }
}
