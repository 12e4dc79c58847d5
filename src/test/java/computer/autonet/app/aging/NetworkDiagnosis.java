package computer.autonet.app.aging;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.terminal.ProjectStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Describes a failed simulation: the open projects, the validators, and each worker's money and last output. */
record NetworkDiagnosis(AgingLedger ledger) {
    private static final int ENTRIES = 8;
    private static final int LINE_LENGTH = 300;

    String describe(List<ProcessId> projects, List<WorkerMachine> workers) {
        List<String> lines = new ArrayList<>();
        projects.forEach(
                id -> ledger.read(id, ProjectState.Founded.class).ifPresent(project -> addProject(lines, id, project)));
        CommitteeState validators = ledger.validators();
        lines.add("validators: " + validators.electorate() + " are active of "
                + validators.members().size() + "; the beacon waits for " + validators.awaited());
        addEntries(lines, ledger.committee());
        workers.forEach(worker -> addWorker(lines, worker));
        return lines.stream()
                .map(line -> line.replaceAll("(\\p{XDigit}{8})\\p{XDigit}{32,}", "$1"))
                .map(line -> line.substring(0, Math.min(LINE_LENGTH, line.length())))
                .collect(Collectors.joining("\n"));
    }

    private void addProject(List<String> lines, ProcessId id, ProjectState.Founded project) {
        lines.add(id + ", round " + project.round() + ": " + ProjectStatus.stage(project, ledger.genesis.law()));
        project.roster()
                .forEach((who, member) ->
                        lines.add("  " + who.role().label() + " " + who.identity() + ", " + member.stake() + " ATN"
                                + (member.away() ? ", away" : "") + (member.leaving() ? ", leaving" : "")));
        addEntries(lines, id);
        if (project.stage() instanceof Stage.Running running) {
            lines.add(running.task().toString());
            addEntries(lines, running.task());
        }
    }

    private void addEntries(List<String> lines, ProcessId id) {
        MappedProcess<?, ?, ?> host = ledger.host(id);
        for (int slot = Math.max(0, host.journal.size() - ENTRIES); slot < host.journal.size(); slot++) {
            Draft entry = EntryCodec.read(id, host.entry(slot).orElseThrow()).draft();
            lines.add("  " + Instant.ofEpochMilli(entry.timestampMillis()) + " "
                    + (entry.events().isEmpty() ? entry.bounced() : entry.events()));
        }
    }

    private void addWorker(List<String> lines, WorkerMachine worker) {
        Identity identity = worker.key.identity();
        AccountState account = ledger.accountOf(identity);
        lines.add(worker.name + " " + identity + ", " + ledger.account(identity) + ": "
                + account.balance().toTokens(2) + " ATN free, locks "
                + account.locks().values().stream()
                        .map(lock -> lock.amount().toTokens(2) + " " + (lock.released() ? "released" : lock.holder()))
                        .toList());
        worker.recentLines().forEach(line -> lines.add("  " + line));
    }
}
