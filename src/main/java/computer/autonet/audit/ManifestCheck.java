package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.support.ProgressMeter;
import computer.autonet.v1.ExportManifest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the manifest of an export says, beside what its logs and blobs are (AUDIT-05, AUDIT-06). */
final class ManifestCheck {
    /** Where a blob is named first. */
    private record Place(ProcessId process, long slot) {}

    private final ExportFolder folder;
    private final ExportManifest manifest;

    ManifestCheck(ExportFolder folder, ExportManifest manifest) {
        this.folder = folder;
        this.manifest = manifest;
    }

    /** Whether it is a manifest of this network. */
    Optional<Finding> network(Genesis genesis) {
        if (manifest.getFormat() != ExportFolder.FORMAT) {
            return Optional.of(new Finding(
                    "manifest.json",
                    -1,
                    "format " + manifest.getFormat() + " is unknown, this program reads " + ExportFolder.FORMAT));
        }
        if (manifest.getComplete() && manifest.getProjectsCount() > 0) {
            return manifestProblem("it describes both the whole network and single projects");
        }
        return manifest.getNetworkId().equals(genesis.networkId().toHex())
                ? Optional.empty()
                : Optional.of(new Finding(
                        "genesis.json",
                        -1,
                        "its network is " + genesis.networkId() + ", that of the manifest " + manifest.getNetworkId()));
    }

    /** Reported before its consequence: that what such a log sent to others cannot be found. */
    Optional<Finding> missing(SortedMap<ProcessId, AuditedLog> logs) {
        Set<String> there = new HashSet<>();
        logs.keySet().forEach(process -> there.add(process.toString()));
        return manifest.getProcessesList().stream()
                .map(ExportManifest.ExportedProcess::getProcess)
                .filter(process -> !there.contains(process))
                .sorted()
                .findFirst()
                .map(process -> new Finding(process, -1, "manifest.json names this log, and it is missing"));
    }

    /** AUDIT-05: the manifest names exactly the logs that are there, with the heads and roots that they give. */
    Optional<Finding> logs(SortedMap<ProcessId, AuditedLog> logs) {
        Set<String> named = new HashSet<>();
        for (ExportManifest.ExportedProcess process : manifest.getProcessesList()) {
            if (!named.add(process.getProcess())) {
                return manifestProblem("it names the log of " + process.getProcess() + " twice");
            }
        }
        for (ProcessId process : logs.keySet()) {
            if (!named.remove(process.toString())) {
                return problem(process, -1, "manifest.json does not name this log");
            }
        }
        for (ExportManifest.ExportedProcess process : manifest.getProcessesList()) {
            ProcessId id = ProcessId.parse(process.getProcess());
            LogHead head = Tables.at(logs, id).head();
            if (head.entries() != process.getEntries()
                    || !head.head().toHex().equals(process.getHead())
                    || !head.stateRoot().toHex().equals(process.getStateRoot())) {
                return problem(
                        id,
                        Math.max(0, head.entries() - 1),
                        "the manifest's count, head or state root is not what the log gives");
            }
        }
        return Optional.empty();
    }

    /** AUDIT-06: what the logs name is there and is what its name says, or is said to be absent. */
    Optional<Finding> blobs(SortedMap<ProcessId, AuditedLog> logs, Baseline baseline) {
        SortedMap<String, Place> named = new TreeMap<>();
        logs.forEach((process, log) ->
                log.blobs().forEach((id, slot) -> named.putIfAbsent(id, new Place(process, slot))));
        List<String> listed = new ArrayList<>(manifest.getBlobsList());
        listed.addAll(manifest.getAbsentBlobsList());
        Set<String> distinct = new HashSet<>(listed);
        Set<BlobId> retries = baseline.retries();
        // AUDIT-20: parts also have blobs that were in use, or absent, at the end of an earlier part.
        boolean mayHaveMore = folder.parts().isPresent() || baseline.id().isPresent();
        if ((!mayHaveMore && listed.size() != named.size())
                || !named.keySet().stream()
                        .filter(id -> !distinct.contains(id))
                        .map(BlobId::ofHex)
                        .allMatch(id -> baseline.hasBlob(id) || retries.contains(id))) {
            return manifestProblem("its blobs are not those that the logs name");
        }
        Set<String> there = new TreeSet<>(manifest.getBlobsList());
        try (var meter = ProgressMeter.start("checking", named.size(), "blobs")) {
            for (Map.Entry<String, Place> blob : named.entrySet()) {
                String id = blob.getKey();
                if (there.contains(id) && !folder.hasBlob(BlobId.ofHex(id))) {
                    return problem(
                            blob.getValue().process(),
                            blob.getValue().slot(),
                            "it names blob " + id + ", which is missing or does not match its hash");
                }
                meter.advance(1);
            }
        }
        return there.stream()
                .filter(id -> !named.containsKey(id) && !folder.hasBlob(BlobId.ofHex(id)))
                .findFirst()
                .map(id -> new Finding("blob " + id, -1, "it is missing or does not match its hash"));
    }

    /** AUDIT-06: nothing else is there. Checked last, so that the finding can say that the rest is valid. */
    Optional<Finding> strays() {
        List<String> strays = folder.strays(Set.copyOf(manifest.getBlobsList()));
        return strays.isEmpty() ? Optional.empty() : Optional.of(Finding.stray(strays));
    }

    private static Optional<Finding> manifestProblem(String what) {
        return Optional.of(new Finding("manifest.json", -1, what));
    }

    private static Optional<Finding> problem(ProcessId process, long slot, String what) {
        return Optional.of(new Finding(process.toString(), slot, what));
    }
}
