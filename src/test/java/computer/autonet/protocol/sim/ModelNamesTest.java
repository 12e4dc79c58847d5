package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.SimulatedMarket.address;
import static computer.autonet.protocol.sim.SimulatedMarket.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketDirectory;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.ModelName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ModelNamesTest {
    private static final ModelName NAME = new ModelName("example/letters", "refs/pr/3");

    private final SimulatedMarket sim = SimulatedMarket.ofFunction(1);
    private final MarketDirectory directory = new MarketDirectory(sim.workshop.client(), sim.court.court);

    private MarketTerms terms(ModelName name) {
        return directory.defaultTerms(
                sim.market.terms().function().orElseThrow().named(Optional.of(name)), address(0));
    }

    @Test
    void market40AMarketKeepsItsFoundersNameAndIsFoundUnderAnyOther() {
        MarketClient named = MarketClient.create(sim.workshop.client(), key(0), terms(NAME));
        MarketBuyer.open(named, key(SimulatedMarket.BUYER), Amount.ofTokens(1)).tab();

        assertThat(named.terms().modelName()).contains(NAME);
        for (MarketTerms wanted : List.of(sim.market.terms(), terms(new ModelName("other/name", "")))) {
            assertThat(directory.matching(wanted))
                    .extracting(found -> found.market().id())
                    .contains(named.id());
        }
    }

    @Test
    void market40ANameIsPlainTextAndNeedsTheNewestRules() {
        for (String bad : List.of("", "two words", "a\nb", "\u001b[2J", "<b>", "a".repeat(201))) {
            assertThatThrownBy(() -> MarketClient.create(sim.workshop.client(), key(0), terms(new ModelName(bad, ""))))
                    .hasMessageContaining("malformed");
        }
        assertThat(terms(new ModelName("a/b", "x y")).unfit()).isPresent();
        assertThat(terms(NAME).unlessEnacted(KnownVersions.latest())).isEmpty();
        assertThat(terms(NAME).unlessEnacted(Law.FIRST).orElseThrow().detail()).contains("needs version 7");
    }
}
