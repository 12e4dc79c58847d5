package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.SimulatedBounty.LAW;
import static computer.autonet.protocol.sim.SimulatedBounty.OFFER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectStaffing;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.bounty.BountyRound;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.BountyFloor;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pay and the end of a bounty with a floor. {@link SimulatedBounty#finish} checks the ledger of each run. */
class BountyFloorRulesTest {
    private static ProjectTerms terms(int rounds, long floorMicros, int rows) {
        return SimulatedBounty.terms(rounds, Optional.empty(), OFFER.withFloor(new BountyFloor(floorMicros, rows)));
    }

    /** Only the largest holder trains, and only in these rounds. */
    private static SimulatedBounty trainingIn(List<Integer> rounds, SimulatedBounty sim) {
        sim.solvers.replaceAll((holder, honest) -> base ->
                holder.equals(sim.holders.get(0)) && rounds.contains(sim.state().round())
                        ? honest.apply(base)
                        : new double[base.length]);
        return sim;
    }

    @Test
    void bounty12AFloorNeedsVersion6AndStaysBelowAllOfTheLoss() {
        Law law = LAW.with(Parameter.RULES_VERSION, 6);

        assertThat(terms(4, 999_000, 1).unfit(law)).isEmpty();
        assertThat(terms(4, 0, 1).unfit(LAW).orElseThrow().remedy()).contains("rules-version=6");
        assertThat(List.of(terms(4, -1, 1), terms(4, 999_001, 1), terms(4, 0, 0)))
                .allSatisfy(terms ->
                        assertThat(terms.unfit(law).orElseThrow().detail()).contains("a floor of"));
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.4, 0.9})
    void bounty12HoldersEarnTheShareOfTheLossThatTheyRemoveBeyondTheFloor(double floor) {
        SimulatedBounty sim = SimulatedBounty.withFloor(1, 4, floor).start().finish();

        double removed = sim.status().removed();
        double pay = 1_000 * Math.max(0, removed - floor) / (1 - floor);
        assertThat(removed).isBetween(0.55, 0.8);
        assertThat(ScriptedProject.tokens(sim.status().awarded())).isCloseTo(pay, within(0.02));
        assertThat(sim.gain(sim.owner))
                .isCloseTo(-pay - 25 * sim.status().rounds().size(), within(0.02));
        assertThat(sim.holders)
                .allSatisfy(holder -> assertThat(sim.gain(holder)).isNotNegative());
    }

    @Test
    void bounty12ARoundThatStaysBelowTheFloorPaysNothingAndTheNextOneBuildsOnIt() {
        SimulatedBounty sim = SimulatedBounty.withFloor(1, 2, 0.5);
        sim.solvers.replaceAll((holder, honest) ->
                base -> sim.state().round() == 1 ? sim.table.train(base, 2, 2) : honest.apply(base));
        List<BountyRound> rounds = sim.start().finish().status().rounds();

        assertThat(rounds.get(0).removedMicros()).isBetween(1L, 499_999L);
        assertThat(rounds.get(0).awarded().isZero()).isTrue();
        assertThat(rounds.get(1).floorMicros()).isBetween(1L, 499_999L);
        assertThat(ScriptedProject.tokens(rounds.get(1).awarded()))
                .isPositive()
                .isCloseTo(2_000 * (sim.status().removed() - 0.5), within(0.02));
    }

    @Test
    void bounty13TheFirstRoundWithoutAGainEndsTheBountyAndSavesTheOtherFees() {
        SimulatedBounty sim = trainingIn(List.of(1, 3), SimulatedBounty.withFloor(1, 4, 0.9))
                .start()
                .finish();

        assertThat(sim.state().hasStoppedEarly()).isTrue();
        assertThat(sim.status().rounds()).hasSize(2);
        assertThat(sim.gain(sim.owner)).isCloseTo(-50, within(1e-6));
    }

    @Test
    void bounty13ABountyThatHasGainedNothingYetPausesInsteadOfEnding() {
        SimulatedBounty sim =
                trainingIn(List.of(2), SimulatedBounty.withFloor(1, 4, 0.1)).start();
        sim.until(() -> sim.state().stage() instanceof Stage.Paused);
        assertThat(sim.status().isOwnerAway()).isTrue();

        sim.resumes = true;
        assertThat(sim.finish().status().rounds())
                .extracting(round -> round.awarded().isZero())
                .containsExactly(true, false, true);
    }

    @Test
    void bounty14AHolderHasNoReasonToStakeWhileTheOwnerIsAway() {
        SimulatedBounty sim = SimulatedBounty.withFloor(1, 4, 0.1);
        assertThat(obstacle(sim)).hasValueSatisfying(why -> assertThat(why).contains("owner is away"));

        sim.solvers.clear();
        assertThat(obstacle(sim.start())).isEmpty();
        sim.owner.act(sim.id, new ProjectCommand.Attend(Role.PROPOSER, false));
        assertThat(obstacle(sim)).isPresent();
        assertThat(sim.close().status().isOwnerAway()).isFalse();
    }

    private static Optional<String> obstacle(SimulatedBounty sim) {
        var holder = new MemberKey(Role.SOLVER, sim.holders.get(0).identity);
        return new ProjectStaffing(sim.state())
                .obstacle(holder, holder.identity().address());
    }

    @Test
    void anAggregatorIsMissingOnlyAfterTheJoiningTime() {
        SimulatedBounty sim = SimulatedBounty.withFloor(1, 4, 0.1);
        assertThat(new ProjectStaffing(sim.state()).missing(LAW))
                .contains("solvers (0 of 2)")
                .doesNotContain("aggregators (0 of 1)");

        sim.pass(60_000);
        assertThat(new ProjectStaffing(sim.state()).missing(LAW)).contains("aggregators (0 of 1)");
    }

    @Test
    void aBountyWithFewRoundsPaysTheSameFeeForEach() {
        assertThat(terms(1, 0, 1).reward()).isEqualTo(terms(4, 0, 1).reward());
    }
}
