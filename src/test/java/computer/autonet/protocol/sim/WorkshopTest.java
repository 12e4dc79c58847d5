package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.aggregator.AggregatorEvent;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real engines on virtual time, seed by seed; more by {@code ./autonet soak workshop}. */
class WorkshopTest {
    private static final int SEEDS = 4;

    @Test
    void whateverFailsAndWhoeverCheatsEnginesEndEachRoundAndTheHonestPayForTheirOwnSilenceOnly() {
        int published = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            var workshop = new Workshop(seed);
            System.out.println("seed " + seed + ": " + workshop.run());
            published += workshop.published();
        }
        assertThat(published).isGreaterThan(SEEDS);
    }

    @Test
    void agg07Work10CoordinatorsWithoutASeatSettleADisputedAverageAndOnlyTheCheatPays() {
        var workshop = new Workshop(3, 10, Behaviour.RUBBISH, 3);
        workshop.run();
        assertThat(workshop.published()).isEqualTo(3);
        assertThat(workshop.honestPayOnlyForTheirOwnSilence()).isZero();
        assertThat(workshop.state().summaries())
                .anyMatch(summary -> !summary.wrong().isEmpty());
        assertThat(workshop.world().all().stream()
                        .flatMap(host -> host.journal.stream())
                        .flatMap(stored -> stored.draft().events().stream()))
                .as("two seats and three reserves")
                .anyMatch(event -> event instanceof AggregatorEvent.Published published
                        && published.certifiers().size() == 5);
    }

    @Test
    void theSameSeedGivesTheSameLogs() {
        assertThat(heads(1)).isEqualTo(heads(1));
    }

    /** COMM-08, PROC-25, PROJ-21: whoever comes after a draw, or from the future, has no part in it; a withholder is set aside. */
    @ParameterizedTest
    @CsvSource({"5,LATE_JOINER", "10,LATE_JOINER", "5,CLOCK", "10,WITHHOLD_OUTPUT"})
    void whoTriesToChooseADrawGainsNothing(int person, Behaviour behaviour) {
        var workshop = new Workshop(3, person, behaviour, 2);
        System.out.println(workshop.run());
        assertThat(workshop.published()).isEqualTo(2);
        Amount left = Tables.at(
                        workshop.committee().members(),
                        Workshop.key(person == 10 ? 10 : 11).identity())
                .stake();
        if (behaviour == Behaviour.WITHHOLD_OUTPUT) {
            assertThat(workshop.world().host(workshop.world().committee()).journal.stream()
                            .flatMap(stored -> stored.draft().events().stream()))
                    .anyMatch(event -> event instanceof CommitteeEvent.BeaconMade made
                            && made.silent().contains(Workshop.key(person).identity()));
        } else {
            assertThat(workshop.earned(person)).isEqualTo(Amount.ZERO);
            assertThat(left).isEqualTo(Law.FIRST.amount(Parameter.COMMITTEE_STAKE));
        }
    }

    private static Map<ProcessId, Hash> heads(long seed) {
        var workshop = new Workshop(seed);
        workshop.run();
        var heads = new TreeMap<ProcessId, Hash>();
        workshop.world().hosts.forEach((id, host) -> heads.put(id, host.state().head()));
        return heads;
    }
}
