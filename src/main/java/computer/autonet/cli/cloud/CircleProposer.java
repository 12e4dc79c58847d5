package computer.autonet.cli.cloud;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.service.cloud.CloudClient;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.List;

/** Proposes a deployment's measures to its circle. */
record CircleProposer(Session session, SigningKey key, ProcessId circle) {
    /** Refuses, before any upload, a lock that the circle could not make. {@code reserve} must remain in its spending limit. */
    void check(Amount amount, Amount reserve) {
        DaoState.Founded dao = new CloudClient(session.client()).circle(circle);
        if (!dao.members().containsKey(key.identity())) {
            throw CliException.users(
                    "NOT_A_MEMBER", key.identity().brief() + " is not in " + circle.brief(), "propose as a member");
        }
        if (dao.authors().containsKey(key.identity())) {
            throw CliException.users(
                    "PROPOSAL_OPEN",
                    "your last proposal is undecided",
                    "have it approved or declined, or let another member propose");
        }
        Amount left = dao.left(Asset.ATN, session.nowMillis());
        if (!left.covers(amount) || !left.minus(amount).covers(reserve)) {
            throw CliException.users(
                    "SPENDING_LIMIT",
                    "the charter leaves " + left.brief() + " ATN for this period, and stopping needs a remainder",
                    "stay below that, or raise the charter's limit");
        }
        Amount balance =
                session.await(session.client().account(circle.hash())).state().balance();
        if (!balance.covers(amount)) {
            throw CliException.users(
                    "INSUFFICIENT_FUNDS",
                    "the circle has " + balance.brief() + " ATN free and must lock " + amount,
                    "transfer ATN to " + circle);
        }
    }

    Report propose(String title, AccountCommand.Lock lock) {
        ProcessId proposal = session.submit(
                        key,
                        circle,
                        new DaoCommand.Propose(
                                title, "", "", List.of(new Alternative("", List.of(new Measure.Entrust(lock))))))
                .created()
                .get(0);
        DaoState.Founded dao = new CloudClient(session.client().at(Freshness.RECENT)).circle(circle);
        return new Report()
                .with("proposal", proposal)
                .with("deployment", lock.holder())
                .with(
                        "needs",
                        ((Procedure.Signatures) dao.charter().procedure()).needed() + " of "
                                + dao.members().size() + " signatures")
                .with(
                        "next",
                        Program.called()
                                + (key.scheme() == SignatureScheme.HYBRID ? " proposal show " : " circle approve ")
                                + proposal.brief());
    }
}
