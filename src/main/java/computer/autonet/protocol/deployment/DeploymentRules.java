package computer.autonet.protocol.deployment;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.process.RulesFeature;
import java.util.Optional;
import java.util.OptionalLong;

/** The rules of a deployment. They know a manifest only by its hash. */
public final class DeploymentRules implements Rules<DeploymentState, DeploymentCommand, DeploymentEvent> {
    public static final Kind KIND = Kind.of(45, "deployment");

    public static final int MAX_REASON = 300;
    public static final long MAX_LIFE_MILLIS = 400 * 86_400_000L;

    /** A budget's lock outlasts its version by this, so that the last payment finds it. */
    static final long MARGIN_MILLIS = 86_400_000;

    static final int SILENT_PERIODS = 3;

    /** Gives other providers the first chance at a lost place. */
    static final int BARRED_PERIODS = 5;

    /** Several times {@link ApprovedTerms#MAX_REPLICAS}, so that a full table always has bills without a lease. */
    static final int MAX_BILLS = 500;

    static Optional<Refusal> invalid(String cause, String remedy) {
        return Optional.of(new Refusal(Code.INVALID_ARGUMENT, cause, remedy));
    }

    static Optional<Refusal> unfit(Backing money, Context context) {
        return RulesFeature.DEPLOYMENTS
                .unlessEnacted(context.law())
                .or(() -> money.asset().isAtn() ? Optional.empty() : invalid("a deployment takes only ATN", "use ATN"));
    }

    @Override
    public Kind kind() {
        return KIND;
    }

    @Override
    public DeploymentState initial(ProcessId id, Genesis genesis) {
        return DeploymentState.initial(Optional.empty());
    }

    @Override
    public boolean exists(DeploymentState state) {
        return state.circle().isPresent();
    }

    @Override
    public Decision<DeploymentEvent> decide(DeploymentState state, DeploymentCommand command, Context context) {
        return new DeploymentHandler(state, context).decide(command);
    }

    @Override
    public DeploymentState evolve(DeploymentState state, DeploymentEvent event) {
        return event.evolve(state);
    }

    @Override
    public OptionalLong deadlineMillis(DeploymentState state) {
        return state.active().stream().mapToLong(ActiveVersion::dueMillis).findFirst();
    }

    @Override
    public DeploymentState extended(DeploymentState state, long byMillis) {
        return state.withActive(active -> active.scheduled(active.period(), active.dueMillis() + byMillis));
    }

    @Override
    public Decision.Accepted<DeploymentEvent> onDeadline(DeploymentState state, Context context) {
        return new DeploymentTransition(state, context).closePeriod().accepted();
    }

    /** CLOUD-04: the totals and bills show only what was really paid. */
    @Override
    public Decision.Accepted<DeploymentEvent> onBounce(
            DeploymentState state, Command ours, Refusal refusal, Context context) {
        var change = new DeploymentTransition(state, context);
        if (ours instanceof AccountCommand.Pay pay && RulesFeature.MARKET_REMEDIES.isEnacted(context.law())) {
            pay.payments()
                    .forEach(payment ->
                            change.emit(new DeploymentEvent.Unpaid(new Identity(payment.owner()), payment.amount())));
        }
        return change.accepted();
    }
}
