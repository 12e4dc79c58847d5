package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.owned;
import static computer.autonet.protocol.rules.Bench.process;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.coordinator.CoordinatorEvent;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectRules;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.Update;
import computer.autonet.protocol.task.VoidReason;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A project on a bench, its members, and the steps that bring it to each stage. */
abstract class ProjectFixture {
    /** What a project asks its escrow for, and what that records: the reward is in lock 3. */
    static final AccountCommand.Lock REWARD = new AccountCommand.Lock(
            process(Kind.PROJECT, "project"),
            "reward",
            Asset.ATN,
            Amount.ofTokens(1),
            Long.MAX_VALUE,
            Optional.empty());

    static final AccountEvent.Locked REWARD_LOCKED = new AccountEvent.Locked(
            3, REWARD.holder(), REWARD.purpose(), REWARD.asset(), REWARD.amount(), REWARD.untilMillis());

    static final Identity SOLVER = identity("solver");
    static final Identity PROPOSER = identity("proposer");
    static final Identity AGGREGATOR = identity("aggregator");
    static final List<Identity> COORDINATORS = List.of(identity("c1"), identity("c2"), identity("c3"));

    static final ProcessId COMMITTEE = ProcessId.committee(Bench.GENESIS.networkId());

    static final List<Identity> PROPOSERS = List.of(PROPOSER, identity("p2"), identity("p3"));

    final Bench<ProjectState, ProjectCommand, ProjectEvent> project =
            new Bench<>(new ProjectRules(), process(Kind.PROJECT, "project"));
    final ProcessId escrow = owned(Kind.ACCOUNT, project.id.hash());
    final ProcessId aggregation = owned(Kind.AGGREGATOR, project.id.hash());

    ProjectState.Founded now() {
        return (ProjectState.Founded) project.state;
    }

    Stage stage() {
        return now().stage();
    }

    void found(ProjectTerms terms) {
        accepted(project.ask(account(ALICE), new ProjectCommand.Found(ALICE, terms)));
    }

    void join(Role role, Identity who) {
        accepted(project.ask(
                account(who),
                Bench.join(
                        who,
                        role,
                        Law.FIRST.minimumStake(role).plus(Law.FIRST.minimumStake(role)),
                        project.nowMillis)));
        turns();
    }

    /** Where enough are there, the network's committee gives the order of proposers. */
    void turns() {
        if (stage() instanceof Stage.Gathering && stage().seeded().isPresent()) {
            project.beacon();
        }
    }

    void gather() {
        join(Role.PROPOSER, PROPOSER);
        join(Role.SOLVER, SOLVER);
        COORDINATORS.forEach(c -> join(Role.COORDINATOR, c));
        join(Role.AGGREGATOR, AGGREGATOR);
        assertThat(stage()).isInstanceOf(Stage.Proposing.class);
    }

    Hash reference() {
        return Commitments.reference(project.id, now().round(), now().attempt());
    }

    ProjectCommand.Propose proposal(int round) {
        return new ProjectCommand.Propose(
                round, Hash.digest("truth"), blob("c"), now().terms().recipe());
    }

    void propose() {
        for (Identity proposer : ((Stage.Proposing) stage()).proposers()) {
            accepted(project.ask(proposer, proposal(now().round())));
        }
    }

    void propose(Identity proposer) {
        accepted(project.ask(
                account(proposer), Bench.join(proposer, Role.PROPOSER, Amount.ofTokens(1_000), project.nowMillis)));
    }

    ProcessId run() {
        propose();
        project.done(escrow, REWARD, REWARD_LOCKED);
        project.beacon();
        project.done(owned(Kind.SOLVER, SOLVER.address()), new SolverCommand.Assign(reference(), SOLVER));
        return ((Stage.Running) stage()).task();
    }

    List<Seat> seat(ProcessId task, List<Identity> excluded) {
        accepted(project.ask(task, new ProjectCommand.DrawCommittee(reference(), excluded, excluded)));
        project.beacon();
        var invitation = ((Stage.Running) stage()).invitation().orElseThrow();
        for (Identity c : invitation.candidates()) {
            takeSeat(invitation.reference(), c);
        }
        return project.sent(TaskCommand.Committee.class).get(0).seats();
    }

    void takeSeat(Hash reference, Identity coordinator) {
        project.done(
                owned(Kind.COORDINATOR, coordinator.address()),
                new CoordinatorCommand.Seat(reference, coordinator, List.of(SOLVER)),
                new CoordinatorEvent.Seated(reference, project.id, Tables.empty()));
    }

