package computer.autonet.protocol.dao;

import static computer.autonet.protocol.dao.Assembly.DAY;
import static computer.autonet.protocol.dao.Assembly.HOUR;
import static computer.autonet.protocol.dao.Assembly.doing;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Delegation;
import computer.autonet.protocol.charter.Deposit;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.VetoRight;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.problem.Piece;
import computer.autonet.protocol.problem.Plan;
import computer.autonet.protocol.problem.ProblemCommand;
import computer.autonet.protocol.problem.ProblemState;
import computer.autonet.protocol.problem.ProblemTerms;
import computer.autonet.protocol.problem.Reducer;
import computer.autonet.protocol.problem.Team;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.proposal.ProposalState.Ending;
import computer.autonet.protocol.proposal.Remark;
import computer.autonet.protocol.proposal.Representation;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Organisations by each kind of charter, from their founding to what their decisions bring about. */
class OrganisationTest {
    private static final Procedure SIGNATURES = new Procedure.Signatures(3, DAY);

    private static Charter with(Procedure procedure) {
        return Assembly.charter(new Electorate.Named(), procedure);
    }

    private static void unfit(Charter charter, String field, String allowed) {
        assertThat(charter.unfit())
                .map(Refusal::detail)
                .hasValueSatisfying(detail -> assertThat(detail).startsWith("the charter's " + field));
        assertThat(charter.unfit())
                .map(Refusal::remedy)
                .hasValueSatisfying(remedy -> assertThat(remedy).contains(allowed));
    }

    /** What is entrusted to a problem makes the organisation a team there. */
    @Test
    void charter08AnOrganisationEntersAProblem() {
        var assembly = new Assembly(with(new Procedure.Signatures(1, DAY)), 2);
        var plan = new Plan(
                "sum",
                "",
                List.of(new Piece("part", "", 1, 0, List.of(), Amount.ofTokens(1), "")),
                Reducer.SUM,
                new ProblemTerms(3, Amount.ofTokens(5), HOUR, HOUR, 10 * DAY),
                Optional.empty());
        SealedEntry posed = assembly.submit(
                0,
                assembly.account(0),
                new AccountCommand.Create(new ProblemCommand.Pose(assembly.who(0), plan), plan.cost(), Asset.ATN));
        assembly.network.settle();
        ProcessId problem = ((AccountEvent.Created) posed.draft().events().stream()
                        .filter(AccountEvent.Created.class::isInstance)
                        .findFirst()
                        .orElseThrow())
                .process();
        var enter = new Measure.Entrust(
                ProblemCommand.Enter.lock(problem, assembly.who(1), Amount.ofTokens(40), assembly.network.nowMillis));
        assembly.refused(
                0, assembly.dao, Assembly.proposal(doing(enter, assembly.paying(1, 1))), Code.INVALID_ARGUMENT);
        ProcessId proposal = assembly.propose(0, doing(enter));
        assembly.vote(1, proposal, 1);
        assembly.network.elapse(HOUR * 30);
        Team team = Tables.at(
                assembly.network.state(problem, ProblemState.Posed.class).teams(), assembly.who(1));
        assertThat(team.owner()).isEqualTo(assembly.dao.hash());
        assertThat(assembly.state().left(Asset.ATN, assembly.network.nowMillis)).isEqualTo(Amount.ofTokens(60));
        assertThat(assembly.treasury()).isEqualTo(Amount.ofTokens(500));
    }

    /** VOTE-13. */
    @Test
    void vote13InADebateTheSidesTakeTurns() {
        var debate = new Procedure.Vote(DAY, 3 * DAY, 0, 200_000, 500_001, true, true);
        var assembly = new Assembly(with(debate), 3);
        SealedEntry entry = assembly.submit(0, assembly.dao, Assembly.proposal(doing()));
        assembly.network.settle();
        ProcessId proposal = entry.draft().created(assembly.dao).get(0);
        say(assembly, proposal, 0, Remark.Side.NEITHER, Code.INVALID_ARGUMENT);
        say(assembly, proposal, 0, Remark.Side.FOR, null);
        say(assembly, proposal, 1, Remark.Side.FOR, Code.WRONG_PHASE);
        say(assembly, proposal, 2, Remark.Side.AGAINST, null);
        say(assembly, proposal, 1, Remark.Side.FOR, null);
        assembly.network.elapse(DAY);
        say(assembly, proposal, 1, Remark.Side.NEITHER, null);
    }

