package computer.autonet.protocol.deployment;

import computer.autonet.base.Identity;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Origin;
import computer.autonet.protocol.process.Refusal;
import java.util.Optional;
import java.util.function.Function;

/** Checks who may send each command of a deployment, and when. */
record DeploymentHandler(DeploymentState state, Context context) {
    Decision<DeploymentEvent> decide(DeploymentCommand command) {
        if (command instanceof DeploymentCommand.Found found) {
            return state.circle().isEmpty()
                            && context.sentBy(context.accountOf(found.owner().address()))
                    ? change().emit(new DeploymentEvent.Founded(found.circle())).accepted()
                    : only("the creator's account");
        }
        if (command instanceof Backed backed) {
            return backed.backing()
                    .filter(money -> context.sentBy(context.accountOf(money.owner())))
                    .map(money -> backed(backed, money))
                    .orElseGet(() -> only("an account with a lock"));
        }
        if (!(context.origin() instanceof Origin.Signer)) {
            return only("a signer");
        }
        if (state.active().isEmpty()) {
            return inactive();
        }
        ActiveVersion active = state.active().get();
        if (command instanceof DeploymentCommand.ReportAlive alive) {
            return withLease(context.signer(), alive.lease(), lease -> heartbeat(active, lease, alive.usage()));
        }
        if (command instanceof DeploymentCommand.Vacate vacate) {
            return withLease(context.signer(), vacate.lease(), lease -> vacate(vacate.reason()));
        }
        // CLOUD-06
        if (active.terms().watcher().filter(context::signedBy).isEmpty()) {
            return only("the watcher");
        }
        if (command instanceof DeploymentCommand.ReportDown down) {
            return withLease(
                    down.provider(),
                    down.lease(),
                    lease -> change().evict(down.provider(), "reported down").accepted());
        }
        return scale(active.terms(), ((DeploymentCommand.Scale) command).replicas());
    }

    private Decision<DeploymentEvent> backed(Backed command, Backing money) {
        Optional<Refusal> unfit = command.unfit(money, context);
        if (unfit.isPresent()) {
            return new Decision.Refused<>(unfit.get());
        }
        if (command instanceof DeploymentCommand.TakeLease take) {
            return lease(take, money);
        }
        // CLOUD-02
        if (state.circle().filter(circle -> circle.hash().equals(money.owner())).isEmpty()) {
            return only("the circle");
        }
        if (command instanceof DeploymentCommand.Approve approve) {
            return approve.version() == state.version() + 1
                    ? change().approve(approve.terms(), money).accepted()
                    : stale();
        }
        return state.active().isEmpty()
                ? inactive()
                : change().end("stopped by the circle")
                        .release(money.owner(), money.lock())
                        .accepted();
    }

    private Decision<DeploymentEvent> lease(DeploymentCommand.TakeLease take, Backing bond) {
        if (state.active().isEmpty()) {
            return inactive();
        }
        if (take.version() != state.version()) {
            return stale();
        }
        ActiveVersion active = state.active().get();
        if (!bond.amount().covers(active.terms().bond()) || bond.untilMillis() < active.untilMillis()) {
            return Decision.refuse(
                    Code.STAKE_TOO_LOW,
                    "the bond is too small or ends before the budget",
                    "lock " + active.terms().bond() + " ATN until " + active.untilMillis());
        }
        Optional<Refusal> against =
                state.againstLease(new Identity(bond.owner()), bond.root(), context.timestampMillis());
        return against.isPresent()
                ? new Decision.Refused<>(against.get())
                : change().lease(bond, take.endpoint()).accepted();
    }

    private Decision<DeploymentEvent> heartbeat(ActiveVersion active, ReplicaLease lease, ReplicaUsage usage) {
        if (usage.isNegative()) {
            return Decision.refuse(Code.INVALID_ARGUMENT, "the usage is negative", "report zero or more");
        }
        return lease.hasReported(active.period())
                ? Decision.refuse(Code.ALREADY_DONE, "this period has its heartbeat", "wait for the next")
                : change().emit(new DeploymentEvent.Reported(context.signer(), usage))
                        .accepted();
    }

    private Decision<DeploymentEvent> vacate(String reason) {
        return reason.length() > DeploymentRules.MAX_REASON
                ? Decision.refuse(
                        Code.TOO_LARGE,
                        "the reason is too long",
                        "use at most " + DeploymentRules.MAX_REASON + " characters")
                : change().evict(context.signer(), "vacated: " + reason).accepted();
    }

    private Decision<DeploymentEvent> scale(ApprovedTerms terms, int replicas) {
        return replicas < terms.minReplicas() || replicas > terms.maxReplicas()
                ? Decision.refuse(
                        Code.BEYOND_MANDATE,
                        "the circle approved " + terms.minReplicas() + ".." + terms.maxReplicas() + " replicas, not "
                                + replicas,
                        "stay within that, or propose new bounds")
                : change().emit(new DeploymentEvent.Scaled(replicas)).accepted();
    }

    private Decision<DeploymentEvent> withLease(
            Identity provider, long number, Function<ReplicaLease, Decision<DeploymentEvent>> action) {
        ReplicaLease lease = state.leases().get(provider);
        return lease != null && lease.number() == number
                ? action.apply(lease)
                : Decision.refuse(Code.NOT_A_MEMBER, "the provider does not hold lease " + number, "check cloud show");
    }

    private DeploymentTransition change() {
        return new DeploymentTransition(state, context);
    }

    private Decision<DeploymentEvent> stale() {
        return Decision.refuse(
                Code.ROUND_MISMATCH,
                "the deployment is at version " + state.version(),
                "start again from that version");
    }

    private static Decision<DeploymentEvent> inactive() {
        return Decision.refuse(Code.WRONG_PHASE, "no version is active", "have the circle approve one");
    }

    private static Decision<DeploymentEvent> only(String sender) {
        return Decision.refuse(Code.NOT_AUTHORISED, "only " + sender + " may send this command", "check the sender");
    }
}
