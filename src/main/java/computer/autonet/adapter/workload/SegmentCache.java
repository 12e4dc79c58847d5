package computer.autonet.adapter.workload;

import computer.autonet.base.BlobId;
import computer.autonet.port.file.FileAccess;
import computer.autonet.port.file.Renames;
import computer.autonet.port.workload.WorkloadException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A disk cache of a workload's blobs that checks the hash on every read (CLOUD-09). Thread-safe. */
public final class SegmentCache {
    /** An untrusted source of blobs. */
    public interface Fetcher {
        byte[] fetch(BlobId id, int maxBytes) throws IOException;
    }

    private final Path folder;
    private final Fetcher source;
    private final AtomicLong fetched = new AtomicLong();
    private final AtomicInteger fetching = new AtomicInteger();

    public SegmentCache(Path folder, Fetcher source) {
        this.folder = folder;
        this.source = source;
    }

    public long fetchedBytes() {
        return fetched.get();
    }

    /** Whether a read is waiting for the network. */
    boolean isFetching() {
        return fetching.get() > 0;
    }

    public WorkloadManifest manifest(BlobId id) throws IOException {
        return WorkloadManifest.parse(read(id, WorkloadManifest.MAX_BYTES, "the manifest"));
    }

    /** @param name of the content, for errors */
    public byte[] segment(String name, WorkloadManifest.Content content, int index) throws IOException {
        String what = "segment " + index + " of " + name;
        byte[] bytes = read(BlobId.ofHex(content.segments().get(index)), WorkloadManifest.SEGMENT_BYTES, what);
        WorkloadManifest.require(
                bytes.length
                        == Math.min(
                                WorkloadManifest.SEGMENT_BYTES,
                                content.size() - (long) index * WorkloadManifest.SEGMENT_BYTES),
                what + " does not have its stated size");
        return bytes;
    }

    /** Verifies the whole archive, and only then writes its files into a new folder. */
    void unpack(WorkloadManifest manifest, Path target) throws IOException {
        for (int index = 0; index < manifest.archive().segments().size(); index++) {
            segment("the archive", manifest.archive(), index);
        }
        Files.createDirectory(target);
        var reader = new ContentReader(this);
        long offset = 0;
        for (WorkloadManifest.ArchivedFile archived : manifest.files()) {
            Path file = target.resolve(archived.path());
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
                reader.copy("the archive", manifest.archive(), offset, archived.size(), out);
            }
            FileAccess.makePrivate(file, archived.executable());
            offset += archived.size();
        }
    }

    /** Deletes the blobs that a manifest does not use. */
    void retain(BlobId id, WorkloadManifest manifest) throws IOException {
        Set<String> used = new HashSet<>(manifest.archive().segments());
        used.add(id.hash().toHex());
        manifest.lazy().values().forEach(content -> used.addAll(content.segments()));
        try (var unusedFiles = Files.newDirectoryStream(
                folder, file -> !used.contains(file.getFileName().toString()))) {
            for (Path file : unusedFiles) {
                Files.deleteIfExists(file);
            }
        }
    }

    private byte[] read(BlobId id, int maxBytes, String what) throws IOException {
        Path file = folder.resolve(id.hash().toHex());
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(maxBytes + 1);
        } catch (NoSuchFileException absent) {
            return download(id, maxBytes, what, file);
        }
        if (!BlobId.of(bytes).equals(id)) {
            Files.deleteIfExists(file);
            throw tampered(what + " in the cache", id);
        }
        return bytes;
    }

    private byte[] download(BlobId id, int maxBytes, String what, Path file) throws IOException {
        byte[] bytes;
        fetching.incrementAndGet();
        try {
            bytes = source.fetch(id, maxBytes);
        } finally {
            fetching.decrementAndGet();
        }
        fetched.addAndGet(bytes.length);
        if (!BlobId.of(bytes).equals(id)) {
            throw tampered(what + " from the network", id);
        }
        Path draft = Files.createTempFile(Files.createDirectories(folder), "", ".part");
        try {
            Renames.move(Files.write(draft, bytes), file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
        return bytes;
    }

    private static WorkloadException tampered(String what, BlobId id) {
        return new WorkloadException(
                "TAMPERED",
                what + " does not match the approved hash " + id.hash().brief(),
                "it was discarded, check the provider's disk and gateway");
    }
}
