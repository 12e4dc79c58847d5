package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.owned;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.StateCodec;
import computer.autonet.codec.StateProof;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.aggregator.AggregationTerms;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.Seeded;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Nonces;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipts;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.role.Service;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.VoidReason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How a project draws solvers, committees and reserves, and frees those it does not need. */
class ProjectDrawRulesTest extends ProjectFixture {
    @Test
    void proj21WhoJoinsOrLeavesAfterAnAttemptHasOpenedCountsFromTheNextOne() {
        found(Bench.terms());
        gather();
        accepted(
                project.ask(account(BOB), Bench.join(BOB, Role.SOLVER, Amount.ofTokens(1_000_000), project.nowMillis)));
        accepted(project.ask(SOLVER, new ProjectCommand.Leave(Role.SOLVER)));
        propose();
        project.done(escrow, REWARD, REWARD_LOCKED);
        project.beacon();
        assertThat(((Stage.Drawing) stage()).invitation().candidates()).containsExactly(SOLVER);
        project.bounce(owned(Kind.SOLVER, SOLVER.address()), new SolverCommand.Assign(reference(), SOLVER));
        accepted(project.ask(ALICE, new ProjectCommand.Resume()));
        propose();
        project.done(escrow, REWARD, REWARD_LOCKED);
        project.beacon();
        assertThat(((Stage.Drawing) stage()).invitation().candidates()).containsExactly(BOB);
    }

    /** Else whoever knows the beacon could choose among draws by having some of its members go away. */
    @Test
    void proj21WhoGoesAwayOnceTheBeaconIsKnownChangesNobodyElsesPlace() {
        found(Bench.terms());
        List<Identity> solvers =
                IntStream.range(0, 12).mapToObj(i -> identity("s" + i)).toList();
        solvers.forEach(solver -> join(Role.SOLVER, solver));
        gather();
        propose();
        project.done(escrow, REWARD, REWARD_LOCKED);
        var asked = (Seeded) project.sent(CommitteeCommand.Await.class).get(0).answer();
        var seed = (ProjectCommand) asked.with(new Beacon(1, Hash.digest("beacon")));
        var before = project.state;
        accepted(project.ask(COMMITTEE, seed));
        List<Identity> all = ((Stage.Drawing) stage()).invitation().candidates();
        assertThat(all).hasSize(13);
        for (Identity away : solvers) {
            project.state = before;
            accepted(project.ask(away, new ProjectCommand.Attend(Role.SOLVER, false)));
            accepted(project.ask(COMMITTEE, seed));
            assertThat(((Stage.Drawing) stage()).invitation().candidates())
                    .containsExactlyElementsOf(
                            all.stream().filter(who -> !who.equals(away)).toList());
        }
    }

    @Test
    void agg05AnAggregatorThatCanComputeItsPlaceNeitherLeavesItNorComesForIt() {
        Identity waiting = identity("waits to see its place");
        found(Bench.terms());
        join(Role.AGGREGATOR, waiting);
        join(Role.AGGREGATOR, AGGREGATOR);
        join(Role.PROPOSER, PROPOSER);
        join(Role.SOLVER, SOLVER);
        COORDINATORS.forEach(coordinator -> join(Role.COORDINATOR, coordinator));
        ProcessId task = run();
        accepted(project.ask(waiting, new ProjectCommand.Attend(Role.AGGREGATOR, false)));
        List<Seat> seats = seat(task, List.of(SOLVER, PROPOSER));
        accepted(project.ask(waiting, new ProjectCommand.Attend(Role.AGGREGATOR, true)));
        accepted(project.ask(AGGREGATOR, new ProjectCommand.Attend(Role.AGGREGATOR, false)));
        accepted(project.ask(task, new ProjectCommand.Decided(reference(), result(seats, Optional.empty()))));
        assertThat(project.sent(AggregatorCommand.Aggregate.class)
                        .get(0)
                        .terms()
                        .aggregators())
                .containsExactly(AGGREGATOR);
    }

