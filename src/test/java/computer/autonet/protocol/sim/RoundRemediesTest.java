package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ChallengeCourt.CHALLENGER;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.AGGREGATOR;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.COORDINATORS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.OWNER;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.SOLVERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.testkit.Collusion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Honest participants lose nothing when blobs vanish, an attempt is void, or a majority signs a false average. */
class RoundRemediesTest {
    private static Hash lose(ChallengeCourt court, int solver) {
        Hash id = Tables.at(court.evidence(1).solutions(), identity(solver))
                .ciphertext()
                .hash();
        assertThat(court.workshop.blobs.remove(id)).isNotNull();
        return id;
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 2", "true, 0"})
    void chal10AWatchdogAndJurorsRestoreALostUpdateAndItsSolverKeepsItsPay(boolean solverData, int samples) {
        var court = new ChallengeCourt(1);
        court.workshop.solverData = solverData;
        court.workshop.samples = samples;
        ContestedWork work = court.start().update(1, 1);
        Hash update = lose(court, 1);
        assertThat(court.auditor(CHALLENGER).findFault(work)).isEmpty();
        assertThat(court.workshop.blobs).containsKey(update);

        lose(court, 1);
        court.file(CHALLENGER, new ProjectCommand.ChallengeWork(work.atSegment(samples == 0 ? 0 : 1)));
        court.finish();

        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.STANDS);
        assertThat(court.workshop.blobs).containsKey(update);
        assertThat(court.workshop.state().isFinal(1)).isTrue();
        assertThat(court.workshop.profit(1)).isPositive();
        court.workshop.assertChargedOnly();
    }

    @Test
    void chal10ALostUpdateDoesNotShieldItsForger() {
        var court = new ChallengeCourt(1);
        court.cheat(new Collusion(1, segment -> true), 1, 4, 5).start();
        lose(court, 1);
        assertThatThrownBy(() -> court.auditor(CHALLENGER).findFault(ContestedWork.average(court.published(1))))
                .hasMessageContaining("cannot be read");
        court.expose(CHALLENGER, court.update(1, 1));
        court.finish();
        assertThat(court.workshop.profit(1)).isEqualTo(-100);
    }

    @Test
    void chal08ALostUpdateThatItsChallengerCannotReplayIsNeitherCorrectNorConvicted() {
        var court = new ChallengeCourt(1);
        court.workshop.solverData = true;
        court.openData = false;
        ContestedWork work = court.start().update(1, 1);
        lose(court, 1);
        assertThatThrownBy(() -> court.auditor(CHALLENGER).findFault(ContestedWork.average(work.task())))
                .hasMessageContaining("DATA_ENCRYPTED");
        court.file(CHALLENGER, new ProjectCommand.ChallengeWork(work));
        court.finish();
        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.STANDS);
        court.workshop.assertChargedOnly();
    }

    @ParameterizedTest
    @CsvSource({"2, -1", "3, 0"})
    void chal10LostDataCostsItsSolverNoStakeFromVersionThree(int rulesVersion, double profit) {
        var court = new ChallengeCourt(1, World.Faults.NONE, rulesVersion);
        court.workshop.solverData = true;
        court.start();
        court.workshop.blobs.remove(
                Tables.at(court.evidence(1).data(), identity(1)).ciphertext().hash());
        court.expose(CHALLENGER, court.update(1, 1));
        court.finish();
        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.UNAVAILABLE);
        assertThat(court.workshop.profit(1)).isEqualTo(profit);
    }

    @Test
    void chal10SolversUploadUpdatesThatAreLostBeforeTheirAverage() {
        var workshop = new CheckedWorkshop(1, 3);
        workshop.slots = 3;
        workshop.rounds = 1;
        workshop.start().until(() -> workshop.state().stage() instanceof Stage.Averaging);
        ((Stage.Averaging) workshop.state().stage())
                .result()
                .averaged()
                .forEach(update -> workshop.blobs.remove(update.ciphertext().hash()));
        COORDINATORS.forEach(seat -> workshop.machine(seat).crash(1_000));
        workshop.machine(AGGREGATOR).crash(1_000);

        workshop.complete().assertChargedOnly();
        assertThat(workshop.state().summaries()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, true"})
    void chal11DissentersThatTheCourtProvesRightArePaidFromVersionThree(int rulesVersion, boolean paid) {
        var court = new ChallengeCourt(1, World.Faults.NONE, rulesVersion);
        court.cheat(new FalseAverage(1), 4, 5).start();
        lose(court, 1);
        court.file(CHALLENGER, new ProjectCommand.ChallengeWork(ContestedWork.average(court.published(1))));
        court.finish();

        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.FALSE);
        court.workshop.assertChargedOnly(4, 5);
        assertThat(List.of(6, AGGREGATOR))
                .map(court.workshop::profit)
                .allMatch(profit -> paid ? profit > 0 : profit == 0);
    }

    @Test
    void chal11DissentersFromAnAverageThatStandsEarnNothing() {
        var court = new ChallengeCourt(1);
        court.cheat(new FalseAverage(1), 4, AGGREGATOR).start().finish();
        assertThat(List.of(4, AGGREGATOR)).map(court.workshop::profit).containsExactly(-100.0, -200.0);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1"})
    void owned09OnlyAProjectWithAReserveFinishesAfterAPaidVoidAttempt(int reserves, int models) {
        var workshop = new OwnerDataWorkshop(1);
        workshop.reserves = reserves;
        workshop.start().untilTaskIs(TaskState.Seating.class);
        Map<Hash, byte[]> uploaded = new HashMap<>(workshop.blobs);
        workshop.withhold();
        workshop.loseCopies();
        workshop.until(() -> !workshop.state().summaries().isEmpty());
        workshop.blobs.putAll(uploaded);
        workshop.finish().assertChargedOnly();

        assertThat(workshop.attempt(0).voided()).contains(VoidReason.NO_DATA);
        assertThat(workshop.state().models()).hasSize(models);
        assertThat(SOLVERS).map(workshop::profit).containsOnly(7.0 * (1 + models));
        assertThat(workshop.profit(OWNER)).isCloseTo(models == 0 ? -30 : -30 - 21, within(1e-6));
    }
}
