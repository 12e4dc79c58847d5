package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ScriptedProject.CHECKED;
import static computer.autonet.protocol.sim.ScriptedProject.LAW;
import static computer.autonet.protocol.sim.ScriptedProject.REWARD;
import static computer.autonet.protocol.sim.ScriptedProject.TRAINING_MILLIS;
import static computer.autonet.protocol.sim.ScriptedProject.terms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Origin;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.Outgoing;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectBudget;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectRules;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.ScalingState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.check.CheckBond;
import computer.autonet.protocol.project.check.CheckJob;
import computer.autonet.protocol.project.check.CheckStep;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.sim.ScriptedMember.Conduct;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.TaskTerms;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CheckRulesTest {
    private static final double EXACT = 1e-6;

    private static Code refusal(ScriptedProject project, Party signer, ProjectCommand command) {
        return ((Outcome.Refused) signer.act(project.id, command).orElseThrow())
                .refusal()
                .code();
    }

    private static List<CheckStep.Replaying> assignments(ScriptedProject project) {
        return project.events(ProjectEvent.CheckChanged.class).stream()
                .map(event -> event.check().step())
                .filter(CheckStep.Replaying.class::isInstance)
                .map(CheckStep.Replaying.class::cast)
                .toList();
    }

    /** Has the first drawn solver of a round forge from that round on. */
    static ScriptedMember forgeIn(ScriptedProject project, int round) {
        project.until(() -> project.state().round() == round && project.state().stage() instanceof Stage.Running);
        ScriptedMember forger = project.member(
                ((Stage.Running) project.state().stage()).solvers().get(0));
        forger.conduct = Conduct.FORGES;
        return forger;
    }

    @Test
    void check01Check03Check09SixteenMachinesSustainEightSlotsAtOnePricePerTraining() {
        var project = new ScriptedProject(1, terms(8, 8), 16, 3).start().finish();
        assertThat(assignments(project)).hasSize(64).allMatch(step -> step.queue() == 1);
        assertThat(project.roundMillis()).allMatch(millis -> millis < 1.5 * TRAINING_MILLIS);
        assertThat(project.coordinators).allMatch(seat -> seat.trainings == 0);
        project.solvers.forEach(solver ->
                assertThat(project.gain(solver.party)).isCloseTo(solver.trainings * 70.0 / 17, within(EXACT)));
        assertThat(project.settled().stream()
                        .mapToDouble(round -> ScriptedProject.tokens(round.earned()))
                        .sum())
                .isCloseTo(-project.gain(project.owner), within(EXACT));
    }

    @Test
    void check03WithoutIdleMachinesEachSolverChecksOneUpdatePerRound() {
        var project = new ScriptedProject(2, terms(8, 3), 3, 3).start().finish();
        assertThat(project.solvers).allMatch(solver -> solver.trainings == 16);
        assertThat(project.charged()).isEmpty();
    }

    @Test
    void check03Check04ACoordinatorChecksForTheSamePriceIfAllSolversShareAnOwner() {
        var project = new ScriptedProject(3, terms(3, 1), 3, 3);
        project.shareOwner(project.solvers);
        project.start().finish();
        assertThat(assignments(project))
                .hasSize(3)
                .allMatch(step -> step.checker().role() == Role.COORDINATOR);
        project.coordinators.forEach(seat ->
                assertThat(project.gain(seat.party)).isCloseTo(25 + seat.trainings * project.price(), within(EXACT)));
    }

    @Test
    void check02OnlyTheDrawnCheckerAnswersAndAnEarlierProofDoesNotServeARecheck() {
        var project = new ScriptedProject(4, terms(1, 1), 3, 3).start();
        CheckJob first = project.awaitJob(CheckJob.Action.CHECK);
        Party checker = project.member(first.member().identity()).party;
        ProjectCommand approval =
                first.report(Optional.of(first.update().plaintext().hash()));
        assertThat(refusal(project, project.owner, approval)).isEqualTo(Code.WRONG_PHASE);
        assertThat(refusal(project, checker, first.plead(true))).isEqualTo(Code.WRONG_PHASE);
        assertThat(refusal(project, checker, first.report(Optional.of(Hash.digest("guess")))))
                .isEqualTo(Code.COMMITMENT_MISMATCH);
        assertThat(checker.act(project.id, approval)).containsInstanceOf(Outcome.Record.class);
        CheckJob second = project.awaitJob(CheckJob.Action.CHECK);
        assertThat(second.member()).isNotIn(first.member(), first.check().solver());
        assertThat(refusal(project, project.member(second.member().identity()).party, approval))
                .isEqualTo(Code.COMMITMENT_MISMATCH);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void check07Check10Scale02AForgerPaysForTheWithdrawnRoundsAndTheScheduleRepeats(int forgedRound) {
        var project = new ScriptedProject(5, terms(4, 3), 8, 3).start();
        ScriptedMember forger = forgeIn(project, forgedRound);
        project.finish();
        assertThat(project.state().isWithdrawn(forgedRound)).isTrue();
        assertThat(project.settledForgeries()).isZero();
        assertThat(project.charged()).containsExactly(forger.key);
        assertThat(project.events(ProjectEvent.Paused.class)).isEmpty();
        List<RoundSummary> settled = project.settled();
        assertThat(settled)
                .extracting(round -> project.taskOf(round).recipe().learningRateMicros())
                .containsExactly(1_200, 900, 600, 300);
        for (int i = 0; i < settled.size(); i++) {
            TaskTerms task = project.taskOf(settled.get(i));
            assertThat(task.shardOf(task.solvers().get(0)).hash()).isEqualTo(Hash.digest("shard " + 3 * i));
            assertThat(task.base())
                    .isEqualTo(
                            i == 0
                                    ? project.terms.initialModel()
                                    : settled.get(i - 1).model().orElseThrow());
            assertThat(task.previous())
                    .isEqualTo(
                            i == 0 || i == forgedRound - 1
                                    ? Optional.empty()
                                    : Optional.of(
                                            project.taskOf(settled.get(i - 1)).base()));
        }
        assertThat(project.solvers)
                .filteredOn(solver -> !solver.equals(forger))
                .allMatch(solver -> project.gain(solver.party) > solver.trainings * project.price() - EXACT);
        assertThat(project.state().summaries())
                .filteredOn(round -> project.state().isWithdrawn(round.round()))
                .allMatch(round -> round.earned().isZero());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void check05AFalseAccuserPaysEveryPanelAndWithdrawsNothing(boolean appeals) {
        var project = new ScriptedProject(6, terms(1, 2), 4, 6).start();
        ScriptedMember accuser =
                project.member(project.awaitJob(CheckJob.Action.CHECK).member().identity());
        accuser.conduct = Conduct.ACCUSES;
        accuser.appeals = appeals;
        project.finish();
        int seats = appeals ? 6 : 3;
        assertThat(project.state().models()).hasSize(1);
        assertThat(project.events(ProjectEvent.Charged.class))
                .containsExactly(new ProjectEvent.Charged(accuser.key, Amount.ofTokens(14L * (2 + seats))));
        assertThat(project.coordinators.stream()
                        .mapToDouble(seat -> project.gain(seat.party))
                        .sum())
                .isCloseTo(25 + 14 * seats, within(EXACT));
    }

    @Test
    void check05AnAppealAcquitsAnHonestSolverAndSlashesTheFirstPanel() {
        var project = new ScriptedProject(7, terms(1, 1), 2, 6).start();
        MemberKey accuser = project.awaitJob(CheckJob.Action.CHECK).member();
        project.member(accuser.identity()).conduct = Conduct.ACCUSES;
        List<MemberKey> panel = project.awaitJob(CheckJob.Action.SEAL)
                .check()
                .step()
                .replaying()
                .subList(0, 2);
        panel.forEach(seat -> project.member(seat.identity()).conduct = Conduct.ACCUSES);
        CheckJob reveal = project.awaitJob(CheckJob.Action.OPEN);
        assertThat(refusal(
                        project,
                        project.member(reveal.member().identity()).party,
                        reveal.open(Optional.empty(), Hash.digest("another salt"))))
                .isEqualTo(Code.COMMITMENT_MISMATCH);
        project.finish();
        assertThat(project.state().isFinal(1)).isTrue();
        assertThat(project.slashed()).containsExactlyInAnyOrderElementsOf(MemberKey.together(panel, List.of(accuser)));
    }

    @Test
    void check06ARecheckConvictsAForgerAndTheCheckerThatItBribed() {
        var project = new ScriptedProject(8, terms(1, 1), 4, 3).start();
        ScriptedMember forger = forgeIn(project, 1);
        MemberKey bribed = project.awaitJob(CheckJob.Action.CHECK).member();
        project.member(bribed.identity()).conduct = Conduct.TAKES_BRIBES;
        project.finish();
        assertThat(project.settledForgeries()).isZero();
        assertThat(project.slashed()).containsExactlyInAnyOrder(forger.key, bribed);
    }

    @ParameterizedTest
    @EnumSource(names = {"IGNORES_CHECKS", "DECLINES", "APPROVES_UNSEEN", "VANISHED"})
    void check04Check08AnUpdateThatNobodyReplaysIsWithdrawnAndNeverApproved(Conduct conduct) {
        var project = new ScriptedProject(9, terms(1, 1), 3, 3).start();
        MemberKey solver = project.awaitJob(CheckJob.Action.CHECK).check().solver();
        Stream.concat(project.solvers.stream(), project.coordinators.stream())
                .forEach(member -> member.conduct = conduct);
        project.owner.act(project.id, new ProjectCommand.Close());
        project.finish();
        assertThat(project.state().isWithdrawn(1)).isTrue();
        assertThat(project.state().settledModel()).isEmpty();
        assertThat(project.gain(project.member(solver.identity()).party)).isZero();
        assertThat(project.slashed()).isEmpty();
        assertThat(project.charged()).hasSize(conduct == Conduct.DECLINES ? 0 : 5);
    }

    @Test
    void check08ADisputeThatNoPanelDecidesWithdrawsTheRoundWithoutAFine() {
        var project = new ScriptedProject(10, terms(1, 1), 2, 3).start();
        forgeIn(project, 1);
        project.coordinators.forEach(seat -> seat.conduct = Conduct.DECLINES);
        MemberKey accuser = project.awaitJob(CheckJob.Action.CHECK).member();
        project.until(() -> project.state().isWithdrawn(1));
        assertThat(project.state().roster().get(accuser).earned()).isEqualTo(project.terms.updatePay(LAW));
        assertThat(project.charged()).isEmpty();
    }

    @Test
    void check11Check12ThreePendingRoundsHoldTheProjectItsStakesAndItsModels() {
        var project = new ScriptedProject(11, terms(9, 2), 4, 3).start();
        project.solvers.forEach(solver -> solver.conduct = Conduct.IGNORES_CHECKS);
        project.until(() -> project.state().awaitsChecks());
        assertThat(project.state().models()).hasSize(3);
        assertThat(project.state().servedRound()).isZero();
        MemberKey leaver = project.awaitJob(CheckJob.Action.CHECK).check().solver();
        project.member(leaver.identity()).party.act(project.id, new ProjectCommand.Leave(Role.SOLVER));
        project.owner.act(project.id, new ProjectCommand.Close());
        assertThat(project.state().roster()).containsKey(leaver);
        assertThat(project.state().awaitsChecks()).isTrue();
        project.solvers.forEach(solver -> solver.conduct = Conduct.HONEST);
        project.finish();
        assertThat(project.state().servedRound()).isEqualTo(3);
        assertThat(project.state().settledModel())
                .contains(project.state().models().get(2));
    }

    @Test
    void check01AMalformedUpdateCostsOnlyItsAuthor() {
        var project = new ScriptedProject(12, terms(2, 4), 4, 3).start();
        project.solvers.get(0).conduct = Conduct.MALFORMED;
        project.finish();
        assertThat(project.state().summaries())
                .hasSize(2)
                .allMatch(round -> round.accepted().size() == 3);
        assertThat(project.charged()).containsExactly(project.solvers.get(0).key);
    }

    @Test
    void scale01UnfitTermsAreRefusedWithARemedy() {
        assertThat(terms(2, 3).unfit(LAW)).isEmpty();
        assertThat(terms(2, 3)
                        .unfit(LAW.with(Parameter.RULES_VERSION, 2))
                        .orElseThrow()
                        .remedy())
                .contains("rules-version=3");
        assertThat(terms(2, 3, CHECKED, 2, REWARD).unfit(LAW).orElseThrow().detail())
                .contains("samples");
        for (ScalingTerms unfit : List.of(
                new ScalingTerms(-1, 0, false, false, Optional.empty(), Optional.empty(), 0, false),
                new ScalingTerms(0, 1, false, false, Optional.empty(), Optional.empty(), 0, false),
                new ScalingTerms(0, 0, false, false, Optional.of(new Quorum(0, 0, 0)), Optional.empty(), 0, false),
                new ScalingTerms(
                        0,
                        0,
                        false,
                        false,
                        Optional.of(new Quorum(1_000, Long.MAX_VALUE, 0)),
                        Optional.empty(),
                        0,
                        false))) {
            assertThat(terms(2, 3, unfit, 0, REWARD).unfit(LAW).map(Refusal::code))
                    .contains(Code.INVALID_ARGUMENT);
        }
        assertThat(terms(2, 3, CHECKED, 0, Amount.ofTokens(625)).unfit(LAW)).isEmpty();
        assertThat(terms(2, 3, CHECKED, 0, Amount.ofTokens(626))
                        .unfit(LAW)
                        .orElseThrow()
                        .remedy())
                .contains("625");
    }

    @Test
    void scale01PhasesThatNoStakeOutlastsAreRefused() {
        ProjectTerms usual = terms(2, 3);
        ProjectTerms slow = ProjectTerms.withOwnerData(
                usual.name(),
                usual.recipe(),
                usual.initialModel(),
                2,
                REWARD,
                3,
                3,
                1,
                PhaseTimes.each(LAW.get(Parameter.LONGEST_PHASE)),
                0,
                usual.ownerData().orElseThrow());
        assertThat(slow.unfit(LAW).map(Refusal::remedy)).contains("shorten the phases");
    }

    @Test
    void check10TheBudgetHasAReserveOnlyWhereTheBondIsLimited() {
        assertThat(new CheckBond(terms(4, 3), LAW).amount()).isEqualTo(Amount.ofTokens(380));
        assertThat(ProjectBudget.needed(terms(4, 3), LAW)).isEqualTo(Amount.ofTokens(400));
        ProjectTerms rich = terms(4, 3, CHECKED, 0, Amount.ofTokens(200));
        assertThat(ProjectBudget.needed(rich, LAW)).isEqualTo(Amount.ofTokens(800 + 260));
    }

    @Test
    void check10TheEscrowPaysWhatALimitedBondDoesNotCover() {
        var project = new ScriptedProject(13, terms(3, 3, CHECKED, 0, Amount.ofTokens(600)), 6, 3).start();
        ScriptedMember forger = forgeIn(project, 1);
        project.until(() -> project.state().stage() instanceof Stage.Paused);
        project.owner.act(project.id, new ProjectCommand.Close());
        project.finish();
        assertThat(project.solvers)
                .filteredOn(solver -> !solver.equals(forger))
                .allMatch(solver -> project.gain(solver.party) > solver.trainings * project.price() - EXACT);
    }

    @Test
    void check03ARefusedBeaconRequestIsRepeated() {
        var project = new ScriptedProject(14, terms(1, 1), 2, 3).start();
        project.until(
                () -> project.state().scaling().flatMap(ScalingState::beacon).isPresent());
        var request = new CommitteeCommand.Await(new ProjectCommand.Seed(
                project.state().scaling().orElseThrow().beacon().orElseThrow(), Optional.empty()));
        var rules = new ProjectRules();
        long now = project.world.nowMillis();
        Function<Long, Context> at = millis ->
                new Context(project.id, new Origin.Clock(), 1_000, millis, project.world.genesis, LAW, Set.of());

        var refused = rules.onBounce(project.state(), request, new Refusal(Code.FULL, "full", "wait"), at.apply(now));
        assertThat(refused.outbox()).isEmpty();
        ProjectState waiting = rules.evolve(project.state(), refused.events().get(0));
        assertThat(rules.deadlineMillis(waiting)).hasValue(now + 1_000);
        assertThat(rules.onDeadline(waiting, at.apply(now + 1_000)).outbox())
                .extracting(Outgoing::receiver)
                .containsExactly(project.world.committee());
    }
}
