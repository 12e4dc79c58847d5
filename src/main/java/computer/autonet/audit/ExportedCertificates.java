package computer.autonet.audit;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.ExportManifest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The network's certificates as an export has them (AUDIT-10). Whether the committee's log holds is found when that is checked
 * itself.
 */
final class ExportedCertificates {
    private final ExportFolder folder;
    private final ProcessId committee;
    private final Set<String> absent;
    private final boolean complete;
    private final Map<Hash, Long> numbers = new HashMap<>();
    private final TimeMarks marks = new TimeMarks();
    private CertifiedHeads heads = CertifiedHeads.NONE;

    /** The newest checkpoint whose roots are those of the heads. */
    private Optional<AuditReport.Certified> compared = Optional.empty();

    /** The newest checkpoint whose batch is present. */
    private Optional<SignedCertificate> last = Optional.empty();

    private int lostBatches;
    private long lostUntilMillis;

    /** The time of the newest lost batch before {@link #last}. */
    private long gapMillis = Long.MIN_VALUE;

    /** The logs that the batches after that gap name. */
    private final Set<ProcessId> namedAfterGap = new HashSet<>();

    /** The heads that lost batches presumably gave to the other logs. */
    private final Map<ProcessId, LogHead> inferred = new ConcurrentHashMap<>();

    private Optional<String> problem = Optional.empty();

    private ExportedCertificates(ExportFolder folder, ExportManifest manifest, Genesis genesis) {
        this.absent = new HashSet<>(manifest.getAbsentBlobsList());
        this.complete = manifest.getComplete();
        this.folder = folder;
        this.committee = ProcessId.committee(genesis.networkId());
    }

    static ExportedCertificates of(ExportFolder folder, ExportManifest manifest, Genesis genesis, boolean there) {
        var certificates = new ExportedCertificates(folder, manifest, genesis);
        if (there) {
            certificates.read(Replay.of(genesis, LawSchedule.unchanged(genesis.law()), certificates.committee));
        }
        return certificates;
    }

    private void read(Replay<?, ?, ?> log) {
        try (ExportFolder.LogReader reader = folder.read(committee)) {
            for (var part = reader.next(); !part.isEmpty(); part = reader.next()) {
                for (var stored : part) {
                    SealedEntry entry = EntryCodec.read(committee, stored);
                    log.follow(entry);
                    marks.take(log.state());
                    if (entry.draft().events().stream().anyMatch(CommitteeEvent.Certified.class::isInstance)) {
                        take(((CommitteeState) log.state().domain())
                                .certification()
                                .last()
                                .orElseThrow());
                    }
                }
            }
        } catch (RuntimeException damaged) {
            problem = Optional.of("the checkpoints cannot be read: " + damaged.getMessage());
        }
    }

    private void take(SignedCertificate signed) {
        Certificate certificate = signed.certificate();
        numbers.put(certificate.id(), certificate.number());
        if (problem.isPresent()) {
            return;
        }
        if (absent.contains(certificate.batch().toString())) {
            if (lostBatches == 0) {
                compared = last.map(this::extent);
            }
            lostBatches++;
            lostUntilMillis = signed.atMillis();
            return;
        }
        if (certificate.number()
                > last.map(before -> before.certificate().number()).orElse(0L) + 1) {
            gapMillis = lostUntilMillis;
            namedAfterGap.clear();
        }
        last = Optional.of(signed);
        try {
            Batch batch = folder.blob(certificate.batch())
                    .map(bytes -> BatchCodec.decode(bytes.toArray()))
                    .orElseThrow(() -> new CodecException("its batch is missing"));
            if (lostBatches > 0) {
                namedAfterGap.addAll(batch.logs().keySet());
            } else if (!CertifiedHeads.next(heads, batch, certificate.parent(), certificate.batch())
                    .equals(certificate)) {
                throw new CodecException("its roots are not those of its batch");
            }
            heads = heads.with(batch);
        } catch (CodecException | IllegalArgumentException e) {
            problem = Optional.of(
                    "checkpoint " + certificate.number() + " cannot be compared with the logs: " + e.getMessage());
        }
    }

