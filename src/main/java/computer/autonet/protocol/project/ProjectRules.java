package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.coordinator.CoordinatorEvent;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.check.CheckDraws;
import computer.autonet.protocol.project.check.CheckHandler;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.VoidReason;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Decides for projects: who takes part, whose turn it is, who is drawn, and who is paid. */
public final class ProjectRules implements Rules<ProjectState, ProjectCommand, ProjectEvent> {
    /** PROJ-19: how long a project waits before it asks its escrow again for money that is on its way. */
    public static final long ASK_AGAIN_MILLIS = 1_000;

    @Override
    public Kind kind() {
        return Kind.PROJECT;
    }

    @Override
    public ProjectState initial(ProcessId id, Genesis genesis) {
        return new ProjectState.Unfounded();
    }

    @Override
    public boolean exists(ProjectState state) {
        return state instanceof ProjectState.Founded;
    }

    @Override
    public Decision<ProjectEvent> decide(ProjectState state, ProjectCommand command, Context context) {
        if (state instanceof ProjectState.Founded founded) {
            return command.accept(new ProjectHandler(founded, context));
        }
        if (command instanceof ProjectCommand.Found found) {
            return found(found, context);
        }
        return Decision.refuse(Code.WRONG_PHASE, "the project is not founded", "found it first");
    }