    private static void say(
            Assembly assembly, ProcessId proposal, int person, Remark.Side side, @Nullable Code refusal) {
        var remark = new ProposalCommand.Post("I think so.", 0, assembly.entry(person, proposal), side);
        if (refusal == null) {
            assembly.submit(person, proposal, remark);
        } else {
            assembly.refused(person, proposal, remark, refusal);
        }
    }

    @Test
    void charter01AnErrorNamesTheFieldItsValueAndWhatIsAllowed() {
        assertThat(with(Assembly.VOTE).unfit()).isEmpty();
        unfit(with(new Procedure.Vote(0, 0, 0, 1, 600_000, true, false)), "voting", "1ms to 365d");
        unfit(with(new Procedure.Vote(0, DAY, 0, 0, 600_000, true, false)), "quorum", "0.0001% to 100%");
        unfit(with(new Procedure.Vote(0, DAY, 0, 1, 500_000, true, false)), "threshold: 50%", "50.0001% to 100%");
        unfit(with(new Procedure.Vote(-5, DAY, 0, 1, 600_000, true, false)), "discussion: -5 ms", "0d to 365d");
        unfit(with(new Procedure.Signatures(0, DAY)), "signatures: 0", "at least 1");
        unfit(Assembly.charter(Assembly.STAKERS, SIGNATURES), "signatures", "let members be equal");
        unfit(
                Assembly.charter(new Electorate.Stakers(new Deposit(Asset.ATN, Amount.ZERO)), Assembly.VOTE),
                "least: 0",
                "more than nothing");
        unfit(Assembly.charter(new Electorate.People(List.of()), Assembly.VOTE), "registrars: 0", "1 to 100");
        Charter fit = with(Assembly.VOTE);
        unfit(
                new Charter(
                        fit.electorate(),
                        fit.procedure(),
                        0,
                        0,
                        fit.spending(),
                        DAY,
                        Optional.of(new VetoRight(List.of(), 1, 900_000)),
                        List.of(),
                        List.of(),
                        Optional.empty()),
                "veto holders",
                "1 to 100");
        unfit(
                new Charter(
                        fit.electorate(),
                        fit.procedure(),
                        0,
                        0,
                        fit.spending(),
                        DAY,
                        Optional.empty(),
                        List.of("Two words"),
                        List.of(),
                        Optional.empty()),
                "topics: 'Two words'",
                "1 to 32 letters");
    }

    @Test
    void dao01WhatIsLockedForTheFoundingIsTheTreasurys() {
        Assembly assembly = Assembly.ofStakers(10);
        assertThat(assembly.treasury()).isEqualTo(Amount.ofTokens(500));
        assembly.refused(
                0,
                assembly.account(0),
                new AccountCommand.Create(new DaoCommand.Found(
                        assembly.who(0), "", "", Assembly.charter(Assembly.STAKERS, Assembly.VOTE), List.of())),
                Code.INVALID_ARGUMENT);
        assembly.refused(
                0,
                assembly.account(0),
                new AccountCommand.Create(
                        new DaoCommand.Found(assembly.who(0), "few", "", with(SIGNATURES), List.of(assembly.who(0)))),
                Code.INVALID_ARGUMENT);
    }

    @Test
    void dao02Dao03MembersEnterByALockWhichANewOneReplaces() {
        Assembly assembly = Assembly.ofStakers(100, 100);
        assembly.join(0, 300);
        assertThat(assembly.state().weight()).isEqualTo(Amount.ofTokens(400));
        assertThat(assembly.balance(0)).as("without 500 for the founding").isEqualTo(Amount.ofTokens(99_200));
        assembly.join(1, 9);
        assertThat(assembly.state().weight()).as("9 are too few").isEqualTo(Amount.ofTokens(400));
        assertThat(assembly.balance(1)).isEqualTo(Amount.ofTokens(99_900));
        assembly.network.elapse(366 * DAY);
        assertThat(assembly.state().members()).as("all locks have ended").isEmpty();
        assertThat(assembly.state().weight()).isEqualTo(Amount.ZERO);
    }

