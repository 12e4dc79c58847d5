package computer.autonet.port.file;

import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.support.ProgressMeter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A file in the {@link ModelCache} that can be computed again (LLAMA-11). It has a table of lengths and CRC-32C checksums, and then
 * their sections. It appears by a rename and never changes, so processes share it without locks. The checksums reveal what a
 * crash has lost.
 *
 * @param key a hash of everything that the content depends on
 */
public record DerivedFile(ModelCache cache, Hash key) {
    private static final int ENTRY_BYTES = Long.BYTES + Integer.BYTES;

    /** Sections start at a cache line. */
    private static final int ALIGNMENT = 64;

    /** Small enough to stay in the processor's cache between a copy and its checksum. */
    private static final int PIECE_BYTES = 256 << 10;

    private static final int MAX_VERIFIED = 64;

    /** The mapped files that this process has verified, as it left them. */
    private static final Map<Path, Version> VERIFIED = Collections.synchronizedMap(new LruMap<>(MAX_VERIFIED));

    /** A write, a replacement and another process's use each give a new one. */
    private record Version(@Nullable Object inode, long size, FileTime modified) {
        /** Empty for an absent file, and for times in whole seconds, which a write may leave as they are. */
        static Optional<Version> of(Path file) {
            try {
                var found = Files.readAttributes(file, BasicFileAttributes.class);
                return Optional.of(new Version(found.fileKey(), found.size(), found.lastModifiedTime()))
                        .filter(version -> version.modified.to(TimeUnit.MICROSECONDS) % 1_000_000 != 0);
            } catch (IOException absentOrUnreadable) {
                return Optional.empty();
            }
        }
    }

    /** A section to write. Each piece is consumed before the next is asked for. */
    public record Content(long length, int pieces, IntFunction<ByteBuffer> piece) {
        public static Content of(ByteBuffer bytes) {
            return new Content(bytes.remaining(), 1, first -> bytes.duplicate());
        }
    }

    /** The last step on a complete draft. */
    interface Sync {
        void run(FileChannel draft) throws IOException;
    }

    /** The reader's result, or empty if the file is absent, unreadable or damaged. A damaged file is removed. */
    public <T> Optional<T> read(int sections, Function<Sections, T> reader) {
        if (!isUsable()) {
            return Optional.empty();
        }
        try (FileChannel channel = FileChannel.open(path())) {
            T result = reader.apply(new Sections(channel, sections));
            ModelCache.markUsed(path());
            return Optional.of(result);
        } catch (DamageException e) {
            remove();
            return Optional.empty();
        } catch (IOException | UncheckedIOException absentOrUnreadable) {
            return Optional.empty();
        }
    }

    /**
     * Maps all sections, or is empty like {@link #read}. The buffers outlive the file.
     *
     * @param verifier verifies every section; it is skipped if this process has verified the file, and nothing has touched it since
     */
    public Optional<List<ByteBuffer>> map(int count, Consumer<Sections> verifier) {
        Version verified = VERIFIED.remove(path());
        Optional<List<ByteBuffer>> mapped = read(count, sections -> {
            // Windows cannot replace a damaged file that is mapped, so this comes first.
            if (verified == null || !Version.of(path()).equals(Optional.of(verified))) {
                verifier.accept(sections);
            }
            return IntStream.range(0, count).mapToObj(sections::map).toList();
        });
        mapped.flatMap(sound -> Version.of(path())).ifPresent(version -> VERIFIED.put(path(), version));
        return mapped;
    }

    /** Does nothing if the cache has no room or cannot be written. */
    public void write(List<Content> sections) {
        write("caching the weights", sections, draft -> {});
    }

    /** A file that another process has finished meanwhile is kept. */
    void write(String activity, List<Content> sections, Sync sync) {
        long size = aligned((long) ENTRY_BYTES * sections.size())
                + sections.stream()
                        .mapToLong(section -> aligned(section.length))
                        .sum();
        try {
            if (size > cache.maxBytes() || !isUsable() || !cache.makeRoom(size)) {
                return;
            }
            Path draft = path().resolveSibling(path().getFileName() + WholeFile.sharedDraftSuffix(path()));
            boolean replaces = Files.exists(path());
            // Ctrl-C runs no finally block.
            draft.toFile().deleteOnExit();
            try {
                writeDraft(draft, activity, sections, size, sync);
                if (replaces || !Files.exists(path())) {
                    Renames.move(draft, path(), StandardCopyOption.ATOMIC_MOVE);
                }
            } finally {
                ModelCache.delete(draft);
            }
        } catch (IOException | UncheckedIOException unwritable) {
            // The next reader computes it again.
        }
    }

    /**
     * Writes and syncs a file that will be {@linkplain #map mapped}. Otherwise a disk that reports an error
     * late could lose pages that were verified in memory, and the mapping would later read other bytes.
     */
    public void writeForMapping(String activity, List<Content> sections) {
        write(activity, sections, draft -> draft.force(false));
    }