    /** PROJ-01: the first entry, from the owner's account. */
    private static Decision<ProjectEvent> found(ProjectCommand.Found command, Context context) {
        if (!context.sentBy(context.accountOf(command.owner().address()))) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    context.origin() + " is not the account of "
                            + command.owner().brief(),
                    "an owner founds projects from its own account");
        }
        Acts<ProjectEvent> acts = Acts.in(context);
        Amount funds = command.backing()
                .filter(fund -> fund.asset().isAtn())
                .map(Backing::amount)
                .orElse(Amount.ZERO);
        acts.event(new ProjectEvent.Founded(
                command.owner(),
                command.terms(),
                funds,
                RulesFeature.PROJECT_REPORTS.isEnacted(context.law()),
                RulesFeature.FAIR_REPORTS.isEnacted(context.law()),
                NetworkFee.of(context.law()).millionths()));
        long joining =
                command.terms().joiningTime(context.genesis().timeDivisor()).toMillis();
        if (joining > 0) {
            acts.event(new ProjectEvent.JoiningOpened(context.timestampMillis() + joining));
        }
        // PROJ-19
        command.backing().ifPresent(fund -> {
            var payment = new Payment(context.self().hash(), fund.amount());
            acts.send(context.sender(), new AccountCommand.Pay(fund.lock(), List.of(payment)));
            acts.send(context.sender(), new AccountCommand.Release(fund.lock(), 0));
        });
        return acts.accept();
    }

    /** A beacon, money or a proposer was waited for, or a challenge window has closed. */
    @Override
    public Decision.Accepted<ProjectEvent> onDeadline(ProjectState state, Context context) {
        var progress = new ProjectTransition((ProjectState.Founded) state, context);
        long attemptDue = progress.state().attemptDueMillis();
        if (progress.state().finality().isEmpty() || (attemptDue > 0 && attemptDue <= context.timestampMillis())) {
            onAttemptDeadline(progress, context);
        }
        new RoundChallenges(progress).settleDue();
        CheckHandler.onDeadline(progress);
        return progress.accepted();
    }

    private static void onAttemptDeadline(ProjectTransition progress, Context context) {
        if (progress.state().lapsed(context.timestampMillis())) {
            new AttemptFinisher(progress).lapse();
        } else if (progress.state().stage().isJoiningTime()) {
            progress.record(new ProjectEvent.Gathering());
            progress.openAttempt();
        } else if (progress.state().stage() instanceof Stage.Funding) {
            progress.record(new ProjectEvent.FundsAwaited(0));
            progress.askReward();
        } else if (progress.state().stage() instanceof Stage.Seeding seeding) {
            progress.record(new ProjectEvent.BeaconPostponed(0));
            progress.askBeacon(seeding.proposal().reference());
        } else if (progress.state().stage() instanceof Stage.Gathering gathering) {
            progress.record(new ProjectEvent.BeaconPostponed(0));
            progress.askBeacon(gathering.turns().orElseThrow());
        } else if (progress.state().stage() instanceof Stage.Running running) {
            progress.record(new ProjectEvent.BeaconPostponed(0));
            progress.askBeacon(running.vacancy().orElseThrow().reference());
        } else {
            progress.proposalsLate();
        }
    }

    /** PROJ-07, PROJ-08: the reward is set aside; a solver takes part; a coordinator takes its seat; a slash is paid. */
    @Override
    public Decision.Accepted<ProjectEvent> onDone(
            ProjectState state, Command ours, List<Event> events, Context context) {
        var progress = new ProjectTransition((ProjectState.Founded) state, context);
        var draws = new Draws(progress);
        if (ours instanceof AccountCommand.Lock request) {
            events.stream()
                    .filter(AccountEvent.Locked.class::isInstance)
                    .map(AccountEvent.Locked.class::cast)
                    .forEach(locked -> {
                        if (JurorFees.isRequest(request)) {
                            JurorFees.onLocked(progress, locked.lock());
                        } else {
                            rewardLocked(progress, locked.lock());
                        }
                    });
        } else if (ours instanceof SolverCommand.Assign assign) {
            draws.solverAccepts(assign);
        } else if (ours instanceof CoordinatorCommand.Seat seat) {
            events.stream()
                    .filter(CoordinatorEvent.Seated.class::isInstance)
                    .map(CoordinatorEvent.Seated.class::cast)
                    .forEach(seated -> draws.coordinatorAccepts(seat, seated.bonds()));
        } else {
            progress.charged(ours).ifPresent(progress::slashConfirmed);
        }
        return progress.accepted();
    }

    /** PROJ-25: money for an attempt that has lapsed is free again. */
    private static void rewardLocked(ProjectTransition progress, long lock) {
        if (progress.state().stage() instanceof Stage.Funding) {
            RoundPolicies.pay(progress.state().terms()).onLocked(progress);
            progress.fundFrom(lock);
        } else {
            progress.send(progress.escrow(), new AccountCommand.Release(lock, 0));
            // PROJ-34: the escrow was swept while this money was locked.
            if (progress.state().stage() instanceof Stage.Complete
                    && RulesFeature.CANCELLATION.isEnacted(progress.context().law())) {
                progress.sweep();
            }
        }
    }

    @Override
    public Decision.Accepted<ProjectEvent> onBounce(
            ProjectState state, Command ours, Refusal refusal, Context context) {
        var progress = new ProjectTransition((ProjectState.Founded) state, context);
        var draws = new Draws(progress);
        Stage stage = progress.state().stage();
        if (ours instanceof CommitteeCommand.Await request && request.answer() instanceof ProjectCommand.Seed refused) {
            new CheckDraws(progress).postpone(refused.reference());
        }
        Optional<MemberKey> unbacked = progress.charged(ours);
        if (unbacked.isPresent()) {
            // PROJ-31
            progress.leave(unbacked.get());
        } else if (ours instanceof AccountCommand.Lock && stage instanceof Stage.Funding) {
            // PROJ-19: nothing was paid from the founding's money yet, so that it must be on its way if it is not
            // there.
            if (progress.state()
                    .escrow()
                    .awaited()
                    .covers(RoundPolicies.pay(progress.state().terms())
                            .nextLock(progress.state())
                            .orElseThrow())) {
                progress.record(new ProjectEvent.FundsAwaited(context.timestampMillis() + ASK_AGAIN_MILLIS));
            } else {
                progress.pause("the escrow cannot pay the round: " + refusal.detail());
            }
        } else if (ours instanceof AccountCommand.Pay
                && context.sentBy(context.accountOf(progress.state().owner().address()))
                && !progress.state().escrow().awaited().isZero()) {
            progress.record(new ProjectEvent.FundsMissing());
        } else if (ours instanceof CommitteeCommand.Await await
                && await.answer() instanceof ProjectCommand.Seed seed
                && stage.seeded().filter(seed.reference()::equals).isPresent()) {
            progress.record(new ProjectEvent.BeaconPostponed(context.timestampMillis() + ASK_AGAIN_MILLIS));
        } else if (ours instanceof SolverCommand.Assign assign
                && stage instanceof Stage.Drawing drawing
                && drawing.invitation().reference().equals(assign.reference())) {
            progress.record(new ProjectEvent.SolverDeclined());
            draws.declines(Role.SOLVER, assign.solver(), drawing.proposal().law(), refusal);
            Invitation after = ((Stage.Drawing) progress.state().stage()).invitation();
            if (after.asked() > drawing.invitation().asked()) {
                draws.askSolver(drawing.proposal(), after.candidates().get(after.asked() - 1));
            }
            draws.solversIfComplete();
        } else if (ours instanceof CoordinatorCommand.Seat seat
                && stage instanceof Stage.Running running
                && running.invitation().isPresent()
                && running.invitation().get().reference().equals(seat.reference())) {
            progress.record(new ProjectEvent.CoordinatorDeclined());
            draws.declines(
                    Role.COORDINATOR, seat.coordinator(), running.proposal().law(), refusal);
            var after = (Stage.Running) progress.state().stage();
            Invitation invitation = after.invitation().orElseThrow();
            if (invitation.asked() > running.invitation().get().asked()) {
                draws.askCoordinator(after, invitation.candidates().get(invitation.asked() - 1));
            }
            draws.committeeIfComplete();
        } else if (ours instanceof AggregatorCommand.Aggregate aggregate
                && stage instanceof Stage.Averaging averaging
                && averaging
                        .task()
                        .proposal()
                        .reference()
                        .equals(aggregate.terms().reference())) {
            unpublished(progress, averaging, List.of());
        } else if (ours instanceof TaskCommand.Open
                && stage instanceof Stage.Running running
                && context.sentBy(running.task())) {
            new AttemptFinisher(progress).fail(running, VoidReason.NO_SOLUTION, List.of(), List.of(), List.of());
        }
        return progress.accepted();
    }

    /** AGG-04: no model was certified. */
    static void unpublished(ProjectTransition progress, Stage.Averaging averaging, List<MemberKey> silent) {
        var result = averaging.result();
        new AttemptFinisher(progress)
                .fail(
                        averaging.task(),
                        VoidReason.NOT_CERTIFIED,
                        List.of(),
                        MemberKey.together(result.silent(), silent),
                        result.wrong(),
                        result.appellant());
    }

    @Override
    public ProjectState evolve(ProjectState state, ProjectEvent event) {
        return event.evolve(state);
    }

    @Override
    public OptionalLong deadlineMillis(ProjectState state) {
        long due = state instanceof ProjectState.Founded founded ? founded.dueMillis() : 0;
        return due > 0 ? OptionalLong.of(due) : OptionalLong.empty();
    }

    @Override
    public ProjectState extended(ProjectState state, long byMillis) {
        return state instanceof ProjectState.Founded founded && founded.dueMillis() > 0
                ? founded.extended(byMillis)
                : state;
    }
}
