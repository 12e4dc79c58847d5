package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.engine.work.training.timing.DutyTimes;
import computer.autonet.engine.work.training.timing.TimeLimit;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.train.OptionRules;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** WORK-25, WORK-33: the terms that {@code train} derives, as workers of various speeds judge them. */
class WorkerSpeedTest {
    private static final long SEED = 1;
    private static final ModelTiming SLOW = new ModelTiming(Duration.ofSeconds(1), Duration.ofMillis(1));

    private final PenguinOrders penguins = new PenguinOrders();

    @AfterEach
    void close() {
        penguins.close();
    }

    private static TrainingQuote quote(TrainingOrder order, ReferenceMachine machine, Law law) {
        return new TrainingQuote(
                order,
                new TrainingOffer(
                        Amount.ofTokens(50), List.of(), Optional.empty(), Optional.of(machine), Optional.empty()),
                KnownWorkers.NONE,
                law);
    }

    private static ProjectTerms terms(TrainingOrder order, ReferenceMachine machine, Law law) {
        ProjectTerms terms = quote(order, machine, law).draft(order.first());
        assertThat(terms.unfit(law)).isEmpty();
        return terms;
    }

    private static List<TimeLimit> limits(ProjectTerms terms, DutyTimes times) {
        return Arrays.stream(Role.values())
                .flatMap(role -> TimeLimit.ofComputation(terms, role, times).stream())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--solvers=3", "--solvers=8", "--solvers=8 --samples=0", "--samples=2", "--model=trees"})
    void theReferenceMachineIsAdmittedInEveryRoleEvenIfLoadSlowsItsTiming(String flags) {
        TrainingOrder order = penguins.order(flags.split(" "));
        var random = new SplittableRandom(SEED);
        for (int trial = 0; trial < 8; trial++) {
            Law law = PenguinOrders.LAW;
            var timing = new ModelTiming(
                    Duration.ofMillis(1L << random.nextInt(8, 19))
                            .dividedBy(order.first().plan().steps()),
                    Duration.ofMillis(1L << random.nextInt(12)));
            var owner = new ReferenceMachine(plan -> timing, Optional.empty());
            DutyTimes equal = owner.times(order.first());
            var fastOwner = new ReferenceMachine(
                    plan -> new ModelTiming(
                            timing.step().dividedBy(50), timing.example().dividedBy(50)),
                    Optional.of(equal.speed()));
            DutyTimes named = fastOwner.times(order.first());
            ProjectTerms usual = terms(order, owner, law);
            String context = "seed " + SEED + ", trial " + trial;

            assertThat(limits(usual, equal)).as(context).noneMatch(TimeLimit::isMissed);
            assertThat(limits(usual, equal.at(equal.speed() / (usual.solvers() < 7 ? 2 : 1.18))))
                    .as(context)
                    .noneMatch(TimeLimit::isMissed);
            assertThat(limits(terms(order, fastOwner, law), named.at(named.speed() / 1.9)))
                    .as(context)
                    .noneMatch(TimeLimit::isMissed);
            assertThat(limits(usual, equal.at(equal.speed() / 50))).as(context).anyMatch(TimeLimit::isMissed);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 7, 16})
    void noQuorumClosesBeforeAnAdmittedSolverHasTrained(int solvers) {
        TrainingOrder order = penguins.order("--steps=60", "--solvers=" + solvers);
        ReferenceMachine owner = PenguinOrders.machine(SLOW.step());
        ProjectTerms terms = terms(order, owner, PenguinOrders.LAW);
        long shortest = RoundPolicies.quorum(terms).orElseThrow().trainingPhaseMillis(0);
        DutyTimes equal = owner.times(order.first());

        assertThat(IntStream.range(10, 100).mapToObj(tenths -> equal.at(equal.speed() * 10 / tenths)))
                .filteredOn(times -> TimeLimit.ofComputation(terms, Role.SOLVER, times).stream()
                        .noneMatch(TimeLimit::isMissed))
                .extracting(DutyTimes::trainingMillis)
                .contains(72_000L)
                .allMatch(millis -> millis < shortest);
    }

    @Test
    void theTimeToVoteFollowsTheMeasuredValidationAndExcludesASlowerSeat() {
        TrainingOrder order = penguins.order("--steps=60");
        var quick = new ReferenceMachine(plan -> SLOW, Optional.empty());
        var slow = new ReferenceMachine(plan -> new ModelTiming(SLOW.step(), Duration.ofSeconds(1)), Optional.empty());
        ProjectTerms terms = terms(order, quick, PenguinOrders.LAW);

        assertThat(terms(order, slow, PenguinOrders.LAW).phases().sealMillis())
                .isGreaterThan(terms.phases().sealMillis());
        assertThat(limits(terms, slow.times(order.first())))
                .filteredOn(TimeLimit::isMissed)
                .singleElement()
                .extracting(TimeLimit::cause)
                .asString()
                .contains("a quorum can end the time to seal a vote");
    }

    @Test
    void anAggregatorNeedsTimeToFetchTheUpdates() {
        ProjectTerms terms =
                terms(penguins.order("--solvers=3"), PenguinOrders.machine(SLOW.step()), PenguinOrders.LAW);

        assertThat(TimeLimit.ofTransfers(terms, Role.AGGREGATOR, 1 << 20)).noneMatch(TimeLimit::isMissed);
        assertThat(TimeLimit.ofTransfers(terms, Role.AGGREGATOR, 1 << 26))
                .filteredOn(TimeLimit::isMissed)
                .singleElement()
                .extracting(TimeLimit::cause)
                .asString()
                .contains("1 minute to fetch a round's updates");
    }

    @Test
    void aSpeedThatNoDeadlineAllowsForIsRefused() {
        var machine = new ReferenceMachine(plan -> SLOW, Optional.of(0.001));

        assertThat(quote(penguins.order(), machine, PenguinOrders.LAW)
                        .refusal(true)
                        .orElseThrow())
                .hasMessageContainingAll("0.001 examples/s", "longest phase");
    }

    @Test
    void anotherSpeedOrdersAnotherProject() {
        TrainingOrder order = penguins.order();

        assertThat(List.of(Optional.<Double>empty(), Optional.of(1.0), Optional.of(2.0)))
                .map(speed -> order.names(quote(order, new ReferenceMachine(plan -> SLOW, speed), PenguinOrders.LAW)
                        .offer()))
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "NaN", "Infinity"})
    void aSpeedOutOfRangeIsRefused(String speed) {
        TrainSettings settings = TrainSettings.DEFAULTS
                .with(TrainOption.DATA, Path.of("data.csv"))
                .with(TrainOption.ESTIMATE, true)
                .with(TrainOption.WORKER_SPEED, Double.valueOf(speed));

        assertThatThrownBy(new OptionRules(settings)::check).hasMessageContainingAll("--worker-speed", "out of range");
    }
}
