package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.owned;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.NamedMembers;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.Sampling;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.VoidReason;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of a project with owner-supplied data. */
class OwnerDataProjectRulesTest extends ProjectFixture {
    private static final Law SECOND = Law.FIRST.with(Parameter.RULES_VERSION, 2);
    private static final List<Identity> SOLVERS = List.of(SOLVER, identity("s2"));
    private static final OwnerData DATA = data(List.of(blob("a"), blob("b"), blob("c")), List.of());

    private static OwnerData data(List<BlobId> shards, List<Identity> members) {
        return new OwnerData(
                shards,
                blob("validation"),
                members.isEmpty() ? Optional.empty() : Optional.of(new NamedMembers(members, blob("keys"), false)),
                false,
                false,
                Optional.empty(),
                Optional.empty());
    }

    private static ProjectTerms terms(OwnerData data) {
        return ProjectTerms.withOwnerData(
                "p",
                Bench.terms().recipe(),
                blob("initial"),
                4,
                Amount.ofTokens(100),
                2,
                3,
                2,
                PhaseTimes.each(1_000),
                0,
                data);
    }

    private void staff(OwnerData data, List<Identity> solvers) {
        project.law = SECOND;
        found(terms(data));
        solvers.forEach(solver -> join(Role.SOLVER, solver));
        COORDINATORS.forEach(coordinator -> join(Role.COORDINATOR, coordinator));
        join(Role.AGGREGATOR, AGGREGATOR);
    }

    private void assign(Identity solver) {
        project.done(owned(Kind.SOLVER, solver.address()), new SolverCommand.Assign(reference(), solver));
    }

    private TaskTerms openTask() {
        project.done(escrow, REWARD, REWARD_LOCKED);
        project.beacon();
        List<Identity> drawn = ((Stage.Drawing) stage()).invitation().candidates();
        SOLVERS.forEach(this::assign);
        TaskTerms opened = project.sent(TaskCommand.Open.class).get(0).terms();
        assertThat(opened.solvers()).isEqualTo(drawn);
        return opened;
    }

    private void voidTask(List<Identity> revealed) {
        accepted(project.ask(
                ((Stage.Running) stage()).task(),
                new ProjectCommand.Voided(
                        reference(), VoidReason.NO_DATA, revealed, List.of(), List.of(), Optional.empty())));
    }

    /** Only {@link #SOLVER} is accepted, and its update is not averaged. */
    private void publishRound(List<Identity> diverged) {
        ProcessId task = ((Stage.Running) stage()).task();
        List<Seat> seats = seat(task, SOLVERS);
        var result = new TaskResult(
                List.of(),
                result(seats, Optional.empty()).accepted(),
                List.of(SOLVER),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Tables.empty(),
                Tables.empty(),
                Tables.empty(),
                List.of(),
                seats,
                Optional.empty(),
                Optional.of(RoundReport.of("rmse", 2.5, 1, diverged)),
                Optional.empty(),
                List.of());
        accepted(project.ask(task, new ProjectCommand.Decided(reference(), result)));
        accepted(project.ask(
                aggregation,
                new ProjectCommand.Published(
                        reference(), blob("model"), Optional.empty(), List.of(), List.of(), List.of())));
    }

    private List<Payment> payments() {
        return project.sent(AccountCommand.Pay.class).stream()
                .flatMap(pay -> pay.payments().stream())
                .toList();
    }

    private void assertNotAdmitted(Role role, Identity who) {
        refused(
                project.ask(account(who), Bench.join(who, role, Amount.ofTokens(1_000), project.nowMillis)),
                Code.NOT_AUTHORISED);
    }

    @Test
    void owned01NewNetworksAcceptTheTermsAndVersionOneSaysHowToUpgrade() {
        assertThat(terms(DATA).unfit(KnownVersions.latest())).isEmpty();
        assertThat(terms(DATA).unfit(Law.FIRST).orElseThrow().remedy()).contains("law propose", "rules-version=2");
        for (int shards : new int[] {0, OwnerData.MAX_SHARDS + 1}) {
            assertThat(terms(data(Collections.nCopies(shards, blob("a")), List.of()))
                            .unfit(SECOND)
                            .orElseThrow()
                            .detail())
                    .isEqualTo(shards + " shards");
        }
    }

    @Test
    void owned02AnAttemptOpensWithoutProposersOnceACommitteeIsCertain() {
        staff(DATA, COORDINATORS);
        assertNotAdmitted(Role.PROPOSER, Bench.ALICE);
        assertThat(stage()).isInstanceOf(Stage.Gathering.class);
        join(Role.COORDINATOR, identity("c4"));
        assertThat(stage()).isInstanceOf(Stage.Funding.class);
    }