    @Test
    void proj21AnOutsiderSeesByAProofWhoIsOnTheFrozenRoster() {
        found(Bench.terms());
        gather();
        join(Role.SOLVER, BOB);
        assertThat(isShown("frozen", SOLVER)).isTrue();
        assertThat(isShown("frozen", BOB)).isFalse();
        assertThat(isShown("roster", BOB)).isTrue();
    }

    /** Whether the proof of a solver's row in a table of the project has one, under the root of the project's state. */
    private boolean isShown(String table, Identity solver) {
        var state = new ProcessState<>(
                project.id,
                Law.FIRST,
                1,
                1,
                1,
                project.id.hash(),
                Nonces.NONE,
                Receipts.NONE,
                Tables.empty(),
                Tables.empty(),
                project.state);
        StateProof.Shown shown = StateProof.of(
                        state, "domain.founded." + table, Tables.keyBytes(new MemberKey(Role.SOLVER, solver)))
                .orElseThrow()
                .check();
        assertThat(shown.root()).isEqualTo(StateCodec.root(state));
        return shown.there();
    }

    @Test
    void proj22AnOwnerHasOneSeatWithHoweverManyIdentitiesItJoins() {
        found(Bench.terms());
        join(Role.PROPOSER, PROPOSER);
        join(Role.SOLVER, SOLVER);
        join(Role.AGGREGATOR, AGGREGATOR);
        var root = Tables.with(
                Tables.<KeyUse, Bytes>empty(),
                KeyUse.OWNER,
                Bytes.of(identity("root").address().toArray()));
        for (Identity c : COORDINATORS) {
            var stake = Bench.join(c, Role.COORDINATOR, Amount.ofTokens(500), project.nowMillis)
                    .backing()
                    .orElseThrow();
            accepted(project.ask(
                    account(c),
                    new ProjectCommand.Join(Optional.empty())
                            .with(new Backing(
                                    stake.owner(),
                                    stake.lock(),
                                    stake.purpose(),
                                    stake.asset(),
                                    stake.amount(),
                                    stake.untilMillis(),
                                    Tables.with(root, KeyUse.ENCRYPTION, Bytes.of(new byte[] {1}))))));
        }
        assertThat(stage()).as("three seats need three owners").isInstanceOf(Stage.Gathering.class);
        join(Role.COORDINATOR, identity("c4"));
        join(Role.COORDINATOR, identity("c5"));
        ProcessId task = run();
        accepted(project.ask(task, new ProjectCommand.DrawCommittee(reference(), List.of(), List.of())));
        project.beacon();
        assertThat(((Stage.Running) stage()).invitation().orElseThrow().candidates())
                .hasSize(3)
                .contains(identity("c4"), identity("c5"));
    }

    /** Runs an attempt until its task is decided, and gives the terms of its average. */
    private AggregationTerms decideWithCommittee(Runnable beforeTheDecision) {
        ProcessId task = run();
        accepted(project.ask(
                task,
                new ProjectCommand.DrawCommittee(reference(), List.of(SOLVER, PROPOSER), List.of(SOLVER, PROPOSER))));
        project.beacon();
        beforeTheDecision.run();
        var seats =
                COORDINATORS.stream().map(who -> new Seat(who, Tables.empty())).toList();
        accepted(project.ask(task, new ProjectCommand.Decided(reference(), result(seats, Optional.empty()))));
        return project.sent(AggregatorCommand.Aggregate.class).get(0).terms();
    }

    @Test
    void agg07ReservesAreAllOtherCoordinatorsThatAreThereAndWeighTheirFrozenStake() {
        found(Bench.terms());
        var others =
                IntStream.range(0, 12).mapToObj(i -> identity("other " + i)).toList();
        others.forEach(who -> join(Role.COORDINATOR, who));
        Identity large = identity("large");
        accepted(project.ask(
                account(large), Bench.join(large, Role.COORDINATOR, Amount.ofTokens(7_000), project.nowMillis)));
        join(Role.COORDINATOR, SOLVER);
        gather();
        AggregationTerms terms = decideWithCommittee(() -> {
            join(Role.COORDINATOR, identity("late"));
            for (Identity away : List.of(others.get(0), COORDINATORS.get(0))) {
                accepted(project.ask(away, new ProjectCommand.Attend(Role.COORDINATOR, false)));
            }
        });
        assertThat(terms.reserves())
                .hasSize(13)
                .containsAll(others.subList(1, 12))
                .contains(large, SOLVER);
        assertThat(terms.weights())
                .hasSize(13 + COORDINATORS.size())
                .containsEntry(large, Amount.ofTokens(7_000))
                .as("a seat counts although it is away")
                .containsEntry(COORDINATORS.get(0), terms.weights().get(SOLVER));
    }

