package computer.autonet.port.storage;

import computer.autonet.port.BlobException;
import computer.autonet.protocol.storage.Claim;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The space that uploads leave free on a node's disk (BLOB-21). Payloads stop first, so that rounds and checkpoints go on.
 *
 * @param freeBytes measures the disk
 * @param bytes what payloads leave; other blobs leave an eighth of it, for the journal and the indexes
 */
public record UploadReserve(LongSupplier freeBytes, long bytes) {
    public static final UploadReserve NONE = new UploadReserve(() -> Long.MAX_VALUE, 0);

    private static final int DIVISOR = 8;

    /** For the disk of a folder that exists. */
    public static UploadReserve of(Path folder, long bytes) {
        return new UploadReserve(folder.toFile()::getUsableSpace, bytes);
    }

    /** Why the disk takes no payload now. Its size does not count, so a buyer's small input is refused whenever a large answer is. */
    public Optional<BlobException> refusesPayloads() {
        return unlessFree(bytes);
    }

    /** Why the disk does not take this much of any blob. */
    public Optional<BlobException> refuses(long size) {
        return unlessFree(bytes / DIVISOR + Math.min(size, Long.MAX_VALUE / 2));
    }

    private Optional<BlobException> unlessFree(long needed) {
        long free = freeBytes.getAsLong();
        return free >= needed
                ? Optional.empty()
                : Optional.of(new BlobException(
                        BlobException.Reason.DISK_FULL,
                        "the node's disk is nearly full: " + (free >> 20) + " MiB are free, and this upload needs "
                                + ((needed + (1 << 20) - 1) >> 20) + " MiB, including the reserve"));
    }

    /** These quotas, refusing first what the disk has no room for, so that such an upload uses none of them. */
    public Quotas before(Quotas quotas) {
        return new Quotas() {
            @Override
            public CompletionStage<Void> take(Claim claim, long size) {
                return unless(refuses(size), () -> quotas.take(claim, size));
            }

            @Override
            public CompletionStage<Void> takeTemporary(Claim claim) {
                return unless(refusesPayloads(), () -> quotas.takeTemporary(claim));
            }
        };
    }

    private static CompletionStage<Void> unless(Optional<BlobException> refusal, Supplier<CompletionStage<Void>> then) {
        return refusal.isPresent() ? CompletableFuture.failedFuture(refusal.get()) : then.get();
    }
}
