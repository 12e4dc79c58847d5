package computer.autonet.service.work;

import static computer.autonet.service.work.SellingNetwork.BUYER;
import static computer.autonet.service.work.SellingNetwork.HONEST;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.ProviderStanding;
import computer.autonet.service.work.SellingNetwork.Machine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SalesReporterTest {
    private final SellingNetwork net = new SellingNetwork();
    private final Machine worker = net.worker(1, "", HONEST);
    private final List<ConsoleEvent> events = new ArrayList<>();
    private final SalesReporter reporter = new SalesReporter(net.client, worker.address(), new Console(events::add));

    private ConsoleEvent only(String name) {
        List<ConsoleEvent> found =
                events.stream().filter(event -> event.name().equals(name)).toList();
        assertThat(found).as("%s in %s", name, events).hasSize(1);
        return found.get(0);
    }

    private void run(int seconds) {
        for (int passed = 0; passed < seconds; passed += 2) {
            net.run(2);
            reporter.turn(worker.seller.sawJob(), worker.seller.isBusy());
        }
    }

    private long nowMillis() {
        return net.network.result(net.client.network()).nowMillis();
    }

    @Test
    void sell20AWorkerIsPaidWhatItAnnouncedAndHasItsStakeBackByTheTimeThatItNamed() {
        MarketClient market = net.market();
        MarketBuyer buyer = MarketBuyer.open(market, BUYER, Amount.ofTokens(1));
        run(12);
        Amount stake = market.state().ranking().get(0).getValue().stake();
        assertThat(only("staked").text())
                .startsWith("the stake of " + stake.brief() + " ATN in "
                        + market.id().brief());
        buyer.ask(new byte[] {1}, 100);
        buyer.ask(new byte[] {2}, 7);
        run(20);
        ConsoleEvent sold = only("sold");
        assertThat(sold.text()).contains("2 answers", "for 107 units", "will be paid by");
        assertThat(ProviderStanding.read(net.client, market.id(), worker.address())
                        .orElseThrow()
                        .whenReturned(nowMillis()))
                .startsWith("after its provider has left");

        worker.seller.leaveAll();
        reporter.finish();
        assertThat(only("locked").fields())
                .containsEntry("amount", stake)
                .containsEntry("until", sold.fields().get("until"));
        long untilMillis = ((Instant) only("locked").fields().getOrDefault("until", Instant.EPOCH)).toEpochMilli();
        net.network.elapse(untilMillis - nowMillis() - 10_000);
        run(2);
        assertThat(events).extracting(ConsoleEvent::name).doesNotContain("earned", "withdrew");
        run(12);

        assertThat(only("earned").fields())
                .containsEntry("amount", sold.fields().get("held"));
        assertThat(only("withdrew").fields()).containsEntry("amount", stake);
        assertThat(worker.account().total()).isEqualTo(Amount.ofTokens(600).plus((Amount)
                sold.fields().getOrDefault("held", Amount.ZERO)));
    }
}