    @Test
    void agg07BeyondTheBoundSeatsAndReservesWeighTheirLotsAndNothingElse() {
        found(Bench.terms());
        IntStream.range(0, 200).forEach(i -> join(Role.COORDINATOR, identity("other " + i)));
        gather();
        AggregationTerms terms = decideWithCommittee(() -> {});
        assertThat(terms.reserves()).hasSizeBetween(64, 128).doesNotContainAnyElementsOf(COORDINATORS);
        assertThat(terms.weights().keySet()).containsAll(COORDINATORS).containsAll(terms.reserves());
        assertThat(terms.weights().values().stream().reduce(Amount.ZERO, Amount::plus))
                .isEqualTo(Amount.ofTokens(128));
    }

    /** The first committee's finding stands, so this one's seats have voted neither well nor badly. */
    @Test
    void task19Proj11ASecondCommitteeThatDidNotDecideIsFreedWithoutBlame() {
        found(Bench.terms());
        gather();
        ProcessId task = run();
        seat(task, List.of(SOLVER, PROPOSER));
        seat(task, List.of(COORDINATORS.get(0)));
        var first = List.of(new Seat(COORDINATORS.get(0), Tables.empty()));
        accepted(project.ask(task, new ProjectCommand.Decided(reference(), result(first, Optional.empty()))));
        accepted(project.ask(
                aggregation,
                new ProjectCommand.Published(
                        reference(), blob("model"), Optional.of(AGGREGATOR), List.of(), List.of(), List.of())));
        assertThat(project.sent(CoordinatorCommand.Unseat.class).stream().map(u -> u.service()))
                .containsExactlyInAnyOrder(Service.SILENT, Service.UNUSED);
    }

    @Test
    void proj07TheProposerIsNoSolverAndWithoutSolversTheAttemptIsVoid() {
        found(Bench.terms("mlp", 1, 5, Amount.ofTokens(1)));
        join(Role.SOLVER, PROPOSER);
        gather();
        propose();
        project.done(escrow, REWARD, REWARD_LOCKED);
        project.beacon();
        assertThat(((Stage.Drawing) stage()).invitation().candidates()).containsExactly(SOLVER);
        var assign = new SolverCommand.Assign(reference(), SOLVER);
        project.bounce(owned(Kind.SOLVER, SOLVER.address()), assign);
        assertThat(project.sent()).contains(new AccountCommand.Release(3, 0));
        assertThat(now().attempt()).isEqualTo(2);
    }

    @Test
    void solv05Coord05WhoAcceptsWhatIsNoLongerWantedIsFreeAtOnce() {
        found(Bench.terms("mlp", 1, 5, Amount.ofTokens(1)));
        gather();
        ProcessId task = run();
        var late = new SolverCommand.Assign(reference(), BOB);
        project.done(owned(Kind.SOLVER, BOB.address()), late);
        assertThat(project.sent()).containsExactly(new SolverCommand.Release(late.reference(), Service.UNUSED));
        accepted(project.ask(
                task,
                new ProjectCommand.DrawCommittee(reference(), List.of(SOLVER, PROPOSER), List.of(SOLVER, PROPOSER))));
        project.beacon();
        var open = ((Stage.Running) stage()).invitation().orElseThrow();
        accepted(project.ask(
                task,
                new ProjectCommand.Voided(
                        reference(), VoidReason.NO_TRUTH, List.of(), List.of(), List.of(), Optional.empty())));
        takeSeat(open.reference(), COORDINATORS.get(0));
        assertThat(project.sent())
                .containsExactly(new CoordinatorCommand.Unseat(open.reference(), Service.UNUSED, Tables.empty()));
    }

