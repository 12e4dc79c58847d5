package computer.autonet.adapter.blob;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.port.Blobs.Content;
import computer.autonet.port.storage.BlobCache;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Blobs in a folder of their own, of which those that nobody has read for longest make room for others (STOR-16). */
public final class ReadBlobs implements BlobCache {
    /** A larger part of the room would drive out too many others. */
    private static final int LEAST_BLOBS = 4;

    private final BlobFiles files;
    private final long most;

    /** @param parts what each part of its file was when it came */
    private record Kept(long size, List<Hash> parts) {}

    /** The one that was read last comes last. */
    private final Map<BlobId, Kept> all = new LinkedHashMap<>(16, 0.75f, true);

    private long used;

    private ReadBlobs(BlobFiles files, long most) {
        this.files = files;
        this.most = most;
    }

    /**
     * Begins with none: which of them were read last is not on the disk.
     *
     * @param most bytes that all of them may take
     */
    public static ReadBlobs open(Path folder, long most) throws IOException {
        BlobFiles files = BlobFiles.open(folder);
        for (int prefix = 0; prefix < 256; prefix++) {
            try (Stream<BlobId> left = files.list(prefix)) {
                for (BlobId id : left.toList()) {
                    files.delete(id);
                }
            }
        }
        return new ReadBlobs(files, most);
    }

    @Override
    public synchronized boolean has(BlobId id) {
        return all.containsKey(id);
    }

    @Override
    public synchronized List<BlobId> ids() {
        return List.copyOf(all.keySet());
    }

    @Override
    public Optional<Content> find(BlobId id, long firstByte) throws IOException {
        Kept kept;
        synchronized (this) {
            kept = all.get(id);
        }
        if (kept == null) {
            return Optional.empty();
        }
        try {
            long from = Math.min(kept.size(), firstByte);
            SeekableByteChannel file = Files.newByteChannel(files.path(id)).position(CheckedParts.start(from));
            InputStream bytes = Channels.newInputStream(file);
            return Optional.of(
                    new Content(kept.size() - from, new CheckedParts(id, bytes, kept.parts(), from, () -> forget(id))));
        } catch (NoSuchFileException e) {
            // It has just made room for another one.
            forget(id);
            return Optional.empty();
        }
    }

    @Override
    public void forget(BlobId id) throws IOException {
        synchronized (this) {
            Kept gone = all.remove(id);
            used -= gone == null ? 0 : gone.size();
        }
        files.delete(id);
    }

    private void add(Path written, BlobId id, Kept kept) throws IOException {
        files.publish(written, id);
        synchronized (this) {
            Kept before = all.put(id, kept);
            used += before == null ? kept.size() : 0;
            for (Iterator<Map.Entry<BlobId, Kept>> eldest = all.entrySet().iterator(); used > most; ) {
                Map.Entry<BlobId, Kept> gone = eldest.next();
                used -= gone.getValue().size();
                files.delete(gone.getKey());
                eldest.remove();
            }
        }
    }

    @Override
    public Content keeping(BlobId id, Content content) {
        return content.size() > most / LEAST_BLOBS
                ? content
                : new Content(content.size(), new Copied(id, content.size(), content.stream()));
    }

    /** Writes what is read to a file. Whoever reads does not suffer from a disk that fails. */
    private final class Copied extends FilterInputStream {
        private final BlobId id;
        private final long size;
        private @Nullable Path file;
        private @Nullable OutputStream copy;
        private final CheckedParts.Hashing hashes = new CheckedParts.Hashing();
        private long copied;

        Copied(BlobId id, long size, InputStream bytes) {
            super(bytes);
            this.id = id;
            this.size = size;
            try {
                Path begun = files.temporary();
                this.file = begun;
                this.copy = Files.newOutputStream(begun);
            } catch (IOException e) {
                abandon();
            }
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int read = super.read(into, offset, length);
            OutputStream open = copy;
            Path begun = file;
            if (open == null || begun == null) {
                return read;
            }
            try {
                if (read > 0) {
                    open.write(into, offset, read);
                    hashes.add(into, offset, read);
                    copied += read;
                } else if (read < 0 && copied == size) {
                    open.close();
                    copy = null;
                    file = null;
                    add(begun, id, new Kept(size, hashes.parts()));
                }
            } catch (IOException e) {
                abandon();
            }
            return read;
        }

        /** Only what was read from the first byte to the last is kept. */
        @Override
        public long skip(long count) throws IOException {
            abandon();
            return super.skip(count);
        }

        @Override
        public boolean markSupported() {
            return false;
        }

        private void abandon() {
            try {
                OutputStream open = copy;
                Path begun = file;
                copy = null;
                file = null;
                if (open != null) {
                    open.close();
                }
                if (begun != null) {
                    Files.deleteIfExists(begun);
                }
            } catch (IOException e) {
                // The next start of the node removes it.
                copied = 0;
            }
        }

        @Override
        public void close() throws IOException {
            abandon();
            super.close();
        }
    }
}
