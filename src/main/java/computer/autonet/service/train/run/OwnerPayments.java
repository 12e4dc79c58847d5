package computer.autonet.service.train.run;

import computer.autonet.audit.LogSource;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.training.ProjectName;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Session;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The projects that an owner has created and funded, read from its account's log. A repeated command therefore never pays twice.
 * The summary of a long log is cached on disk, and is used only if the network still has the entry at which it ends.
 */
public final class OwnerPayments {
    private final Map<String, ProcessId> projects = new HashMap<>();
    private final Map<Hash, Amount> paid = new HashMap<>();
    private final Map<String, String> commands = new HashMap<>();
    private long entries;
    private String head = "";

    public OwnerPayments(Session session, Identity owner) {
        this(
                GatewayLogSource.forCommands(session, session.account(owner.address())),
                session.account(owner.address()),
                AccountCache.ofUser());
    }

    OwnerPayments(LogSource logs, ProcessId account, AccountCache cache) {
        cache.read(account).ifPresent(this::restore);
        List<Bytes> part = logs.entries(account, Math.max(0, entries - 1));
        if (entries > 0
                && (part.isEmpty()
                        || !EntryCodec.read(account, part.get(0)).hash().toHex().equals(head))) {
            projects.clear();
            paid.clear();
            commands.clear();
            entries = 0;
            part = logs.entries(account, 0);
        }
        long cached = entries;
        while (!part.isEmpty()) {
            part.forEach(stored -> read(EntryCodec.read(account, stored)));
            part = LogSource.isFull(part) ? logs.entries(account, entries) : List.of();
        }
        if (entries > cached) {
            cache.write(account, summary());
        }
    }

    private void restore(AccountCache.Summary summary) {
        entries = summary.entries();
        head = summary.head();

        summary.projects().forEach((key, project) -> projects.put(key, ProcessId.parse(project)));
        summary.paid().forEach((project, tokens) -> paid.put(Hash.ofHex(project), Amount.parseTokens(tokens)));
        commands.putAll(summary.commands());
    }

    private AccountCache.Summary summary() {
        var summary = new AccountCache.Summary(entries, head, new HashMap<>(), new HashMap<>(), commands);
        projects.forEach((key, project) -> summary.projects().put(key, project.toString()));
        paid.forEach((project, amount) -> summary.paid().put(project.toHex(), amount.toString()));
        return summary;
    }

    private void read(SealedEntry entry) {
        if (entry.draft().slot() < entries) {
            return;
        }
        entries = entry.draft().slot() + 1;
        head = entry.hash().toHex();
        if (!(entry.draft().input() instanceof Input.Signed signed)) {
            return;
        }
        if (signed.command() instanceof AccountCommand.Transfer transfer
                && transfer.asset().isAtn()) {
            paid.computeIfPresent(transfer.to(), (project, sum) -> sum.plus(transfer.amount()));
        } else if (signed.command() instanceof AccountCommand.Create create
                && create.founding() instanceof ProjectCommand.Found found) {
            ProjectName name = ProjectName.parse(found.terms().name());
            for (Event event : entry.draft().events()) {
                if (event instanceof AccountEvent.Created created) {
                    projects.put(name.key(), created.process());
                    name.command().ifPresent(command -> commands.put(name.key(), command));
                    paid.put(created.process().hash(), create.amount());
                }
            }
        }
    }

    /** The projects that {@code train} created with this command's fingerprint, or with none. */
    List<ProcessId> possiblyOf(String command) {
        return projects(key ->
                new ProjectName(Optional.empty(), key, Optional.ofNullable(commands.get(key))).mayBelongTo(command));
    }

    /** The latest project whose name has that key. */
    public Optional<ProcessId> project(String key) {
        return Optional.ofNullable(projects.get(key));
    }

    /** The latest project of each matching key. */
    public List<ProcessId> projects(Predicate<String> keys) {
        return projects.entrySet().stream()
                .filter(project -> keys.test(project.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Everything sent to a project's escrow; refunds are not subtracted. */
    public Amount paid(ProcessId project) {
        return paid.getOrDefault(project.hash(), Amount.ZERO);
    }

    public boolean hasProjects() {
        return !projects.isEmpty();
    }
}
