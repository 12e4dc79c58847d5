package computer.autonet.protocol.dao;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import java.util.Optional;

/**
 * The measures with which an organisation creates, closes and resumes its projects (DAO-14). They have the form of a lock, whose act
 * an account would refuse, so they change the meaning of no proposal that earlier rules could execute.
 */
public final class ProjectMeasures {
    private static final String PURPOSE = "project";

    private ProjectMeasures() {}

    /** Creates a project that the organisation owns, with {@code funds} from its treasury. */
    public static Measure.Entrust order(ProcessId organisation, ProjectTerms terms, Amount funds) {
        return entrust(organisation, funds, new ProjectCommand.Found(new Identity(organisation.hash()), terms));
    }

    /** Costs nothing, so it also works with an empty treasury or at the spending limit. */
    public static Measure.Entrust close(ProcessId project) {
        return entrust(project, Amount.ZERO, new ProjectCommand.Close());
    }

    public static Measure.Entrust resume(ProcessId project) {
        return entrust(project, Amount.ZERO, new ProjectCommand.Resume());
    }

    private static Measure.Entrust entrust(ProcessId holder, Amount amount, Command act) {
        return new Measure.Entrust(new AccountCommand.Lock(holder, PURPOSE, Asset.ATN, amount, 0, Optional.of(act)));
    }

    /** Empty if the lock is an ordinary one under this law. */
    static Optional<Command> act(AccountCommand.Lock lock, Law law) {
        return lock.act()
                .filter(act -> act instanceof ProjectCommand.Found
                        || act instanceof ProjectCommand.Close
                        || act instanceof ProjectCommand.Resume)
                .filter(act -> RulesFeature.ORGANISATION_PROJECTS.isEnacted(law));
    }

    /** Why members should not be asked about a measure. The receiver checks it again when it is executed. */
    static Optional<Refusal> unfit(Measure measure, Context context) {
        if (!(measure instanceof Measure.Entrust entrust)
                || act(entrust.lock(), context.law()).isEmpty()) {
            return Optional.empty();
        }
        AccountCommand.Lock lock = entrust.lock();
        if (lock.act().orElseThrow() instanceof ProjectCommand.Found found) {
            return measure.equals(order(context.self(), found.terms(), lock.amount()))
                    ? found.terms().unfit(context.law())
                    : DaoRules.refuse(
                            "the order of a training is malformed",
                            "name the organisation as owner and holder, and pay ATN for the purpose 'project' until 0");
        }
        return lock.holder().kind() == Kind.PROJECT && lock.amount().isZero()
                ? Optional.empty()
                : DaoRules.refuse(
                        "closing or resuming takes a project and no money",
                        "name a project as the holder, and lock 0 ATN");
    }
}
