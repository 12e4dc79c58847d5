package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ScriptedMarket.HOUR;
import static computer.autonet.protocol.sim.ScriptedNetwork.FUNDS;
import static computer.autonet.protocol.sim.ScriptedNetwork.PEOPLE;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Tables;
import computer.autonet.protocol.market.MarketState;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An exactly funded tab expires during an outage of the market, after its request was answered. */
class MarketOutageTest {
    private static final int BUYER = 1;
    private static final int PROVIDER = 2;
    private static final Amount COST = Amount.ofTokens(10);

    private static final class Run {
        final ScriptedNetwork network;
        final ScriptedMarket market;

        Run(int rulesVersion) {
            network = new ScriptedNetwork(1, rulesVersion);
            market = ScriptedMarket.create(network, 200_000);
            market.join(PROVIDER, COST);
            market.sell(openTab(BUYER, COST), PROVIDER, 1);
            market.stopHost(2 * HOUR);
        }

        long openTab(int person, Amount budget) {
            return market.openTab(person, budget, HOUR);
        }

        Run withdrawn() {
            market.withdraw(state().tabs().firstKey());
            return this;
        }

        Run restarted() {
            network.restart(market.id());
            network.pass(HOUR);
            assertThat(state().answered()).isEmpty();
            return this;
        }

        MarketState state() {
            return market.state();
        }

        void assertPaidOnce() {
            market.finish();
            assertThat(Stream.of(0, BUYER, PROVIDER).map(network::total))
                    .map(Amount::toString)
                    .containsExactly("1002", "990", "1008");
            new MoneyInvariants(network.world).assertNotSlashed(PEOPLE, "inference");
        }
    }

    @Test
    void acc07AnExpiredLockStillPaysFromRulesVersion3() {
        assertThat(new Run(2).restarted().network.total(PROVIDER)).isEqualTo(FUNDS);
        new Run(3).restarted().assertPaidOnce();
    }

    @Test
    void market16AWithdrawnLockLeavesADebtThatTheBuyersNextTabPaysOnce() {
        assertThat(new Run(2).withdrawn().restarted().state().unpaid()).isEmpty();

        Run run = new Run(3).withdrawn().restarted();
        run.openTab(3, COST);
        run.openTab(BUYER, Amount.ofTokens(1));
        assertThat(run.state().unpaid()).as("provider and beneficiary").hasSize(2);
        long tab = run.openTab(BUYER, COST);
        assertThat(Tables.at(run.state().tabs(), tab).available()).isEqualTo(Amount.ZERO);
        assertThat(run.state().debts()).isEmpty();
        run.openTab(BUYER, COST);
        run.assertPaidOnce();
    }
}