    @Test
    void dao04NamedMembersLeaveUnlessTooFewWouldBeLeft() {
        var assembly = new Assembly(with(SIGNATURES), 4);
        assembly.submit(0, assembly.dao, new DaoCommand.Leave());
        assembly.refused(1, assembly.dao, new DaoCommand.Leave(), Code.INVALID_ARGUMENT);
        assembly.refused(0, assembly.dao, new DaoCommand.Leave(), Code.NOT_A_MEMBER);
    }

    /** Five people, of whom three sign: a program's key counts for nothing, and a lost key is replaced by the others. */
    @Test
    void charter04ACircleActsWhenEnoughOfItsPeopleHaveSigned() {
        var assembly = new Assembly(with(SIGNATURES), 5);
        ProcessId payment = assembly.propose(0, doing(assembly.paying(4, 20)));
        assembly.vote(0, payment, 1);
        assembly.vote(1, payment, 1);
        assertThat(assembly.state(payment)).isInstanceOf(ProposalState.Voting.class);
        assembly.vote(2, payment, 1);
        assertThat(assembly.state(payment)).isInstanceOf(ProposalState.Adopted.class);
        assertThat(assembly.closed(payment).ending()).isEqualTo(Ending.DONE);
        assertThat(assembly.balance(4)).isEqualTo(Amount.ofTokens(100_020));

        ProcessId unwanted = assembly.propose(0, doing(assembly.paying(4, 20)));
        for (int person = 1; person <= 3; person++) {
            assembly.vote(person, unwanted, 0);
        }
        assertThat(assembly.state(unwanted)).as("three of five declined").isInstanceOf(ProposalState.Closed.class);

        ProcessId forgotten = assembly.propose(0, doing(assembly.paying(4, 20)));
        assembly.vote(0, forgotten, 1);
        assertThat(assembly.closed(forgotten).ending()).as("default deny").isEqualTo(Ending.REJECTED);

        var agent = computer.autonet.audit.KernelNetwork.key("agent").identity();
        ProcessId recovery = assembly.propose(0, doing(new Measure.Replace(assembly.who(4), agent)));
        for (int person = 0; person < 3; person++) {
            assembly.vote(person, recovery, 1);
        }
        assembly.network.elapse(DAY);
        assertThat(assembly.state().members())
                .as("what changes members waits longer")
                .containsKey(assembly.who(4));
        assertThat(assembly.closed(recovery).ending()).isEqualTo(Ending.DONE);
        assertThat(assembly.state().members()).containsKey(agent).doesNotContainKey(assembly.who(4));
    }

    /** 0 passes half on to 1, who may pass it on once; 1 to 2, all; 2 to 3 may not be passed on from 0 any more. */
    @Test
    void dao05Charter05Vote06VotesArePassedOnAsFarAsTheirOwnersWant() {
        Assembly assembly = Assembly.ofStakers(100, 200, 400, 800, 10);
        long later = assembly.network.nowMillis + 100 * DAY;
        delegate(assembly, 0, "", new Delegation(assembly.who(1), 500_000, later, 1));
        delegate(assembly, 1, "", new Delegation(assembly.who(2), Law.WHOLE, later, 5));
        delegate(assembly, 2, "", new Delegation(assembly.who(3), Law.WHOLE, later, 5));
        delegate(assembly, 1, "money", new Delegation(assembly.who(4), Law.WHOLE, later, 0));
        assembly.refused(
                3,
                assembly.dao,
                new DaoCommand.Delegate("", Optional.of(new Delegation(assembly.who(0), Law.WHOLE, later, 1))),
                Code.INVALID_ARGUMENT);
        assembly.refused(
                3,
                assembly.dao,
                new DaoCommand.Delegate("sport", Optional.of(new Delegation(assembly.who(0), Law.WHOLE, later, 1))),
                Code.INVALID_ARGUMENT);

        ProcessId proposal = assembly.propose(4, doing());
        assembly.vote(3, proposal, 1);
        assembly.represent(3, proposal);
        var voting = (ProposalState.Voting) assembly.state(proposal);
        assertThat(voting.represented()).containsOnlyKeys(List.of(assembly.who(1), assembly.who(2)));
        assertThat(voting.count().support()).isEqualTo(Amount.ofTokens(1_400));
        assembly.vote(2, proposal, 0);
        assembly.represent(2, proposal);
        voting = (ProposalState.Voting) assembly.state(proposal);
        assertThat(voting.count().support()).isEqualTo(Amount.ofTokens(800));
        assertThat(voting.count().against()).as("400, 200, and half of 100").isEqualTo(Amount.ofTokens(650));
        assertThat(voting.represented().get(assembly.who(0)))
                .isEqualTo(new Representation(assembly.who(2), 2, Amount.ofTokens(50)));

        ProcessId money = assembly.propose(0, new DaoCommand.Propose("budget", "", "money", List.of(doing())));
        assembly.vote(4, money, 1);
        assembly.represent(4, money);
        assertThat(((ProposalState.Voting) assembly.state(money)).count().support())
                .as("10, 200, and half of 100")
                .isEqualTo(Amount.ofTokens(260));
    }

