package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.project.policy.SettlementPolicy;
import computer.autonet.protocol.rewards.Payout;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.role.Service;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.Update;
import computer.autonet.protocol.task.VoidReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The end of an attempt: frees, charges and pays its members. */
public final class AttemptFinisher {
    private final ProjectTransition progress;
    private final Context context;
    private final StakePenalties penalties;

    public AttemptFinisher(ProjectTransition progress) {
        this.progress = progress;
        this.context = progress.context();
        this.penalties = new StakePenalties(progress);
    }

    /** Where nobody has appealed. */
    void fail(
            Stage.Running running,
            VoidReason reason,
            List<Identity> compensated,
            List<MemberKey> silent,
            List<MemberKey> wrong) {
        fail(running, reason, compensated, silent, wrong, Optional.empty());
    }

    /**
     * PROJ-12, PROJ-13: the attempt came to nothing; who was silent is charged, and the round is repeated.
     *
     * @param compensated solvers among whom the charges of silent proposers are divided, or that are paid for unverified updates
     */
    void fail(
            Stage.Running running,
            VoidReason reason,
            List<Identity> compensated,
            List<MemberKey> silent,
            List<MemberKey> wrong,
            Optional<Identity> appellant) {
        Proposal proposal = running.proposal();
        dismiss(running, Optional.empty(), silent);
        chargeSilent(running, silent, compensated);
        penalties.slash(proposal.law(), wrong, appellant);
        List<Earning> earnings = new ArrayList<>();
        Amount price = RoundPolicies.pay(progress.state().terms()).compensation(reason, proposal.law());
        compensated.forEach(solver -> earn(earnings, Role.SOLVER, solver, price));
        if (!earnings.isEmpty()) {
            pay(earnings);
        }
        releaseReward();
        end(proposal, Optional.of(running.task()), reason, silent, wrong, earnings);
        progress.retry(reason.name());
    }

    /** PROJ-10: pays once, at publication; what nobody has earned stays in the escrow. */
    void publish(Stage.Averaging averaging, ProjectCommand.Published published) {
        Proposal proposal = averaging.task().proposal();
        TaskResult result = averaging.result();
        List<MemberKey> silent = MemberKey.together(result.silent(), published.silent());
        dismiss(averaging.task(), Optional.of(result), silent);
        chargeSilent(averaging.task(), silent, List.of());
        SettlementPolicy settlement = RoundPolicies.settlement(progress.state().terms());
        List<MemberKey> wrong = MemberKey.together(result.wrong(), settlement.slashedAtPublication(published));
        penalties.slash(proposal.law(), wrong, result.appellant());
        // PROJ-23: for a round in which it signed something false, nobody earns as a coordinator.
        // CHAL-11: where a court may yet prove a dissenter right, its pay is held like its slash.
        List<MemberKey> unpaid = RulesFeature.ROUND_REMEDIES.isEnacted(proposal.law())
                ? settlement.slashedAtPublication(published)
                : published.wrong();
        var dividends = new TreeMap<>(result.dividends());
        dividends.keySet().removeAll(MemberKey.in(Role.COORDINATOR, unpaid));
        Payout payout = RoundPolicies.pay(progress.state().terms())
                .payout(progress, proposal.law(), result, averaging.task().solvers(), dividends);
        List<Earning> earnings = new ArrayList<>();
        payout.solvers().forEach((who, amount) -> earn(earnings, Role.SOLVER, who, amount));
        payout.coordinators().forEach((who, amount) -> earn(earnings, Role.COORDINATOR, who, amount));
        payout.proposers().forEach((who, amount) -> earn(earnings, Role.PROPOSER, who, amount));
        published
                .aggregator()
                .or(() -> averaging.task().aggregators().stream()
                        .filter(MemberKey.in(Role.AGGREGATOR, published.wrong())::contains)
                        .filter(who -> !unpaid.contains(new MemberKey(Role.AGGREGATOR, who)))
                        .findFirst())
                .ifPresent(who -> earn(earnings, Role.AGGREGATOR, who, payout.aggregator()));
        List<Earning> paid = settlement.settle(progress, averaging, published, earnings);
        List<Identity> next = progress.turns(averaging.task().beacon(), proposal.round() + 1, proposal.law());
        end(
                new RoundSummary(
                        proposal.round(),
                        proposal.attempt(),
                        proposal.reference(),
                        Optional.of(averaging.task().task()),
                        Optional.empty(),
                        Optional.of(published.model()),
                        result.accepted().stream().map(Update::solver).toList(),
                        result.unaveraged(),
                        result.rejected(),
                        named(silent),
                        wrong,
                        total(earnings),
                        result.report()),
                paid);
        if (progress.state().countedRounds() >= progress.state().terms().rounds()) {
            settlement.finish(progress);
        } else if (keepsDiverging() && !progress.state().hasStoppedEarly()) {
            progress.pause("every training diverged in the last "
                    + progress.state().terms().attempts()
                    + " rounds; close the project and create one with a lower learning rate");
        } else if (RoundPolicies.pay(progress.state().terms()).hasBoughtNothing(progress.state())) {
            progress.pause(
                    "no holder has improved the model yet, and another round would spend more fees and test rows");
        } else {
            progress.record(new ProjectEvent.TurnsDrawn(next));
            progress.openAttempt();
        }
    }