    @Test
    void owned03RoundsRotateThroughTheShardsAndTheLearningRateDecays() {
        staff(DATA.withSchedule(false, true), SOLVERS);
        TaskTerms first = openTask();
        publishRound(List.of());
        TaskTerms second = openTask();
        assertThat(first.solvers()).map(first::shardOf).containsExactly(blob("a"), blob("b"));
        assertThat(second.solvers()).map(second::shardOf).containsExactly(blob("c"), blob("a"));
        assertThat(List.of(first, second))
                .map(task -> task.recipe().learningRateMicros())
                .containsExactly(1_000, 750);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void owned04OnlyAReproducibleRoundKeepsItsSeedInTheNextAttempt(boolean reproducible) {
        staff(DATA.withSchedule(reproducible, false), SOLVERS);
        TaskTerms first = openTask();
        voidTask(List.of());
        assertThat(openTask().assignment().equals(first.assignment())).isEqualTo(reproducible);
    }

    @Test
    void owned04AReproducibleRoundWaitsForAllItsSolvers() {
        staff(DATA.withSchedule(true, false), SOLVERS);
        accepted(project.ask(SOLVERS.get(1), new ProjectCommand.Attend(Role.SOLVER, false)));
        project.done(escrow, REWARD, REWARD_LOCKED);
        project.beacon();
        assign(SOLVER);
        assertThat(project.sent(SolverCommand.Release.class)).hasSize(1);
        assertThat(stage()).isInstanceOf(Stage.Gathering.class);
        accepted(project.ask(SOLVERS.get(1), new ProjectCommand.Attend(Role.SOLVER, true)));
        assertThat(openTask().solvers()).hasSize(2);
    }

    @Test
    void owned08AnUpdateEarnsItsSlotsPartOfTheSolversAndProposersShares() {
        staff(DATA, SOLVERS);
        openTask();
        publishRound(List.of());
        assertThat(payments()).containsExactly(new Payment(SOLVER.address(), Amount.ofTokens(35)));
        assertThat(now().summaries().get(0).report().orElseThrow().value()).isEqualTo(2.5);
    }

    @Test
    void owned09MissingDataPaysRevealedUpdatesAndPausesTheProject() {
        staff(DATA, SOLVERS);
        openTask();
        voidTask(List.of(SOLVER));
        assertThat(payments()).containsExactly(new Payment(SOLVER.address(), Amount.ofTokens(35)));
        openTask();
        voidTask(List.of());
        assertThat(payments()).isEmpty();
        assertThat(((Stage.Paused) stage()).reason()).contains("NO_DATA");
    }

    @Test
    void owned10RepeatedDivergencePausesTheProject() {
        staff(DATA, SOLVERS);
        for (int round = 1; round <= 2; round++) {
            openTask();
            publishRound(List.of(SOLVER));
        }
        assertThat(((Stage.Paused) stage()).reason()).contains("lower learning rate");
        accepted(project.ask(Bench.ALICE, new ProjectCommand.Resume()));
        assertThat(openTask().round()).isEqualTo(3);
    }

    @Test
    void owned11OnlyNamedMembersJoinAndTheyMustBeEnoughForARound() {
        assertThat(terms(data(DATA.shards(), Collections.nCopies(5, SOLVER))).unfit(SECOND))
                .isPresent();
        staff(
                data(
                        DATA.shards(),
                        Stream.of(SOLVERS, COORDINATORS, List.of(AGGREGATOR))
                                .flatMap(List::stream)
                                .toList()),
                SOLVERS);
        for (Role role : Role.values()) {
            assertNotAdmitted(role, Bench.BOB);
        }
    }

    @Test
    void owned12TheEscapeProbabilityIsThatOfTheDraw() {
        long escaped = IntStream.range(0, 4_000)
                .filter(seed -> !Sample.of(Hash.digest("seed " + seed), 24, 2)
                        .segments()
                        .contains(7))
                .count();
        assertThat(Sampling.escapeProbability(24, 2, 1)).isCloseTo(escaped / 4_000.0, within(0.015));
        assertThat(Sampling.escapeProbability(24, 2, 23)).isZero();
        assertThat(terms(DATA).escapeProbability()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"24,499999,4", "24,500000,1", "25,500000,2", "240,500000,10"})
    void owned12ExpensiveStepsGetShorterSegments(int steps, long stepCost, int segmentSteps) {
        assertThat(Sampling.segmentSteps(steps, stepCost, 100)).isEqualTo(segmentSteps);
    }

    @ParameterizedTest
    @CsvSource({"1,0", "44,0", "45,2", "200000,2"})
    void owned12OnlyALongTrainingIsSampledByDefault(int steps, int samples) {
        assertThat(Sampling.defaultSamples(
                        new Recipe("mlp", 8, 8, 10, 1, steps, 32, 1_000, Sampling.segmentSteps(steps))))
                .isEqualTo(samples);
    }
}