    private static void delegate(Assembly assembly, int person, String topic, Delegation delegation) {
        assembly.submit(person, assembly.dao, new DaoCommand.Delegate(topic, Optional.of(delegation)));
    }

    /** First preferences 40, 35 and 25: the last goes, and its supporters decide between the others. */
    @Test
    void charter07TheLeastWantedAlternativeGoesUntilOneIsLeft() {
        Assembly assembly = Assembly.ofStakers(400, 350, 250);
        ProcessId proposal = assembly.propose(
                0,
                new Alternative("a", List.of(assembly.paying(0, 10))),
                new Alternative("b", List.of(assembly.paying(1, 10))),
                new Alternative("c", List.of(assembly.paying(2, 10))));
        assembly.refused(
                0,
                proposal,
                new ProposalCommand.Vote(List.of(1, 1), assembly.entry(0, proposal)),
                Code.INVALID_ARGUMENT);
        assembly.refused(
                0, proposal, new ProposalCommand.Vote(List.of(4), assembly.entry(0, proposal)), Code.INVALID_ARGUMENT);
        assembly.vote(0, proposal, 1, 2);
        assembly.vote(1, proposal, 2);
        assembly.vote(2, proposal, 3, 2, 0, 1);
        assertThat(assembly.closed(proposal).count())
                .isEqualTo(new Count(2, Amount.ofTokens(1_000), Amount.ZERO, Amount.ZERO));
        assertThat(assembly.balance(1)).isEqualTo(Amount.ofTokens(99_660));
    }

    @Test
    void vote03Vote04MembersDiscussAndAModeratorHidesWhatIsRude() {
        Charter plain = with(Assembly.VOTE);
        var moderator = new Assembly(plain, 1).who(0);
        var assembly = new Assembly(
                new Charter(
                        plain.electorate(),
                        plain.procedure(),
                        0,
                        0,
                        plain.spending(),
                        DAY,
                        Optional.empty(),
                        List.of(),
                        List.of(moderator),
                        Optional.empty()),
                3);
        ProcessId proposal = assembly.submit(0, assembly.dao, Assembly.proposal(doing()))
                .draft()
                .created(assembly.dao)
                .get(0);
        assembly.network.settle();
        var entry = assembly.entry(1, proposal);
        assembly.submit(1, proposal, new ProposalCommand.Post("I see it otherwise", 0, entry, Remark.Side.NEITHER));
        assembly.refused(
                2,
                proposal,
                new ProposalCommand.Post("in your name", 0, entry, Remark.Side.NEITHER),
                Code.NOT_AUTHORISED);
        assembly.refused(
                1,
                proposal,
                new ProposalCommand.Post("to nobody", 2, entry, Remark.Side.NEITHER),
                Code.INVALID_ARGUMENT);
        assembly.refused(
                1,
                proposal,
                new ProposalCommand.Post("x".repeat(4_001), 0, entry, Remark.Side.NEITHER),
                Code.INVALID_ARGUMENT);
        for (int i = 1; i < 20; i++) {
            assembly.submit(1, proposal, new ProposalCommand.Post("and " + i, 1, entry, Remark.Side.NEITHER));
        }
        assembly.refused(1, proposal, new ProposalCommand.Post("and more", 0, entry, Remark.Side.NEITHER), Code.FULL);
        assembly.refused(1, proposal, new ProposalCommand.Hide(1, "no"), Code.NOT_AUTHORISED);
        assembly.submit(0, proposal, new ProposalCommand.Hide(1, "rude"));
        assertThat(Tables.at(((ProposalState.Put) assembly.state(proposal)).remarks(), 1L)
                        .hidden())
                .isEqualTo("rude");
    }

