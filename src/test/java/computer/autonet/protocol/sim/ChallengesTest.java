package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ChallengeCourt.CHALLENGER;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.AGGREGATOR;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.OUTSIDERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.SOLVERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static computer.autonet.protocol.sim.Workshop.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.audit.AuditReport;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.ProjectView;
import computer.autonet.engine.work.training.replay.Watchdog;
import computer.autonet.port.training.BlobSource;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.testkit.Collusion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Open challenges with the real engines on virtual time. Solvers stake 100 ATN, seats 1,000 and the aggregator 2,000. */
class ChallengesTest {
    private final ChallengeCourt court = new ChallengeCourt(1);
    private final OwnerDataWorkshop workshop = court.workshop;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 2", "true, 0", "true, 2"})
    void chal05AForgerWithAColludingMajorityIsConvictedByOneOutsider(boolean solverData, int samples) {
        workshop.solverData = solverData;
        workshop.samples = samples;
        workshop.rounds = 8;
        court.cheat(new Collusion(2, segment -> true), 1, 4, 5).start();
        ProcessId trial = court.expose(CHALLENGER, court.update(2, 1));
        assertThat(workshop.profit(2)).as("pay is held").isZero();
        court.finish();

        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.FALSE);
        workshop.assertChargedOnly(1, 4, 5);
        assertThat(workshop.profit(1)).isEqualTo(-100);
        assertThat(workshop.profit(CHALLENGER)).isEqualTo(150 - 3);
        assertThat(OUTSIDERS).map(workshop::profit).containsOnly(1.0);
        assertRecovered(trial, List.of(2, 3, 6, 7));
    }

    /** CHAL-06: round 2 and its descendants are withdrawn, and the honest have exactly what was held for them. */
    private void assertRecovered(ProcessId trial, List<Integer> honest) {
        ProjectState.Founded state = workshop.state();
        int next = 2 + state.nonFinal().withdrawn().size();
        assertThat(state.nonFinal().withdrawnBy(2)).contains(trial);
        assertThat(next).isLessThanOrEqualTo(workshop.rounds);
        assertThat(List.of(1, 2, next - 1, next)).map(state::isFinal).containsExactly(true, false, false, true);
        assertThat(court.evidence(next).terms().base()).isEqualTo(state.models().get(0));
        for (int person : honest) {
            double held = workshop.logged(workshop.project(), ProjectEvent.PayHeld.class).stream()
                    .flatMap(event -> event.pending().earnings().stream())
                    .filter(earning -> earning.member().identity().equals(identity(person)))
                    .mapToDouble(earning -> earning.amount().units().doubleValue() / 1e18)
                    .sum();
            assertThat(workshop.profit(person)).isPositive().isCloseTo(held, within(1e-9));
        }
        AuditReport report = court.verify(folder.resolve("export"));
        assertThat(report.problem()).isEmpty();
        assertThat(report.withdrawn())
                .hasSize(next - 2)
                .allMatch(model -> model.trial().equals(trial));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void chal05AFalseAverageConvictsItsSignersAndSparesTheDissenter(boolean privateData) {
        workshop.solverData = privateData;
        workshop.privateData = privateData;
        // Enough rounds for one to follow the verdict.
        workshop.rounds = 12;
        court.aggregation = Aggregation.MEDIAN;
        court.cheat(new FalseAverage(2), 4, 5, AGGREGATOR).start();
        assertThat(court.auditor(CHALLENGER).findFault(ContestedWork.average(court.published(1))))
                .isEmpty();
        ProcessId trial = court.expose(CHALLENGER, ContestedWork.average(court.published(2)));
        court.finish();

        workshop.assertChargedOnly(4, 5, AGGREGATOR);
        assertThat(workshop.profit(CHALLENGER)).isEqualTo(200 - 3);
        assertRecovered(trial, List.of(1, 2, 3, 6));
    }

    @Test
    void chal05ADissenterIsSlashedWhenTheAverageBecomesFinal() {
        court.cheat(new FalseAverage(1), 4).start().published(1);
        workshop.assertChargedOnly();
        court.finish();
        assertThat(workshop.profit(4)).isEqualTo(-100);
    }

    /** Solver 1 forges segment 8 of round 1, and honest seats sample another. */
    private ContestedWork unsampledForgery() {
        workshop.samples = 1;
        court.cheat(new Collusion(1, segment -> segment == 8), 1).start();
        assertThat(court.evidence(1).sample(identity(1)).orElseThrow().segments())
                .doesNotContain(7);
        return court.update(1, 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void chal04AnUnsampledSegmentIsConvictedByReplayingItAlone(boolean solverData) {
        workshop.solverData = solverData;
        court.expose(CHALLENGER, unsampledForgery());
        court.finish();

        assertThat(court.log)
                .filteredOn(line -> line.contains("segment 8 does not replay"))
                .hasSize(3);
        assertThat(court.jurorsTrainer.steps)
                .hasValue(3 * workshop.state().terms().recipe().segmentSteps());
        workshop.assertChargedOnly(1);
        assertThat(workshop.state().base()).isEqualTo(workshop.state().terms().initialModel());
    }

    @Test
    void chal04AnAdapterOnFrozenWeightsIsChallengedLikeAnyModel() {
        TinyEncoder.install(workshop);
        court.otherTrainer = Optional.of(TinyEncoder.onVirtualTime(BlobSource.of(List.of())));
        workshop.phases = PhaseTimes.each(3_600_000);
        court.expose(CHALLENGER, unsampledForgery());
        court.finish();
        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.FALSE);
        workshop.assertChargedOnly(1);
    }

    @Test
    void chal04UnreadableEvidenceLosesAndDoesNotShieldTheRound() {
        ContestedWork forged = unsampledForgery();
        for (BlobId point :
                List.of(BlobId.of(new byte[1]), workshop.state().terms().initialModel())) {
            court.file(
                    1,
                    new ProjectCommand.ChallengeWork(
                            forged.atSegment(8), Optional.of(point), Optional.empty(), Optional.empty()));
        }
        court.judgeUntil(() -> court.verdicts().size() == 2);
        workshop.assertChargedOnly();
        court.expose(CHALLENGER, forged.atSegment(8));
        court.finish();
        assertThat(court.verdicts())
                .containsExactly(ChallengeOutcome.STANDS, ChallengeOutcome.STANDS, ChallengeOutcome.FALSE);
    }

    @Test
    void chal04AForgerThatHidesItsRunCannotFrameHonestSeats(@TempDir Path folder) throws IOException {
        ContestedWork forged = unsampledForgery();
        TaskState.Evidence evidence = court.evidence(1);
        workshop.blobs.remove(
                Tables.at(evidence.data(), identity(1)).run().orElseThrow().hash());
        court.file(
                1,
                new ProjectCommand.ChallengeWork(forged.atSegment(
                        evidence.sample(identity(1)).orElseThrow().segments().get(0) + 1)));
        court.finish();
        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.UNAVAILABLE);
        assertThat(workshop.state().isWithdrawn(1)).isTrue();
        workshop.assertChargedOnly(1);
        assertThat(ServedWorld.penalties(workshop.world, folder, identity(1))).containsExactly("WITHHELD_EVIDENCE");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void chal04JurorsAbstainWithoutTheOwnersDataOrTheTimeToReplay(boolean withheld) {
        court.jurorsTrainer.stepTime = withheld ? Duration.ZERO : court.limit;
        ContestedWork honest = court.start().update(1, 1);
        if (withheld) {
            workshop.withhold();
        }
        court.file(CHALLENGER, new ProjectCommand.ChallengeWork(honest));
        court.finish();
        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.UNDECIDED);
        assertThat(SOLVERS).map(workshop::profit).containsOnly(7.0);
        assertThat(OUTSIDERS).map(workshop::profit).containsOnly(1.0);
    }

    @Test
    void chal03WithoutOpenDataOnlyASeatCanChallengeAnUpdate() {
        workshop.solverData = true;
        court.openData = false;
        ContestedWork forged =
                court.cheat(new Collusion(1, segment -> true), 1, 4, 5).start().update(1, 1);
        assertThatThrownBy(() -> court.expose(CHALLENGER, forged)).hasMessageContaining("DATA_ENCRYPTED");
        court.file(
                CHALLENGER,
                new ProjectCommand.ChallengeWork(
                        court.update(1, 2), Optional.empty(), Optional.of(Hash.digest("wrong key")), Optional.empty()));
        court.expose(6, forged);
        court.finish();
        workshop.assertChargedOnly(1, 4, 5);
    }

    @Test
    void chal04MembersJudgeEncryptedOwnerData() {
        workshop.members = IntStream.rangeClosed(1, CHALLENGER).boxed().toList();
        workshop.members.forEach(workshop::registerEncryptionKey);
        court.expose(CHALLENGER, unsampledForgery());
        court.finish();
        workshop.assertChargedOnly(1);
    }

    @Test
    void court09AFalseChallengeCostsItsBondAndChangesNothingElseAlsoIfJurorsRestart() {
        court.start().file(CHALLENGER, new ProjectCommand.ChallengeWork(court.update(1, 1)));
        court.judgeUntil(() -> {
            court.restartJurors();
            return !court.verdicts().isEmpty();
        });
        court.finish();
        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.STANDS);
        assertThat(workshop.profit(CHALLENGER)).isEqualTo(-3);
        assertThat(SOLVERS).map(workshop::profit).containsOnly(7.0);
        assertThat(workshop.state().isFinal(1)).isTrue();
    }

    @Test
    void chal03ALateUnbondedOrMisaddressedChallengeIsRefusedAtNoCost() {
        workshop.samples = 2;
        ContestedWork work = court.start().update(1, 1);
        assertRefused(work.atSegment(13), "there is no segment 13");
        assertRefused(work.atSegment(-1), "there is no segment -1");
        assertRefused(ContestedWork.average(work.task()).atSegment(1), "checked as a whole");
        assertRefused(court.update(1, 4), "was not accepted");
        court.submit(
                CHALLENGER,
                CourtCommand.lock(
                        court.court,
                        CourtCommand.Claim.PURPOSE,
                        Amount.ofTokens(2),
                        workshop.world.nowMillis(),
                        new CourtCommand.FileChallenge(workshop.project(), new ProjectCommand.ChallengeWork(work))));
        assertThatThrownBy(() -> court.file(99, new ProjectCommand.ChallengeWork(work)))
                .hasMessageContaining("INSUFFICIENT_FUNDS");
        assertThatThrownBy(() -> new ChallengeFiler(workshop.client(), key(CHALLENGER))
                        .file(court.court, work.task(), new ProjectCommand.ChallengeWork(work)))
                .isInstanceOf(RefusedException.class);
        workshop.pass(ChallengeCourt.WINDOW_MILLIS + 10_000);
        assertRefused(work, "no challenge window is open");
        court.finish();

        assertThat(court.state().trials()).isEmpty();
        assertThat(workshop.profit(CHALLENGER)).isZero();
        assertThat(SOLVERS).map(workshop::profit).containsOnly(7.0);
    }

    private void assertRefused(ContestedWork work, String reason) {
        assertThatThrownBy(() -> court.file(CHALLENGER, new ProjectCommand.ChallengeWork(work)))
                .hasMessageContaining(reason);
    }

    @Test
    void chal02AForgerCannotLeaveWithItsStakeAndIsConvictedOnlyOnce() {
        ContestedWork forged =
                court.cheat(new Collusion(1, segment -> true), 1, 4, 5).start().update(1, 1);
        workshop.await(workshop.client().submit(key(1), workshop.project(), new ProjectCommand.Leave(Role.SOLVER)));
        court.expose(CHALLENGER, forged);
        court.expose(CHALLENGER, forged);
        court.finish();
        assertThat(List.of(1, 4, 5, CHALLENGER))
                .map(workshop::profit)
                .containsExactly(-100.0, -100.0, -100.0, 150.0 - 6);
        assertThat(workshop.state().roster()).doesNotContainKey(new MemberKey(Role.SOLVER, identity(1)));
        assertThat(workshop.world
                        .read(
                                workshop.world.account(
                                        new Identity(workshop.project().hash())),
                                AccountState.class)
                        .orElseThrow()
                        .total())
                .isEqualTo(Amount.ZERO);
    }

    @Test
    void chal02TrainingWaitsWhileSixteenRoundsArePending() {
        workshop.rounds = ChallengeTerms.MAX_PENDING_ROUNDS + 1;
        court.windowMillis = 300_000;
        court.start().published(ChallengeTerms.MAX_PENDING_ROUNDS);
        assertThat(workshop.state().stage()).isInstanceOf(Stage.Gathering.class);
        court.finish();
        assertThat(workshop.profit(1)).isEqualTo(7.0 * workshop.rounds);
    }

    @Test
    void chal06AVerdictDuringTheNextAverageVoidsOnlyThatAttempt() {
        workshop.rounds = 2;
        ContestedWork forged = court.cheat(new Collusion(1, segment -> true), 1, 4, 5)
                .cheat(
                        new Duties() {
                            @Override
                            public Duty aggregator(ParticipantContext context) {
                                return new CoordinatorDuty(context) {
                                    @Override
                                    protected CompletionStage<Void> certify(ProjectView view) {
                                        return view.project().round() == 2
                                                        && view.project().attempt() == 1
                                                ? NOTHING
                                                : super.certify(view);
                                    }
                                };
                            }
                        },
                        AGGREGATOR)
                .start()
                .update(1, 1);
        workshop.until(() -> workshop.state().stage() instanceof Stage.Averaging);
        court.expose(CHALLENGER, forged);
        court.finish();
        assertThat(workshop.state().summaries())
                .map(RoundSummary::voided)
                .containsExactly(Optional.empty(), Optional.of(VoidReason.CHALLENGE_UPHELD), Optional.empty());
        workshop.assertChargedOnly(1, 4, 5);
    }

    @Test
    void chal07TrialsWithoutAPanelReturnTheBondAndExtendTheWindowUpToALimit() {
        court.enlisted = List.of();
        ContestedWork work = court.start().update(1, 1);
        long published = workshop.world.nowMillis();
        while (workshop.state().isPending(1) && court.verdicts().size() < 10) {
            court.file(CHALLENGER, new ProjectCommand.ChallengeWork(work));
            workshop.pass(100_000);
        }
        assertThat((workshop.world.nowMillis() - published) / ChallengeCourt.WINDOW_MILLIS)
                .isEqualTo(4);
        court.finish();
        assertThat(workshop.profit(CHALLENGER)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1000000, 4, 147", "0, 1, 0"})
    void chal08AWatchdogChallengesWhatFailsInItsShareOnceAlsoAfterARestart(long share, int checked, double profit) {
        court.cheat(new Collusion(1, segment -> true), 1, 4, 5).start().published(1);
        List<String> events = new ArrayList<>();
        Supplier<Watchdog> watchdog = () -> new Watchdog(
                workshop.client(),
                new SoftmaxTrainer(Runnable::run),
                key(CHALLENGER),
                workshop.project(),
                share,
                (event, work, detail) -> events.add(event));
        assertThat(watchdog.get().turn()).isTrue();
        assertThat(events).hasSize(checked).isSubsetOf("checked", "challenged");
        Watchdog restarted = watchdog.get();
        assertThat(restarted.turn()).isTrue();
        court.finish();
        assertThat(restarted.turn()).isFalse();
        assertThat(workshop.profit(CHALLENGER)).isEqualTo(profit);
    }

    @Test
    void chal09NobodyStakesUnderACourtThatItsOperatorHasNotAccepted() {
        workshop.acceptedCourts.clear();
        court.start().workshop.pass(10_000);
        assertThat(workshop.state().roster()).isEmpty();
        assertThat(workshop.troubles()).anyMatch(trouble -> trouble.contains("COURT_NOT_ACCEPTED"));
    }
}
