package computer.autonet.protocol.project.policy;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.AttemptFinisher;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PendingRound;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.ProjectTransition;
import computer.autonet.protocol.project.RoundLiability;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.StakePenalties;
import computer.autonet.protocol.project.check.CheckBond;
import computer.autonet.protocol.project.check.CheckDraws;
import computer.autonet.protocol.project.check.CheckVerdicts;
import computer.autonet.protocol.project.check.CheckerRecords;
import computer.autonet.protocol.project.check.PanelRoster;
import computer.autonet.protocol.project.check.RoundChecks;
import computer.autonet.protocol.project.check.UpdateCheck;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Update;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Holds a round's pay until checkers have replayed all of its updates (CHECK-01, CHECK-09). */
final class CheckedSettlement extends SettlementPolicy {
    @Override
    public Optional<ProcessId> court() {
        return Optional.empty();
    }

    @Override
    public boolean keepsEvidence() {
        return false;
    }

    /** CHECK-08: enough for every redraw and panel behind a full queue, and for a stalled beacon. */
    @Override
    public long liabilityMillis(PhaseTimes phases, Law law) {
        return law.get(Parameter.BEACON_PATIENCE)
                + (phases.commitMillis() + phases.openMillis())
                        * RoundChecks.MAX_PENDING
                        * (UpdateCheck.MAX_CHECKERS + UpdateCheck.MAX_PANELS);
    }

    @Override
    public int seatBondInPays() {
        return 0;
    }

    @Override
    public Amount solverStake(ProjectTerms terms, Law law) {
        return new CheckBond(terms, law).stake();
    }

    @Override
    public Amount rollbackReserve(ProjectTerms terms, Law law) {
        return new CheckBond(terms, law).uncovered();
    }

    @Override
    public int repeatedRounds(ProjectState.Founded state) {
        return state.nonFinal().withdrawn().size();
    }

    @Override
    public int servedRound(ProjectState.Founded state) {
        return state.ranking().best(state::isFinal);
    }

    @Override
    public List<MemberKey> slashedAtPublication(ProjectCommand.Published published) {
        return published.wrong();
    }

    @Override
    public List<Earning> settle(
            ProjectTransition progress,
            Stage.Averaging averaging,
            ProjectCommand.Published published,
            List<Earning> earnings) {
        ProjectState.Founded state = progress.state();
        Law law = averaging.task().proposal().law();
        long now = progress.context().timestampMillis();
        List<Identity> solvers =
                averaging.result().accepted().stream().map(Update::solver).toList();
        var records = new CheckerRecords(progress);
        records.suspendLateSolvers();
        earnings.stream().map(Earning::member).forEach(records::delivered);
        // Solvers earn by the outcome of their checks.
        List<Earning> certain = earnings.stream()
                .filter(earning -> earning.member().role() != Role.SOLVER)
                .toList();
        progress.record(new ProjectEvent.PayHeld(new PendingRound(
                state.round(),
                averaging.task().task(),
                state.escrow().lock(),
                now,
                now + liabilityMillis(state.terms().phases(), law),
                0,
                certain,
                new RoundLiability(published.reference(), Optional.empty(), solvers, List.of(), List.of(), List.of()),
                Optional.of(RoundChecks.of(
                        law, averaging.result(), progress.context().slot(), PanelRoster.ofAttempt(state))))));
        state.scalingOrInitial().rollback().ifPresent(new CheckVerdicts(progress)::withdrawOnPublication);
        return List.of();
    }

    /** A withdrawn round returns its reward when it is settled, and its replacement may need that money. */
    @Override
    public boolean awaitsChecks(ProjectState.Founded state) {
        List<PendingRound> pending = state.nonFinal().pending();
        return pending.size() >= RoundChecks.MAX_PENDING
                || (isEnding(state) && !pending.isEmpty())
                || pending.stream().anyMatch(round -> state.isWithdrawn(round.round()));
    }

    private static boolean isEnding(ProjectState.Founded state) {
        return state.scalingOrInitial().closing() || !state.hasRoundsLeft();
    }

    /** CHECK-11. */
    @Override
    public boolean admitAttempt(ProjectTransition progress) {
        ProjectState.Founded state = progress.state();
        if (awaitsChecks(state)) {
            progress.awaitMembers();
        } else if (isEnding(state)) {
            progress.complete();
        } else if (repeatedRounds(state) >= ProjectTerms.MAX_ROUNDS) {
            progress.pause(repeatedRounds(state) + " rounds were withdrawn; close the project and create another");
        } else {
            return true;
        }
        return false;
    }

    @Override
    public void finish(ProjectTransition progress) {
        progress.openAttempt();
    }

    @Override
    public void close(ProjectTransition progress) {
        progress.record(new ProjectEvent.CloseRequested());
        progress.openAttempt();
    }

    @Override
    public void advance(ProjectTransition progress) {
        var draws = new CheckDraws(progress);
        draws.planRechecks();
        List<PendingRound> finished = progress.state().checkedRounds().stream()
                .takeWhile(round -> round.checked().isFinished())
                .toList();
        finished.forEach(round -> pay(progress, round));
        if (!finished.isEmpty()) {
            progress.afterSettlement();
        }
        draws.askBeaconIfNeeded();
    }

    /** CHECK-10: a forger pays workers directly, so the owner gains nothing from a rollback and the escrow awaits no refund. */
    private static void pay(ProjectTransition progress, PendingRound round) {
        List<Earning> prices = new CheckerRecords(progress)
                .withholdForfeits(
                        round.checked().earnings(progress.state().terms()).toList());
        List<Earning> earnings =
                Stream.concat(round.earnings().stream(), prices.stream()).toList();
        List<Earning> fromEscrow = round.checked()
                .forger()
                .map(forger -> new StakePenalties(progress).payFromStake(forger, earnings))
                .orElse(earnings);
        if (!fromEscrow.isEmpty()) {
            new AttemptFinisher(progress).pay(round.lock(), fromEscrow);
        }
        progress.send(progress.escrow(), new AccountCommand.Release(round.lock(), 0));
        progress.record(new ProjectEvent.RewardSpent(round.task(), AttemptFinisher.total(fromEscrow)));
        progress.record(new ProjectEvent.RoundSettled(round.round(), earnings));
    }
}