    @Test
    void vote08WhenAllHaveVotedTheVoteIsOver() {
        Assembly assembly = Assembly.ofStakers(100, 200);
        ProcessId proposal = assembly.propose(0, doing());
        assembly.vote(0, proposal, 0);
        assembly.vote(1, proposal, 1);
        assertThat(((ProposalState.Closed) assembly.state(proposal)).ending()).isEqualTo(Ending.DONE);
    }

    @Test
    void vote10TheAuthorCancelsWhileMembersDiscuss() {
        Assembly assembly = Assembly.ofStakers(100, 200);
        ProcessId proposal = assembly.submit(0, assembly.dao, Assembly.proposal(doing()))
                .draft()
                .created(assembly.dao)
                .get(0);
        assembly.network.settle();
        assembly.refused(1, proposal, new ProposalCommand.Cancel(), Code.NOT_AUTHORISED);
        assembly.submit(0, proposal, new ProposalCommand.Cancel());
        assembly.network.settle();
        assertThat(assembly.closed(proposal).ending()).isEqualTo(Ending.CANCELLED);
        assembly.submit(0, assembly.dao, Assembly.proposal(doing()));
    }

    /** A decision changes a parameter of the law, which every process obeys from then on. */
    @Test
    void const07Const08Charter08Vote11TheGovernorChangesTheLawButNotWhoMay() {
        Assembly assembly = Assembly.ofStakers(1_000);
        ProcessId constitution = assembly.constitution();
        var pay = new Measure.ChangeLaw(Tables.copyOf(new TreeMap<>(java.util.Map.of("solver-pay", 500_000L))));
        assembly.govern();
        assertThat(assembly.network.state(constitution, ConstitutionState.class).governor())
                .contains(assembly.dao);

        ProcessId proposal = assembly.propose(0, doing(pay, assembly.paying(0, 10)));
        assembly.vote(0, proposal, 1);
        assertThat(assembly.closed(proposal).ending()).isEqualTo(Ending.DONE);
        assertThat(assembly.network
                        .state(constitution, ConstitutionState.class)
                        .laws()
                        .latest()
                        .get(Parameter.SOLVER_PAY))
                .isEqualTo(500_000);
        assertThat(assembly.treasury()).isEqualTo(Amount.ofTokens(490));

        var coup = new Measure.ChangeLaw(Tables.copyOf(new TreeMap<>(java.util.Map.of("adoption", 510_000L))));
        assembly.refused(0, assembly.dao, Assembly.proposal(doing(coup)), Code.UNCONSTITUTIONAL);

        assembly.submit(
                0,
                constitution,
                new ConstitutionCommand.ProposeAmendment(
                        "no governor",
                        "not any more",
                        "",
                        Tables.empty(),
                        Optional.of(constitution),
                        Optional.empty()));
        assembly.submit(0, constitution, new ConstitutionCommand.GiveOpinion(2, true, ""));
        assertThat(assembly.network.state(constitution, ConstitutionState.class).governor())
                .isEmpty();
        ProcessId late = assembly.propose(0, doing(pay));
        assembly.vote(0, late, 1);
        assertThat(assembly.closed(late).ending()).isEqualTo(Ending.FAILED);
    }

