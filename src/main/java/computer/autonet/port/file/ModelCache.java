package computer.autonet.port.file;

import computer.autonet.base.BlobId;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of base models by their SHA-256, shared by all programs of one user (BLOB-19). A damaged file or an unusable folder
 * only costs a download, so no public method fails. Each {@link DerivedFile} counts towards the same limit.
 */
public record ModelCache(Path folder, long maxBytes) {
    /** Keeps nothing. */
    public static final ModelCache NONE = new ModelCache(Path.of(""), 0);

    /** Smaller blobs are fetched quickly. This also bounds the number of files. */
    static final int MIN_BYTES = 256 << 10;

    private static final long RESERVE_BYTES = 4L << 30;
    private static final String VARIABLE = "AUTONET_MODEL_CACHE_GIB";

    private record Entry(Path file, long size, long usedMillis) {}

    /** @throws UserError if the variable that sets the size is invalid */
    public static ModelCache ofUser() {
        return new ModelCache(UserCache.folder().resolve("model-blobs"), limit(System.getenv(VARIABLE)));
    }

    static long limit(@Nullable String gibibytes) {
        String text = gibibytes == null || gibibytes.isBlank() ? "20" : gibibytes.strip();
        if (!text.matches("[0-9]{1,6}")) {
            throw new UserError(
                    "SIZE_INVALID", VARIABLE + " is '" + text + "'", "write a whole number of GiB, or 0 for no cache");
        }
        return Long.parseLong(text) << 30;
    }

    /** The cached blob, or else the result of {@code download}, which must verify it and is then cached. Reads on the calling thread. */
    public CompletionStage<byte[]> read(BlobId id, long maxSize, Supplier<CompletionStage<byte[]>> download) {
        return find(id, maxSize)
                .<CompletionStage<byte[]>>map(CompletableFuture::completedFuture)
                .orElseGet(() -> download.get().thenApply(content -> {
                    put(id, content);
                    return content;
                }));
    }

    /** The verified blob, if it is cached and has at most {@code maxSize} bytes. */
    public Optional<byte[]> find(BlobId id, long maxSize) {
        Path file = file(id);
        try {
            if (maxBytes == 0 || maxSize < MIN_BYTES || Files.size(file) > maxSize) {
                return Optional.empty();
            }
            byte[] content = Files.readAllBytes(file);
            if (!BlobId.of(content).equals(id)) {
                Files.deleteIfExists(file);
                return Optional.empty();
            }
            markUsed(file);
            return Optional.of(content);
        } catch (IOException absentOrUnreadable) {
            return Optional.empty();
        }
    }

    /** Adds a blob in place of the least recently used ones, unless the disk is nearly full. */
    public void put(BlobId id, byte[] content) {
        if (content.length < MIN_BYTES || content.length > maxBytes) {
            return;
        }
        try {
            if (Files.exists(file(id))) {
                markUsed(file(id));
                return;
            }
            if (makeRoom(content.length)) {
                WholeFile.replaceShared(file(id), ByteBuffer.wrap(content));
            }
        } catch (IOException | UncheckedIOException unwritable) {
            // The next reader downloads it again.
        }
    }

    /** Whether a file of this size would be kept, in place of older ones, once {@code pending} bytes have been written to {@code other}. */
    public boolean couldHold(long size, Path other, long pending) {
        try {
            if (size > maxBytes) {
                return false;
            }
            long used = entries().stream().mapToLong(Entry::size).sum();
            boolean sameDisk = Files.getFileStore(folder).equals(Files.getFileStore(other));
            return size <= capacity(used - (sameDisk ? pending : 0));
        } catch (IOException inaccessible) {
            return false;
        }
    }

    /** The least recently used first. Drafts that a crash has left count and age like blobs. */
    private List<Entry> entries() throws IOException {
        Folders.createPrivate(folder);
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> new Entry(
                            file, file.toFile().length(), file.toFile().lastModified()))
                    .sorted(Comparator.comparingLong(Entry::usedMillis))
                    .toList();
        }
    }

    private long capacity(long used) {
        return Math.min(maxBytes, used + folder.toFile().getUsableSpace() - RESERVE_BYTES);
    }

    boolean makeRoom(long size) throws IOException {
        List<Entry> entries = entries();
        long used = entries.stream().mapToLong(Entry::size).sum();
        long room = capacity(used) - size;
        for (int oldest = 0; room >= 0 && used > room && oldest < entries.size(); oldest++) {
            if (delete(entries.get(oldest).file())) {
                used -= entries.get(oldest).size();
            }
        }
        return used <= room;
    }

    /** Whether the file is gone. Windows keeps one that a process has mapped. */
    static boolean delete(Path file) {
        try {
            Files.deleteIfExists(file);
            return true;
        } catch (IOException busyOrReadOnly) {
            return false;
        }
    }

    static void markUsed(Path file) {
        try {
            Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        } catch (IOException readOnly) {
            // The blob is still good.
        }
    }

    private Path file(BlobId id) {
        return folder.resolve(id.hash().toHex());
    }
}