    /** Unlike a blob, this file can be forged, and may hold private weights. */
    private boolean isUsable() {
        if (cache.maxBytes() == 0) {
            return false;
        }
        try {
            Folders.createPrivate(cache.folder());
            return FileAccess.isOwnPrivateFolder(cache.folder());
        } catch (IOException inaccessible) {
            return false;
        }
    }

    private void writeDraft(Path draft, String activity, List<Content> sections, long size, Sync sync)
            throws IOException {
        try (var out = FileChannel.open(
                        draft, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.SPARSE);
                var meter = ProgressMeter.start(activity, size, ProgressMeter.BYTES)) {
            // Other writers must count the whole size from now on.
            writeFully(out.position(size - 1), ByteBuffer.allocate(1));
            ByteBuffer table =
                    ByteBuffer.allocate(ENTRY_BYTES * sections.size()).order(ByteOrder.LITTLE_ENDIAN);
            out.position(table.capacity());
            for (Content section : sections) {
                out.position(aligned(out.position()));
                CRC32C checksum = newChecksum();
                for (int i = 0; i < section.pieces; i++) {
                    ByteBuffer piece = section.piece.apply(i);
                    checksum.update(piece.duplicate());
                    meter.advance(piece.remaining());
                    writeFully(out, piece);
                }
                table.putLong(section.length).putInt((int) checksum.getValue());
            }
            writeFully(out.position(0), table.flip());
            sync.run(out);
        }
    }

    private static void writeFully(FileChannel out, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            out.write(bytes);
        }
    }

    public void remove() {
        if (cache.maxBytes() > 0) {
            ModelCache.delete(path());
        }
    }

    private Path path() {
        return cache.folder().resolve(key.toHex() + ".derived");
    }

    /** It covers the key, so that a sound file under another's name counts as damaged. */
    private CRC32C newChecksum() {
        var checksum = new CRC32C();
        checksum.update(key.toArray());
        return checksum;
    }

    private static long aligned(long offset) {
        return (offset + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }

    private static void requireSound(boolean condition) {
        if (!condition) {
            throw new DamageException();
        }
    }

    private static final class DamageException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** The open file. Its exceptions must reach {@link DerivedFile#read}. Thread-safe. */
    public final class Sections {
        private record Entry(long start, long length, int checksum) {}

        private final FileChannel channel;
        private final List<Entry> entries = new ArrayList<>();
        private final Queue<ByteBuffer> idleBuffers = new ConcurrentLinkedQueue<>();

        private Sections(FileChannel channel, int count) throws IOException {
            this.channel = channel;
            long size = channel.size();
            ByteBuffer table = fill(ByteBuffer.allocate(ENTRY_BYTES * count), 0);
            long start = aligned(table.capacity());
            while (table.hasRemaining()) {
                var entry = new Entry(start, table.getLong(), table.getInt());
                requireSound(entry.length >= 0 && entry.length <= size);
                entries.add(entry);
                start += aligned(entry.length);
            }
            requireSound(start == size);
        }

        /**
         * Parses a section and verifies it afterwards, so the parser must tolerate any bytes. The parser's argument gives the next
         * n bytes, in a little-endian buffer that is valid until its next call.
         */
        public <T> T parse(int section, Function<IntFunction<ByteBuffer>, T> parser) {
            var cursor = new Cursor(entries.get(section));
            T result = parser.apply(cursor::next);
            cursor.finish();
            return result;
        }

        public void verify(int section) {
            new Cursor(entries.get(section)).finish();
        }

        private ByteBuffer map(int section) {
            Entry entry = entries.get(section);
            try {
                return channel.map(FileChannel.MapMode.READ_ONLY, entry.start, entry.length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private ByteBuffer fill(ByteBuffer bytes, long offset) {
            try {
                while (bytes.hasRemaining()) {
                    requireSound(channel.read(bytes, offset + bytes.position()) >= 0);
                }
                return bytes.flip().order(ByteOrder.LITTLE_ENDIAN);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private final class Cursor {
            private final Entry entry;
            private final CRC32C checksum = newChecksum();
            private ByteBuffer buffer =
                    Objects.requireNonNullElseGet(idleBuffers.poll(), () -> ByteBuffer.allocateDirect(PIECE_BYTES));
            private long done;

            Cursor(Entry entry) {
                this.entry = entry;
            }

            ByteBuffer next(int count) {
                requireSound(count <= entry.length - done);
                if (buffer.capacity() < count) {
                    buffer = ByteBuffer.allocateDirect(count);
                }
                checksum.update(fill(buffer.clear().limit(count), entry.start + done));
                done += count;
                return buffer.rewind();
            }

            void finish() {
                while (done < entry.length) {
                    next((int) Math.min(PIECE_BYTES, entry.length - done));
                }
                idleBuffers.add(buffer);
                requireSound((int) checksum.getValue() == entry.checksum);
            }
        }
    }
}