    @Test
    void proj08OneFreshCommitteeFromThoseWithoutAPartAndNoThird() {
        found(Bench.terms());
        gather();
        ProcessId task = run();
        refused(
                project.ask(escrow, new ProjectCommand.DrawCommittee(reference(), List.of(), List.of())),
                Code.WRONG_PHASE);
        assertThat(seat(task, List.of(SOLVER, PROPOSER))).hasSize(3);
        accepted(project.ask(
                task,
                new ProjectCommand.DrawCommittee(
                        reference(), List.of(COORDINATORS.get(0)), List.of(COORDINATORS.get(0)))));
        assertThat(project.sent(CoordinatorCommand.Unseat.class)).hasSize(3);
        project.beacon();
        assertThat(project.sent(CoordinatorCommand.Seat.class)).hasSize(2);
        var open = ((Stage.Running) stage()).invitation().orElseThrow();
        project.bounce(
                owned(Kind.COORDINATOR, COORDINATORS.get(1).address()),
                new CoordinatorCommand.Seat(Hash.digest("old seat"), COORDINATORS.get(1), List.of()));
        assertThat(((Stage.Running) stage()).invitation())
                .as("a bounce of another committee's seat is none of this one")
                .contains(open);
        var third = new ProjectCommand.DrawCommittee(reference(), List.of(), List.of());
        refused(project.ask(task, third), Code.WRONG_PHASE);
    }

    @Test
    void proj09EachDrawWaitsForABeaconThatWasAskedForAfterAllThatItDependsOn() {
        found(Bench.terms("mlp", 1, 5, Amount.ofTokens(1)));
        gather();
        propose();
        project.done(escrow, REWARD, REWARD_LOCKED);
        assertThat(stage()).isInstanceOf(Stage.Seeding.class);
        var asked = project.sent(CommitteeCommand.Await.class).get(0);
        var seed = (ProjectCommand) ((Seeded) asked.answer()).with(new Beacon(7, Hash.digest("beacon")));
        refused(project.ask(escrow, seed), Code.WRONG_PHASE);
        project.bounce(COMMITTEE, asked);
        assertThat(project.sent()).isEmpty();
        project.deadline();
        assertThat(project.sent()).as("it asks again by itself").containsExactly(asked);
        accepted(project.ask(COMMITTEE, seed));
        assertThat(stage()).isInstanceOf(Stage.Drawing.class);
        refused(project.ask(COMMITTEE, seed), Code.WRONG_PHASE);
        project.done(owned(Kind.SOLVER, SOLVER.address()), new SolverCommand.Assign(reference(), SOLVER));
        ProcessId task = ((Stage.Running) stage()).task();
        accepted(project.ask(
                task,
                new ProjectCommand.DrawCommittee(reference(), List.of(SOLVER, PROPOSER), List.of(SOLVER, PROPOSER))));
        refused(project.ask(COMMITTEE, seed), Code.WRONG_PHASE);
        refused(
                project.ask(task, new ProjectCommand.DrawCommittee(reference(), List.of(), List.of())),
                Code.WRONG_PHASE);
    }

    /** Attack: a copier joins when the law has shortened the lock, so that its stake is free before that of the original. */
    @Test
    void task20WhoJoinedFirstComesFirstWhateverItsAddressAndItsLock() {
        found(judged(2, 1, 0, 1_000));
        List<Identity> solvers =
                Stream.of(SOLVER, BOB).sorted(Comparator.reverseOrder()).toList();
        join(Role.SOLVER, solvers.get(0));
        project.law = Law.FIRST.with(Parameter.SOLVER_LOCK, Parameter.SOLVER_LOCK.least());
        join(Role.SOLVER, solvers.get(1));
        join(Role.PROPOSER, ALICE);
        COORDINATORS.forEach(c -> join(Role.COORDINATOR, c));
        join(Role.AGGREGATOR, AGGREGATOR);
        propose();
        project.done(escrow, REWARD, REWARD_LOCKED);
        project.beacon();
        solvers.forEach(
                who -> project.done(owned(Kind.SOLVER, who.address()), new SolverCommand.Assign(reference(), who)));
        assertThat(project.sent(TaskCommand.Open.class).get(0).terms().solvers())
                .isEqualTo(solvers);
    }
}