    /** Nearly all of a tenth of all ATN decide in the guardians' place; a stranger's tokens or fewer votes do not. */
    @Test
    void const09MembersTakeTheGuardiansPlace() {
        Assembly assembly = Assembly.ofStakers(36_000, 3_800, 200);
        ProcessId constitution = assembly.constitution();
        assembly.govern();
        var notice = new TreeMap<>(java.util.Map.of("enactment-notice", 2 * HOUR));
        var ratify = new Measure.Ratify(
                "Notice", "Two hours are enough.", Tables.copyOf(notice), Optional.empty(), Optional.empty());
        ProcessId first = assembly.propose(0, doing(ratify));
        assembly.vote(0, first, 1);
        assembly.vote(1, first, 0);
        assertThat(assembly.closed(first).note()).contains("36000 of 40000 ATN supported it");
        assembly.submit(
                0,
                constitution,
                new ConstitutionCommand.ProposeAmendment(
                        "more", "guardians still decide", "", Tables.empty(), Optional.empty(), Optional.empty()));

        ProcessId second = assembly.propose(0, doing(ratify));
        assembly.vote(0, second, 1);
        assembly.vote(1, second, 1);
        assertThat(assembly.closed(second).ending()).isEqualTo(Ending.DONE);
        var state = assembly.network.state(constitution, ConstitutionState.class);
        assertThat(state.laws().latest().get(Parameter.ENACTMENT_NOTICE)).isEqualTo(2 * HOUR);
        assertThat(Tables.at(state.amendments(), 3L).text()).isEqualTo("Two hours are enough.");
        assertThat(state.membersDecide()).isTrue();
        assembly.refused(0, constitution, new ConstitutionCommand.GiveOpinion(2, true, ""), Code.NOT_AUTHORISED);

        var back = new Measure.Ratify("Guardians", "", Tables.empty(), Optional.of(constitution), Optional.empty());
        ProcessId third = assembly.propose(0, doing(back));
        assembly.vote(0, third, 1);
        assembly.vote(1, third, 1);
        assertThat(assembly.closed(third).ending()).isEqualTo(Ending.DONE);
        assembly.submit(0, constitution, new ConstitutionCommand.GiveOpinion(2, true, ""));
    }

    /** Nearly all members are enough for a change, and not for a text. */
    @Test
    void const10JudgesLookAtTheTextsOfMembersToo() {
        Assembly assembly = Assembly.ofStakers(40_000);
        ProcessId constitution = assembly.constitution();
        assembly.govern();
        var text = new Measure.Ratify("Clarity", "Say it.", Tables.empty(), Optional.empty(), Optional.empty());
        ProcessId proposal = assembly.propose(0, doing(text));
        assembly.vote(0, proposal, 1);
        assertThat(assembly.closed(proposal).ending()).isEqualTo(Ending.DONE);
        var state = assembly.network.state(constitution, ConstitutionState.class);
        assertThat(state.membersDecide()).isTrue();
        assertThat(Tables.at(state.amendments(), 2L).verdict()).isEqualTo(ConstitutionState.Verdict.WAITING);
    }

    /** People are equal, whoever has more money; and whom the registrar strikes is none. */
    @Test
    void charter02PeopleAreEntered() {
        var registrar = new Assembly(with(Assembly.VOTE), 1).who(0);
        var assembly = new Assembly(Assembly.charter(new Electorate.People(List.of(registrar)), Assembly.VOTE), 3);
        assembly.refused(
                1, assembly.dao, new DaoCommand.Register(assembly.who(1), Optional.empty()), Code.NOT_AUTHORISED);
        assembly.submit(0, assembly.dao, new DaoCommand.Register(assembly.who(1), Optional.empty()));
        assembly.submit(0, assembly.dao, new DaoCommand.Register(assembly.who(2), Optional.empty()));
        assembly.refused(
                0, assembly.dao, new DaoCommand.Register(assembly.who(2), Optional.empty()), Code.ALREADY_JOINED);
        assembly.refused(0, assembly.dao, Assembly.proposal(doing()), Code.NOT_A_MEMBER);
        assembly.submit(0, assembly.dao, new DaoCommand.Strike(assembly.who(2)));
        assertThat(assembly.state().members()).containsOnlyKeys(assembly.who(1));
        assertThat(assembly.state().weight()).isEqualTo(Electorate.VOICE);
        assembly.network.elapse(HOUR);
    }
}
