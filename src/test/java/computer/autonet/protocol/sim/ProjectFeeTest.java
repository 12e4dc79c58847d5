package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Amount;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.MissedWork;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.v1.AccountPosting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The network fee and the fines for silence in projects, with real lock times. */
class ProjectFeeTest {
    private static final Law OLD =
            ScriptedProject.LAW.with(Parameter.RULES_VERSION, 5).with(Parameter.ENACTMENT_NOTICE, 20_000);
    private static final Law NEW = OLD.with(Parameter.RULES_VERSION, 6);
    private static final Offset<Double> ROUNDING = within(1e-9);

    /** Without a quorum, so that a round waits for every member, and fines the silent ones. */
    private static final ScalingTerms PATIENT =
            new ScalingTerms(600_000, 0, true, true, Optional.empty(), Optional.empty(), 0, false);

    private static ScriptedProject project(Law law) {
        return ScriptedProject.under(law, 1, ScriptedProject.terms(2, 2), 4, 3);
    }

    private static ScriptedProject cheapProject(Law law) {
        return ScriptedProject.under(law, 1, ScriptedProject.terms(1, 3, PATIENT, 0, Amount.parseTokens("0.01")), 3, 3);
    }

    @Test
    void fee01TheOwnerPaysTheSameAndEveryEarningLosesTheFee(@TempDir Path folder) throws IOException {
        ScriptedProject before = project(OLD).start().finish();
        ScriptedProject after = project(NEW).start().finish();

        double cost = -after.gain(after.owner);
        double pay = after.events(ProjectEvent.RoundSettled.class).stream()
                .flatMap(round -> round.earnings().stream())
                .mapToDouble(earning -> ScriptedProject.tokens(earning.amount()))
                .sum();
        assertThat(cost).isPositive().isCloseTo(pay, ROUNDING);
        assertThat(before.fees()).isZero();
        assertThat(after.fees()).isCloseTo(0.02 * cost, ROUNDING);
        assertThat(after.gain(after.coordinators.get(0).party))
                .isCloseTo(0.98 * before.gain(before.coordinators.get(0).party), ROUNDING);
        try (var served = new ServedWorld(after.world, folder)) {
            assertThat(served.postings(after.coordinators.get(0).key.identity()))
                    .extracting(AccountPosting::getReason, AccountPosting::getRound)
                    .containsExactly(tuple("COORDINATOR_PAY", 1), tuple("COORDINATOR_PAY", 2));
        }
    }

    @Test
    void acc25TheOwnerPaysTheValidatorsForCreatingAProject() {
        ScriptedProject project = project(
                        NEW.with(Parameter.CREATION_PRICE, 3_000_000).with(Parameter.NETWORK_FEE, 0))
                .start()
                .finish();

        assertThat(project.fees()).isCloseTo(3, ROUNDING);
    }

    @Test
    void fee02AProjectKeepsTheRateOfItsCreation() {
        ScriptedProject old = project(OLD);
        Enactment.of(old.world, old.owner, Parameter.RULES_VERSION, 6);
        assertThat(old.start().finish().fees()).isZero();

        double spent = -old.gain(old.owner);
        ScriptedProject next = old.next();
        Enactment.of(old.world, old.owner, Parameter.NETWORK_FEE, 100_000);
        next.start().finish();
        assertThat(next.fees()).isPositive().isCloseTo(0.02 * (-next.gain(next.owner) - spent), ROUNDING);
    }

    @Test
    void fee02NothingOfAForgersStakeReachesTheValidators() {
        ScriptedProject project = project(NEW);
        project.solvers.get(0).conduct = ScriptedMember.Conduct.FORGES;
        project.start(project.solvers.get(2), project.solvers.get(3));
        project.until(() -> project.state().stage() instanceof Stage.Running);
        project.solvers.subList(2, 4).forEach(ScriptedMember::join);
        project.finish();

        assertThat(project.slashed()).contains(project.solvers.get(0).key);
        assertThat(project.fees()).isCloseTo(-0.02 * project.gain(project.owner), ROUNDING);
    }

    @Test
    void stake10ASleepingSolverPaysTenPricesInsteadOfAShareOfItsStake() {
        assertThat(firstFine(cheapProject(OLD))).isCloseTo(0.5, ROUNDING);
        ScriptedProject project = cheapProject(NEW);
        assertThat(firstFine(project)).isCloseTo(10 * project.price(), ROUNDING).isLessThan(0.5);
    }

    private static double firstFine(ScriptedProject project) {
        project.solvers.get(0).conduct = ScriptedMember.Conduct.VANISHED;
        project.start().until(() -> !project.charged().isEmpty());
        assertThat(project.charged()).containsExactly(project.solvers.get(0).key);
        return ScriptedProject.tokens(
                project.events(ProjectEvent.Charged.class).get(0).amount());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stake12AMemberThatTheEnactmentSilencesIsNotFinedUntilItHasReturned(boolean solver) {
        ScriptedProject project =
                ScriptedProject.under(OLD, 1, ScriptedProject.terms(20, 3, PATIENT, 0, Amount.ofTokens(1)), 3, 3);
        ScriptedMember outdated = (solver ? project.solvers : project.coordinators).get(0);
        BooleanSupplier away =
                () -> Tables.at(project.state().roster(), outdated.key).away();
        project.start().until(() -> project.state().stage() instanceof Stage.Running);
        Enactment.of(project.world, project.owner, Parameter.RULES_VERSION, 6);

        outdated.conduct = ScriptedMember.Conduct.VANISHED;
        project.until(away);
        project.pass(3_600_000);
        assertThat(project.charged()).isEmpty();

        outdated.conduct = ScriptedMember.Conduct.HONEST;
        project.until(() -> !away.getAsBoolean());
        outdated.conduct = ScriptedMember.Conduct.VANISHED;
        project.until(() -> !project.charged().isEmpty());
        assertThat(project.charged()).containsOnly(outdated.key);
    }

    @Test
    void stake12AMemberThatJoinsAfterTheEnactmentHasNoFreeAbsence() {
        ScriptedProject project = cheapProject(OLD);
        Enactment.of(project.world, project.owner, Parameter.RULES_VERSION, 6);

        assertThat(firstFine(project)).isPositive();
        assertThat(project.state().jurorFees()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Role.class)
    void stake10NoRoleRisksMoreThanTenRewardsOrTheSilenceCharge(Role role) {
        ProjectTerms terms = cheapProject(NEW).terms;
        assertThat(MissedWork.fine(terms, role, Amount.ofTokens(1_000), NEW))
                .isGreaterThan(Amount.ZERO)
                .isLessThanOrEqualTo(Amount.parseTokens("0.025"));
        assertThat(MissedWork.fine(terms, role, Amount.parseTokens("0.1"), NEW)).isEqualTo(Amount.parseTokens("0.001"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stake11NobodyIsFinedIfAWholeRoleIsCutOff(boolean solvers) {
        for (Law law : List.of(OLD, NEW)) {
            ScriptedProject project = cheapProject(law);
            (solvers ? project.solvers : project.coordinators)
                    .forEach(member -> member.conduct = ScriptedMember.Conduct.VANISHED);
            project.start().until(() -> !project.state().summaries().isEmpty());
            assertThat(project.state().summaries().get(0).silent()).hasSize(3);
            assertThat(project.charged()).hasSize(law.equals(OLD) ? 3 : 0);
        }
    }
}
