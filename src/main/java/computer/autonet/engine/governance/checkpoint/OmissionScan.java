package computer.autonet.engine.governance.checkpoint;

import computer.autonet.audit.CertifiedLogs;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.law.Parameter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Finds valid entries that checkpoints have left out, between proposals and in slices (CERT-09, CERT-17). Not thread-safe. */
final class OmissionScan {
    private static final int SCANS_PER_HEARTBEAT = 4;

    /** Logs that each scan reads although they are not listed as changed, in case that list is wrong. */
    private static final int SAMPLE = 32;

    /** Logs that one step reads when very many are listed, as on a first start. */
    private static final int SLICE = 1_024;

    /** A log had this many old entries at that time. */
    private record Omission(long entries, long seenMillis) {}

    private final NetworkClient network;
    private final CertifiedLogs logs;
    private Map<ProcessId, Omission> omitted = Map.of();
    private List<ProcessId> unread = List.of();
    private long scannedNumber;
    private long dueMillis;
    private long sampled;

    OmissionScan(NetworkClient network, CertifiedLogs logs) {
        this.network = network;
        this.logs = logs;
        // Otherwise all validators would sample the same logs after every start.
        this.sampled = network.timer().millis();
    }

    boolean hasRun() {
        return scannedNumber > 0;
    }

    /**
     * Does the next slice if a scan is due, and returns whether that completed it.
     *
     * @param state whose last checkpoint the logs have taken
     */
    boolean step(CommitteeState state) {
        Optional<SignedCertificate> last =
                state.certification().last().filter(made -> made.certificate().number() > scannedNumber);
        if (last.isEmpty() || now() < dueMillis) {
            return false;
        }
        if (unread.isEmpty()) {
            logs.pending().refresh(logs.heads());
            List<ProcessId> listed = logs.pending().logs();
            unread = listed.size() > SLICE ? listed : sample(Set.copyOf(listed));
        }
        int count = Math.min(SLICE, unread.size());
        logs.pending().probe(unread.subList(0, count), logs.heads());
        unread = List.copyOf(unread.subList(count, unread.size()));
        if (!unread.isEmpty()) {
            return false;
        }
        Batch old = logs.next(state.certification().number(), last.get().atMillis(), state.beacon(), any -> true)
                .batch();
        remember(old, now());
        scannedNumber = last.get().certificate().number();
        dueMillis = now() + old.law().get(Parameter.HEARTBEAT) / SCANS_PER_HEARTBEAT;
        return true;
    }

    private List<ProcessId> sample(Set<ProcessId> listed) {
        SortedMap<ProcessId, Long> all = logs.heads().entries();
        int page = Math.floorMod(sampled++, all.size() / SAMPLE + 1);
        return Stream.concat(
                        Tables.page(all, page * SAMPLE, SAMPLE).stream().map(Map.Entry::getKey),
                        logs.receivers().stream())
                .distinct()
                .filter(log -> !listed.contains(log))
                .toList();
    }

    private void remember(Batch old, long nowMillis) {
        Map<ProcessId, Omission> found = new HashMap<>();
        old.logs().forEach((log, head) -> {
            Omission before = omitted.get(log);
            found.put(
                    log,
                    before != null && logs.heads().entries(log) < before.entries() && before.entries() <= head.entries()
                            ? before
                            : new Omission(head.entries(), nowMillis));
        });
        omitted = found;
    }

    /** CERT-08. An entry may be recorded after a proposer has read, whatever its stamp, so only a later proposal must have it. */
    Optional<ProcessId> omittedAgain(Batch batch) {
        if (omitted.isEmpty()) {
            return Optional.empty();
        }
        CertifiedHeads covered = logs.heads().with(batch);
        long skew = batch.law().get(Parameter.CLOCK_SKEW);
        return omitted.entrySet().stream()
                .filter(log -> batch.atMillis() > log.getValue().seenMillis() + skew
                        && covered.entries(log.getKey()) < log.getValue().entries())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private long now() {
        return NetworkLogs.await(network, network.network()).nowMillis();
    }
}
