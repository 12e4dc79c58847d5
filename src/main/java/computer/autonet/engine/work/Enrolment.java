package computer.autonet.engine.work;

import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.Observed;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.stake.ProjectPosition;
import computer.autonet.engine.stake.StakeRenewal;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.ProjectView;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.SharedData;
import computer.autonet.engine.work.training.TrainingSource;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.timing.SpeedCheck;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.account.StakeReuse;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectStaffing;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.solver.SolverCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Joins a participant to a project: it declares the project, then locks its stake, each once (WORK-11). A participant that has
 * staked and is no longer a member does not rejoin by itself, except to renew its stake or to replace one that the project refused.
 */
final class Enrolment {
    /** Each refused stake adds entries to two logs, and a cause that the checks before staking miss is unlikely to pass. */
    private static final int MAX_REFUSED_STAKES = 3;

    private final ParticipantContext context;
    private final Duty duty;
    private final Stake stake;
    private final Optional<Hash> data;
    private final Declarations declarations;
    private final PastProjects past;
    private final CapabilityCheck capability;
    private final AdmissionBackoff backoff;
    private final Optional<CommitteeSeat> seat;
    private final StakeNotice notice;
    private final PendingStake pending;
    private final AtomicInteger refusedStakes = new AtomicInteger();
    private final AtomicReference<String> toldIdle = new AtomicReference<>("");
    private volatile boolean declared;

    /** Whether it has staked, or was seen to have: the stake may be known to the account alone, or released already. */
    private volatile boolean entered;

    private final AtomicBoolean toldTooLow = new AtomicBoolean();
    private final AtomicBoolean toldOtherData = new AtomicBoolean();

    /**
     * @param data a solver's data set
     * @param seat of a coordinator
     */
    Enrolment(
            ParticipantContext context,
            Duty duty,
            Stake stake,
            Optional<Examples> data,
            Declarations declarations,
            PastProjects past,
            Function<ProjectTerms, Optional<RefusedException>> objection,
            Optional<CommitteeSeat> seat,
            SpeedCheck.Mode speed) {
        this.seat = seat;
        this.context = context;
        this.duty = duty;
        this.stake = stake;
        this.data = data.map(Examples::root);
        this.declarations = declarations;
        this.past = past;
        this.notice = new StakeNotice(context);
        this.pending = new PendingStake(context, context.role().label());
        this.backoff = new AdmissionBackoff(context.network().timer()::millis);
        this.capability = new CapabilityCheck(
                context,
                data,
                objection,
                speed == SpeedCheck.Mode.NONE ? Optional.empty() : Optional.of(new SpeedCheck(context, speed)));
    }

    AdmissionBackoff backoff() {
        return backoff;
    }

    /**
     * @param certified false while it takes no new part, because the network certifies nothing (CERT-13)
     * @param wake asks for another call
     */
    CompletionStage<Void> perform(ProjectView situation, boolean certified, Runnable wake) {
        return context.network()
                .network()
                .thenCompose(info -> declare(info).thenCompose(done -> {
                    Member member = situation.project().roster().get(new MemberKey(context.role(), context.me()));
                    if (member != null) {
                        entered = true;
                        pending.accepted();
                        if (!member.leaving()) {
                            tellStanding(situation.project(), member);
                        }
                        if (hasOtherData(member) || !certified) {
                            return member.away() ? Duty.NOTHING : attend(false);
                        }
                        if (member.away()) {
                            return attend(true);
                        }
                    }
                    if (entered) {
                        return pending.refusal(wake).thenAccept(refusal -> refusal.ifPresent(this::retryOrFail));
                    }
                    // The committee first: the project may need a beacon as soon as it is complete.
                    return !certified
                            ? Duty.NOTHING
                            : seat.map(CommitteeSeat::settled)
                                    .orElse(Duty.NOTHING)
                                    .thenCompose(ready -> context.network()
                                            .account(context.me().address()))
                                    .thenCompose(account -> stake(info, account, situation, wake));
                }));
    }

    /** WORK-32: throws the refusal if the stake is to be sent again, so that the step is reported and repeated. */
    private void retryOrFail(RefusedException refusal) {
        if (refusal.is(Code.PROJECT_COMPLETE)) {
            return;
        }
        if (refusedStakes.incrementAndGet() < MAX_REFUSED_STAKES) {
            entered = false;
            throw refusal;
        }
        context.tell(new WorkEvent.Failed(String.valueOf(refusal.getMessage()), refusal));
    }

    /** STAKE-05. A solver that runs with other data than it joined with does no work, and lets its stake expire. */
    CompletionStage<Void> renew(StakeRenewal renewal, ProjectState.Founded project) {
        if (toldOtherData.get()) {
            return Duty.NOTHING;
        }
        Optional<Hash> pledge = TrainingSource.of(project.terms()).pledge(data);
        return renewal.step(
                new ProjectPosition(context.project(), project, new MemberKey(context.role(), context.me()), pledge));
    }