    ProcessId average() {
        ProcessId task = run();
        var seats = seat(task, List.of(SOLVER, PROPOSER));
        accepted(project.ask(task, new ProjectCommand.Decided(reference(), result(seats, Optional.empty()))));
        return task;
    }

    /** @param appellant who is also convicted */
    static TaskResult result(List<Seat> certifiers, Optional<Identity> appellant) {
        return result(certifiers, appellant, 1L << 32, Tables.empty());
    }

    static TaskResult result(
            List<Seat> certifiers, Optional<Identity> appellant, long incentive, SortedMap<Identity, Long> copied) {
        var incentives = Tables.with(Tables.<Identity, Long>empty(), SOLVER, incentive);
        var dividends = Tables.with(Tables.<Identity, Long>empty(), COORDINATORS.get(0), 1L << 32);
        return new TaskResult(
                List.of(PROPOSER),
                List.of(new Update(SOLVER, blob("c"), blob("p"), Hash.digest("s"))),
                List.of(),
                List.of(),
                List.of(new MemberKey(Role.COORDINATOR, COORDINATORS.get(1))),
                MemberKey.all(Role.SOLVER, appellant.stream().toList()),
                List.of(),
                incentives,
                copied,
                dividends,
                List.of(),
                certifiers,
                appellant,
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    void publish() {
        average();
        accepted(project.ask(
                aggregation,
                new ProjectCommand.Published(
                        reference(), blob("model"), Optional.of(AGGREGATOR), List.of(), List.of(), List.of())));
    }

    ProjectCommand.Voided voided(VoidReason reason) {
        List<MemberKey> silent =
                reason == VoidReason.NO_TRUTH ? MemberKey.all(Role.PROPOSER, List.of(PROPOSER)) : List.of();
        return new ProjectCommand.Voided(reference(), reason, List.of(SOLVER), silent, List.of(), Optional.empty());
    }

    static ProjectTerms judged(int solvers, int truths, int samples, long sealMillis) {
        return new ProjectTerms(
                "p",
                new Recipe("mlp", 8, 8, 10, 1, 1_000, 32, 1_000, 10),
                blob("initial"),
                1,
                Amount.ofTokens(1),
                solvers,
                3,
                truths,
                List.of(),
                1,
                new PhaseTimes(1_000, 1_000, 1_000, sealMillis, 1_000, 1_000),
                false,
                samples,
                ProjectTerms.USUAL_SHARE,
                0,
                Optional.empty(),
                Optional.empty());
    }

    static ProjectTerms paying(boolean privateData, long workPay, long privateWeight) {
        ProjectTerms usual = Bench.terms();
        return new ProjectTerms(
                usual.name(),
                usual.recipe(),
                usual.initialModel(),
                usual.rounds(),
                usual.reward(),
                usual.solvers(),
                usual.coordinators(),
                usual.truths(),
                usual.proposers(),
                usual.attempts(),
                usual.phases(),
                privateData,
                0,
                workPay,
                privateWeight,
                Optional.empty(),
                Optional.empty());
    }

    /** A project that three proposers judge, with all of them. */
    void gatherThree(int attempts) {
        foundForThree(attempts);
        join(Role.SOLVER, SOLVER);
        COORDINATORS.forEach(c -> join(Role.COORDINATOR, c));
        join(Role.AGGREGATOR, AGGREGATOR);
        for (Identity proposer : PROPOSERS) {
            assertThat(stage()).isInstanceOf(Stage.Gathering.class);
            propose(proposer);
        }
        turns();
        assertThat(((Stage.Proposing) stage()).proposers()).containsExactlyInAnyOrderElementsOf(PROPOSERS);
    }

    void foundForThree(int attempts) {
        var one = Bench.terms("mlp", 4, attempts, Amount.ofTokens(3_000));
        found(new ProjectTerms(
                one.name(),
                one.recipe(),
                one.initialModel(),
                one.rounds(),
                one.reward(),
                one.solvers(),
                one.coordinators(),
                3,
                List.of(),
                one.attempts(),
                one.phases(),
                one.privateData()));
    }

    List<String> charged() {
        return project.sent(AccountCommand.Pay.class).stream()
                .flatMap(pay -> pay.payments().stream())
                .filter(payment -> payment.owner().equals(identity("treasury").address()))
                .map(payment -> payment.amount().toString())
                .toList();
    }
}
