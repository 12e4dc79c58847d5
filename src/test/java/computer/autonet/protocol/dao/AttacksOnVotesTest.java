package computer.autonet.protocol.dao;

import static computer.autonet.protocol.dao.Assembly.DAY;
import static computer.autonet.protocol.dao.Assembly.HOUR;
import static computer.autonet.protocol.dao.Assembly.doing;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Delegation;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Majority;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.RollEntry;
import computer.autonet.protocol.charter.VetoRight;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Origin;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.proposal.ProposalState.Ending;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What has emptied treasuries and turned votes elsewhere does not work here. */
class AttacksOnVotesTest {
    /** Locks, votes and has its money back in one go. */
    @Test
    void vote02MoneyThatIsBorrowedForAVoteIsLockedUntilItsEnd() {
        Assembly assembly = Assembly.ofStakers(100, 100, 1_000);
        ProcessId proposal = assembly.propose(2, doing(assembly.paying(2, 50)));
        assembly.vote(2, proposal, 1);
        assembly.submit(2, assembly.dao, new DaoCommand.Leave());
        assembly.network.settle();
        assembly.refused(2, assembly.account(2), new AccountCommand.Withdraw(0), Code.STILL_LOCKED);
        assembly.network.elapse(4 * DAY);
        assembly.refused(2, assembly.account(2), new AccountCommand.Withdraw(0), Code.STILL_LOCKED);
        assembly.network.elapse(4 * DAY);
        assembly.submit(2, assembly.account(2), new AccountCommand.Withdraw(0));
    }

    /** Who joins when something is proposed already has no say in it, however much it locks. */
    @Test
    void vote02WhoComesLaterDoesNotCount() {
        Assembly assembly = new Assembly(Assembly.charter(Assembly.STAKERS, Assembly.VOTE), 3);
        assembly.join(0, 100);
        ProcessId proposal = assembly.propose(0, doing(assembly.paying(0, 50)));
        assembly.join(1, 50_000);
        assertThat(assembly.book(proposal).entry(assembly.who(1))).isEmpty();
        RollEntry now =
                RollEntry.of(assembly.state().members(), assembly.who(1)).orElseThrow();
        assembly.refused(1, proposal, new ProposalCommand.Vote(List.of(0), now), Code.NOT_A_MEMBER);
        RollEntry heavier = new RollEntry(
                assembly.who(0),
                Tables.at(assembly.state().members(), assembly.who(1)),
                assembly.entry(0, proposal).path());
        assembly.refused(0, proposal, new ProposalCommand.Vote(List.of(1), heavier), Code.NOT_A_MEMBER);
    }

    /** The same money cannot vote twice: neither from a second account nor through somebody else. */
    @Test
    void vote05NobodyVotesTwiceWithWhatIsDelegatedOrMoved() {
        Assembly assembly = Assembly.ofStakers(100, 100, 100);
        assembly.submit(0, assembly.dao, new DaoCommand.Delegate("", Optional.of(to(assembly.who(1), assembly))));
        ProcessId proposal = assembly.propose(2, doing());
        assembly.vote(1, proposal, 1);
        assembly.represent(1, proposal);
        assertThat(voting(assembly, proposal).count().support()).isEqualTo(Amount.ofTokens(200));
        assembly.vote(0, proposal, 0);
        assertThat(voting(assembly, proposal).count().support()).isEqualTo(Amount.ofTokens(100));
        assertThat(voting(assembly, proposal).count().against()).isEqualTo(Amount.ofTokens(100));
        assembly.refused(
                1,
                proposal,
                new ProposalCommand.Represent(assembly.book(proposal).chains(assembly.who(1))),
                Code.ALREADY_DONE);
        // What it had locked is locked still, so that another account cannot lock it again.
        assembly.submit(0, assembly.dao, new DaoCommand.Leave());
        assembly.network.settle();
        assembly.refused(0, assembly.account(0), new AccountCommand.Withdraw(1), Code.STILL_LOCKED);
    }

