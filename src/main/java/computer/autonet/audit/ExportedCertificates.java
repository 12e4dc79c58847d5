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
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.ProcessState;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The network's certificates as an export has them (AUDIT-10). Whether the committee's log holds is found when that is checked
 * itself.
 */
final class ExportedCertificates {
    private final ExportFolder folder;
    private final ProcessId committee;
    private final Set<Hash> ids = new HashSet<>();
    private final TimeMarks marks = new TimeMarks();
    private CertifiedHeads heads = CertifiedHeads.NONE;
    private Optional<SignedCertificate> last = Optional.empty();
    private Optional<String> problem = Optional.empty();

    private ExportedCertificates(ExportFolder folder, Genesis genesis) {
        this.folder = folder;
        this.committee = ProcessId.committee(genesis.networkId());
    }

    static ExportedCertificates of(ExportFolder folder, Genesis genesis, boolean there) {
        var certificates = new ExportedCertificates(folder, genesis);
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
        ids.add(certificate.id());
        last = Optional.of(signed);
        if (problem.isPresent()) {
            return;
        }
        try {
            Batch batch = folder.blob(certificate.batch())
                    .map(bytes -> BatchCodec.decode(bytes.toArray()))
                    .orElseThrow(() -> new CodecException("its batch is missing"));
            if (!CertifiedHeads.next(heads, batch, certificate.parent(), certificate.batch())
                    .equals(certificate)) {
                throw new CodecException("its roots are not those of its batch");
            }
            heads = heads.with(batch);
        } catch (CodecException | IllegalArgumentException e) {
            problem = Optional.of(
                    "checkpoint " + certificate.number() + " cannot be compared with the logs: " + e.getMessage());
        }
    }

    /** How far each log is certified. */
    CertifiedHeads heads() {
        return heads;
    }

    TimeMarks marks() {
        return marks;
    }

    Optional<SignedCertificate> last() {
        return last;
    }

    /** Why the heads cannot be relied on. */
    Optional<Finding> problem() {
        return problem.map(what -> new Finding(committee.toString(), -1, what));
    }

    /** AUDIT-10: an export that lacks a certificate which somebody else has is too old, or of another history. */
    Optional<Finding> lacking(Hash certificate) {
        return ids.contains(certificate)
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
