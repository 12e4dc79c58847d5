package computer.autonet.protocol.dao;

import static computer.autonet.protocol.dao.Assembly.DAY;
import static computer.autonet.protocol.dao.Assembly.HOUR;
import static computer.autonet.protocol.dao.Assembly.doing;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.Recount;
import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.VetoRight;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.proposal.ProposalState.Ending;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Members approve proposals at any time, and what most of them approve for long enough takes effect (CHARTER-09, DAO-09). */
class ApprovalTest {
    private static final Procedure APPROVAL = new Procedure.Approval(30 * DAY, 200_000);

    private static Assembly of(long... stakes) {
        var assembly = new Assembly(Assembly.charter(Assembly.STAKERS, APPROVAL), stakes.length);
        for (int i = 0; i < stakes.length; i++) {
            assembly.join(i, stakes[i]);
        }
        return assembly;
    }

    private static ProcessId put(Assembly assembly, int person, long pay) {
        SealedEntry entry =
                assembly.submit(person, assembly.dao, Assembly.proposal(doing(assembly.paying(person, pay))));
        assembly.network.settle();
        return entry.draft().created(assembly.dao).get(0);
    }

    private static void approve(Assembly assembly, int person, Long... numbers) {
        assembly.submit(person, assembly.dao, new DaoCommand.Approve(List.of(numbers)));
        assembly.network.settle();
    }

    private static ProposalState.Closed over(Assembly assembly, ProcessId proposal) {
        return (ProposalState.Closed) assembly.state(proposal);
    }

    private static Recount.Result recount(Assembly assembly, ProcessId proposal) {
        return Recount.of(
                        assembly.network.log(proposal).stream()
                                .map(SealedEntry::draft)
                                .toList(),
                        assembly.dao,
                        assembly.network.log(assembly.dao).stream()
                                .map(SealedEntry::draft)
                                .toList())
                .orElseThrow();
    }

    @Test
    void dao09WhatMostApproveTakesEffectAfterTheDelayAndTheNextMustOutdoIt() {
        Assembly assembly = of(300, 200, 100);
        ProcessId first = put(assembly, 0, 10);
        ProcessId second = put(assembly, 1, 20);
        approve(assembly, 0, 1L);
        approve(assembly, 1, 2L);
        assertThat(assembly.state().standing().leading()).isEqualTo(1);
        assembly.network.elapse(DAY);
        assertThat(over(assembly, first).ending()).isEqualTo(Ending.DONE);
        assertThat(over(assembly, first).count().support()).isEqualTo(Amount.ofTokens(300));
        assertThat(assembly.treasury()).isEqualTo(Amount.ofTokens(490));
        assertThat(recount(assembly, first)).matches(Recount.Result::agrees);
        // The two others come to exactly as much: not more.
        approve(assembly, 2, 2L);
        assertThat(assembly.state().standing().leading()).isEqualTo(1);
        assembly.join(2, 101);
        assertThat(assembly.state().standing().leading()).isEqualTo(2);
        assembly.network.elapse(DAY);
        assertThat(over(assembly, second).ending()).isEqualTo(Ending.DONE);
        assertThat(assembly.treasury()).isEqualTo(Amount.ofTokens(470));
        assertThat(recount(assembly, second)).matches(Recount.Result::agrees);
    }

    /** A change of the law of the network is adopted by approval, takes effect after the delay, and stays until it is outdone. */
    @Test
    void charter09Const07WhatMostApproveChangesTheLawOfTheNetwork() {
        Assembly assembly = of(300, 200);
        assembly.govern();
        for (long pay : List.of(500_000L, 510_000L)) {
            var law = new Measure.ChangeLaw(Tables.with(Tables.empty(), "solver-pay", pay));
            assembly.submit(pay == 500_000 ? 0 : 1, assembly.dao, Assembly.proposal(doing(law)));
            assembly.network.settle();
        }
        approve(assembly, 0, 1L);
        approve(assembly, 1, 2L);
        assembly.network.elapse(DAY - HOUR);
        assertThat(solverPay(assembly)).isNotEqualTo(500_000);
        assembly.network.elapse(HOUR);
        assertThat(solverPay(assembly)).isEqualTo(500_000);
        assembly.network.elapse(5 * DAY);
        assertThat(solverPay(assembly)).as("fewer approve the other").isEqualTo(500_000);
        assertThat(Tables.at(assembly.proposals(), 1L).stage()).isEqualTo(Tabled.Stage.OVER);
        assertThat(Tables.at(assembly.proposals(), 2L).stage()).isEqualTo(Tabled.Stage.STANDING);
    }

    private static long solverPay(Assembly assembly) {
        return assembly.network
                .state(assembly.constitution(), ConstitutionState.class)
                .laws()
                .latest()
                .get(Parameter.SOLVER_PAY);
    }

    /** 40,000 ATN, a tenth of all, stand behind it only in its last minute; and later for a day. */
    @Test
    void const09VotesThatAreBorrowedForAMomentDoNotReplaceTheGuardians() {
        Assembly assembly = of(1_000, 10);
        assembly.govern();
        var law = Tables.with(Tables.<String, Long>empty(), "enactment-notice", 2 * HOUR);
        assembly.submit(
                0,
                assembly.dao,
                Assembly.proposal(doing(new Measure.Ratify("Coup", "Obey.", law, Optional.empty(), Optional.empty()))));
        assembly.network.settle();
        approve(assembly, 0, 1L);
        assembly.network.elapse(DAY - 60_000);
        assembly.join(0, 40_000);
        assembly.network.elapse(60_000);
        assembly.join(0, 1_000);
        assembly.network.elapse(DAY);
        assertThat(membersDecide(assembly)).isFalse();
        assembly.join(0, 40_000);
        assembly.network.elapse(DAY);
        assertThat(membersDecide(assembly)).isTrue();
    }

