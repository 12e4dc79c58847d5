package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.owned;
import static computer.autonet.protocol.rules.Bench.process;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.aggregator.AggregationTerms;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.agreement.AgreementCommand;
import computer.autonet.protocol.agreement.AgreementRules;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.Seeded;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.coordinator.CoordinatorEvent;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectRules;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Proposal;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.role.Service;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.Update;
import computer.autonet.protocol.task.VoidReason;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ProjectRulesTest {
    /** What a project asks its escrow for, and what that records: the reward is in lock 3. */
    private static final AccountCommand.Lock REWARD = new AccountCommand.Lock(
            process(Kind.PROJECT, "project"),
            "reward",
            Asset.ATN,
            Amount.ofTokens(1),
            Long.MAX_VALUE,
            Optional.empty());

    private static final AccountEvent.Locked REWARD_LOCKED = new AccountEvent.Locked(
            3, REWARD.holder(), REWARD.purpose(), REWARD.asset(), REWARD.amount(), REWARD.untilMillis());

    private static final Identity SOLVER = identity("solver");
    private static final Identity PROPOSER = identity("proposer");
    private static final Identity AGGREGATOR = identity("aggregator");
    private static final List<Identity> COORDINATORS = List.of(identity("c1"), identity("c2"), identity("c3"));

    private static final ProcessId COMMITTEE = owned(Kind.COMMITTEE, Bench.GENESIS.networkId());

    private final Bench<ProjectState, ProjectCommand, ProjectEvent> project =
            new Bench<>(new ProjectRules(), process(Kind.PROJECT, "project"));
    private final ProcessId escrow = owned(Kind.ACCOUNT, project.id.hash());
    private final ProcessId aggregation = owned(Kind.AGGREGATOR, project.id.hash());

    private ProjectState.Founded now() {
        return (ProjectState.Founded) project.state;
    }

    private Stage stage() {
        return now().stage();
    }

    private void found(ProjectTerms terms) {
        accepted(project.ask(account(ALICE), new ProjectCommand.Found(ALICE, terms)));
    }

    private void join(Role role, Identity who) {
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
    private void turns() {
        if (stage() instanceof Stage.Gathering && stage().seeded().isPresent()) {
            project.beacon();
        }
    }

    private void gather() {
        join(Role.PROPOSER, PROPOSER);
        join(Role.SOLVER, SOLVER);
        COORDINATORS.forEach(c -> join(Role.COORDINATOR, c));
        join(Role.AGGREGATOR, AGGREGATOR);
        assertThat(stage()).isInstanceOf(Stage.Proposing.class);
    }

    private Hash reference() {
        return Commitments.reference(project.id, now().round(), now().attempt());
    }

    private ProjectCommand.Propose proposal(int round) {
        return new ProjectCommand.Propose(
                round, Hash.digest("truth"), blob("c"), now().terms().recipe());
    }

    private void propose() {
        for (Identity proposer : ((Stage.Proposing) stage()).proposers()) {
            accepted(project.ask(proposer, proposal(now().round())));
        }
    }

    private ProcessId run() {
        propose();
        project.done(escrow, REWARD, REWARD_LOCKED);
        project.beacon();
        project.done(owned(Kind.SOLVER, SOLVER.address()), new SolverCommand.Assign(reference(), SOLVER));
        return ((Stage.Running) stage()).task();
    }

    private List<Seat> seat(ProcessId task, List<Identity> excluded) {
        accepted(project.ask(task, new ProjectCommand.DrawCommittee(reference(), excluded)));
        project.beacon();
        var invitation = ((Stage.Running) stage()).invitation().orElseThrow();
        for (Identity c : invitation.candidates()) {
            takeSeat(invitation.reference(), c);
        }
        return project.sent(TaskCommand.Committee.class).get(0).seats();
    }

    private void takeSeat(Hash reference, Identity coordinator) {
        project.done(
                owned(Kind.COORDINATOR, coordinator.address()),
                new CoordinatorCommand.Seat(reference, coordinator, List.of(SOLVER)),
                new CoordinatorEvent.Seated(reference, project.id, Tables.empty()));
    }

    private ProcessId average() {
        ProcessId task = run();
        var seats = seat(task, List.of(SOLVER, PROPOSER));
        accepted(project.ask(task, new ProjectCommand.Decided(reference(), result(seats, Optional.empty()))));
        return task;
    }

    /** @param appellant who is also convicted */
    private static TaskResult result(List<Seat> certifiers, Optional<Identity> appellant) {
        return result(certifiers, appellant, 1L << 32, Tables.empty());
    }

    private static TaskResult result(
            List<Seat> certifiers, Optional<Identity> appellant, long incentive, SortedMap<Identity, Long> copied) {
        var incentives = Tables.with(Tables.<Identity, Long>empty(), SOLVER, incentive);
        var dividends = Tables.with(Tables.<Identity, Long>empty(), COORDINATORS.get(0), 1L << 32);
        return new TaskResult(
                List.of(PROPOSER),
                List.of(new Update(SOLVER, blob("c"), blob("p"), Hash.digest("s"))),
                List.of(),
                List.of(new MemberKey(Role.COORDINATOR, COORDINATORS.get(1))),
                MemberKey.all(Role.SOLVER, appellant.stream().toList()),
                List.of(),
                incentives,
                copied,
                dividends,
                List.of(),
                certifiers,
                appellant);
    }

    private void publish() {
        average();
        accepted(project.ask(
                aggregation,
                new ProjectCommand.Published(
                        reference(), blob("model"), Optional.of(AGGREGATOR), List.of(), List.of())));
    }

    private ProjectCommand.Voided voided(VoidReason reason) {
        List<MemberKey> silent =
                reason == VoidReason.NO_TRUTH ? MemberKey.all(Role.PROPOSER, List.of(PROPOSER)) : List.of();
        return new ProjectCommand.Voided(reference(), reason, List.of(SOLVER), silent, List.of());
    }

    @Test
    void proj01AProjectIsFoundedOnceByItsOwnersAccount() {
        refused(project.ask(account(BOB), new ProjectCommand.Found(ALICE, Bench.terms())), Code.NOT_AUTHORISED);
        refused(
                project.ask(account(BOB), Bench.join(BOB, Role.SOLVER, Amount.ZERO, project.nowMillis)),
                Code.WRONG_PHASE);
        found(Bench.terms());
        refused(project.ask(account(ALICE), new ProjectCommand.Found(ALICE, Bench.terms())), Code.ALREADY_DONE);
    }

    @Test
    void proj02TermsOutsideTheirBoundsAreUnfit() {
        assertThat(Bench.terms().unfit(Law.FIRST)).isEmpty();
        for (var terms : List.of(
                Bench.terms("x".repeat(33), 1, 1, Amount.ZERO),
                Bench.terms("mlp", 0, 1, Amount.ZERO),
                Bench.terms("mlp", 1_001, 1, Amount.ZERO),
                Bench.terms("mlp", 1, 101, Amount.ZERO))) {
            assertThat(terms.unfit(Law.FIRST)).isPresent();
        }
    }

    /** Attack: terms that nobody can meet, for which solvers would be charged. */
    @Test
    void proj27WhatNobodyCanTrainIsNotFounded() {
        for (Recipe impossible : List.of(
                new Recipe("transformer", 8, 8, 10, 1, 100, 32, 1_000, 32),
                new Recipe("cnn", 3, 8, 10, 1, 100, 32, 1_000, 32),
                new Recipe("mlp", 8, 65, 10, 1, 100, 32, 1_000, 32),
                new Recipe("mlp", 8, 8, 257, 1, 100, 32, 1_000, 32),
                new Recipe("mlp", 8, 8, 10, 1, 0, 32, 1_000, 32),
                new Recipe("mlp", 8, 8, 10, 1, 200_001, 32, 1_000, 32),
                new Recipe("mlp", 8, 8, 10, 1, 100, 1_025, 1_000, 32),
                new Recipe("mlp", 8, 8, 10, 1, 100, 32, 1_000_001, 32),
                new Recipe("mlp", 8, 8, 10, 1, 100, 32, 1_000, 0),
                new Recipe("mlp", 8, 8, 10, 1, 20_001, 32, 1_000, 32))) {
            assertThat(Bench.terms(impossible).unfit(Law.FIRST))
                    .as(impossible.toString())
                    .isPresent();
        }
        assertThat(Bench.terms(new Recipe("mlp", 8, 8, 10, 1, 20_000, 32, 1_000, 32))
                        .unfit(Law.FIRST))
                .as("in a second")
                .isEmpty();
    }

    private static ProjectTerms judged(int solvers, int truths, int samples, long sealMillis) {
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
                0);
    }

    private static ProjectTerms paying(boolean privateData, long workPay, long privateWeight) {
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
                privateWeight);
    }

    /** Attack: an owner shows a large reward, has all updates, and gets nearly all of the solvers' pay back. */
    @Test
    void proj32SharesByWhichSolversWouldWorkForNothingAreNotFounded() {
        for (long share : new long[] {Long.MIN_VALUE, 0, 249_999, 1_000_001}) {
            for (var terms : List.of(paying(false, share, 0), paying(true, 0, share))) {
                assertThat(terms.unfit(Law.FIRST).map(Refusal::code)).contains(Code.INVALID_ARGUMENT);
            }
        }
        assertThat(paying(false, 300_000, 0).unfit(Law.FIRST.with(Parameter.LEAST_OFFER, 400_000)))
                .isPresent();
        for (long share : new long[] {250_000, 1_000_000}) {
            assertThat(paying(false, share, 0).unfit(Law.FIRST)).isEmpty();
            assertThat(paying(true, 0, share).unfit(Law.FIRST)).isEmpty();
            assertThat(paying(true, share, share).unfit(Law.FIRST))
                    .as("work that is never paid")
                    .isPresent();
            assertThat(paying(false, share, share).unfit(Law.FIRST))
                    .as("a weight of nothing")
                    .isPresent();
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 750000, 0, 0, 45", "false, 750000, 0, 1, 60", "true, 0, 250000, 1, 15", "true, 0, 750000, 1, 45"
    })
    void reward05TheTermsSayWhatWorkAndUsefulnessEarn(
            boolean privateData, long workPay, long privateWeight, long useful, String earned) {
        found(paying(privateData, workPay, privateWeight));
        gather();
        assertThat(paid(useful << 32, Tables.empty())).containsExactly(earned, "25", "10", "5");
    }

    @Test
    void learn07ATaskIsToldTheWeightOfPrivateUpdates() {
        found(paying(true, 0, 300_000));
        gather();
        run();
        assertThat(project.sent(TaskCommand.Open.class).get(0).terms().weight()).isEqualTo(300_000);
    }

    /** Attack: coordinators are charged, since nobody can repeat and measure so much in time. */
    @Test
    void proj29WhatNoCommitteeCanJudgeInTimeIsNotFounded() {
        assertThat(judged(30, 1, 0, 1_000).unfit(Law.FIRST)).as("30,000 steps").isPresent();
        assertThat(judged(30, 1, 5, 1_000).unfit(Law.FIRST)).as("1,500 steps").isEmpty();
        assertThat(judged(30, 1, 0, 1_500).unfit(Law.FIRST)).isEmpty();
        assertThat(judged(64, 5, 5, 600).unfit(Law.FIRST)).as("seven examples").isPresent();
        assertThat(judged(64, 5, 5, 1_000).unfit(Law.FIRST)).isEmpty();
    }

    /** Attack: a truth too large to be measured in time. */
    @Test
    void proj29ATruthIsNoLargerThanASlowCoordinatorCanMeasureInTime() {
        var terms = judged(3, 3, 0, 2_000);
        int most = terms.phases().examples(Law.FIRST, terms.recipe(), 3, 3);
        assertThat(most * 64L * 3 * 10).as("pixels in a second").isBetween(990_000L, 1_000_000L);
        var patient = judged(3, 3, 0, 600_000);
        assertThat(patient.phases().examples(Law.FIRST, patient.recipe(), 3, 3))
                .isEqualTo(Law.FIRST.count(Parameter.TRUTH_EXAMPLES));
        var longest = judged(3, 3, 0, Parameter.LONGEST_PHASE.most());
        Law fastest = Law.FIRST.with(Parameter.MEASURING_SPEED, Parameter.MEASURING_SPEED.most());
        assertThat(longest.phases().examples(fastest, longest.recipe(), 3, 3))
                .isEqualTo(Law.FIRST.count(Parameter.TRUTH_EXAMPLES));
    }

    @Test
    void proj03MembersAreBounded() {
        found(Bench.terms());
        var roster = new TreeMap<MemberKey, Member>();
        var member = new Member(
                BOB.address(),
                Optional.empty(),
                0,
                0,
                Amount.ofTokens(50),
                0,
                Long.MAX_VALUE,
                false,
                false,
                Amount.ZERO,
                Amount.ZERO,
                0);
        for (int i = 0; i < Law.FIRST.get(Parameter.MEMBERS); i++) {
            roster.put(new MemberKey(Role.SOLVER, identity("m" + i)), member);
        }
        var f = now();
        project.state = new ProjectState.Founded(
                f.owner(),
                f.terms(),
                f.escrow(),
                roster,
                roster,
                List.of(),
                1,
                0,
                0,
                f.stage(),
                List.of(),
                List.of(),
                List.of());
        refused(
                project.ask(account(BOB), Bench.join(BOB, Role.SOLVER, Amount.ofTokens(50), project.nowMillis)),
                Code.FULL);
    }

    @Test
    void proj04OneStakePerRoleFromItsOwnAccountAndOfItsMinimum() {
        found(Bench.terms());
        var join = Bench.join(BOB, Role.SOLVER, Amount.ofTokens(50), project.nowMillis);
        refused(project.ask(account(ALICE), join), Code.NOT_AUTHORISED);
        refused(
                project.ask(account(BOB), Bench.join(BOB, Role.SOLVER, Amount.ofTokens(49), project.nowMillis)),
                Code.STAKE_TOO_LOW);
        accepted(project.ask(account(BOB), join));
        refused(project.ask(account(BOB), join), Code.ALREADY_JOINED);
        assertThat(now().eligible(Role.SOLVER, Law.FIRST).places()).containsOnlyKeys(BOB);
        project.ask(BOB, new ProjectCommand.Leave(Role.SOLVER));
        assertThat(now().eligible(Role.SOLVER, Law.FIRST).places()).isEmpty();
    }

    @Test
    void proj20WhoIsAwayIsNotDrawnAndKeepsItsStakeAndTheRoundOpensWhenItIsBack() {
        found(Bench.terms());
        join(Role.PROPOSER, PROPOSER);
        refused(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, true)), Code.ALREADY_DONE);
        refused(project.ask(BOB, new ProjectCommand.Attend(Role.PROPOSER, false)), Code.NOT_A_MEMBER);
        accepted(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, false)));
        refused(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, false)), Code.ALREADY_DONE);
        join(Role.SOLVER, SOLVER);
        COORDINATORS.forEach(c -> join(Role.COORDINATOR, c));
        join(Role.AGGREGATOR, AGGREGATOR);
        assertThat(stage()).isInstanceOf(Stage.Gathering.class);
        assertThat(now().eligible(Role.PROPOSER, Law.FIRST).places()).isEmpty();
        assertThat(project.sent(AccountCommand.Release.class)).isEmpty();
        accepted(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, true)));
        turns();
        assertThat(stage()).isInstanceOf(Stage.Proposing.class);
        accepted(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, false)));
        assertThat(stage()).as("it still owes its proposal").isInstanceOf(Stage.Proposing.class);
    }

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

    /**
     * Attack: who knows a round's draw before it joins makes identities until three of them come first, and has all truths of that
     * round.
     */
    @Test
    void proj30NoProposerJoinsKnowingWhoseTurnItWillBe() {
        foundForThree(5);
        join(Role.SOLVER, SOLVER);
        COORDINATORS.forEach(c -> join(Role.COORDINATOR, c));
        join(Role.AGGREGATOR, AGGREGATOR);
        PROPOSERS.forEach(this::propose);
        var asked = (Seeded) project.sent(CommitteeCommand.Await.class).get(0).answer();
        propose(identity("second"));
        assertThat(project.sent(CommitteeCommand.Await.class)).as("asked once").isEmpty();
        assertThat(stage()).isInstanceOf(Stage.Gathering.class);

        accepted(project.ask(COMMITTEE, (ProjectCommand) asked.with(new Beacon(1, Hash.digest("first")))));
        assertThat(now().turns()).containsExactlyInAnyOrderElementsOf(PROPOSERS);
        propose(identity("third"));
        publish();
        assertThat(now().turns())
                .as("the roster of the attempt to which the beacon belonged")
                .hasSize(4)
                .doesNotContain(identity("third"));
        publish();
        assertThat(now().turns()).hasSize(5);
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
    void proj12WhoDeclinesASeatThatItWasDrawnForPaysForSilenceUnlessItHasNoRoom() {
        found(Bench.terms());
        gather();
        var member = new MemberKey(Role.SOLVER, SOLVER);
        for (Code code : List.of(Code.NO_CAPACITY, Code.NOT_AUTHORISED)) {
            propose();
            project.done(escrow, REWARD, REWARD_LOCKED);
            project.beacon();
            project.bounce(
                    owned(Kind.SOLVER, SOLVER.address()),
                    new SolverCommand.Assign(reference(), SOLVER),
                    new Refusal(code, "no", "stop"));
            boolean free = code == Code.NO_CAPACITY;
            assertThat(now().roster().get(member).charged()).isEqualTo(free ? Amount.ZERO : Amount.ofTokens(1));
            assertThat(now().roster().get(member).away()).isEqualTo(!free);
            if (free) {
                accepted(project.ask(ALICE, new ProjectCommand.Resume()));
            }
        }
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
                    new ProjectCommand.Join()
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
        accepted(project.ask(task, new ProjectCommand.DrawCommittee(reference(), List.of())));
        project.beacon();
        assertThat(((Stage.Running) stage()).invitation().orElseThrow().candidates())
                .hasSize(3)
                .contains(identity("c4"), identity("c5"));
    }

    @Test
    void proj23Agg06WhoCertifiedWhatNobodyElseComputedIsSlashedAndNamed() {
        found(Bench.terms());
        gather();
        average();
        var wrong = new MemberKey(Role.COORDINATOR, COORDINATORS.get(0));
        accepted(project.ask(
                aggregation,
                new ProjectCommand.Published(reference(), blob("model"), Optional.empty(), List.of(), List.of(wrong))));
        assertThat(now().roster().get(wrong).charged()).isEqualTo(Amount.ofTokens(100));
        assertThat(now().summaries().get(0).wrong()).containsExactly(wrong);
        assertThat(project.sent(AccountCommand.Pay.class).stream()
                        .flatMap(pay -> pay.payments().stream())
                        .map(p -> p.amount().toString()))
                .as("the shares of the aggregator that did not deliver and of the only one with a dividend return")
                .containsExactlyInAnyOrder("60", "10", "10", "100");
    }

    /** Runs an attempt until its task is decided, and gives the terms of its average. */
    private AggregationTerms decideWithCommittee(Runnable beforeTheDecision) {
        ProcessId task = run();
        accepted(project.ask(task, new ProjectCommand.DrawCommittee(reference(), List.of(SOLVER, PROPOSER))));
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

    /** Publishes a round in which this coordinator signed something false; what its account is asked to pay. */
    private AccountCommand.Pay slash(Identity coordinator) {
        average();
        var wrong = List.of(new MemberKey(Role.COORDINATOR, coordinator));
        accepted(project.ask(
                aggregation,
                new ProjectCommand.Published(reference(), blob("model"), Optional.of(AGGREGATOR), List.of(), wrong)));
        return project.sent(AccountCommand.Pay.class).stream()
                .filter(pay -> pay.payments().get(0).amount().equals(Amount.ofTokens(100)))
                .findFirst()
                .orElseThrow();
    }

    private List<Identity> nextCommittee() {
        return seat(run(), List.of(SOLVER, PROPOSER)).stream()
                .map(Seat::coordinator)
                .toList();
    }

    /** Attack: the host of its account keeps the slash back, or stamps the answer so far ahead that it never arrives. */
    @Test
    void proj31WhoseAccountDoesNotConfirmASlashIsNotDrawnAfterTheNextAttempt() {
        found(Bench.terms("mlp", 5, 1, Amount.ofTokens(1)));
        gather();
        Identity cheat = COORDINATORS.get(2);
        var pay = slash(cheat);
        assertThat(now().eligible(Role.COORDINATOR, Law.FIRST).places())
                .as("the next attempt opens before any account can answer")
                .containsKey(cheat);
        publish();
        var unconfirmed = project.state;
        assertThat(nextCommittee()).hasSize(2).doesNotContain(cheat);

        project.state = unconfirmed;
        project.done(account(BOB), pay);
        assertThat(project.state).as("another account has paid nothing").isEqualTo(unconfirmed);
        project.done(account(cheat), pay);
        publish();
        assertThat(nextCommittee()).contains(cheat);
    }

    /** Attack: it has withdrawn its stake by a false clock, and serves with nothing at stake. */
    @Test
    void proj31WhoseChargeBouncesLeaves() {
        found(Bench.terms("mlp", 5, 1, Amount.ofTokens(1)));
        gather();
        Identity cheat = COORDINATORS.get(2);
        var key = new MemberKey(Role.COORDINATOR, cheat);
        project.bounce(account(cheat), slash(cheat));
        assertThat(now().roster().get(key).leaving()).isTrue();
        publish();
        assertThat(now().roster()).doesNotContainKey(key).hasSize(5);
    }

    /** The stages in which a project waits for another process. */
    private enum Deaf {
        ESCROW,
        COMMITTEE,
        SOLVER,
        TASK,
        COMMITTEE_OF_THE_TASK,
        AGGREGATOR
    }

    @ParameterizedTest
    @EnumSource
    void proj25AProcessThatNeverAnswersEndsTheAttemptAndFreesAllThatWasHeldForIt(Deaf deaf) {
        found(Bench.terms("mlp", 2, 2, Amount.ofTokens(100)));
        gather();
        switch (deaf) {
            case ESCROW -> propose();
            case SOLVER -> {
                propose();
                project.done(escrow, REWARD, REWARD_LOCKED);
                project.beacon();
            }
            case COMMITTEE -> {
                propose();
                project.done(escrow, REWARD, REWARD_LOCKED);
            }
            case TASK -> run();
            case COMMITTEE_OF_THE_TASK ->
                accepted(project.ask(run(), new ProjectCommand.DrawCommittee(reference(), List.of())));
            case AGGREGATOR -> average();
        }
        project.deadline();
        assertThat(now().summaries().get(0).voided()).hasValue(VoidReason.LAPSED);
        assertThat(stage()).as("the next attempt").isInstanceOf(Stage.Proposing.class);
        assertThat(now().attempt()).isEqualTo(2);
        assertThat(project.sent(AccountCommand.Pay.class))
                .as("nobody is charged")
                .isEmpty();
        if (deaf == Deaf.ESCROW) {
            project.done(escrow, REWARD, REWARD_LOCKED);
        } else {
            assertThat(project.sent(SolverCommand.Release.class))
                    .hasSize(deaf == Deaf.SOLVER || deaf == Deaf.COMMITTEE ? 0 : 1);
        }
        assertThat(project.sent()).contains(new AccountCommand.Release(3, 0));
    }

    @Test
    void proj23WhoseWorkDoesNotRepeatIsSlashedAndNamedAlsoInAVoidAttempt() {
        found(Bench.terms());
        gather();
        ProcessId task = run();
        accepted(project.ask(
                task,
                new ProjectCommand.Voided(
                        reference(),
                        VoidReason.NO_SOLUTION,
                        List.of(),
                        List.of(),
                        MemberKey.all(Role.SOLVER, List.of(SOLVER)))));
        var forger = new MemberKey(Role.SOLVER, SOLVER);
        assertThat(now().roster().get(forger).charged()).isEqualTo(Amount.ofTokens(10));
        assertThat(now().summaries().get(0).wrong()).containsExactly(forger);
        assertThat(now().summaries().get(0).silent()).isEmpty();
    }

    @Test
    void task19AnAppealInVainCostsTheSameIfTheRoundComesToNothingLater() {
        found(Bench.terms());
        gather();
        ProcessId task = run();
        var seats = seat(task, List.of(SOLVER, PROPOSER));
        accepted(project.ask(task, new ProjectCommand.Decided(reference(), result(seats, Optional.of(SOLVER)))));
        accepted(project.ask(aggregation, new ProjectCommand.Unpublished(reference(), List.of())));
        assertThat(now().roster().get(new MemberKey(Role.SOLVER, SOLVER)).charged())
                .isEqualTo(Amount.ofTokens(19));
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
                        reference(), blob("model"), Optional.of(AGGREGATOR), List.of(), List.of())));
        assertThat(project.sent(CoordinatorCommand.Unseat.class).stream().map(u -> u.service()))
                .containsExactlyInAnyOrder(Service.SILENT, Service.UNUSED);
    }

    @Test
    void proj24ASolverJoinsWithDataOfItsOwnAndACoordinatorWithAKey() {
        found(Bench.terms());
        var unready = Bench.join(BOB, Role.SOLVER, Amount.ofTokens(50), project.nowMillis)
                .backing()
                .orElseThrow();
        refused(project.ask(account(BOB), new ProjectCommand.Join().with(unready)), Code.INVALID_ARGUMENT);
        join(Role.SOLVER, SOLVER);
        var copied = new ProjectCommand.Join(Optional.of(SOLVER.address()));
        refused(project.ask(account(BOB), copied.with(unready)), Code.DATA_TAKEN);
        join(Role.SOLVER, BOB);
        var keyless = new Backing(
                PROPOSER.address(),
                0,
                "coordinator",
                Asset.ATN,
                Amount.ofTokens(500),
                unready.untilMillis(),
                Tables.empty());
        refused(project.ask(account(PROPOSER), new ProjectCommand.Join().with(keyless)), Code.INVALID_ARGUMENT);
    }

    @Test
    void stake03AStakeThatCouldBeGoneBeforeAnAttemptIsOverDoesNotServe() {
        found(Bench.terms());
        long attempt = 1_000 * (1 + 1 + 2 + 2 * 3 + 1 + 1 + 3 * 20);
        long free = project.nowMillis + Law.FIRST.lockMillis(Role.SOLVER);
        refused(project.ask(account(SOLVER), stake(free - 1)), Code.INVALID_ARGUMENT);
        accepted(project.ask(account(SOLVER), stake(free)));
        join(Role.PROPOSER, PROPOSER);
        COORDINATORS.forEach(c -> join(Role.COORDINATOR, c));
        project.nowMillis = free - 2 * attempt + 1;
        join(Role.AGGREGATOR, AGGREGATOR);
        assertThat(stage()).as("the solver's stake is given back instead").isInstanceOf(Stage.Gathering.class);
        assertThat(project.sent()).containsExactly(new AccountCommand.Release(0, free));
        assertThat(now().eligible(Role.SOLVER, Law.FIRST).places()).isEmpty();
    }

    private static ProjectCommand.Join stake(long untilMillis) {
        return new ProjectCommand.Join(Optional.of(SOLVER.address()))
                .with(new Backing(
                        SOLVER.address(), 0, "solver", Asset.ATN, Amount.ofTokens(50), untilMillis, Tables.empty()));
    }

    @Test
    void proj05APublishedRoundIsNeverOpenedAgainByALaterJoin() {
        found(Bench.terms());
        gather();
        accepted(project.ask(PROPOSER, new ProjectCommand.Leave(Role.PROPOSER)));
        publish();
        assertThat(stage()).isInstanceOf(Stage.Gathering.class);
        join(Role.PROPOSER, BOB);
        assertThat(now().round()).isEqualTo(2);
        assertThat(now().attempt()).isEqualTo(1);
        assertThat(now().models()).hasSize(1);
    }

    @Test
    void proj06Proj15AttemptsEndInAPauseAndNumbersGoOnAfterIt() {
        found(Bench.terms("mlp", 1, 2, Amount.ofTokens(1)));
        gather();
        project.deadline();
        assertThat(stage()).as("its only proposer did not act").isInstanceOf(Stage.Gathering.class);
        accepted(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, true)));
        assertThat(now().attempt()).isEqualTo(2);
        project.deadline();
        assertThat(stage()).isInstanceOf(Stage.Paused.class);
        accepted(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, true)));
        refused(project.ask(BOB, new ProjectCommand.Resume()), Code.NOT_YOURS);
        accepted(project.ask(ALICE, new ProjectCommand.Resume()));
        assertThat(now().attempt()).as("no reference comes twice").isEqualTo(3);
        propose();
        project.bounce(escrow, REWARD);
        assertThat(stage()).isInstanceOf(Stage.Paused.class);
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
        accepted(project.ask(task, new ProjectCommand.DrawCommittee(reference(), List.of(SOLVER, PROPOSER))));
        project.beacon();
        var open = ((Stage.Running) stage()).invitation().orElseThrow();
        accepted(project.ask(
                task, new ProjectCommand.Voided(reference(), VoidReason.NO_TRUTH, List.of(), List.of(), List.of())));
        takeSeat(open.reference(), COORDINATORS.get(0));
        assertThat(project.sent())
                .containsExactly(new CoordinatorCommand.Unseat(open.reference(), Service.UNUSED, Tables.empty()));
    }

    @Test
    void proj08OneFreshCommitteeFromThoseWithoutAPartAndNoThird() {
        found(Bench.terms());
        gather();
        ProcessId task = run();
        refused(project.ask(escrow, new ProjectCommand.DrawCommittee(reference(), List.of())), Code.WRONG_PHASE);
        assertThat(seat(task, List.of(SOLVER, PROPOSER))).hasSize(3);
        accepted(project.ask(task, new ProjectCommand.DrawCommittee(reference(), List.of(COORDINATORS.get(0)))));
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
        var third = new ProjectCommand.DrawCommittee(reference(), List.of());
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
        accepted(project.ask(task, new ProjectCommand.DrawCommittee(reference(), List.of(SOLVER, PROPOSER))));
        refused(project.ask(COMMITTEE, seed), Code.WRONG_PHASE);
        refused(project.ask(task, new ProjectCommand.DrawCommittee(reference(), List.of())), Code.WRONG_PHASE);
    }

    @Test
    void proj10Proj11Proj12ARoundIsPaidOnceAndEveryPlaceIsFreed() {
        found(Bench.terms());
        gather();
        average();
        var published =
                new ProjectCommand.Published(reference(), blob("model"), Optional.of(AGGREGATOR), List.of(), List.of());
        refused(
                project.ask(
                        aggregation,
                        new ProjectCommand.Published(
                                Hash.digest("old"), blob("model"), Optional.of(AGGREGATOR), List.of(), List.of())),
                Code.WRONG_PHASE);
        accepted(project.ask(aggregation, published));
        Map<Boolean, List<AccountCommand.Pay>> paid = project.sent(AccountCommand.Pay.class).stream()
                .collect(Collectors.partitioningBy(pay -> pay.lock() == 3));
        assertThat(paid.get(true)).hasSize(1);
        assertThat(project.sent()).as("and the rest is free").contains(new AccountCommand.Release(3, 0));
        assertThat(paid.get(true).get(0).payments().stream().map(p -> p.amount().toString()))
                .containsExactlyInAnyOrder("60", "25", "10", "5");
        assertThat(project.sent(SolverCommand.Release.class))
                .allMatch(release -> release.service() == Service.GOOD)
                .hasSize(1);
        assertThat(project.sent(CoordinatorCommand.Unseat.class).stream().map(u -> u.service()))
                .containsExactlyInAnyOrder(Service.GOOD, Service.SILENT, Service.POOR);
        assertThat(paid.get(false))
                .containsExactly(new AccountCommand.Pay(
                        0, List.of(new Payment(identity("treasury").address(), Amount.ofTokens(10)))));
        refused(project.ask(aggregation, published), Code.WRONG_PHASE);
    }

    /** What the round pays from its reward. */
    private List<String> paid(long incentive, SortedMap<Identity, Long> copied) {
        ProcessId task = run();
        var seats = seat(task, List.of(SOLVER, PROPOSER));
        accepted(project.ask(
                task, new ProjectCommand.Decided(reference(), result(seats, Optional.empty(), incentive, copied))));
        accepted(project.ask(
                aggregation,
                new ProjectCommand.Published(
                        reference(), blob("model"), Optional.of(AGGREGATOR), List.of(), List.of())));
        return project.sent(AccountCommand.Pay.class).stream()
                .filter(pay -> pay.lock() == REWARD_LOCKED.lock())
                .flatMap(pay -> pay.payments().stream())
                .map(payment -> payment.amount().toString())
                .toList();
    }

    @Test
    void task21WorkAndUsefulnessArePaidForOwnImagesOnlyAndNobodyGetsTheRest() {
        found(Bench.terms());
        gather();
        assertThat(paid(1L << 32, Tables.with(Tables.empty(), SOLVER, 250_000L)))
                .containsExactly("45", "25", "10", "5");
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

    @Test
    void law05AnAttemptKeepsTheLawThatItOpenedUnder() {
        found(Bench.terms());
        gather();
        project.law = Law.FIRST
                .with(Map.of("solver-pay", 500_000L, "silence-charge", 0L))
                .with(Parameter.SOLVER_STAKE, 200_000_000);
        average();
        assertThat(((Stage.Averaging) stage()).task().proposal().law()).isEqualTo(Law.FIRST);
        accepted(project.ask(
                aggregation,
                new ProjectCommand.Published(
                        reference(), blob("model"), Optional.of(AGGREGATOR), List.of(), List.of())));
        assertThat(project.sent(AccountCommand.Pay.class).stream()
                        .flatMap(pay -> pay.payments().stream())
                        .map(p -> p.amount().toString()))
                .as("the pay of the round, and what silence cost under the law of then")
                .containsExactlyInAnyOrder("60", "25", "10", "5", "10");
        assertThat(stage())
                .as("from the next attempt on a solver with 100 ATN is not drawn")
                .isInstanceOf(Stage.Gathering.class);
        accepted(project.ask(account(BOB), Bench.join(BOB, Role.SOLVER, Amount.ofTokens(200), project.nowMillis)));
        assertThat(((Stage.Proposing) stage()).law()).isEqualTo(project.law);
    }

    @Test
    void proj13WithoutATruthTheProposerCompensatesThoseWhoTrained() {
        found(Bench.terms());
        gather();
        ProcessId task = run();
        accepted(project.ask(task, voided(VoidReason.NO_TRUTH)));
        assertThat(project.sent(AccountCommand.Pay.class))
                .containsExactly(new AccountCommand.Pay(0, List.of(new Payment(SOLVER.address(), Amount.ofTokens(2)))));
        refused(project.ask(task, voided(VoidReason.NO_TRUTH)), Code.WRONG_PHASE);
    }

    @Test
    void proj14WhoLeavesWhileDrawnIsReleasedHoweverTheAttemptEnds() {
        found(Bench.terms());
        gather();
        ProcessId task = run();
        refused(project.ask(BOB, new ProjectCommand.Leave(Role.SOLVER)), Code.NOT_A_MEMBER);
        accepted(project.ask(SOLVER, new ProjectCommand.Leave(Role.SOLVER)));
        refused(project.ask(SOLVER, new ProjectCommand.Leave(Role.SOLVER)), Code.ALREADY_DONE);
        refused(
                project.ask(account(SOLVER), Bench.join(SOLVER, Role.SOLVER, Amount.ofTokens(50), project.nowMillis)),
                Code.ALREADY_JOINED);
        accepted(project.ask(task, voided(VoidReason.NO_SOLUTION)));
        assertThat(stage()).isInstanceOf(Stage.Paused.class);
        assertThat(project.sent(AccountCommand.Release.class))
                .as("the reward, and the stake")
                .hasSize(2);
        accepted(project.ask(account(SOLVER), Bench.join(SOLVER, Role.SOLVER, Amount.ofTokens(50), project.nowMillis)));
    }

    @Test
    void proj16OnlyTheProposerInTurnProposesTheOpenRoundWithinTheRecipe() {
        found(Bench.terms());
        gather();
        refused(project.ask(BOB, proposal(1)), Code.NOT_AUTHORISED);
        refused(project.ask(PROPOSER, proposal(2)), Code.ROUND_MISMATCH);
        var greedy = Bench.terms("cnn", 1, 1, Amount.ZERO).recipe();
        refused(
                project.ask(PROPOSER, new ProjectCommand.Propose(1, Hash.digest("t"), blob("c"), greedy)),
                Code.INVALID_ARGUMENT);
        accepted(project.ask(PROPOSER, proposal(1)));
        refused(project.ask(PROPOSER, proposal(1)), Code.WRONG_PHASE);
    }

    /** Attack: a proposer asks for next to no training, for which its solvers get all the pay for work. */
    @Test
    void proj16AProposerCannotMakeTheWorkLess() {
        var owners = new Recipe("mlp", 8, 8, 10, 1, 100, 32, 1_000, 32);
        found(Bench.terms(owners));
        gather();
        for (Recipe less : List.of(
                new Recipe("mlp", 8, 8, 10, 1, 99, 32, 1_000, 32),
                new Recipe("mlp", 8, 8, 10, 1, 100, 1, 1_000, 32),
                new Recipe("mlp", 8, 8, 10, 1, 100, 32, 1, 32))) {
            refused(
                    project.ask(PROPOSER, new ProjectCommand.Propose(1, Hash.digest("t"), blob("c"), less)),
                    Code.INVALID_ARGUMENT);
        }
        accepted(project.ask(PROPOSER, new ProjectCommand.Propose(1, Hash.digest("t"), blob("c"), owners.withSeed(2))));
    }

    @Test
    void proj17ATruthThatWasRevealedBouncesWhenItComesAgain() {
        found(Bench.terms("mlp", 1, 5, Amount.ofTokens(1)));
        gather();
        ProcessId first = run();
        accepted(project.ask(first, new ProjectCommand.TruthRevealed(reference(), PROPOSER, blob("truth"))));
        accepted(project.ask(first, voided(VoidReason.UNDECIDED)));
        ProcessId second = run();
        refused(
                project.ask(first, new ProjectCommand.TruthRevealed(reference(), PROPOSER, blob("other"))),
                Code.WRONG_PHASE);
        refused(
                project.ask(second, new ProjectCommand.TruthRevealed(reference(), PROPOSER, blob("truth"))),
                Code.TRUTH_SPENT);
        accepted(project.ask(second, voided(VoidReason.NO_TRUTH)));
        assertThat(now().truths()).containsExactly(blob("truth"));
    }

    private static final List<Identity> PROPOSERS = List.of(PROPOSER, identity("p2"), identity("p3"));

    /** A project that three proposers judge, with all of them. */
    private void gatherThree(int attempts) {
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

    private void propose(Identity proposer) {
        accepted(project.ask(
                account(proposer), Bench.join(proposer, Role.PROPOSER, Amount.ofTokens(1_000), project.nowMillis)));
    }

    private void foundForThree(int attempts) {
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

    private List<String> charged() {
        return project.sent(AccountCommand.Pay.class).stream()
                .flatMap(pay -> pay.payments().stream())
                .filter(payment -> payment.owner().equals(identity("treasury").address()))
                .map(payment -> payment.amount().toString())
                .toList();
    }

    @Test
    void proj16TheRecipeIsThatOfTheFirstInTurnWhoeverComesFirst() {
        gatherThree(5);
        List<Identity> inTurn = ((Stage.Proposing) stage()).proposers();
        for (int i = 2; i >= 0; i--) {
            var recipe = now().terms().recipe().withSeed(100 + i);
            var proposal = new ProjectCommand.Propose(1, Hash.digest("t" + i), blob("c" + i), recipe);
            accepted(project.ask(inTurn.get(i), proposal));
            refused(project.ask(inTurn.get(i), proposal), i > 0 ? Code.ALREADY_DONE : Code.WRONG_PHASE);
        }
        Proposal agreed = ((Stage.Funding) stage()).proposal();
        assertThat(agreed.recipe().seed()).isEqualTo(100);
        assertThat(agreed.proposer()).isEqualTo(inTurn.get(0));
        assertThat(agreed.truths()).containsOnlyKeys(PROPOSERS);
    }

    @Test
    void proj12AProposerThatIsSilentInItsTurnPaysAndHasNoFurtherOneUntilItIsBack() {
        gatherThree(5);
        Identity silent = ((Stage.Proposing) stage()).proposers().get(0);
        for (Identity proposer : PROPOSERS) {
            if (!proposer.equals(silent)) {
                accepted(project.ask(proposer, proposal(1)));
            }
        }
        project.deadline();
        assertThat(((Stage.Funding) stage()).proposal().truths()).hasSize(2).doesNotContainKey(silent);
        assertThat(charged()).containsExactly("10");
        project.bounce(escrow, REWARD);
        accepted(project.ask(ALICE, new ProjectCommand.Resume()));
        assertThat(((Stage.Proposing) stage()).proposers()).hasSize(2).doesNotContain(silent);
        assertThat(now().roster().get(new MemberKey(Role.PROPOSER, silent)).away())
                .isTrue();
    }

    @Test
    void proj05OneProposerOfThreeNeverJudgesAlone() {
        gatherThree(5);
        accepted(project.ask(PROPOSERS.get(0), proposal(1)));
        project.deadline();
        assertThat(charged()).containsExactly("10", "10");
        assertThat(stage()).isInstanceOf(Stage.Gathering.class);
        accepted(project.ask(PROPOSERS.get(1), new ProjectCommand.Attend(Role.PROPOSER, true)));
        assertThat(((Stage.Proposing) stage()).proposers())
                .containsExactlyInAnyOrderElementsOf(PROPOSERS.subList(0, 2));
    }

    @Test
    void proj26WhereOneTruthJudgesOnlyTheOwnerProposesOrWhomItNamed() {
        found(Bench.terms());
        Amount stake = Amount.ofTokens(200);
        refused(project.ask(account(SOLVER), Bench.join(SOLVER, Role.PROPOSER, stake, 1_000)), Code.NOT_AUTHORISED);
        accepted(project.ask(account(BOB), Bench.join(BOB, Role.PROPOSER, stake, 1_000)));
        ProjectTerms named = Bench.terms();
        var alone = new ProjectTerms(
                "alone",
                named.recipe(),
                named.initialModel(),
                1,
                named.reward(),
                1,
                3,
                1,
                List.of(),
                1,
                named.phases(),
                false);
        assertThat(alone.mayPropose(ALICE, ALICE, ALICE.address())).isTrue();
        assertThat(alone.mayPropose(ALICE, BOB, BOB.address())).isFalse();
        assertThat(alone.mayPropose(ALICE, BOB, ALICE.address()))
                .as("a key whose root is the owner")
                .isTrue();
    }

    @Test
    void stake04AProposerStakesInProportionToTheRewardAndLosesThatForAnOddTruth() {
        gatherThree(5);
        refused(
                project.ask(account(BOB), Bench.join(BOB, Role.PROPOSER, Amount.ofTokens(299), project.nowMillis)),
                Code.STAKE_TOO_LOW);
        ProcessId task = run();
        var odd = new MemberKey(Role.PROPOSER, PROPOSERS.get(1));
        accepted(project.ask(
                task,
                new ProjectCommand.Voided(reference(), VoidReason.NO_SOLUTION, List.of(), List.of(), List.of(odd))));
        assertThat(charged()).containsExactly("300");
        assertThat(now().summaries().get(0).wrong()).containsExactly(odd);
    }

    @Test
    void proj13WhereNoSolverCommitsWhoseRecipeItWasPaysToo() {
        gatherThree(5);
        Identity first = ((Stage.Proposing) stage()).proposers().get(0);
        ProcessId task = run();
        accepted(project.ask(
                task,
                new ProjectCommand.Voided(
                        reference(),
                        VoidReason.NO_COMMITMENT,
                        List.of(),
                        MemberKey.all(Role.SOLVER, List.of(SOLVER)),
                        List.of())));
        assertThat(charged()).containsExactly("1", "10");
        assertThat(now().roster().get(new MemberKey(Role.PROPOSER, first)).charged())
                .isEqualTo(Amount.ofTokens(10));
    }

    @Test
    void proj18AnEndedProjectReturnsWhatItsEscrowHasFree() {
        found(Bench.terms());
        refused(project.ask(BOB, new ProjectCommand.Close()), Code.NOT_YOURS);
        gather();
        refused(project.ask(ALICE, new ProjectCommand.Close()), Code.WRONG_PHASE);
        publish();
        publish();
        assertThat(stage()).isInstanceOf(Stage.Complete.class);
        assertThat(project.sent()).endsWith(new AccountCommand.Sweep(ALICE.address()));
        accepted(project.ask(ALICE, new ProjectCommand.Close()));
        assertThat(project.sent()).containsExactly(new AccountCommand.Sweep(ALICE.address()));
        refused(
                project.ask(account(BOB), Bench.join(BOB, Role.SOLVER, Amount.ofTokens(50), project.nowMillis)),
                Code.PROJECT_COMPLETE);
    }

    private static AgreementTerms keeping(int periods) {
        return new AgreementTerms(
                List.of(new KeptBlob(Hash.digest("model"), 1)),
                3,
                Amount.ofTokens(2),
                Amount.ofTokens(1),
                periods,
                60_000,
                1,
                1_000);
    }

    /** Whoever took the money before the reward is locked would have others propose for nothing. */
    @Test
    void proj28TheOwnerHasTheEscrowPayKeepersWithWhatIsFree() {
        found(Bench.terms());
        refused(project.ask(BOB, new ProjectCommand.Keep(keeping(1))), Code.NOT_YOURS);
        refused(project.ask(ALICE, new ProjectCommand.Keep(keeping(0))), Code.INVALID_ARGUMENT);
        accepted(project.ask(ALICE, new ProjectCommand.Keep(keeping(1))));
        gather();
        refused(project.ask(ALICE, new ProjectCommand.Keep(keeping(1))), Code.WRONG_PHASE);
        propose();
        assertThat(stage()).isInstanceOf(Stage.Funding.class);
        refused(project.ask(ALICE, new ProjectCommand.Keep(keeping(1))), Code.WRONG_PHASE);
        project.done(escrow, REWARD, REWARD_LOCKED);
        accepted(project.ask(ALICE, new ProjectCommand.Keep(keeping(4))));
        assertThat(project.sent())
                .containsExactly(new AccountCommand.Create(
                        new AgreementCommand.Found(new Identity(project.id.hash()), keeping(4)),
                        Amount.ofTokens(24),
                        Asset.ATN));
    }

    /** Money that the project has spent itself is not on its way any more. */
    @Test
    void proj28Proj19WhatKeepersGetIsNotWaitedFor() {
        var funds = new Backing(
                ALICE.address(), 0, "founding", Asset.ATN, Amount.ofTokens(100), Long.MAX_VALUE, Tables.empty());
        accepted(project.ask(account(ALICE), new ProjectCommand.Found(ALICE, Bench.terms()).with(funds)));
        assertThat(now().escrow().awaited()).isEqualTo(Amount.ofTokens(100));
        accepted(project.ask(ALICE, new ProjectCommand.Keep(keeping(1))));
        gather();
        propose();
        project.bounce(escrow, REWARD);
        assertThat(stage()).isInstanceOf(Stage.Paused.class);
    }

    @Test
    void proj28TheOwnerEndsWhatTheProjectPays() {
        found(Bench.terms());
        ProcessId agreement = process(AgreementRules.KIND, "kept");
        refused(project.ask(BOB, new ProjectCommand.EndKeeping(agreement)), Code.NOT_YOURS);
        refused(project.ask(ALICE, new ProjectCommand.EndKeeping(escrow)), Code.INVALID_ARGUMENT);
        accepted(project.ask(ALICE, new ProjectCommand.EndKeeping(agreement)));
        assertThat(project.sent()).containsExactly(new AgreementCommand.End());
    }

    @Test
    void agg05Agg04AProjectWithoutAggregatorsDoesNotAverageForEver() {
        found(Bench.terms());
        gather();
        average();
        var job = project.sent(AggregatorCommand.Aggregate.class).get(0);
        assertThat(job.terms().aggregators()).containsExactly(AGGREGATOR);
        project.bounce(aggregation, job);
        assertThat(stage()).isInstanceOf(Stage.Paused.class);
        assertThat(project.sent()).contains(new AccountCommand.Release(3, 0));
    }
}
