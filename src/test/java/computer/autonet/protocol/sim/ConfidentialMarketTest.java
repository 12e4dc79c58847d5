package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.SimulatedMarket.BUYER;
import static computer.autonet.protocol.sim.SimulatedMarket.CHEAP;
import static computer.autonet.protocol.sim.SimulatedMarket.HONEST;
import static computer.autonet.protocol.sim.SimulatedMarket.address;
import static computer.autonet.protocol.sim.SimulatedMarket.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketTerms;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The project's workers are its members. Three of them are jurors, beside three outsiders; the buyer is an outsider too. */
class ConfidentialMarketTest {
    private static final List<Integer> JURORS = List.of(4, 5, 6);

    private static SimulatedMarket confidential(long seed) {
        var court = new ChallengeCourt(seed);
        court.workshop.members = court.workshop.workers;
        court.workshop.members.forEach(court.workshop::registerEncryptionKey);
        court.workshop.confidential = true;
        court.enlisted = Stream.concat(JURORS.stream(), court.enlisted.stream()).toList();
        return new SimulatedMarket(court, World.Faults.NONE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void market26MembersJudgeAMembersAnswer(boolean honest) {
        SimulatedMarket sale = confidential(honest ? 1 : 2);
        sale.serve(CHEAP, "0.1", honest ? HONEST : SimulatedMarket.ECHO);
        sale.atFault.addAll(honest ? List.of() : List.of(CHEAP));
        PaidAnswer answer = sale.buyer("10").ask(new byte[10], 10, 1, Optional.empty());

        sale.file(BUYER, sale.challenge(answer.request()));
        sale.judge();
        sale.finish();

        assertThat(sale.logged(MarketEvent.Adjudged.class))
                .extracting(event -> event.verdict().outcome())
                .containsExactly(honest ? ChallengeOutcome.STANDS : ChallengeOutcome.FALSE);
        assertThat(sale.court.enlisted)
                .filteredOn(juror -> sale.profit(juror).signum() != 0)
                .as("the jurors that were drawn")
                .isEqualTo(JURORS);
        assertThat(sale.profit(CHEAP).signum()).isEqualTo(honest ? 1 : -1);
        assertThat(sale.total(SimulatedMarket.BENEFICIARY))
                .as("royalties of 0.2 ATN, less the network's fee")
                .isEqualTo(Amount.parseTokens("0.196"));
    }

    @Test
    void market27OutsidersCannotServeAndMembersRefuseAMarketWithOtherMembers() {
        SimulatedMarket sale = confidential(1);
        MarketTerms terms = sale.market.terms();
        Law law = sale.workshop.world.genesis.law();
        sale.serve(CHEAP, "0.1", HONEST);

        assertThatThrownBy(() -> sale.serve(BUYER, "0.1", HONEST)).hasMessageStartingWith("MODEL_CONFIDENTIAL");
        assertThatThrownBy(() -> sale.market.lock(
                        key(BUYER),
                        address(BUYER),
                        MarketCommand.Join.lock(
                                sale.market.id(),
                                Amount.ofTokens(200),
                                sale.provider(CHEAP).offer())))
                .hasMessageStartingWith("NOT_A_MEMBER");
        for (List<Identity> members :
                List.of(List.<Identity>of(), terms.members().subList(0, 4))) {
            MarketClient other = MarketClient.create(sale.workshop.client(), key(BUYER), terms.withMembers(members));
            assertThatThrownBy(() -> PublishedModels.download(
                            (model, parameters, blobs) -> HONEST, other, 1, Optional.of(key(CHEAP))))
                    .hasMessageContaining("not those who can read");
            assertThatThrownBy(other::offers).hasMessageContaining("not those who can read");
        }
        assertThat(new SellerPolicy(terms.court(), Optional.empty())
                        .objection(terms, law)
                        .orElseThrow())
                .contains("confidential");
        assertThat(terms.unlessEnacted(law.with(Parameter.RULES_VERSION, 4))
                        .orElseThrow()
                        .remedy())
                .contains("rules-version=5");
        sale.finish();
    }
}