    /** Whoever takes its vote back while members vote can still vote itself; what it trusted somebody with stays until then. */
    @Test
    void charter05ARevokedDelegationCountsForWhatWasPutBefore() {
        Assembly assembly = Assembly.ofStakers(100, 200, 300);
        assembly.submit(0, assembly.dao, new DaoCommand.Delegate("", Optional.of(to(assembly.who(1), assembly))));
        ProcessId before = assembly.propose(2, doing());
        assembly.submit(0, assembly.dao, new DaoCommand.Delegate("", Optional.empty()));
        ProcessId after = assembly.propose(1, doing());
        for (ProcessId proposal : List.of(before, after)) {
            assembly.vote(1, proposal, 1);
        }
        assembly.represent(1, before);
        assertThat(voting(assembly, before).count().support()).isEqualTo(Amount.ofTokens(300));
        assertThat(assembly.book(after).chains(assembly.who(1))).isEmpty();
        assembly.refused(
                1,
                after,
                new ProposalCommand.Represent(assembly.book(before).chains(assembly.who(1))),
                Code.NOT_A_MEMBER);
        assembly.vote(0, before, 0);
        assertThat(voting(assembly, before).count().against()).isEqualTo(Amount.ofTokens(100));
    }

    private static Delegation to(Identity whom, Assembly assembly) {
        return new Delegation(whom, Law.WHOLE, assembly.network.nowMillis + 100 * DAY, 0);
    }

    private static ProposalState.Voting voting(Assembly assembly, ProcessId proposal) {
        return (ProposalState.Voting) assembly.state(proposal);
    }

    /** Votes that come in the last minute leave the others time to answer. */
    @Test
    void vote07ARushToTheQuorumProlongsTheVote() {
        Assembly assembly = Assembly.ofStakers(300, 100, 100, 500);
        ProcessId proposal = assembly.propose(0, doing(assembly.paying(0, 50)));
        assembly.network.elapse(3 * DAY - 60_000);
        assembly.vote(0, proposal, 1);
        assembly.network.elapse(2 * HOUR);
        assembly.vote(3, proposal, 0);
        assertThat(assembly.closed(proposal).ending()).isEqualTo(Ending.REJECTED);
    }

    /** Whoever turns the result again and again keeps the vote open, and gets nothing for it. */
    @Test
    void vote07AResultThatNeverSettlesIsNone() {
        Assembly assembly = Assembly.ofStakers(300, 100, 100);
        ProcessId proposal = assembly.propose(0, doing(assembly.paying(0, 50)));
        assembly.vote(0, proposal, 1);
        assembly.network.elapse(3 * DAY - HOUR);
        int turns = 0;
        while (assembly.state(proposal) instanceof ProposalState.Voting) {
            assembly.vote(0, proposal, turns++ % 2);
            assembly.network.elapse(6 * HOUR);
        }
        assertThat(turns).isBetween(8, 10);
        assertThat(assembly.closed(proposal).ending()).isEqualTo(Ending.REJECTED);
        assertThat(assembly.closed(proposal).note()).contains("changed until the end");
    }

    /** Those who abstain do not make a quorum for those who are few. */
    @Test
    void charter03AbstentionsAreNoSupport() {
        Assembly assembly = Assembly.ofStakers(10, 400, 400, 400);
        ProcessId proposal = assembly.propose(0, doing(assembly.paying(0, 50)));
        assembly.vote(0, proposal, 1);
        assembly.vote(1, proposal);
        assembly.vote(2, proposal);
        assertThat(assembly.closed(proposal).ending()).isEqualTo(Ending.REJECTED);
        assertThat(assembly.closed(proposal).count().abstained()).isEqualTo(Amount.ofTokens(800));
    }