    /** WORK-17: whether it is started with other data than it joined with, which it says once. */
    private boolean hasOtherData(Member member) {
        boolean other = data.isPresent()
                && member.pledge().isPresent()
                && !member.pledge().equals(data);
        if (other && toldOtherData.compareAndSet(false, true)) {
            context.tell(new WorkEvent.Troubled(String.valueOf(
                    SharedData.changed(member.pledge().get(), data.get()).getMessage())));
        }
        return other;
    }

    /** Reports a stake that is too low, and a new reason to be idle. Runs beside its work: an attempt under way keeps its own law. */
    private void tellStanding(ProjectState.Founded project, Member member) {
        var unused = context.network().law().thenAccept(law -> {
            Amount least = project.terms().minimumStake(context.role(), law);
            if (!member.stake().covers(least) && toldTooLow.compareAndSet(false, true)) {
                context.tell(new WorkEvent.StakeTooLow(member.stake(), least));
            }
            IdleReason.of(context.project(), project, new MemberKey(context.role(), context.me()), member, law)
                    .filter(idle -> isNewReason(idle.why()))
                    .ifPresent(context::tell);
        });
    }

    private boolean isNewReason(String why) {
        return !toldIdle.getAndSet(why).equals(why);
    }

    /** WORK-15: whether its stake is on its way to the project, which will count it as present. */
    CompletionStage<Boolean> isJoining(ProjectState.Founded project) {
        return !entered || project.roster().containsKey(new MemberKey(context.role(), context.me()))
                ? CompletableFuture.completedFuture(false)
                : context.network().account(context.me().address()).thenApply(account -> hasStake(account.state()));
    }

    /** Whether no further round of the project can draw it. */
    boolean away(ProjectState.Founded project) {
        Member member = project.roster().get(new MemberKey(context.role(), context.me()));
        return member == null || member.away() || member.leaving();
    }

    /** WORK-15, PROJ-20: says that it takes no part in rounds that have not drawn it yet. */
    CompletionStage<Void> withdraw() {
        return attend(false);
    }

    private CompletionStage<Void> attend(boolean present) {
        return Duty.done(context.submit(context.project(), new ProjectCommand.Attend(context.role(), present)));
    }

    /** Removes the project from its declaration. If that fails, the entry stays until the project is complete. */
    void retract() {
        var unused = context.network().network().thenCompose(info -> redeclare(info, false));
    }

    private CompletionStage<Void> declare(NetworkInfo info) {
        return declared ? Duty.NOTHING : redeclare(info, true).thenAccept(done -> declared = true);
    }

    /** @param listed whether the declaration is to name this project */
    private CompletionStage<Void> redeclare(NetworkInfo info, boolean listed) {
        return switch (context.role()) {
            case SOLVER -> declarations.inTurn(context.me(), () -> declareSolver(info, listed));
            case COORDINATOR -> declarations.inTurn(context.me(), () -> enlistCoordinator(info, listed));
            case PROPOSER, AGGREGATOR -> Duty.NOTHING;
        };
    }

    private CompletionStage<Void> declareSolver(NetworkInfo info, boolean listed) {
        Identity me = context.me();
        return context.network().solver(me).thenCompose(solver -> {
            List<ProcessId> projects = solver.state().projects();
            if (listed
                    == (projects.contains(context.project()) && solver.state().capacity() > 0)) {
                return Duty.NOTHING;
            }
            // One place per project: a project gives a solver one task at a time.
            return updated(projects, listed)
                    .thenCompose(all -> Duty.done(context.submit(
                            info.owned(Kind.SOLVER, me.address()), new SolverCommand.Declare(all.size(), all))));
        });
    }

    private CompletionStage<Void> enlistCoordinator(NetworkInfo info, boolean listed) {
        Identity me = context.me();
        return context.network().coordinator(me).thenCompose(coordinator -> {
            List<ProcessId> projects = coordinator.state().projects();
            return listed == projects.contains(context.project())
                    ? Duty.NOTHING
                    : updated(projects, listed)
                            .thenCompose(all -> Duty.done(context.submit(
                                    info.owned(Kind.COORDINATOR, me.address()), new CoordinatorCommand.Enlist(all))));
        });
    }

    /** The other unfinished projects, and this one if it is to be listed. */
    private CompletionStage<List<ProcessId>> updated(List<ProcessId> projects, boolean listed) {
        var others = new ArrayList<>(projects);
        others.remove(context.project());
        return past.unfinished(others)
                .thenApply(kept -> listed
                        ? Stream.concat(kept.stream(), Stream.of(context.project()))
                                .toList()
                        : kept);
    }

