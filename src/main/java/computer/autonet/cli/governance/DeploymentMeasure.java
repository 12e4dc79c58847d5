package computer.autonet.cli.governance;

import computer.autonet.base.Identity;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.law.Unit;
import java.time.Instant;

/** Describes a deployment's measure from its content, which is what members sign, whatever the proposal's title says. */
final class DeploymentMeasure {
    private DeploymentMeasure() {}

    static String describe(AccountCommand.Lock lock, DeploymentCommand.Approve approve) {
        ApprovedTerms terms = approve.terms();
        return "run manifest " + terms.manifest() + " as version " + approve.version() + " of "
                + lock.holder().brief() + ": " + terms.minReplicas() + ".." + terms.maxReplicas() + " replicas at "
                + terms.price() + " ATN per " + Unit.TIME.write(Math.max(0, terms.periodMillis())) + ", budget "
                + lock.asset().describe(lock.amount()) + " locked until " + Instant.ofEpochMilli(lock.untilMillis())
                + ", bond " + terms.bond() + " ATN, watcher "
                + terms.watcher().map(Identity::toString).orElse("none") + ", providers "
                + (terms.providers().isEmpty() ? "any" : terms.providers());
    }
}
