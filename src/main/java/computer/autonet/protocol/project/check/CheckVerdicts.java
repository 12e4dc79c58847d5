package computer.autonet.protocol.project.check;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.AttemptFinisher;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PendingRound;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.ProjectTransition;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.StakePenalties;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.VoidReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Enforces the end of a disputed or abandoned check: fines the loser and withdraws models (CHECK-07, CHECK-10). */
public record CheckVerdicts(ProjectTransition progress) {
    /** CHECK-13: the votes of both panels count together, so the coordinators left over for an appeal cannot outvote a larger group. */
    void enforceAppeal(PendingRound round, UpdateCheck check, PanelVerdict second) {
        PanelVerdict first = check.verdict().orElseThrow();
        if (first.forged() == second.forged()) {
            enforce(
                    round,
                    check,
                    first.forged(),
                    Stream.concat(second.majority().stream(), first.majority().stream())
                            .toList());
        } else if (second.margin() > first.margin()) {
            new StakePenalties(progress)
                    .slash(round.checked().law(), MemberKey.all(Role.COORDINATOR, first.majority()), Optional.empty());
            enforce(round, check, second.forged(), second.majority());
        } else if (second.margin() < first.margin()) {
            enforce(round, check, first.forged(), first.majority());
        } else {
            abandon(round, check);
        }
    }

    /** @param seats those that voted for this verdict */
    void enforce(PendingRound round, UpdateCheck check, boolean forged, List<Identity> seats) {
        MemberKey accuser = check.accuser().orElseThrow();
        Law law = round.checked().law();
        progress.record(
                new ProjectEvent.CheckRuled(round.round(), check.update().solver(), accuser.identity(), forged));
        if (!forged) {
            progress.record(new ProjectEvent.CheckChanged(round.task(), check.approved()));
            fine(law, accuser, check.solver(), seats);
            return;
        }
        var cause = new Rollback(round.task(), Optional.of(check.solver()));
        close(round, check, CheckOutcome.FORGED, List.of(accuser));
        withdrawFrom(round, cause);
        dropOpenChecks(check.solver(), cause);
        fine(law, check.solver(), accuser, seats);
        check.approvers().forEach(approver -> fine(law, approver, accuser, List.of()));
    }

    /** CHECK-08: nothing is proved, so nobody is fined. An accuser is paid only if it has risked a panel's verdict. */
    void abandon(PendingRound round, UpdateCheck check) {
        close(
                round,
                check,
                CheckOutcome.UNVERIFIED,
                check.panels() > 0 ? check.accuser().stream().toList() : List.of());
        withdrawFrom(round, new Rollback(round.task(), Optional.empty()));
    }

    /** Withdraws the round that was running when its base was withdrawn. */
    public void withdrawOnPublication(Rollback cause) {
        List<PendingRound> pending = progress.state().checkedRounds();
        withdraw(List.of(pending.get(pending.size() - 1)), cause);
        cause.forger().ifPresent(forger -> dropOpenChecks(forger, cause));
    }

    /** One bond funds one dispute, so a forger's other unsettled updates are dropped unless a panel has already judged them. */
    private void dropOpenChecks(MemberKey forger, Rollback cause) {
        for (PendingRound round : progress.state().checkedRounds()) {
            round.checked()
                    .find(forger.identity())
                    .filter(check -> !check.isClosed() && check.verdict().isEmpty())
                    .ifPresent(check -> {
                        List<MemberKey> earners = check.accuser()
                                .map(List::of)
                                .orElseGet(() -> MemberKey.together(
                                        check.approvers(), check.step().replaying()));
                        close(round, check, CheckOutcome.UNVERIFIED, earners);
                        withdrawFrom(round, cause);
                    });
        }
    }

    private void close(PendingRound round, UpdateCheck check, CheckOutcome outcome, List<MemberKey> earners) {
        progress.record(new ProjectEvent.CheckChanged(round.task(), check.at(new CheckStep.Closed(outcome, earners))));
    }

    private void withdrawFrom(PendingRound first, Rollback cause) {
        ProjectState.Founded state = progress.state();
        if (state.isWithdrawn(first.round())) {
            return;
        }
        withdraw(
                state.checkedRounds().stream()
                        .filter(round -> round.round() >= first.round() && !state.isWithdrawn(round.round()))
                        .toList(),
                cause);
        Stage stage = state.stage();
        if (stage instanceof Stage.Running || stage instanceof Stage.Averaging) {
            // Its solvers are already working, so the task finishes and is paid.
            if (state.scalingOrInitial().rollback().isEmpty()) {
                progress.record(new ProjectEvent.BaseWithdrawn(cause));
            }
            return;
        }
        if (stage.lapses()) {
            new AttemptFinisher(progress).abandon(VoidReason.CHALLENGE_UPHELD);
        }
        progress.awaitMembers();
    }

    private void withdraw(List<PendingRound> rounds, Rollback cause) {
        progress.record(new ProjectEvent.ModelsWithdrawn(
                rounds.stream().map(PendingRound::round).toList(), cause.task()));
        cause.forger()
                .ifPresent(forger -> rounds.forEach(
                        round -> progress.record(new ProjectEvent.DamagesAssigned(round.task(), forger))));
    }

    /** The fine leaves enough of a forger's stake to pay for the withdrawn rounds. */
    private void fine(Law law, MemberKey loser, MemberKey winner, List<Identity> seats) {
        ProjectTerms terms = progress.state().terms();
        var bond = new CheckBond(terms, law);
        Amount stake = Tables.at(progress.state().roster(), loser).stake();
        boolean owesDamages = progress.state().checkedRounds().stream()
                .anyMatch(round -> round.checked().forger().equals(Optional.of(loser)));
        Amount available = owesDamages ? stake.minus(bond.damages().min(stake)) : stake;
        Amount amount = Collections.max(List.of(bond.fine(seats.size()), law.share(Parameter.FORGERY_SLASH, stake)))
                .min(available);
        List<Earning> awards = new ArrayList<>();
        MemberKey.all(Role.COORDINATOR, seats).forEach(seat -> awards.add(new Earning(seat, terms.updatePay(law))));
        awards.add(new Earning(winner, amount.share(1, 2)));
        new StakePenalties(progress).fine(loser, amount, awards);
    }
}
