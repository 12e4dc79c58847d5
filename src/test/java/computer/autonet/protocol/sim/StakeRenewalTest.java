package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.stake.JurorPosition;
import computer.autonet.engine.stake.ProviderRenewal;
import computer.autonet.engine.stake.RenewalListener;
import computer.autonet.engine.stake.StakeRenewal;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.overlay.ProviderStake;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.trial.CourtTerms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real engines under version 1 of the rules, over three years of virtual time. */
class StakeRenewalTest {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final int YEAR = 365;
    private static final Amount FUNDS = Amount.ofTokens(10_000);
    private static final int OWNER = 0;
    private static final int PROPOSER = 1;
    private static final int AGGREGATOR = 2;
    private static final List<Integer> SOLVERS = List.of(3, 4);
    private static final List<Integer> COORDINATORS = List.of(5, 6, 7, 8);
    private static final int OTHER = 9;

    private final World world = new World(
            1,
            IntStream.rangeClosed(0, OTHER)
                    .mapToObj(person -> key(person).identity())
                    .toList(),
            FUNDS,
            List.of(key(OWNER).identity()),
            World.Faults.NONE,
            KnownVersions.latest(),
            true);
    private final Map<Hash, byte[]> blobs = new HashMap<>();
    private final List<WorkEvent> events = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final Machine machine = new Machine(world, blobs, 100, (who, role, event) -> events.add(event));
    private final ProcessId project = createProject();

    private static SigningKey key(int person) {
        return Workshop.key(person);
    }

    private <T> T await(CompletionStage<T> answer) {
        return machine.client().timer().await(answer.toCompletableFuture());
    }

    private List<ProcessId> submit(int person, AccountCommand command) {
        return await(machine.client()
                        .submit(key(person), world.account(key(person).identity()), command))
                .created();
    }

    private ProcessId createProject() {
        byte[] model = Parameters.of(new SoftmaxTrainer(Runnable::run).initial(Town.MODEL, 0))
                .encode();
        blobs.put(BlobId.of(model).hash(), model);
        var terms = new ProjectTerms(
                "stripes",
                Recipes.toProject(new TrainingPlan(Town.MODEL, 7, 60, 64, 500_000, 6)),
                BlobId.of(model),
                1,
                Amount.ofTokens(100),
                2,
                3,
                1,
                List.of(key(PROPOSER).identity()),
                5,
                PhaseTimes.each(120_000),
                false,
                0,
                ProjectTerms.USUAL_SHARE,
                0,
                Optional.empty(),
                Optional.empty());
        return submit(
                        OWNER,
                        new AccountCommand.Create(
                                new ProjectCommand.Found(key(OWNER).identity(), terms),
                                Amount.ofTokens(100),
                                Asset.ATN))
                .get(0);
    }

    private void run(long millis) {
        long end = world.nowMillis() + millis;
        world.after(millis, () -> {});
        while (world.step(end)) {
            // Every step checks the invariants.
        }
    }

    /** Runs until nothing has been recorded for longer than watchers take to notice. */
    private void settle() {
        long before;
        do {
            before = world.entries();
            run(7_000);
        } while (world.entries() != before);
    }

    private void days(int days, Runnable daily) {
        settle();
        for (int day = 0; day < days; day++) {
            world.skip(DAY);
            settle();
            daily.run();
        }
    }

    private void startSolver(int person) {
        machine.employ(
                engine -> engine.solver(key(person), project, Stake.USUAL, Town.stripes(person, 400), Duties.OWED));
    }

    private void startCoordinators(List<Integer> people) {
        people.forEach(
                person -> machine.employ(engine -> engine.coordinator(key(person), project, Stake.USUAL, Duties.OWED)));
        settle();
    }

    private ProjectState.Founded state() {
        return world.read(project, ProjectState.Founded.class).orElseThrow();
    }

    private CommitteeState committee() {
        return world.read(world.committee(), CommitteeState.class).orElseThrow();
    }

    private AccountState account(int person) {
        return world.read(world.account(key(person).identity()), AccountState.class)
                .orElseThrow();
    }

    private void spendBalance(int person) {
        submit(
                person,
                new AccountCommand.Transfer(
                        key(OWNER).identity().address(), account(person).balance()));
    }

    private void lockProviderStake() {
        submit(
                OTHER,
                ProviderStake.lock(
                        world.genesis.networkId(),
                        Law.FIRST.amount(Parameter.PROVIDER_STAKE),
                        world.nowMillis() + 90 * DAY));
        settle();
    }

