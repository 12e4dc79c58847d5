package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.COORDINATORS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.OUTSIDERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.SOLVERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.SolverDuty;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.Vote;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Solvers and coordinators that cheat on an owner's data. */
class OwnerDataCheatsTest {
    private final OwnerDataWorkshop workshop = new OwnerDataWorkshop(1);

    @ParameterizedTest
    @EnumSource
    void owned14FullReplaySlashesEveryCheat(ShardCheat cheat) {
        workshop.duties.put(1, cheat);
        workshop.start().finish().assertChargedOnly(1);

        assertThat(workshop.attempt(0).wrong()).containsExactly(new MemberKey(Role.SOLVER, identity(1)));
        assertThat(SOLVERS).map(workshop::profit).containsExactly(-10.0, 7.0, 7.0);
    }

    @ParameterizedTest
    @CsvSource({"RANDOM", "LAZY", "WRONG_SHARD", "FALSE_DIVERGENCE"})
    void owned19UnderSamplingCheatsThatSkipTheWorkLoseTheBond(ShardCheat cheat) {
        workshop.samples = 2;
        workshop.duties.put(1, cheat);
        workshop.start().finish().assertChargedOnly(1);

        assertThat(SOLVERS).map(workshop::profit).containsExactly(-42.0, 7.0, 7.0);
    }

    @ParameterizedTest
    @CsvSource({"FORGED_SEGMENT", "HIDDEN_SEGMENT"})
    void owned19ForgingOneSegmentLosesMoneyOnAverage(ShardCheat cheat) {
        workshop.samples = 2;
        workshop.rounds = 18;
        workshop.solverStake = Stake.fixed(Amount.ofTokens(400));
        workshop.duties.put(1, cheat);
        workshop.start().finish().assertChargedOnly(1);

        for (RoundSummary round : workshop.state().summaries()) {
            Sample sample = workshop.world
                    .read(round.task().orElseThrow(), TaskState.Decided.class)
                    .orElseThrow()
                    .evidence()
                    .sample(identity(1))
                    .orElseThrow();
            assertThat(round.wrong()).hasSize(sample.segments().contains(1) ? 1 : 0);
        }
        // The expectation follows from the ledger's two outcomes, whatever the luck of these rounds.
        long caught = workshop.state().summaries().stream()
                .filter(round -> !round.wrong().isEmpty())
                .count();
        double pay = workshop.profit(2) / workshop.rounds;
        double loss = (pay * (workshop.rounds - caught) - workshop.profit(1)) / caught;
        double escapes = workshop.state().terms().escapeProbability();
        System.out.println(cheat + ": caught " + caught + " times, " + workshop.profit(1) + " ATN");
        assertThat(loss).isEqualTo(42.0);
        assertThat(escapes * pay - (1 - escapes) * loss).isNegative();
    }

    @Test
    void owned19ASolverMustStakeEnoughForTheBond() {
        workshop.samples = 1;
        workshop.solverStake = Stake.fixed(Amount.ofTokens(90));
        workshop.start().pass(30_000);

        assertThat(workshop.state().roster().keySet())
                .extracting(MemberKey::role)
                .containsOnly(Role.COORDINATOR, Role.AGGREGATOR);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    void owned20AnHonestSolverThatVanishesAfterItsRevealPaysOnlyForSilence(boolean forcedErrors, boolean updateIsLost) {
        workshop.duties.put(1, new Duties() {
            @Override
            public Duty solver(ParticipantContext context) {
                return new SolverDuty(context, Optional.empty()) {
                    @Override
                    protected CompletionStage<Void> share(ProcessId task, TaskState.Sharing state) {
                        if (updateIsLost) {
                            workshop.blobs.remove(
                                    Tables.at(state.seating().evidence().solutions(), context.me())
                                            .ciphertext()
                                            .hash());
                        }
                        return NOTHING;
                    }
                };
            }
        });
        workshop.safeguards = new Safeguards(forcedErrors, Aggregation.FEDAVG, Optional.empty(), List.of());
        workshop.samples = 2;
        workshop.start().finish().assertChargedOnly(1);

        assertThat(workshop.attempt(0).wrong()).isEmpty();
        assertThat(SOLVERS).map(workshop::profit).containsExactly(-1.0, 7.0, 7.0);
    }

    @Test
    void owned20AForgerThatShowsItsRunOnlyOnAppealCannotFrameTheFirstCommittee() {
        // With this seed, the sample misses the forged segment.
        var unsampled = new OwnerDataWorkshop(2);
        unsampled.duties.put(1, new Duties() {
            @Override
            public Duty solver(ParticipantContext context) {
                return new ShardCheat.SkipsASegment(context) {
                    @Override
                    protected boolean appeals() {
                        return true;
                    }

                    @Override
                    protected CompletionStage<Void> share(ProcessId task, TaskState.Sharing state) {
                        return state.seating().evidence().terms().round() == 1
                                        || state.seating().contested().isPresent()
                                ? super.share(task, state)
                                : NOTHING;
                    }
                };
            }
        });
        unsampled.rounds = 2;
        unsampled.samples = 1;
        unsampled.start();
        OUTSIDERS.forEach(unsampled::employ);
        RoundSummary round = unsampled.finish().attempt(1);

        TaskState.Decided task = unsampled
                .world
                .read(round.task().orElseThrow(), TaskState.Decided.class)
                .orElseThrow();
        assertThat(task.evidence().sample(identity(1)).orElseThrow().segments()).doesNotContain(1);
        assertThat(task.evidence().data()).containsKey(identity(1));
        assertThat(task.result().appellant()).contains(identity(1));
        assertThat(round.wrong()).containsExactly(new MemberKey(Role.SOLVER, identity(1)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void owned14ASeatThatDoesNotKnowTheLossBitsEarnsNothing(int samples) {
        workshop.samples = samples;
        workshop.machine(4).trainer().lossError = 1e-6f;
        workshop.start().finish().assertChargedOnly();

        assertThat(COORDINATORS).filteredOn(seat -> workshop.profit(seat) > 0).containsExactly(5, 6);
    }

    @Test
    void task19AFalselyConvictedSolverIsAcquittedOnAppeal() {
        var accusations = new AtomicInteger();
        Duties firstCommitteeLies = new Duties() {
            @Override
            public Duty coordinator(ParticipantContext context) {
                return new CoordinatorDuty(context) {
                    @Override
                    protected CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence evidence) {
                        boolean lies = evidence.terms().round() == 2 && accusations.getAndIncrement() < 3;
                        return super.vote(task, evidence)
                                .thenApply(vote -> !lies
                                        ? vote
                                        : new Vote(
                                                        List.of(),
                                                        List.of(),
                                                        Tables.without(vote.scores(), identity(1)),
                                                        List.of(),
                                                        List.of(),
                                                        List.of(),
                                                        List.of(identity(1)),
                                                        Tables.empty(),
                                                        vote.evidence(),
                                                        Optional.empty(),
                                                        Tables.empty())
                                                .with(vote.report().orElseThrow()));
                    }
                };
            }
        };
        Stream.concat(COORDINATORS.stream(), OUTSIDERS.stream())
                .forEach(seat -> workshop.duties.put(seat, firstCommitteeLies));
        workshop.rounds = 2;
        workshop.samples = 2;
        workshop.start();
        OUTSIDERS.forEach(workshop::employ);

        assertThat(workshop.finish().attempt(1).wrong())
                .hasSize(3)
                .allMatch(member -> member.role() == Role.COORDINATOR);
        assertThat(SOLVERS).map(workshop::profit).containsOnly(14.0);
    }
}