    private static boolean membersDecide(Assembly assembly) {
        return assembly.network
                .state(assembly.constitution(), ConstitutionState.class)
                .membersDecide();
    }

    /** Locks, approves and has its money back at once: that has led for a moment, and nothing follows from it. */
    @Test
    void dao09VotesThatAreBorrowedForAMomentDecideNothing() {
        Assembly assembly = of(300, 5_000);
        ProcessId raid = put(assembly, 1, 100);
        approve(assembly, 1, 1L);
        assertThat(assembly.state().standing().leading()).isEqualTo(1);
        assembly.submit(1, assembly.dao, new DaoCommand.Leave());
        assembly.network.settle();
        assertThat(assembly.balance(1)).as("nothing of it stays locked").isEqualTo(Amount.ofTokens(100_000));
        assertThat(assembly.state().standing().leading()).isZero();
        assembly.network.elapse(31 * DAY);
        assertThat(over(assembly, raid).ending()).isEqualTo(Ending.REJECTED);
        assertThat(assembly.treasury()).isEqualTo(Amount.ofTokens(500));
    }

    @Test
    void dao09MembersStopWhatLeadsByApprovingThatNothingChanges() {
        Assembly assembly = of(300, 200, 200);
        ProcessId proposal = put(assembly, 0, 100);
        approve(assembly, 0, 1L);
        assembly.network.elapse(23 * HOUR);
        approve(assembly, 1, 0L);
        approve(assembly, 2, 0L);
        assertThat(assembly.state().standing().leading()).isZero();
        assembly.network.elapse(2 * DAY);
        // It is open still, and when others give up it begins to lead anew.
        approve(assembly, 2);
        assertThat(assembly.state().standing().leading()).isEqualTo(1);
        assembly.network.elapse(23 * HOUR);
        assertThat(assembly.state(proposal)).isInstanceOf(ProposalState.Approving.class);
        assembly.submit(0, proposal, new ProposalCommand.Cancel());
        assembly.network.settle();
        assertThat(assembly.state().standing().leading()).isZero();
        assembly.network.elapse(2 * DAY);
        assertThat(over(assembly, proposal).ending()).isEqualTo(Ending.CANCELLED);
        assertThat(assembly.treasury()).isEqualTo(Amount.ofTokens(500));
    }

    /** The treasury cannot pay: nothing of it has happened, and something else can lead. */
    @Test
    void dao09WhatFailsLeadsNoMore() {
        Assembly assembly = of(300, 200);
        ProcessId first = put(assembly, 0, 60);
        ProcessId second = put(assembly, 1, 60);
        approve(assembly, 0, 1L, 2L);
        assembly.network.elapse(DAY);
        assertThat(over(assembly, first).ending()).isEqualTo(Ending.DONE);
        approve(assembly, 1, 2L);
        assembly.network.elapse(DAY);
        assertThat(over(assembly, second).ending()).isEqualTo(Ending.FAILED);
        assertThat(over(assembly, second).note()).contains("leaves 40 ATN");
        assertThat(assembly.state().standing().leading()).isZero();
    }

    @Test
    void dao09NobodyCampsOnWhatIsYetToCome() {
        Assembly assembly = of(300, 100);
        put(assembly, 0, 10);
        assembly.refused(0, assembly.dao, new DaoCommand.Approve(List.of(2L)), Code.INVALID_ARGUMENT);
        assembly.refused(0, assembly.dao, new DaoCommand.Approve(List.of(1L, 1L)), Code.INVALID_ARGUMENT);
        assembly.refused(0, assembly.dao, new DaoCommand.Approve(List.of()), Code.ALREADY_DONE);
        assembly.refused(0, Assembly.ofStakers(100).dao, new DaoCommand.Approve(List.of(0L)), Code.NO_SUCH_PROCESS);
    }

    @Test
    void charter09ApprovalNeedsLocksTimeAndNoVeto() {
        Charter fit = Assembly.charter(Assembly.STAKERS, APPROVAL);
        assertThat(fit.unfit()).isEmpty();
        assertThat(Assembly.charter(new Electorate.Named(), APPROVAL).unfit()).isPresent();
        assertThat(new Charter(
                                fit.electorate(),
                                APPROVAL,
                                0,
                                DAY,
                                fit.spending(),
                                DAY,
                                Optional.empty(),
                                List.of(),
                                List.of(),
                                Optional.empty())
                        .unfit())
                .hasValueSatisfying(refusal -> assertThat(refusal.detail()).contains("delay"));
        var veto = new VetoRight(List.of(new Assembly(fit, 1).who(0)), 1, 600_000);
        assertThat(new Charter(
                                fit.electorate(),
                                APPROVAL,
                                DAY,
                                DAY,
                                fit.spending(),
                                DAY,
                                Optional.of(veto),
                                List.of(),
                                List.of(),
                                Optional.empty())
                        .unfit())
                .hasValueSatisfying(refusal -> assertThat(refusal.detail()).contains("veto"));
    }
}