    @Test
    void dao06NobodyTiresVotersWithProposals() {
        Assembly assembly = Assembly.ofStakers(20_000, 100, 10);
        assembly.submit(1, assembly.dao, Assembly.proposal(doing()));
        assembly.refused(1, assembly.dao, Assembly.proposal(doing()), Code.FULL);
        assembly.refused(2, assembly.dao, Assembly.proposal(doing()), Code.STAKE_TOO_LOW);
    }

    @Test
    void dao07ATreasuryIsNotEmptiedByOneActNorByMany() {
        Assembly assembly = Assembly.ofStakers(1_000, 10);
        assembly.refused(0, assembly.dao, Assembly.proposal(doing(assembly.paying(0, 101))), Code.INVALID_ARGUMENT);
        adopt(assembly, assembly.paying(0, 60));
        assembly.refused(0, assembly.dao, Assembly.proposal(doing(assembly.paying(0, 41))), Code.INVALID_ARGUMENT);
        assertThat(assembly.treasury()).isEqualTo(Amount.ofTokens(440));
        assembly.network.elapse(30 * DAY);
        adopt(assembly, assembly.paying(0, 100));
        assertThat(assembly.treasury()).isEqualTo(Amount.ofTokens(340));
    }

    private static void adopt(Assembly assembly, Measure measure) {
        ProcessId proposal = assembly.propose(0, doing(measure));
        assembly.vote(0, proposal, 1);
        assembly.network.elapse(7 * DAY);
        assertThat(((ProposalState.Closed) assembly.state(proposal)).ending()).isEqualTo(Ending.DONE);
    }

    /** What is being decided is decided by the charter under which it was put. */
    @Test
    void vote01AProposalDoesNotChangeTheRulesOfItsOwnVote() {
        Assembly assembly = Assembly.ofStakers(1_000, 600, 30);
        Charter before = assembly.state().charter();
        var lax = new Procedure.Vote(0, HOUR, 0, 1, 500_001, false, false);
        ProcessId change = assembly.propose(0, doing(new Measure.Amend(Assembly.charter(Assembly.STAKERS, lax))));
        ProcessId other = assembly.propose(1, doing(assembly.paying(1, 50)));
        assembly.vote(0, change, 1);
        assembly.network.elapse(DAY);
        assertThat(assembly.motion(other).charter()).isEqualTo(before);
        assembly.network.elapse(DAY);
        assembly.vote(2, other, 1);
        assertThat(assembly.closed(change).ending()).isEqualTo(Ending.DONE);
        assertThat(assembly.state().charter().procedure()).isEqualTo(lax);
        assertThat(assembly.closed(other).ending()).as("a fifth was needed").isEqualTo(Ending.REJECTED);
    }

    /** A holder who was bought stops what few support, and not what nearly all do. */
    @Test
    void charter06Vote09AVetoThatIsBoughtDoesNotStopWhatNearlyAllSupport() {
        var veto = new VetoRight(
                List.of(new Assembly(Assembly.charter(Assembly.STAKERS, Assembly.VOTE), 3).who(2)), 1, 750_000);
        Charter plain = Assembly.charter(Assembly.STAKERS, Assembly.VOTE);
        var charter = new Charter(
                plain.electorate(),
                plain.procedure(),
                plain.delayMillis(),
                plain.changeDelayMillis(),
                plain.spending(),
                plain.spendingMillis(),
                Optional.of(veto),
                plain.topics(),
                plain.moderators(),
                Optional.empty());
        var assembly = new Assembly(charter, 3);
        assembly.join(0, 500);
        assembly.join(1, 490);
        assembly.join(2, 10);
        ProcessId weak = assembly.propose(0, doing(assembly.paying(0, 10)));
        assembly.vote(0, weak, 1);
        assembly.network.elapse(3 * DAY);
        assembly.refused(1, weak, new ProposalCommand.Veto("no"), Code.NOT_AUTHORISED);
        assembly.submit(2, weak, new ProposalCommand.Veto("it is too much"));
        assembly.network.settle();
        assertThat(assembly.closed(weak).ending()).isEqualTo(Ending.VETOED);
        ProcessId strong = assembly.propose(0, doing(assembly.paying(0, 10)));
        assembly.vote(0, strong, 1);
        assembly.vote(1, strong, 1);
        assembly.network.elapse(3 * DAY);
        assembly.refused(2, strong, new ProposalCommand.Veto("I was paid"), Code.NOT_AUTHORISED);
        assertThat(assembly.closed(strong).ending()).isEqualTo(Ending.DONE);
        assertThat(assembly.treasury()).isEqualTo(Amount.ofTokens(490));
    }

