package computer.autonet.service.work;

import static computer.autonet.service.work.SellingNetwork.BUYER;
import static computer.autonet.service.work.SellingNetwork.HONEST;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.ModelPool;
import computer.autonet.protocol.market.MarketOffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServedMarketTest {
    private final SellingNetwork net = new SellingNetwork();
    private final SellingNetwork.Machine worker = net.worker(1, "", HONEST);

    private boolean reviewReads(ServedMarket served, int afterSeconds, boolean contended) {
        net.network.elapse(afterSeconds * 1_000L);
        worker.calls = 0;
        assertThat(served.review(contended, net.network.clock.millis())).isEmpty();
        return worker.calls > 0;
    }

    @Test
    void aProviderWithWorkRarelyReadsItsMarket() {
        MarketClient market = net.market();
        MarketBuyer buyer = MarketBuyer.open(market, BUYER, Amount.ofTokens(1));
        var counted = new MarketClient(worker.stakes.client(), market.id());
        ModelPool.Lease lease =
                new ModelPool((definition, parameters, blobs) -> HONEST, 1L << 30, Runnable::run).open(counted);
        List<Runnable> computations = new ArrayList<>();
        var listing = new InferenceProvider.Listing(Amount.parseTokens("0.001"), Amount.ofTokens(100), 4, 0);
        InferenceProvider provider = new InferenceProvider(
                        counted, worker.stakes.seller(), listing, lease.models(), computations::add, line -> {})
                .start();
        var served = new ServedMarket(
                counted, market.state(), worker.address(), provider, lease, net.network.clock.millis());
        MarketOffer offer = market.offers().get(0).getValue().offer();
        var unused = buyer.send(worker.address(), offer, Bytes.of(new byte[] {1}), 1, salt -> {});

        assertThat(reviewReads(served, 1, false)).as("at first").isTrue();
        assertThat(reviewReads(served, 1, true))
                .as("while another market waits")
                .isTrue();
        assertThat(reviewReads(served, 110, false)).isFalse();
        assertThat(reviewReads(served, 10, false)).as("after two minutes").isTrue();
        computations.remove(0).run();
        assertThat(reviewReads(served, 1, false)).as("without work").isTrue();
        assertThat(served.isBusy()).isFalse();
    }
}