    /** An existing lock is a stake that the project knows or will know soon. */
    private CompletionStage<Void> stake(
            NetworkInfo info, Observed<AccountState> seen, ProjectView situation, Runnable wake) {
        AccountState account = seen.state();
        if (hasStake(account)) {
            entered = true;
            pending.sent(info, context.project(), seen.nextSlot());
            // The project may have refused it already, and then its log stays silent.
            wake.run();
            return Duty.NOTHING;
        }
        Hash owner = account.keys(KeyUse.OWNER)
                .now()
                .map(root -> Hash.of(root.toArray()))
                .orElse(context.me().address());
        Optional<String> obstacle =
                new ProjectStaffing(situation.project()).obstacle(new MemberKey(context.role(), context.me()), owner);
        if (obstacle.isPresent()) {
            // JOIN-06: no retry is needed, because the project's log shows when its members change.
            obstacle.filter(this::isNewReason)
                    .ifPresent(why -> context.tell(new WorkEvent.Undrawable(context.project(), why)));
            return Duty.NOTHING;
        }
        return context.network()
                .law()
                .thenCompose(law -> (RulesFeature.STAKE_REUSE.isEnacted(law)
                                ? past.leaveComplete(account)
                                : Duty.NOTHING)
                        .thenRun(() -> requireFunds(
                                StakeReuse.available(account, law),
                                situation.project().terms().minimumStake(context.role(), law))))
                .thenCompose(funded -> admit(situation.project()))
                .thenCompose(able -> prepared(info, account, situation));
    }

    private CompletionStage<Void> admit(ProjectState.Founded project) {
        Optional<Throwable> refusal = backoff.refusal();
        if (refusal.isPresent()) {
            return CompletableFuture.failedFuture(refusal.get());
        }
        // A stage of its own, because the check may also throw.
        return Duty.NOTHING.thenCompose(begun -> capability.check(project)).whenComplete((able, failure) -> {
            if (failure != null && capability.isLasting(Causes.of(failure))) {
                backoff.refuse(Causes.of(failure));
            }
        });
    }

    /** Before anything dear: a node that an autoscaler adds has no ATN, and would load its engine and time a training at each try. */
    private void requireFunds(Amount balance, Amount least) {
        Amount needed = stake.of(least);
        if (!balance.covers(least) && !balance.covers(needed)) {
            throw new RefusedException(
                    Code.INSUFFICIENT_FUNDS.name(),
                    "balance " + balance.brief() + " ATN, needed " + needed.briefUp() + " ATN",
                    "add " + needed.minus(balance).briefUp() + " ATN and retry");
        }
    }

    private boolean hasStake(AccountState account) {
        return pending.isLocked(account, context.project());
    }

    private CompletionStage<Void> prepared(NetworkInfo info, AccountState account, ProjectView situation) {
        ProjectTerms terms = situation.project().terms();
        TrainingSource source = TrainingSource.of(terms);
        return source.prepare(context, Recipes.model(terms.recipe()), () -> register(info, account))
                .thenCompose(ready -> context.network().at(Freshness.FIXED).law())
                .thenCompose(law -> stake(info, law, situation, source.pledge(data)));
    }

    private CompletionStage<Void> register(NetworkInfo info, AccountState account) {
        if (account.keys(KeyUse.ENCRYPTION).now().isPresent()) {
            return Duty.NOTHING;
        }
        ProcessId own = info.owned(Kind.ACCOUNT, context.me().address());
        int changes = account.keys(KeyUse.ENCRYPTION).changes().size();
        return Duty.done(context.submit(
                own, AccountCommand.RegisterKey.derived(KeyUse.ENCRYPTION, context.key(), info.id(), changes)));
    }

    private CompletionStage<Void> stake(NetworkInfo info, Law law, ProjectView situation, Optional<Hash> pledge) {
        ProjectState.Founded project = situation.project();
        boolean taken = pledge.isPresent()
                && project.roster().values().stream()
                        .anyMatch(member -> member.pledge().equals(pledge));
        if (taken) {
            return CompletableFuture.failedFuture(new RefusedException(
                    Code.DATA_TAKEN.name(),
                    "another solver has joined with the same data set, "
                            + pledge.get().brief(),
                    "start this one with other images"));
        }
        // It would come back at once, and the log of that would be the next occasion to send it.
        if (project.roster().size() >= law.get(Parameter.MEMBERS)) {
            return CompletableFuture.failedFuture(new RefusedException(
                    Code.FULL.name(),
                    "the project has " + project.roster().size() + " members",
                    "wait until one leaves, or join another"));
        }
        Amount least = project.terms().minimumStake(context.role(), law);
        Amount usual = stake.of(least);
        // The account refuses less than the law's minimum. The project would only bounce the stake, unseen by the
        // worker.
        if (usual.covers(law.minimumStake(context.role())) && !usual.covers(least)) {
            return CompletableFuture.failedFuture(new RefusedException(
                    Code.STAKE_TOO_LOW.name(),
                    "stake " + usual.brief() + " ATN, and this project needs " + least.briefUp() + " from a "
                            + context.role().label(),
                    "raise the stake, or leave it at its default"));
        }
        Optional<Amount> amount = duty.stake(situation, usual);
        if (amount.isEmpty()) {
            return Duty.NOTHING;
        }
        var lock = ProjectCommand.Join.stake(context.project(), context.role(), pledge, amount.get(), info.nowMillis());
        notice.announce(lock, info, law);
        return context.submit(info.owned(Kind.ACCOUNT, context.me().address()), lock)
                .thenAccept(receipt -> {
                    entered = true;
                    pending.sent(info, context.project(), receipt.slot() + 1);
                    context.tell(new WorkEvent.Staked());
                });
    }
}