    /** The money is locked, the constitution refuses, and nothing of it has happened. */
    @Test
    void dao08WhatFailsHalfWayHasNoEffectAtAll() {
        Assembly assembly = Assembly.ofStakers(1_000, 10);
        var law = new Measure.ChangeLaw(Tables.copyOf(new TreeMap<>(java.util.Map.of("solver-pay", 500_000L))));
        ProcessId proposal = assembly.propose(0, doing(assembly.paying(0, 50), law));
        assembly.vote(0, proposal, 1);
        assertThat(assembly.closed(proposal).ending()).isEqualTo(Ending.FAILED);
        assertThat(assembly.closed(proposal).note()).contains("may not change the law");
        assertThat(assembly.treasury()).isEqualTo(Amount.ofTokens(500));
        assertThat(assembly.state().left(computer.autonet.base.Asset.ATN, assembly.network.nowMillis))
                .isEqualTo(Amount.ofTokens(100));
    }

    /** Whoever floods a program keeps members from telling it something, and from nothing else. */
    @Test
    void dao11AProgramThatIsKeptBusyStopsNoOtherDecision() {
        Assembly assembly = Assembly.ofStakers(1_000, 10);
        ProcessId program = ProcessId.created(ProgramRules.KIND, assembly.dao, 1, 0);
        var instruct = new Measure.Instruct(program, List.of(new Tag("Action", "Set")), Bytes.EMPTY);
        assembly.refused(
                0, assembly.dao, Assembly.proposal(doing(instruct, assembly.paying(0, 1))), Code.INVALID_ARGUMENT);
        ProcessId first = assembly.propose(0, doing(instruct));
        ProcessId second = assembly.propose(1, doing(assembly.paying(1, 5)));
        DaoState.Founded state = decided(assembly, assembly.state(), first, 1);
        state = decided(assembly, state, second, 2);
        assertThat(state.execution())
                .hasValueSatisfying(now -> assertThat(now.number()).isEqualTo(2));

        var answer = new Context(
                assembly.dao,
                new Origin.Process(program, 1, 0, 0),
                102,
                assembly.network.nowMillis,
                assembly.network.genesis,
                assembly.network.genesis.law(),
                Set.of());
        var rules = new DaoRules();
        for (DaoEvent event :
                rules.onDone(state, instruct.message(1), List.of(), answer).events()) {
            state = event.evolve(state);
        }
        assertThat(Tables.at(state.proposals(), 1L).stage()).isEqualTo(Tabled.Stage.OVER);
        assertThat(state.execution()).as("the payment is under way still").isPresent();

        assembly.vote(0, first, 1);
        assertThat(assembly.closed(first).note()).as("there is no such program").contains("nobody founded");
    }

    private static DaoState.Founded decided(
            Assembly assembly, DaoState.Founded before, ProcessId proposal, long number) {
        var context = new Context(
                assembly.dao,
                new Origin.Process(proposal, 1, 0, 0),
                100 + number,
                assembly.network.nowMillis,
                assembly.network.genesis,
                assembly.network.genesis.law(),
                Set.of());
        var decision = (Decision.Accepted<DaoEvent>)
                new DaoRules().decide(before, new DaoCommand.Conclude(number, 1, Majority.NONE), context);
        DaoState.Founded state = before;
        for (DaoEvent event : decision.events()) {
            state = event.evolve(state);
        }
        return state;
    }