    /** QUORUM-02: late members are not charged, and may already have returned. */
    private void chargeSilent(Stage.Running attempt, List<MemberKey> silent, List<Identity> compensated) {
        var absent = new ArrayList<>(silent);
        absent.removeAll(progress.state().scalingOrInitial().late());
        var fined = new ArrayList<>(absent);
        fined.removeAll(MissedWork.excused(progress.state().terms(), attempt, silent));
        penalties.chargeSilence(attempt.proposal().law(), fined, compensated);
        RoundPolicies.quorum(progress.state().terms()).ifPresent(quorum -> absent.forEach(progress::markAway));
    }

    /** OWNED-10. */
    private boolean keepsDiverging() {
        int inARow = 0;
        for (RoundSummary summary : progress.state().summaries()) {
            if (summary.model().isPresent()) {
                inARow = summary.allDiverged() ? inARow + 1 : 0;
            }
        }
        return inARow >= progress.state().terms().attempts();
    }

    public void pay(List<Earning> earnings) {
        pay(progress.state().escrow().lock(), earnings);
    }

    public void pay(long lock, List<Earning> earnings) {
        List<Payment> payments = earnings.stream()
                .map(e -> new Payment(e.member().identity().address(), e.amount()))
                .toList();
        progress.send(
                progress.escrow(),
                new AccountCommand.Pay(lock, progress.state().escrow().fee().withhold(payments, context.genesis())));
    }

    public static Amount total(List<Earning> earnings) {
        return earnings.stream().map(Earning::amount).reduce(Amount.ZERO, Amount::plus);
    }

    /** Whom a summary names as silent. */
    private static List<Identity> named(List<MemberKey> silent) {
        return silent.stream()
                .filter(member -> member.role() != Role.AGGREGATOR)
                .map(MemberKey::identity)
                .sorted()
                .distinct()
                .toList();
    }

    private static void earn(List<Earning> earnings, Role role, Identity who, Amount amount) {
        if (!amount.isZero()) {
            earnings.add(new Earning(new MemberKey(role, who), amount));
        }
    }

    /** PROJ-25: nobody is charged, because nobody knows who kept the process from answering. */
    void lapse() {
        abandon(VoidReason.LAPSED);
        progress.retry(VoidReason.LAPSED.name());
    }

    /** Ends an attempt that is past its proposals, without charges. */
    public void abandon(VoidReason reason) {
        Stage stage = progress.state().stage();
        if (stage instanceof Stage.Running running) {
            if (running.invitation().isPresent() || running.vacancy().isPresent()) {
                // The task waits for its committee, and has no deadline of its own for that.
                progress.send(running.task(), new TaskCommand.Committee(List.of(), Tables.empty(), Optional.empty()));
            }
            abandon(running, reason);
        } else if (stage instanceof Stage.Averaging averaging) {
            abandon(averaging.task(), reason);
        } else if (stage instanceof Stage.Drawing drawing) {
            for (Identity solver : drawing.invitation().members()) {
                progress.send(
                        context.owned(Kind.SOLVER, solver.address()),
                        new SolverCommand.Release(drawing.proposal().reference(), Service.UNUSED));
            }
            endVoid(drawing.proposal(), Optional.empty(), reason, List.of(), List.of());

        } else if (stage instanceof Stage.Seeding seeding) {
            endVoid(seeding.proposal(), Optional.empty(), reason, List.of(), List.of());

        } else {
            end(((Stage.Funding) stage).proposal(), Optional.empty(), reason, List.of(), List.of(), List.of());
        }
    }

