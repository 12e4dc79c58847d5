package computer.autonet.engine.survival;

import computer.autonet.audit.Baseline;
import computer.autonet.audit.ExportException;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.LogSource;
import computer.autonet.audit.StoredBlobs;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.v1.SpreadBlob;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports a network's logs, blobs and files for one automatic spore (AUDIT-15). Blobs are streamed to disk, and one that is confined
 * to other zones is never requested.
 */
final class SporeExport {
    private static final Logger LOG = LoggerFactory.getLogger(SporeExport.class);
    private static final int CHUNK = 64 * 1024;

    private final SporeSource source;
    private final Path folder;
    private final DiskReserve disk;
    private final StoredBlobs stored;
    private final Baseline baseline;
    private @Nullable Map<BlobId, List<SpreadBlob>> files;

    /**
     * The files that an export lacks, and the cursor for the next one.
     *
     * @param confined to other zones
     * @param absent listed by the network, but not delivered
     */
    record LeftOut(int confined, Set<BlobId> absent, Bytes cursor) {}

    SporeExport(SporeSource source, Path folder, DiskReserve disk, Baseline baseline) {
        this.baseline = baseline;
        this.source = source;
        this.folder = folder;
        this.disk = disk;
        this.stored = new StoredBlobs(new ExportFolder(folder), baseline);
    }

    LeftOut write(long nowMillis) throws IOException {
        var exporter = new Exporter(new MeteredLogs(source.logs(), disk), line -> {}, this::copyNamed);
        exporter.writeAfter(folder, baseline);
        int confined = 0;
        Set<BlobId> absent = new TreeSet<>();
        for (Map.Entry<BlobId, List<SpreadBlob>> file : files().entrySet()) {
            BlobId id = file.getKey();
            List<SpreadBlob> forms = StoredBlobs.allowedIn(source.zone(), file.getValue());
            if (forms.isEmpty()) {
                confined += stored.has(id) ? 0 : 1;
            } else if (stored.has(id) || copy(id, true, stored.file(id))) {
                disk.take(baseline.claims(id).isPresent() ? 0 : DiskReserve.BLOCK);
                var unused = stored.writeClaims(id, forms);
            } else {
                absent.add(id);
            }
        }
        int kept = stored.carryOver(nowMillis, source::releases).kept();
        if (kept > 0) {
            LOG.warn("the spore keeps files that the network no longer lists: {}; check the storage nodes", kept);
        }
        return new LeftOut(confined, absent, exporter.cursor());
    }

    /** Listed once the logs are written, which name the owners. */
    private Map<BlobId, List<SpreadBlob>> files() {
        if (files == null) {
            files = stored.listed(source::storedBy);
        }
        return files;
    }

    /** A whole copy is confined to no zone, so nobody can keep a model out of spores by storing it again in one. */
    private boolean copyNamed(BlobId id, Path file) {
        List<SpreadBlob> forms = files().get(id);
        try {
            return copy(
                    id,
                    forms == null
                            || !StoredBlobs.allowedIn(source.zone(), forms).isEmpty(),
                    file);
        } catch (IOException e) {
            throw ExportException.unwritable(file, e);
        }
    }

    /**
     * Returns false, and leaves no file, if the network does not deliver the blob.
     *
     * @throws IOException if the file cannot be written
     */
    private boolean copy(BlobId id, boolean fragments, Path file) throws IOException {
        disk.take(DiskReserve.BLOCK);
        InputStream opened;
        try {
            opened = source.open(id, fragments);
        } catch (IOException e) {
            LOG.debug("blob {} is left out of the spore", id, e);
            return false;
        }
        MessageDigest digest = Hash.sha256();
        var chunk = new byte[CHUNK];
        try (InputStream in = opened) {
            Files.createDirectories(file.resolveSibling(""));
            try (OutputStream out = Files.newOutputStream(file)) {
                for (int size = read(id, in, chunk); size > 0; size = read(id, in, chunk)) {
                    disk.take(size);
                    digest.update(chunk, 0, size);
                    out.write(chunk, 0, size);
                }
            }
        }
        boolean intact = Hash.of(digest.digest()).equals(id.hash());
        if (!intact) {
            Files.delete(file);
        }
        return intact;
    }

    /** A transfer that breaks off ends like a complete one; the hash tells them apart. */
    private static int read(BlobId id, InputStream in, byte[] chunk) {
        try {
            return in.readNBytes(chunk, 0, chunk.length);
        } catch (IOException | RuntimeException e) {
            LOG.debug("the transfer of blob {} broke off", id, e);
            return 0;
        }
    }

    /** Announces entries to the disk before the exporter writes them. */
    private record MeteredLogs(LogSource logs, DiskReserve disk) implements LogSource {
        @Override
        public String genesisJson() {
            disk.take(DiskReserve.BLOCK);
            return logs.genesisJson();
        }

        @Override
        public List<ProcessId> processes() {
            return logs.processes();
        }

        @Override
        public Changes changes(Bytes cursor) {
            return logs.changes(cursor);
        }

        @Override
        public List<Bytes> entries(ProcessId process, long fromSlot) {
            List<Bytes> part = logs.entries(process, fromSlot);
            disk.take(DiskReserve.BLOCK
                    + part.stream()
                            .mapToLong(entry -> Integer.BYTES + (long) entry.size())
                            .sum());
            return part;
        }

        @Override
        public Optional<byte[]> blob(BlobId id) {
            return logs.blob(id);
        }
    }
}