    /** The same words could mean something else by other rules, so that members would have adopted what they never read. */
    @Test
    void dao08WhatWasProposedUnderOtherRulesIsNotDone() {
        Assembly assembly = Assembly.ofStakers(1_000, 10);
        ProcessId proposal = assembly.propose(0, doing(assembly.paying(0, 50)));
        var conclusion = new DaoCommand.Conclude(1, 1, Majority.NONE);
        var now = new Context(
                assembly.dao,
                new Origin.Process(proposal, 1, 0, 0),
                100,
                assembly.network.nowMillis,
                assembly.network.genesis,
                assembly.network.genesis.law(),
                Set.of());
        var later = new Context(
                now.self(),
                now.origin(),
                now.slot(),
                now.timestampMillis(),
                now.genesis(),
                now.law().with(Parameter.RULES_VERSION, 2),
                now.told());
        var done = (Decision.Accepted<DaoEvent>) new DaoRules().decide(assembly.state(), conclusion, now);
        assertThat(done.events()).noneMatch(DaoEvent.Executed.class::isInstance);
        var undone = (Decision.Accepted<DaoEvent>) new DaoRules().decide(assembly.state(), conclusion, later);
        assertThat(undone.events())
                .last()
                .isEqualTo(new DaoEvent.Executed(1, "the network's rules have changed since this was proposed"));
        assertThat(undone.outbox())
                .as("nobody but the proposal is told")
                .allMatch(each -> each.receiver().equals(proposal));
    }

    /** Another process cannot say what was adopted, and one proposal says it once. */
    @Test
    void dao08OnlyTheProposalItselfSaysHowItEnded() {
        Assembly assembly = Assembly.ofStakers(1_000, 1_000);
        ProcessId first = assembly.propose(0, doing(assembly.paying(0, 50)));
        ProcessId second = assembly.propose(1, doing());
        assertThat(assembly.proposals().keySet()).containsExactly(1L, 2L);
        assertThat(assembly.bounced(second, new DaoCommand.Conclude(1, 1, Majority.NONE)))
                .isEqualTo(Code.NOT_AUTHORISED);
        assembly.vote(0, first, 1);
        assembly.network.elapse(20 * DAY);
        assertThat(assembly.bounced(first, new DaoCommand.Conclude(1, 1, Majority.NONE)))
                .isEqualTo(Code.NOT_AUTHORISED);
        assertThat(assembly.treasury()).isEqualTo(Amount.ofTokens(450));
    }

    /** A stranger with many keys weighs no more than with one, where a registrar vouches for people. */
    @Test
    void charter02RootsOfStakesAreWorthNothingWithoutPeople() {
        var registrar = new Assembly(Assembly.charter(new Electorate.Named(), Assembly.VOTE), 1).who(0);
        var quadratic = new Electorate.StakingPeople(
                List.of(registrar), Assembly.STAKERS.locks().orElseThrow());
        var assembly = new Assembly(Assembly.charter(quadratic, Assembly.VOTE), 4);
        assembly.submit(0, assembly.dao, new DaoCommand.Register(assembly.who(1), Optional.empty()));
        assembly.submit(0, assembly.dao, new DaoCommand.Register(assembly.who(2), Optional.empty()));
        assembly.join(1, 100);
        assembly.join(2, 10_000);
        assembly.join(3, 10_000);
        assertThat(assembly.state().members()).containsOnlyKeys(List.of(assembly.who(1), assembly.who(2)));
        assertThat(Tables.at(assembly.state().members(), assembly.who(2)).weight())
                .isEqualTo(Tables.at(assembly.state().members(), assembly.who(1))
                        .weight()
                        .share(10, 1));
        assertThat(assembly.balance(3))
                .as("what was locked for nothing is free again")
                .isEqualTo(Amount.ofTokens(100_000));
    }
}
