package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.COORDINATORS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.SOLVERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.WORKERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static computer.autonet.protocol.sim.Workshop.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.SolverDuty;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.ReplayChecks;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Forced errors with the real engines on virtual time. */
class ForcedErrorsTest {
    private static final Safeguards FORCED = Safeguards.usual(KnownVersions.latest(), false);

    private static OwnerDataWorkshop workshop(boolean solverData, int samples) {
        var workshop = new OwnerDataWorkshop(1);
        workshop.safeguards = FORCED;
        workshop.solverData = solverData;
        workshop.samples = samples;
        workshop.seatStake = Stake.fixed(Amount.ofTokens(2_000));
        return workshop;
    }

    /** Its tasks are void after their witnesses were opened. */
    static OwnerDataWorkshop allStamping(boolean solverData, int samples) {
        OwnerDataWorkshop workshop = workshop(solverData, samples);
        workshop.rounds = 10;
        COORDINATORS.forEach(seat -> workshop.duties.put(seat, Behaviour.STAMP));
        return workshop.start().finish();
    }

    /** One round number for each committee in which some solver's check for this seat was not the witness that it opened. */
    private static List<Integer> roundsWithAForcedError(OwnerDataWorkshop workshop, Identity seat) {
        List<Integer> rounds = new ArrayList<>();
        for (RoundSummary attempt : workshop.state().summaries()) {
            Set<Integer> committees = new HashSet<>();
            workshop.world.host(attempt.task().orElseThrow()).replay((state, entry) -> {
                if (state.domain() instanceof TaskState.Witnessing phase
                        && entry.input() instanceof Input.Signed signed
                        && signed.command() instanceof TaskCommand.OpenWitnesses opened) {
                    Hash check = phase.votes()
                            .seating()
                            .evidence()
                            .checks(signed.sender())
                            .orElseThrow()
                            .bySeat()
                            .get(seat);
                    if (check != null && !opened.witnesses().contains(check)) {
                        committees.add(phase.votes().seating().committee());
                    }
                }
            });
            committees.forEach(committee -> rounds.add(attempt.round()));
        }
        return rounds;
    }

