package computer.autonet.app.aging;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.node.EventPrinter;
import computer.autonet.engine.governance.checkpoint.CertifiedPast;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.port.keys.Keys;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.work.Console;
import computer.autonet.terminal.output.OutputOptions;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** A worker's key, disk and recent output, which outlast its {@link WorkerProgram}. A coordinator is also a validator. */
final class WorkerMachine implements Keys, CertifiedPast.Findings {
    private static final int LOG_LINES = 8;

    final String name;
    final Role role;
    final SigningKey key;

    /** The court whose markets it serves, if any. */
    final Optional<ProcessId> court;

    private final AgingLedger ledger;
    private final Trainer trainer;
    private final Deque<String> log = new ArrayDeque<>();
    private WorkerDisk disk = WorkerDisk.empty();
    private Optional<Hash> trusted;
    private Optional<WorkerProgram> program = Optional.empty();
    private long earlierBytes;

    /** It trusts the newest checkpoint, as an invitation names it. */
    WorkerMachine(AgingLedger ledger, Role role, int number, Trainer trainer, Optional<ProcessId> court) {
        this.ledger = ledger;
        this.role = role;
        this.trainer = trainer;
        this.court = court;
        name = role.label() + "-" + number;
        key = Ed25519Key.ofSeed(Hash.digest(name).toArray());
        trusted = newestCheckpoint();
    }

    private Optional<Hash> newestCheckpoint() {
        return ledger.validators()
                .certification()
                .last()
                .map(last -> last.certificate().id());
    }

    void start() {
        log("starts");
        if (role == Role.COORDINATOR) {
            ledger.stateSources.add(disk.snapshots());
        }
        program = Optional.of(new WorkerProgram(ledger, this, trainer));
    }

    void stop() {
        log("stops");
        ledger.stateSources.remove(disk.snapshots());
        earlierBytes = bytes();
        program().kill();
        program = Optional.empty();
    }

    boolean isAwake() {
        return program.filter(running -> !running.clock.isSuspended()).isPresent();
    }

    boolean isAsleep() {
        return program.isPresent() && !isAwake();
    }

    void sleep() {
        log("falls asleep");
        ledger.audit.count("sleeps");
        ledger.audit.crashed(key.identity());
        program().clock.suspend();
    }

    void wake() {
        log("wakes up");
        ledger.audit.recovered(key.identity());
        program().clock.resume();
    }

    void replaceDisk() {
        disk = WorkerDisk.empty();
    }

    WorkerProgram program() {
        return program.orElseThrow();
    }

    WorkerDisk disk() {
        return disk;
    }

    Optional<Hash> trusted() {
        return trusted;
    }

    /** The traffic of all its runs. */
    long bytes() {
        return earlierBytes + program.map(running -> running.gateway.bytes()).orElse(0L);
    }

    void heard(WorkEvent event) {
        if (event instanceof WorkEvent.Failed failed) {
            ledger.audit.violation(name + " gave up: " + failed.what());
        } else if (event instanceof WorkEvent.Troubled) {
            ledger.audit.count("retried errors");
        } else if (event instanceof WorkEvent.StakeRenewed) {
            ledger.audit.count("renewed stakes");
        }
        log(event.toString());
    }

    void log(String line) {
        if (log.isEmpty() || !log.getLast().endsWith(line)) {
            log.add(Instant.ofEpochMilli(ledger.nowMillis()) + " " + line);
        }
        if (log.size() > LOG_LINES) {
            log.remove();
        }
    }

    List<String> recentLines() {
        return List.copyOf(log);
    }

    /** Prints to its recent lines. */
    Console console() {
        var output = new OutputOptions();
        new CommandLine(output.command).setOut(new PrintWriter(Writer.nullWriter()) {
            @Override
            public void println(String line) {
                log(line);
            }
        });
        return new Console(new EventPrinter(output));
    }

    @Override
    public List<String> names() {
        return List.of(name);
    }

    @Override
    public SigningKey signer(String identity) {
        return key;
    }

    @Override
    public void certified(Hash certificate) {
        trusted = Optional.of(certificate);
    }

    @Override
    public void differs(String why) {
        ledger.audit.violation(name + " distrusts an honest node: " + why);
    }

    @Override
    public void lostTrack(String why) {
        differs(why);
    }

    @Override
    public void unconfirmed(long sinceMillis, String why) {
        ledger.audit.count("warnings of unchecked entries");
        log("unchecked: " + why);
    }

    /** Its operator does what the message asks for. */
    @Override
    public void stale(String why, String remedy, boolean fatal) {
        ledger.audit.count("checkpoints confirmed by an operator");
        if (trusted.equals(newestCheckpoint())) {
            ledger.audit.violation(name + " refuses the newest checkpoint: " + why);
        }
        program().clock.after(0).execute(() -> {
            stop();
            trusted = newestCheckpoint();
            start();
        });
    }

    @Override
    public void confirmed() {
        log("checked");
    }
}
