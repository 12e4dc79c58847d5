package computer.autonet.service.work;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.node.EventPrinter;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.port.keys.Keys;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.terminal.output.OutputOptions;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** What a worker does and says about its stakes, on a network in memory. Keys are named by their number in the {@link Town}. */
@Timeout(120)
class StakeTransparencyTest {
    private static final Keys KEYS = new Keys() {
        @Override
        public List<String> names() {
            return List.of();
        }

        @Override
        public SigningKey signer(String name) {
            return Town.key(Integer.parseInt(name));
        }
    };

    @CommandLine.Command
    private static final class Printing {
        @CommandLine.Mixin
        private final OutputOptions output = new OutputOptions();
    }

    private final StringWriter printed = new StringWriter();
    private final Printing printing = new Printing();
    private final Town town = new Town(1, 2, 3);
    private Console console;
    private WorkEngine engine;

    @BeforeEach
    void start() {
        new CommandLine(printing).setOut(new PrintWriter(printed)).parseArgs();
        console = new Console(new EventPrinter(printing.output), true);
        town.listener = new WorkReporter(console, true);
        engine = town.engine();
    }

    @AfterEach
    void stop() {
        town.close();
    }

    private AccountState account(int person) {
        return Town.get(town.client.account(Town.key(person).identity().address()))
                .state();
    }

    private ProcessId accountId(int person) {
        return Town.get(town.client.network())
                .owned(Kind.ACCOUNT, Town.key(person).identity().address());
    }

    private void awaitLine(String words) {
        town.await(state -> printed.toString().contains(words));
        town.network.runDue();
    }

    /** Waits for the engine's view of the project, which can lag behind the test's. */
    private void joinAsOnlyProposer(int person) {
        town.proposer(engine, person, Behaviour.HONEST);
        awaitLine("the project waits for solvers");
    }

    private static ParticipantConfig job(Role role, int person) {
        return new ParticipantConfig(role, String.valueOf(person), Stake.USUAL, Optional.empty());
    }

    @Test
    void join08ACoordinatorAnnouncesBothStakesBeforeItLocksThem() {
        var reporter = town.listener;
        List<Integer> locksBefore = new CopyOnWriteArrayList<>();
        town.listener = (who, role, event) -> {
            if (event instanceof WorkEvent.Locking) {
                locksBefore.add(account(13).locks().size());
            }
            reporter.on(who, role, event);
        };

        town.coordinator(engine, 13, Behaviour.HONEST);
        awaitLine("staked");

        assertThat(locksBefore).containsExactly(0, 1);
        assertThat(printed.toString())
                .containsPattern("locks 500 ATN as a validator, .* at least .*, and until \\d{4}-.*committee leave")
                .containsPattern("locks 2000 ATN in project .* security .* at least 1.209 seconds, and until \\d{4}-");
    }

    @Test
    void join06TheOnlyProposersSolverStakesOnceAnotherProposerHasJoined() {
        joinAsOnlyProposer(1);

        town.solver(engine, 1, Behaviour.HONEST);
        awaitLine("it locks no stake in this project, because its owner is a proposer in every round");
        assertThat(account(1).locks()).hasSize(1);

        town.proposer(engine, 2, Behaviour.HONEST);
        town.await(state -> state.roster()
                .containsKey(new MemberKey(Role.SOLVER, Town.key(1).identity())));
    }

    @Test
    void join06ACoordinatorThatCannotBeDrawnNamesItsStakeAsAValidator() {
        joinAsOnlyProposer(1);

        town.coordinator(engine, 1, Behaviour.HONEST);
        awaitLine("never drawn as a coordinator");

        assertThat(printed.toString())
                .containsPattern("no stake in this project, .* as a validator, .*committee leave");
        assertThat(account(1).locks().values())
                .extracting(lock -> lock.holder().kind())
                .containsExactlyInAnyOrder(Kind.PROJECT, Kind.COMMITTEE);
    }

    @Test
    void join06ARoleThatTheTermsRuleOutIsRefusedBeforeAnyLock() {
        ProjectTerms usual = town.state().terms();
        var terms = new ProjectTerms(
                "p",
                usual.recipe(),
                usual.initialModel(),
                1,
                usual.reward(),
                2,
                3,
                1,
                List.of(),
                1,
                usual.phases(),
                false);
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(Town.key(0).identity(), terms), usual.reward(), Asset.ATN);
        ProcessId project = Town.get(town.client.submit(Town.key(0), accountId(0), create))
                .created()
                .get(0);

