package computer.autonet.audit;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.CodecException;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.RulesFeature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Compares a project's export with the checkpoint that the user trusts, or else with its newest (AUDIT-25). A checkpoint's id fixes
 * its batch and all earlier ones, and with them the head of every log that began after the first of them.
 */
final class ProjectCheckpoints {
    private final Genesis genesis;
    private final Optional<Hash> known;
    private final Map<ProcessId, LogHead> heads = new HashMap<>();
    private final AtomicLong foundedMillis = new AtomicLong(Long.MAX_VALUE);
    private long firstNumber;
    private Optional<Certificate> last = Optional.empty();
    private long lastMillis;

    /** No missing batch covers an entry that is stamped later. */
    private long gapMillis = Long.MAX_VALUE;

    private Optional<String> damage = Optional.empty();

    /** Whether the export shows rules that release 0.4 cannot read. */
    private boolean mustBeComplete;

    ProjectCheckpoints(ExportFolder folder, Genesis genesis, Optional<Hash> known) {
        this.genesis = genesis;
        this.known = known;
        try {
            new CheckpointFile(folder).read((checkpoint, batch) -> take(checkpoint, batch.map(BatchCodec::decode)));
        } catch (CodecException | IllegalArgumentException e) {
            damage = Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private boolean take(Certificate checkpoint, Optional<Batch> batch) {
        if (last.isEmpty()) {
            firstNumber = checkpoint.number();
        }
        last = Optional.of(checkpoint);
        if (batch.isEmpty()) {
            gapMillis = Long.MAX_VALUE;
        } else if (batch.get().network().equals(genesis.networkId())) {
            lastMillis = batch.get().atMillis();
            gapMillis = checkpoint.number() == 1 ? Long.MIN_VALUE : Math.min(gapMillis, lastMillis);
            heads.putAll(batch.get().logs());
        } else {
            throw new CodecException("checkpoint " + checkpoint.number() + " belongs to another network");
        }
        return !known.equals(Optional.of(checkpoint.id()));
    }

    /** Takes the newest law in the export's genesis or constitution. */
    void takeLaw(Law newest) {
        mustBeComplete = RulesFeature.COMPLETE_CHECKPOINTS.isEnacted(newest);
    }

    /** Takes the state after each entry. Thread-safe. */
    void check(ProcessState<?> state) throws Replay.Broken {
        if (state.id().kind().equals(Kind.PROJECT)) {
            foundedMillis.accumulateAndGet(state.timestampMillis(), Math::min);
        }
        LogHead head = heads.get(state.id());
        if (head != null && head.entries() == state.nextSlot() && !head.equals(AuditedLog.headOf(state))) {
            throw new Replay.Broken(new Finding(
                    state.id().toString(),
                    state.nextSlot() - 1,
                    "the validators signed a different entry for this slot"));
        }
    }

    /** Called after all logs were checked, like the methods below. */
    Optional<Finding> problem(SortedMap<ProcessId, AuditedLog> logs) {
        return damage.or(this::lacking)
                .map(what -> new Finding(CheckpointFile.NAME, -1, what))
                .or(() -> ProjectScope.all(genesis, logs)
                        .flatMap(process -> truncated(process, logs).stream())
                        .findFirst());
    }

    /** Exports of release 0.4 have only the checkpoints around their projects. */
    private boolean mayOmitKnown() {
        return known.isPresent()
                && !mustBeComplete
                && firstNumber > 1
                && !last.map(Certificate::id).equals(known);
    }

    /** @throws ExportException if the file can neither confirm nor contradict the trusted checkpoint */
    void requireComparable() {
        if (mayOmitKnown()) {
            throw new ExportException("cannot compare the export with checkpoint " + known.orElseThrow()
                    + ": like exports of Autonet 0.4, it has only numbers " + firstNumber + " to "
                    + last.orElseThrow().number()
                    + "; name one of these, or write a new export with autonet export --process PROJECT");
        }
    }

    private Optional<String> lacking() {
        if (known.isEmpty() || mayOmitKnown()) {
            return Optional.empty();
        }
        if (!last.map(Certificate::id).equals(known)) {
            return Optional.of(
                    "it has no checkpoint " + known.get() + ", so it ends earlier or has a different history ("
                            + last.map(newest -> "it has numbers " + firstNumber + " to " + newest.number())
                                    .orElse("it has none")
                            + ")");
        }
        return hasGap()
                ? Optional.of("checkpoint " + last.orElseThrow().number()
                        + " cannot be compared with the logs: a batch is lost")
                : Optional.empty();
    }

    private boolean hasGap() {
        return gapMillis >= foundedMillis.get();
    }

    private long certifiedEntries(ProcessId process) {
        LogHead head = heads.get(process);
        return head == null ? 0 : head.entries();
    }

    private Optional<Finding> truncated(ProcessId process, SortedMap<ProcessId, AuditedLog> logs) {
        AuditedLog log = logs.get(process);
        long present = log == null ? 0 : log.head().entries();
        return present >= certifiedEntries(process)
                ? Optional.empty()
                : Optional.of(new Finding(
                        process.toString(),
                        -1,
                        "the validators signed " + certifiedEntries(process) + " entries of this log, but " + present
                                + " are present"));
    }

    Optional<AuditReport.Certified> compared(SortedMap<ProcessId, AuditedLog> logs) {
        long entries = logs.keySet().stream().mapToLong(this::certifiedEntries).sum();
        return last.filter(checkpoint -> !hasGap() && problem(logs).isEmpty())
                .map(checkpoint ->
                        new AuditReport.Certified(checkpoint.number(), checkpoint.id(), lastMillis, entries));
    }

    List<String> notCovered(SortedMap<ProcessId, AuditedLog> logs) {
        Optional<AuditReport.Certified> compared = compared(logs);
        if (compared.isEmpty()) {
            return List.of("agreement with checkpoints");
        }
        List<String> gaps = new ArrayList<>();
        long all = logs.values().stream().mapToLong(log -> log.head().entries()).sum();
        if (compared.get().entries() < all) {
            gaps.add((all - compared.get().entries()) + " of " + all + " entries, which are not tied to checkpoint "
                    + compared.get().number());
        }
        if (known.isEmpty()) {
            gaps.add("whether its checkpoints are the network's (name one with --certificate)");
        }
        return gaps;
    }
}
