package computer.autonet.client;

import computer.autonet.protocol.account.Creation;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.ProjectCommand;

/** The rules that a new project, market, court or deployment needs (LAW-10). */
final class NewWork {
    /** The version before the latest, so that work can be created during an upgrade's notice period. */
    private static final int OLDEST_RULES = RulesFeature.LATEST_VERSION - 1;

    private NewWork() {}

    static boolean isCreatedBy(Command command) {
        return command instanceof Creation creation
                && (creation.founding() instanceof ProjectCommand.Found
                        || creation.founding() instanceof MarketCommand.Found
                        || creation.founding() instanceof CourtCommand.Found
                        || creation.founding() instanceof DeploymentCommand.Found);
    }

    static void requireRules(Law law) {
        if (law.rulesVersion() < OLDEST_RULES) {
            throw new RefusedException(
                    "RULES_OUTDATED",
                    "a new project, market, court or deployment needs version " + OLDEST_RULES
                            + " of the rules or later, and the network has version " + law.rulesVersion(),
                    "upgrade every node, then have the guardians run: autonet law upgrade");
        }
    }
}
