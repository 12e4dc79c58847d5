package computer.autonet.service.train.search;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.train.run.OwnerPayments;
import computer.autonet.terminal.Session;

/** Lets simulations in other packages fund a project as a search does. */
public final class SearchSteps {
    private SearchSteps() {}

    @SuppressWarnings("NullAway") // a promotion does not read the job
    public static void promote(Session session, SigningKey owner, ProcessId project, int round) {
        Amount paid = new OwnerPayments(session, owner.identity()).paid(project);
        new SearchTrial(1, null, project, paid, session, owner).promote(round);
    }
}
