package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ScriptedNetwork.FUNDS;
import static computer.autonet.protocol.sim.ScriptedNetwork.PEOPLE;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTerms;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An exactly funded tab expires during an outage of the market, after its request was answered. */
class MarketOutageTest {
    private static final int BUYER = 1;
    private static final int PROVIDER = 2;
    private static final Amount COST = Amount.ofTokens(10);
    private static final long HOUR = 3_600_000;

    private static final class Run {
        final ScriptedNetwork network;
        final ProcessId market;

        Run(int rulesVersion) {
            network = new ScriptedNetwork(1, rulesVersion);
            Hash name = Hash.digest("name");
            var terms = new MarketTerms(
                    new ProcessId(Kind.PROJECT, name),
                    new ProcessId(Kind.COURT, name),
                    200_000,
                    PEOPLE.get(0).address(),
                    Optional.empty(),
                    Amount.ZERO,
                    60_000,
                    60_000);
            market = network.create(0, new MarketCommand.Found(PEOPLE.get(0), terms, Optional.empty()), Amount.ZERO);
            var offer = new MarketOffer(
                    COST, 1, 1, HybridKey.ofSeed(new byte[HybridKey.SEED_SIZE]).publicKey());
            network.send(PROVIDER, MarketCommand.Join.lock(market, Amount.ofTokens(200), offer));
            var ask = new MarketCommand.Ask(
                    openTab(BUYER, COST),
                    PEOPLE.get(PROVIDER).address(),
                    1,
                    COST,
                    1,
                    HybridKey.encapsulate(offer.key(), new byte[HybridKey.ENTROPY_SIZE])
                            .orElseThrow()
                            .ciphertext(),
                    Bytes.EMPTY,
                    name,
                    Bytes.EMPTY);
            long request = network.send(BUYER, market, ask).slot();
            network.send(PROVIDER, market, new MarketCommand.Answer(request, 1, Bytes.EMPTY));
            network.world.host(market).downUntilMillis = Long.MAX_VALUE;
            network.pass(2 * HOUR);
        }

        long openTab(int person, Amount budget) {
            network.send(
                    person,
                    new AccountCommand.Lock(
                            market,
                            "tab",
                            Asset.ATN,
                            budget,
                            network.world.nowMillis() + HOUR,
                            Optional.of(
                                    new MarketCommand.OpenTab(PEOPLE.get(person).address(), Optional.empty()))));
            return state().tabs().lastKey();
        }

        Run withdrawn() {
            network.send(
                    BUYER,
                    new AccountCommand.Withdraw(
                            state().tabs().values().iterator().next().lock()));
            return this;
        }

        Run restarted() {
            network.restart(market);
            network.pass(HOUR);
            assertThat(state().answered()).isEmpty();
            return this;
        }

        MarketState state() {
            return network.world.read(market, MarketState.class).orElseThrow();
        }

        void assertPaidOnce() {
            state().tabs()
                    .forEach((number, tab) -> network.send(
                            PEOPLE.indexOf(new Identity(tab.buyer())), market, new MarketCommand.CloseTab(number)));
            network.send(PROVIDER, market, new MarketCommand.Leave());
            assertThat(Stream.of(0, BUYER, PROVIDER).map(network::total))
                    .map(Amount::toString)
                    .containsExactly("1002", "990", "1008");
            var invariants = new MoneyInvariants(network.world);
            invariants.assertReleasedBy(market);
            invariants.assertNotSlashed(PEOPLE, "inference");
            network.world.all().forEach(Host::verify);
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