    private void abandon(Stage.Running running, VoidReason reason) {
        dismiss(running, Optional.empty(), List.of());
        endVoid(running.proposal(), Optional.of(running.task()), reason, List.of(), List.of());
    }

    /** The reward returns to the escrow's balance. */
    void endVoid(
            Proposal proposal,
            Optional<ProcessId> task,
            VoidReason reason,
            List<MemberKey> silent,
            List<MemberKey> wrong) {
        releaseReward();
        end(proposal, task, reason, silent, wrong, List.of());
    }

    private void end(
            Proposal proposal,
            Optional<ProcessId> task,
            VoidReason reason,
            List<MemberKey> silent,
            List<MemberKey> wrong,
            List<Earning> earnings) {
        end(
                new RoundSummary(
                        proposal.round(),
                        proposal.attempt(),
                        proposal.reference(),
                        task,
                        Optional.of(reason),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        List.of(),
                        named(silent),
                        wrong,
                        total(earnings),
                        Optional.empty()),
                earnings);
    }

    /** What was not paid is free in the escrow again. */
    public void releaseReward() {
        RoundPolicies.pay(progress.state().terms())
                .release(progress, progress.state().escrow().lock());
    }

    private void end(RoundSummary summary, List<Earning> earnings) {
        progress.record(new ProjectEvent.AttemptEnded(summary, earnings));
    }

    /** PROJ-11: frees solvers and coordinators, and tells them how they served. */
    private void dismiss(Stage.Running running, Optional<TaskResult> result, List<MemberKey> silent) {
        Hash reference = running.proposal().reference();
        List<Identity> accepted = result.map(
                        r -> r.accepted().stream().map(Update::solver).toList())
                .orElse(List.of());
        for (Identity solver : running.solvers()) {
            Service service = silent.contains(new MemberKey(Role.SOLVER, solver))
                    ? Service.SILENT
                    : result.isEmpty() ? Service.UNUSED : accepted.contains(solver) ? Service.GOOD : Service.POOR;
            progress.send(context.owned(Kind.SOLVER, solver.address()), new SolverCommand.Release(reference, service));
        }
        // A committee that was still being asked: who took a seat is free; who answers later is freed then.
        running.invitation()
                .ifPresent(open ->
                        open.members().forEach(who -> unseat(open.reference(), who, Service.UNUSED, Tables.empty())));
        running.seats().ifPresent(seats -> {
            for (Seat seat : seats.accepted()) {
                Identity who = seat.coordinator();
                // TASK-19: what the first committee found can stand, and this one has come for nothing.
                boolean decided = result.stream()
                        .flatMap(r -> r.certifiers().stream())
                        .anyMatch(other -> other.coordinator().equals(who));
                Service service = silent.contains(new MemberKey(Role.COORDINATOR, who))
                        ? Service.SILENT
                        : !decided
                                ? Service.UNUSED
                                : result.get().dividends().containsKey(who) ? Service.GOOD : Service.POOR;
                SortedMap<Identity, Integer> bonds = result.stream()
                        .flatMap(r -> r.bonds().stream())
                        .filter(row -> row.coordinator().equals(who))
                        .findFirst()
                        .map(Seat::bonds)
                        .orElse(Tables.empty());
                unseat(seats.reference(), who, service, bonds);
            }
        });
    }

    void unseat(Hash reference, Identity coordinator, Service service, SortedMap<Identity, Integer> bonds) {
        progress.send(
                context.owned(Kind.COORDINATOR, coordinator.address()),
                new CoordinatorCommand.Unseat(reference, service, bonds));
    }
}