    @Test
    void stake05AllRolesAndValidatorsStayStakedForThreeYearsWithoutSpareMoneyAndThenFinishARound() {
        machine.employ(engine -> engine.proposer(key(PROPOSER), project, Stake.USUAL, Town::truth, Duties.OWED));
        machine.employ(engine -> engine.aggregator(key(AGGREGATOR), project, Stake.USUAL, Duties.OWED));
        startSolver(SOLVERS.get(0));
        startCoordinators(COORDINATORS);
        // Causes a beacon, after which a new validator has to wait.
        lockProviderStake();
        spendBalance(AGGREGATOR);
        spendBalance(COORDINATORS.get(0));

        days(3 * YEAR, () -> {
            long soon = world.nowMillis() + 5 * DAY;
            assertThat(state().roster().values()).hasSize(7).allMatch(member -> member.untilMillis() > soon);
            assertThat(committee().members().values()).hasSize(4).allMatch(member -> member.untilMillis() > soon);
            assertThat(committee().electorate()).hasSizeGreaterThanOrEqualTo(3);
        });

        assertThat(committee().electorate()).hasSize(4);
        assertThat(events).filteredOn(WorkEvent.StakeRenewed.class::isInstance).hasSize(3 * (7 + 4));
        assertThat(events)
                .as("JOIN-08: the first stakes and every renewal are announced")
                .filteredOn(WorkEvent.Locking.class::isInstance)
                .hasSize(4 * (7 + 4));
        assertThat(events).noneMatch(WorkEvent.Troubled.class::isInstance);
        assertThat(account(COORDINATORS.get(1)).total()).isEqualTo(FUNDS);
        assertThat(account(COORDINATORS.get(1)).locks()).hasSize(2);
        startSolver(SOLVERS.get(1));
        run(120_000);
        assertThat(state().models()).hasSize(1);
    }

    @Test
    void stake05RenewalsDuringARoundCostNobodyAnything() {
        machine.employ(engine -> engine.proposer(key(PROPOSER), project, Stake.USUAL, Town::truth, Duties.OWED));
        machine.employ(engine -> engine.aggregator(key(AGGREGATOR), project, Stake.USUAL, Duties.OWED));
        startSolver(SOLVERS.get(0));
        startCoordinators(COORDINATORS);
        machine.crash(360 * DAY);
        world.skip(360 * DAY - 5_000);
        new Machine(world, blobs, 100, (who, role, event) -> {})
                .employ(engine ->
                        engine.solver(key(OTHER), project, Stake.USUAL, Town.stripes(OTHER, 400), Duties.OWED));
        run(600_000);

        assertThat(state().models()).as("%s", events).hasSize(1);
        assertThat(IntStream.rangeClosed(PROPOSER, OTHER))
                .allMatch(person -> account(person).total().covers(FUNDS));
    }

    @Test
    void stake05AStakeThatExpiredWhileTheMachineWasOffIsRenewedAtTheNextStart() {
        startCoordinators(COORDINATORS);
        machine.crash(400 * DAY);
        world.skip(400 * DAY);
        settle();

        assertThat(committee().electorate()).hasSize(4);
        assertThat(COORDINATORS)
                .allSatisfy(person -> assertThat(account(person).locks().values())
                        .hasSize(2)
                        .allMatch(lock -> lock.untilMillis() > world.nowMillis()));
    }

    @Test
    void stake05AMemberThatWasToldToLeaveDoesNotReturn() {
        startSolver(OTHER);
        days(10, () -> assertThat(state().roster()).hasSize(1));
        await(machine.client().submit(key(OTHER), project, new ProjectCommand.Leave(Role.SOLVER)));
        days(YEAR + 10, () -> assertThat(account(OTHER).locks()).isEmpty());
    }

    @Test
    void stake05AJurorStaysEligibleForThreeYearsAtACourtWithLongTrials() {
        var terms = new CourtTerms(3, Amount.ofTokens(1), Amount.ofTokens(6), 30 * DAY, DAY, DAY, DAY, 2);
        Identity juror = key(OTHER).identity();
        ProcessId court = submit(
                        OWNER,
                        new AccountCommand.Create(
                                new CourtCommand.Found(key(OWNER).identity(), "slow", terms)))
                .get(0);
        settle();
        submit(
                OTHER,
                CourtCommand.lock(
                        court,
                        CourtCommand.Enlist.PURPOSE,
                        FUNDS,
                        world.nowMillis(),
                        new CourtCommand.Enlist("model")));
        var renewal = new StakeRenewal(machine.client(), key(OTHER), RenewalListener.printing(lines::add), () -> {});
        Supplier<CourtState.Founded> state =
                () -> world.read(court, CourtState.Founded.class).orElseThrow();

        days(3 * YEAR, () -> {
            for (int turn = 0; turn < 3; turn++) {
                await(renewal.step(new JurorPosition(court, state.get(), juror, "model")));
                settle();
            }
            assertThat(Tables.at(state.get().jurors(), juror).untilMillis())
                    .isGreaterThan(world.nowMillis() + terms.longestMillis());
        });

        assertThat(lines).hasSize(3).allMatch(line -> line.startsWith("renewed the stake of 10000 ATN"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stake06AProviderHasAPlaceOnEveryDayOfThreeYears(boolean spareMoney) {
        startCoordinators(COORDINATORS.subList(0, 2));
        lockProviderStake();
        if (!spareMoney) {
            spendBalance(OTHER);
        }
        Amount total = account(OTHER).total();
        var renewal = new ProviderRenewal(machine.client(), key(OTHER), RenewalListener.printing(lines::add));

        days(3 * YEAR, () -> {
            await(renewal.step());
            settle();
            Optional<Hash> place = await(renewal.step());
            assertThat(ProviderStake.against(account(OTHER), world.genesis.networkId(), place, world.nowMillis()))
                    .isEmpty();
        });

        assertThat(account(OTHER).total()).isEqualTo(total);
        assertThat(account(OTHER).locks()).hasSize(1);
        assertThat(lines).filteredOn(line -> line.startsWith("renewed")).hasSize(12);
        assertThat(lines)
                .filteredOn(line -> line.contains("INSUFFICIENT_FUNDS"))
                .hasSize(spareMoney ? 0 : 12);
    }
}