    private AuditReport.Certified extent(SignedCertificate signed) {
        return new AuditReport.Certified(
                signed.certificate().number(),
                signed.certificate().id(),
                signed.atMillis(),
                heads.entries().values().stream().mapToLong(Long::longValue).sum());
    }

    /** AUDIT-19: whether only a lost batch can have covered the entry that led to this state. */
    boolean isInGap(ProcessState<?> state) {
        return state.timestampMillis() <= gapMillis
                && !namedAfterGap.contains(state.id())
                && state.nextSlot() > heads.entries(state.id());
    }

    /** Takes a log's last state that {@link #isInGap}. Thread-safe. */
    void infer(ProcessState<?> state) {
        inferred.put(state.id(), AuditedLog.headOf(state));
    }

    /** After all logs were read: the inferred heads count only if they give the roots that the validators signed. */
    void conclude() {
        CertifiedHeads all = heads.with(inferred);
        if (last.isPresent() && all.match(last.get().certificate())) {
            heads = all;
            compared = last.map(this::extent);
        }
    }

    /** AUDIT-19: after {@link #conclude}. Only an export of the whole network has all the logs that the roots need. */
    Optional<Finding> mismatch() {
        long matched = compared.map(AuditReport.Certified::number).orElse(0L);
        return last.map(signed -> signed.certificate().number())
                .filter(number -> complete && lostBatches > 0 && number > matched)
                .map(number -> new Finding(
                        committee.toString(),
                        -1,
                        "without the lost batches, the logs do not give the roots of checkpoint " + number));
    }

    /** What lost batches leave unchecked. */
    Optional<String> notCovered() {
        if (lostBatches == 0) {
            return Optional.empty();
        }
        return Optional.of("lost checkpoint batches: " + lostBatches + " ("
                + compared.map(newest -> "the logs match checkpoint " + newest.number() + " of " + numbers.size())
                        .orElse("the logs could be compared with no checkpoint")
                + mismatch().map(found -> "; " + found.what()).orElse("")
                + ")");
    }

    TimeMarks marks() {
        return marks;
    }

    Optional<AuditReport.Certified> compared() {
        return compared;
    }

    /** Why the heads cannot be relied on. */
    Optional<Finding> problem() {
        return problem.map(what -> new Finding(committee.toString(), -1, what));
    }

    /** AUDIT-10: an export that lacks a certificate which somebody else has is too old, or of another history. */
    Optional<Finding> lacking(Hash certificate) {
        Long number = numbers.get(certificate);
        if (number != null
                && number > compared.map(AuditReport.Certified::number).orElse(0L)) {
            return Optional.of(new Finding(
                    committee.toString(),
                    -1,
                    "checkpoint " + number + " cannot be compared with the logs: a batch is lost"));
        }
        return number != null
                ? Optional.empty()
                : Optional.of(new Finding(
                        committee.toString(),
                        -1,
                        "it has no checkpoint " + certificate + ", so it ends earlier or has a different history"));
    }

    /** @throws Replay.Broken if the log has another entry than the certificates say */
    void compare(ProcessState<?> state, Hash root) throws Replay.Broken {
        ProcessId process = state.id();
        if (!state.head().equals(Tables.at(heads.heads(), process))
                || !root.equals(Tables.at(heads.states(), process))) {
            throw new Replay.Broken(new Finding(
                    process.toString(), state.nextSlot() - 1, "the validators signed a different entry for this slot"));
        }
    }

    /** Whether as many entries of a log are certified. */
    boolean endsAt(ProcessState<?> state) {
        return state.nextSlot() == heads.entries(state.id());
    }

    /**
     * A log that is missing, or too short, for a network that goes on from here.
     *
     * @param there how many entries each log has
     */
    Optional<Finding> missing(Map<ProcessId, Long> there) {
        return heads.entries().entrySet().stream()
                .filter(certified -> there.getOrDefault(certified.getKey(), 0L) < certified.getValue())
                .findFirst()
                .map(certified -> new Finding(
                        certified.getKey().toString(),
                        -1,
                        "the validators signed " + certified.getValue() + " entries of this log, but "
                                + there.getOrDefault(certified.getKey(), 0L) + " are present"));
    }
}