    private static void assertSlashedExactlyAtForcedErrors(OwnerDataWorkshop workshop, int seat) {
        assertThat(workshop.logged(workshop.project(), ProjectEvent.StampSlashed.class))
                .filteredOn(slash -> slash.seat().equals(identity(seat)))
                .map(ProjectEvent.StampSlashed::round)
                .isEqualTo(roundsWithAForcedError(workshop, identity(seat)));
        assertThat(workshop.profit(seat)).isNegative();
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 2", "true, 0", "true, 2"})
    void force04AStamperIsSlashedInExactlyTheRoundsWithAForcedError(boolean solverData, int samples) {
        OwnerDataWorkshop workshop = workshop(solverData, samples);
        workshop.rounds = solverData || samples > 0 ? 3 : 10;
        workshop.duties.put(4, Behaviour.STAMP);
        workshop.start().finish().assertChargedOnly(4);
        assertSlashedExactlyAtForcedErrors(workshop, 4);
        assertThat(workshop.state().models()).hasSize(workshop.rounds);
    }

    @ParameterizedTest
    @CsvSource({"false, 2", "true, 0"})
    void force04AllSeatsLoseIfAllStamp(boolean solverData, int samples) {
        OwnerDataWorkshop workshop = allStamping(solverData, samples);
        workshop.assertChargedOnly(4, 5, 6);
        COORDINATORS.forEach(seat -> assertSlashedExactlyAtForcedErrors(workshop, seat));
    }

    @Test
    void force01HonestModelsAndPayAreThoseWithoutForcedErrorsAlsoIfSolversLoseTheirLosses() {
        OwnerDataWorkshop with = workshop(false, 2);
        OwnerDataWorkshop without = workshop(false, 2);
        without.safeguards = Safeguards.NONE;
        with.reproducible = true;
        without.reproducible = true;
        with.start().untilTaskIs(TaskState.Witnessing.class);
        for (Machine machine : with.machines) {
            assertThat(machine.folder.files.keySet().removeIf(name -> name.startsWith("losses-")))
                    .isTrue();
            machine.crash(1_000);
        }
        assertThat(with.finish().state().models())
                .isEqualTo(without.start().finish().state().models());
        assertThat(WORKERS).allMatch(person -> with.profit(person) == without.profit(person));
    }

    @Test
    void force02ASolverWithAFalseCheckForOneSeatIsUnreadableForAll() {
        OwnerDataWorkshop workshop = workshop(false, 0);
        workshop.duties.put(1, new Duties() {
            @Override
            public Duty solver(ParticipantContext context) {
                return new SolverDuty(context, Optional.empty()) {
                    @Override
                    protected CompletionStage<Void> share(ProcessId task, TaskState.Sharing state) {
                        Hash losses = Hash.digest(context.store()
                                .load("losses-" + task.hash() + "-" + context.me())
                                .orElseThrow());
                        ReplayChecks honest = ReplayChecks.of(
                                salt(state.seating().evidence().terms()),
                                losses,
                                OwnerDataWorkshop.identities(COORDINATORS));
                        var share = new DataShare(new BlobId(losses), new BlobId(losses))
                                .with(new ReplayChecks(
                                        honest.nonce(), Tables.with(honest.bySeat(), identity(4), losses)));
                        return Duty.done(context.submit(task, new TaskCommand.ShareData(share)));
                    }
                };
            }
        });
        workshop.start().finish().assertChargedOnly(1);
        assertThat(workshop.profit(4)).isPositive().isEqualTo(workshop.profit(5));
    }

    @Test
    void force03WitnessesOpenOnlyAfterTheVotesAndWithholdingThemCostsTheSilenceCharge() {
        OwnerDataWorkshop workshop = workshop(false, 0);
        workshop.duties.put(1, new Duties() {
            @Override
            public Duty solver(ParticipantContext context) {
                return new SolverDuty(context, Optional.empty()) {
                    @Override
                    protected CompletionStage<Void> openWitnesses(ProcessId task, TaskState.Evidence evidence) {
                        return NOTHING;
                    }
                };
            }
        });
        workshop.start().untilTaskIs(TaskState.Sealing.class);
        ProcessId task = ((Stage.Running) workshop.state().stage()).task();
        var invented = new TaskCommand.OpenWitnesses(Collections.nCopies(3, task.hash()));
        assertThatThrownBy(() -> workshop.await(workshop.client().submit(key(1), task, invented)))
                .hasMessageContaining("WRONG_PHASE");
        workshop.untilTaskIs(TaskState.Witnessing.class);
        assertThatThrownBy(() -> workshop.await(workshop.client().submit(key(1), task, invented)))
                .hasMessageContaining("COMMITMENT_MISMATCH");
        workshop.finish().assertChargedOnly(1);
        assertThat(SOLVERS).map(workshop::profit).containsExactly(6.0, 7.0, 7.0);
    }

    @Test
    void force05ASeatWhoseStakeDoesNotCoverTwiceItsPayIsToldSo() {
        OwnerDataWorkshop workshop = workshop(false, 0);
        workshop.reward = Amount.ofTokens(4_500);
        workshop.seatStake = Stake.fixed(Amount.ofTokens(500));
        workshop.start().pass(10_000);
        assertThat(workshop.troubles())
                .anyMatch(trouble -> trouble.contains("STAKE_TOO_LOW") && trouble.contains("needs 833."));
    }

    @Test
    void force05ASeatStakesAndLosesAtLeastTwiceItsPayAndSolversGetHalf() {
        OwnerDataWorkshop workshop = workshop(false, 0);
        workshop.reward = Amount.ofTokens(4_500);
        workshop.duties.put(4, Behaviour.STAMP);
        workshop.start().finish();
        assertThat(workshop.profit(4)).isEqualTo(-2 * 375);
        assertThat(SOLVERS.stream().mapToDouble(workshop::profit).sum()).isCloseTo(3 * 1_050 + 375, within(1e-9));
        assertThat(workshop.state().terms().minimumStake(Role.COORDINATOR, Law.FIRST))
                .isEqualTo(Amount.ofTokens(750).share(10, 9));
    }
}
