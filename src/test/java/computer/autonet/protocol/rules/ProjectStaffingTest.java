package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.identity;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectStaffing;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members whom no round can draw, in a project for one proposer, one solver and three coordinators. */
class ProjectStaffingTest extends ProjectFixture {
    private void gather(int version, Identity solver, Identity thirdCoordinator) {
        project.law = Law.FIRST.with(Parameter.RULES_VERSION, version);
        found(Bench.terms());
        join(Role.SOLVER, solver);
        join(Role.PROPOSER, PROPOSER);
        List.of(COORDINATORS.get(0), COORDINATORS.get(1), thirdCoordinator).forEach(c -> join(Role.COORDINATOR, c));
        join(Role.AGGREGATOR, AGGREGATOR);
    }

    @ParameterizedTest
    @CsvSource({"proposer,c3", "solver,proposer", "solver,solver"})
    void join07Version2OpensAnAttemptWithAMemberThatItCannotDraw(String solver, String coordinator) {
        gather(2, identity(solver), identity(coordinator));
        assertThat(stage()).isInstanceOf(Stage.Proposing.class);
    }

    @ParameterizedTest
    @CsvSource({
        "proposer,c3,solvers (0 of 1),SOLVER",
        "solver,proposer,coordinators (2 of 3),COORDINATOR",
        "solver,solver,coordinators (2 of 3),COORDINATOR"
    })
    void join07Version3WaitsForAMemberThatItCanDraw(String solver, String coordinator, String missing, Role role) {
        gather(3, identity(solver), identity(coordinator));
        assertThat(stage()).isInstanceOf(Stage.Gathering.class);
        assertThat(new ProjectStaffing(now()).missing(project.law)).containsExactly(missing);

        join(role, identity("another"));
        assertThat(stage()).isInstanceOf(Stage.Proposing.class);
    }

    @Test
    void join07AProposersSolverCountsOnceProposersTakeTurns() {
        gather(3, PROPOSER, COORDINATORS.get(2));
        join(Role.PROPOSER, BOB);
        assertThat(stage()).isInstanceOf(Stage.Proposing.class);
    }

    @Test
    void join06TheSoleProposersKeysAreRuledOutBeforeAnybodyJoins() {
        ProjectTerms usual = Bench.terms();
        found(new ProjectTerms(
                "p",
                usual.recipe(),
                usual.initialModel(),
                1,
                usual.reward(),
                1,
                3,
                1,
                List.of(),
                1,
                usual.phases(),
                false));
        var staffing = new ProjectStaffing(now());

        assertThat(staffing.permanentObstacle(new MemberKey(Role.SOLVER, ALICE), ALICE.address()))
                .isPresent();
        assertThat(staffing.permanentObstacle(new MemberKey(Role.COORDINATOR, BOB), ALICE.address()))
                .as("a key whose root is the proposer")
                .isPresent();
        assertThat(staffing.obstacle(new MemberKey(Role.PROPOSER, BOB), BOB.address()))
                .isPresent();
        assertThat(staffing.obstacle(new MemberKey(Role.SOLVER, BOB), BOB.address()))
                .isEmpty();
        assertThat(staffing.obstacle(new MemberKey(Role.AGGREGATOR, ALICE), ALICE.address()))
                .isEmpty();
    }
}
