package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CodecException;
import computer.autonet.v1.ExportManifest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The parts of an incremental backup, read as one export (AUDIT-20). They are the folders {@code 000001}, {@code 000002} and so on. */
final class ExportParts {
    private final List<Path> parts;
    private final Map<String, List<Path>> logs = new HashMap<>();
    private final Map<String, Path> blobs = new TreeMap<>();
    private final ExportManifest manifest;

    /** @throws ExportException if a part is missing, or does not follow the one before */
    ExportParts(Path root) {
        parts = IntStream.rangeClosed(1, count(root))
                .mapToObj(number -> part(root, number))
                .toList();
        Map<String, ExportManifest.ExportedProcess> heads = new TreeMap<>();
        Set<String> absent = new TreeSet<>();
        ExportManifest last = ExportManifest.getDefaultInstance();
        String previous = "";
        for (Path part : parts) {
            var folder = new ExportFolder(part);
            last = manifest(folder);
            if (!last.getPrevious().equals(previous)) {
                throw notFollowing(part);
            }
            previous = folder.id().toHex();
            for (ExportManifest.ExportedProcess log : last.getProcessesList()) {
                List<Path> pieces = logs.computeIfAbsent(log.getProcess(), process -> new ArrayList<>());
                if (log.getFirstSlot() == 0) {
                    pieces.clear();
                }
                pieces.add(part);
                heads.put(log.getProcess(), log.toBuilder().clearFirstSlot().build());
            }
            last.getBlobsList().forEach(id -> blobs.put(id, part));
            absent.addAll(last.getAbsentBlobsList());
        }
        absent.removeIf(blobs::containsKey);
        manifest = ExportManifest.newBuilder()
                .setFormat(last.getFormat())
                .setNetworkId(last.getNetworkId())
                .setComplete(last.getComplete())
                .addAllProcesses(heads.values())
                .addAllBlobs(blobs.keySet())
                .addAllAbsentBlobs(absent)
                .build();
    }

    static ExportException notFollowing(Path part) {
        return new ExportException(part + " does not follow the part before it; take both from another copy");
    }

    /** A part's manifest, whose ids are well-formed. */
    static ExportManifest manifest(ExportFolder part) {
        try {
            ExportManifest manifest = part.manifest();
            manifest.getProcessesList().forEach(log -> ProcessId.parse(log.getProcess()));
            manifest.getBlobsList().forEach(BlobId::ofHex);
            manifest.getAbsentBlobsList().forEach(BlobId::ofHex);
            return manifest;
        } catch (CodecException | IllegalArgumentException e) {
            throw new ExportException("the manifest of " + part.root() + " is damaged; take it from another copy", e);
        }
    }

    static String name(int number) {
        return String.format(Locale.ROOT, "%06d", number);
    }

    static Path part(Path root, int number) {
        return root.resolve(name(number));
    }

    /** @throws ExportException if a part before the last is missing */
    static int count(Path root) {
        List<String> names = ExportFolder.list(root).stream()
                .filter(name -> name.matches("[0-9]{6}"))
                .toList();
        for (int number = 1; number <= names.size(); number++) {
            if (!names.get(number - 1).equals(name(number))) {
                throw new ExportException(part(root, number)
                        + " is missing, and later parts need it; put it back, or move the later parts away");
            }
        }
        return names.size();
    }

    List<Path> folders() {
        return parts;
    }

    ExportManifest manifest() {
        return manifest;
    }

    /** The parts with entries of this log, in order. */
    List<Path> withLog(ProcessId process) {
        return logs.getOrDefault(process.toString(), List.of());
    }

    Optional<Path> withBlob(BlobId id) {
        return Optional.ofNullable(blobs.get(id.toString()));
    }
}