        try (var work =
                new ProjectWork(town.client, engine, KEYS, List.of(job(Role.COORDINATOR, 0)), town.executor, console)) {
            work.project(project);
            awaitLine("CANNOT_BE_DRAWN");
        }

        assertThat(account(0).locks()).isEmpty();
    }

    private void closeAndFinish(Role role, int person, long afterMillis) {
        town.await(state -> state.roster().size() == 1);
        Town.get(town.client.submit(Town.key(0), town.project, new ProjectCommand.Close()));
        town.network.pass(afterMillis);
        town.client.forgetClock();
        new StakeReturn(town.client, Town.key(person), "bob", role, console).finish(town.project, town.state());
        assertThat(town.state().roster()).isEmpty();
    }

    @Test
    void join09AStakeWhoseLockTimeIsOverReturnsWhenTheProjectEnds() {
        town.aggregator(engine, 2);
        closeAndFinish(Role.AGGREGATOR, 2, 60_000);

        assertThat(account(2).balance()).isEqualTo(Amount.ofTokens(10_000));
        assertThat(printed.toString()).containsPattern("withdrew .* 2000 ATN as aggregator");
    }

    @Test
    void join09StakesThatStayLockedAreNamedWithTheirCommands() {
        town.coordinator(engine, 13, Behaviour.HONEST);
        closeAndFinish(Role.COORDINATOR, 13, 0);

        assertThat(account(13).locks())
                .hasSize(2)
                .allSatisfy((number, lock) -> assertThat(printed.toString().lines())
                        .filteredOn(line -> line.endsWith("autonet account withdraw --as bob " + number))
                        .singleElement()
                        .asString()
                        .contains(lock.released() ? "is free" : "autonet committee leave --as bob"));
    }

    @Test
    void join10AMemberSaysWhomItsProjectWaitsFor() {
        town.aggregator(engine, 2);
        awaitLine("the project waits for proposers (0 of 1), solvers (0 of 2), coordinators (0 of 3)");
        town.proposer(engine, 1, Behaviour.HONEST);
        awaitLine("the project waits for solvers (0 of 2), coordinators (0 of 3)");
    }

    @Test
    void join10OnlyTheSolverThatWasNotDrawnSaysSoAndTheOthersPrintTheirPay() {
        var jobs = List.of(job(Role.SOLVER, 3), job(Role.SOLVER, 4), job(Role.SOLVER, 5));
        try (var work = new ProjectWork(town.client, town.engine(), KEYS, List.of(), town.executor, console)) {
            new AutoJoiner(town.client, work, KEYS, jobs, JoinPolicy.parse("0", ""), console).close();
            work.project(town.project);
            awaitLine("works for");
            List.of(3, 4, 5).forEach(person -> town.solver(engine, person, Behaviour.HONEST));
            town.await(state -> state.roster().size() == 3);
            town.staff(engine, 0, 3);
            town.finishes();
            awaitLine("complete");
        }

        assertThat(printed.toString().lines())
                .filteredOn(line -> line.endsWith("round 1 drew other solvers"))
                .hasSize(1);
        assertThat(printed.toString().lines())
                .filteredOn(line -> line.startsWith("earned") && line.contains("ATN as solver"))
                .hasSize(2);
    }

    @Test
    void join10AnAutomaticWorkerSaysOnceThatItHasNoAtnAndAnnouncesItselfWhenFunded() {
        int newcomer = 99;
        try (var work = new ProjectWork(town.client, engine, KEYS, List.of(), town.executor, console);
                var joiner = new AutoJoiner(
                        town.client,
                        work,
                        KEYS,
                        List.of(job(Role.SOLVER, newcomer)),
                        JoinPolicy.parse("1", "500"),
                        console)) {
            joiner.scan(0);
            joiner.scan(60_000);
            assertThat(printed.toString().lines())
                    .singleElement()
                    .asString()
                    .contains("idle", "its balance is 0 ATN, and a solver stakes at least 50 ATN");

            Town.get(town.client.submit(
                    Town.key(0),
                    accountId(0),
                    new AccountCommand.Transfer(Town.key(newcomer).identity().address(), Amount.ofTokens(100))));
            town.await(state -> !account(newcomer).balance().isZero());
            joiner.scan(120_000);
        }

        assertThat(printed.toString()).contains("no work at the moment; waiting for a funded project");
        assertThat(Town.get(town.client.solver(Town.key(newcomer).identity()))
                        .state()
                        .owner())
                .isPresent();
    }
}
