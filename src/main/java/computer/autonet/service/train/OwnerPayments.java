package computer.autonet.service.train;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.training.ProjectName;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.terminal.Session;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The projects that an owner has created and funded, read from its account's log. A repeated command therefore never pays twice. */
final class OwnerPayments {
    private final Map<String, ProcessId> projects = new HashMap<>();
    private final Map<Hash, Amount> paid = new HashMap<>();

    OwnerPayments(Session session, Identity owner) {
        session.entries(session.account(owner.address()), 0).forEach(this::read);
    }

    private void read(SealedEntry entry) {
        if (!(entry.draft().input() instanceof Input.Signed signed)) {
            return;
        }
        if (signed.command() instanceof AccountCommand.Transfer transfer
                && transfer.asset().isAtn()) {
            paid.computeIfPresent(transfer.to(), (project, sum) -> sum.plus(transfer.amount()));
        } else if (signed.command() instanceof AccountCommand.Create create
                && create.founding() instanceof ProjectCommand.Found found) {
            for (Event event : entry.draft().events()) {
                if (event instanceof AccountEvent.Created created) {
                    projects.put(ProjectName.parse(found.terms().name()).key(), created.process());
                    paid.put(created.process().hash(), create.amount());
                }
            }
        }
    }

    /** The latest project whose name has that key. */
    Optional<ProcessId> project(String key) {
        return Optional.ofNullable(projects.get(key));
    }

    /** Everything sent to a project's escrow; refunds are not subtracted. */
    Amount paid(ProcessId project) {
        return paid.getOrDefault(project.hash(), Amount.ZERO);
    }
}
