package computer.autonet.adapter.workload;

import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.port.file.FileAccess;
import computer.autonet.port.file.PathNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Turns a folder into a manifest and segments. Times, owners and the order of files do not affect the result. */
public final class WorkloadPacker {
    /** Tools create these unasked, so they differ between copies of a folder. */
    private static final Set<String> IGNORED = Set.of(".git", ".DS_Store", "Thumbs.db", "__pycache__");

    private final Path root;
    private final SortedMap<String, Path> files = new TreeMap<>();

    private WorkloadPacker(Path root) {
        this.root = root;
    }

    /** @param blobs receives each segment, and the manifest last */
    public static WorkloadManifest pack(Path folder, WorkloadSettings settings, Consumer<byte[]> blobs)
            throws IOException {
        var packer = new WorkloadPacker(folder.toRealPath());
        packer.scan(packer.root);
        byte[] json = packer.build(settings, blobs).toBytes();
        WorkloadManifest.require(json.length <= WorkloadManifest.MAX_BYTES, "the manifest is larger than 8 MiB");
        WorkloadManifest manifest = WorkloadManifest.parse(json);
        blobs.accept(json);
        return manifest;
    }

    private void scan(Path folder) throws IOException {
        try (var entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                String path = Normalizer.normalize(PathNames.portable(root.relativize(entry)), Normalizer.Form.NFC);
                if (IGNORED.contains(entry.getFileName().toString()) || path.equals(WorkloadSettings.FILE)) {
                    continue;
                }
                WorkloadManifest.requirePath(path);
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    scan(entry);
                } else {
                    add(path, entry);
                }
            }
        }
    }

    private void add(String path, Path file) throws IOException {
        WorkloadManifest.require(
                Files.exists(file) && file.toRealPath().startsWith(root),
                "the link '" + path + "' is broken or leaves the folder");
        WorkloadManifest.require(
                Files.isRegularFile(file), "'" + path + "' is neither a regular file nor a link to one");
        WorkloadManifest.require(
                !path.matches("(.*/)?([.]env([.][^/]*)?|tls[.]key|.*[.]p12)"),
                "'" + path + "' looks like a secret, and packed files are public");
        for (Path part : root.relativize(file.toRealPath())) {
            WorkloadManifest.require(!IGNORED.contains(part.toString()), "the link '" + path + "' leads into " + part);
        }
        WorkloadManifest.require(files.put(path, file) == null, "'" + path + "' appears twice");
        WorkloadManifest.requireSize(files.size(), 0, 0);
    }

    private WorkloadManifest build(WorkloadSettings settings, Consumer<byte[]> blobs) throws IOException {
        SortedMap<String, Path> lazyFiles = new TreeMap<>();
        for (String listed : settings.lazy()) {
            String prefix = listed.replaceAll("^[.]/|/$", "") + "/";
            List<String> matches = files.keySet().stream()
                    .filter(path -> (path + "/").startsWith(prefix))
                    .toList();
            WorkloadSettings.require(
                    !matches.isEmpty(),
                    "lazy names '" + listed + "', which is not in the folder",
                    "add the file, or correct the path");
            matches.forEach(path -> lazyFiles.put(path, Tables.at(files, path)));
        }
        files.keySet().removeAll(lazyFiles.keySet());
        WorkloadManifest.requireSize(files.size(), size(files.values()), size(lazyFiles.values()));

        List<WorkloadManifest.ArchivedFile> archived = new ArrayList<>();
        for (var file : files.entrySet()) {
            archived.add(new WorkloadManifest.ArchivedFile(
                    file.getKey(), Files.size(file.getValue()), FileAccess.isExecutable(file.getValue())));
        }
        SortedMap<String, WorkloadManifest.Content> lazy = new TreeMap<>();
        for (var file : lazyFiles.entrySet()) {
            lazy.put(file.getKey(), split(List.of(file.getValue()), blobs));
        }
        return new WorkloadManifest(WorkloadManifest.FORMAT, settings, archived, split(files.values(), blobs), lazy);
    }

    private static long size(Collection<Path> files) {
        return files.stream().mapToLong(file -> file.toFile().length()).sum();
    }

    private static WorkloadManifest.Content split(Collection<Path> files, Consumer<byte[]> blobs) throws IOException {
        List<String> hashes = new ArrayList<>();
        Consumer<byte[]> emit =
                blobs.andThen(segment -> hashes.add(Hash.digest(segment).toHex()));
        byte[] buffer = new byte[WorkloadManifest.SEGMENT_BYTES];
        int filled = 0;
        for (Path file : files) {
            try (InputStream in = Files.newInputStream(file)) {
                filled += in.readNBytes(buffer, filled, buffer.length - filled);
                while (filled == buffer.length) {
                    emit.accept(buffer.clone());
                    filled = in.readNBytes(buffer, 0, buffer.length);
                }
            }
        }
        long size = (long) hashes.size() * buffer.length + filled;
        if (filled > 0) {
            emit.accept(Arrays.copyOf(buffer, filled));
        }
        return new WorkloadManifest.Content(size, hashes);
    }
}
