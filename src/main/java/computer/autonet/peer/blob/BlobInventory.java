package computer.autonet.peer.blob;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.port.Blobs;
import computer.autonet.port.storage.IndexStore;
import computer.autonet.protocol.program.Image;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A disk's whole blobs, with a list of those that should be there. The list tells a lost file from a deleted one (BLOB-16). */
public final class BlobInventory implements Blobs {
    private static final Logger LOG = LoggerFactory.getLogger(BlobInventory.class);
    private static final String EXPECTED = "expected/";
    private static final String LOST = "lost/";
    private static final String SNAPSHOT = "snapshot/";
    private static final String POSITION = "position";

    /** Bounds the cost of counting after the loss of a whole disk. */
    private static final int MAX_COUNTED = 10_000;

    private final Blobs disk;
    private final IndexStore rows;
    private final Executor executor;

    /** @param executor may block, and is not one of {@code disk}'s threads */
    public BlobInventory(Blobs disk, IndexStore rows, Executor executor) {
        this.disk = disk;
        this.rows = rows;
        this.executor = executor;
    }

    @Override
    public CompletionStage<BlobId> put(InputStream content) {
        return disk.put(content).thenApplyAsync(this::register, executor);
    }

    @Override
    public CompletionStage<BlobId> put(Flow.Publisher<byte[]> chunks) {
        return disk.put(chunks).thenApplyAsync(this::register, executor);
    }

    @Override
    public CompletionStage<BlobId> putTemporary(Identity uploader, BlobId expected, Flow.Publisher<byte[]> chunks) {
        return disk.putTemporary(uploader, expected, chunks).thenApplyAsync(this::register, executor);
    }

    /** Lists a blob that is on the disk. A failure does not fail its put, because the scrubber lists it later. */
    synchronized BlobId register(BlobId id) {
        try {
            if (!expects(id)) {
                try (InputStream content = disk.getFrom(id, 0).toCompletableFuture().join().stream()) {
                    if (Image.Head.read(content.readNBytes(Image.Head.size())).isPresent()) {
                        rows.put(SNAPSHOT + id, "");
                    }
                }
                rows.put(EXPECTED + id, "");
            } else if (isLost(id)) {
                rows.remove(LOST + id);
            }
        } catch (IOException | UncheckedIOException | CompletionException e) {
            LOG.debug("blob {} is not in the inventory yet", id, e);
        }
        return id;
    }

    @Override
    public CompletionStage<Void> delete(BlobId id) {
        return CompletableFuture.runAsync(() -> remove(id), executor);
    }

    private synchronized void remove(BlobId id) {
        if (expects(id)) {
            List.of(LOST, EXPECTED, SNAPSHOT).forEach(table -> rows.remove(table + id));
            rows.sync();
        }
        disk.delete(id).toCompletableFuture().join();
    }

    @Override
    public CompletionStage<Content> get(BlobId id) {
        return disk.get(id);
    }

    @Override
    public CompletionStage<Content> getFrom(BlobId id, long firstByte) {
        return disk.getFrom(id, firstByte);
    }

    @Override
    public CompletionStage<byte[]> bytes(BlobId id, int limit) {
        return disk.bytes(id, limit);
    }

    @Override
    public CompletionStage<Boolean> has(BlobId id) {
        return disk.has(id);
    }

    @Override
    public CompletionStage<List<BlobId>> list(Optional<BlobId> after, int limit) {
        return disk.list(after, limit);
    }

    /** Like {@link #list}, for the snapshots of programs alone (PROG-18). */
    public CompletionStage<List<BlobId>> snapshots(Optional<BlobId> after, int limit) {
        return CompletableFuture.supplyAsync(() -> ids(SNAPSHOT, after, limit), executor);
    }

    boolean expects(BlobId id) {
        return rows.get(EXPECTED + id).isPresent();
    }

    List<BlobId> expected(Optional<BlobId> after, int limit) {
        return ids(EXPECTED, after, limit);
    }

    /** Returns whether the loss is new. A blob that was deleted or stored meanwhile is not lost. */
    synchronized boolean markLost(BlobId id) {
        if (!expects(id) || isLost(id) || disk.has(id).toCompletableFuture().join()) {
            return false;
        }
        rows.put(LOST + id, "");
        return true;
    }

    private boolean isLost(BlobId id) {
        return rows.get(LOST + id).isPresent();
    }

    int countLost() {
        return rows.scan(LOST, "", MAX_COUNTED).size();
    }

    /** The last blob that was scrubbed; empty at the start of a pass. */
    Optional<BlobId> position() {
        return rows.get(POSITION).map(BlobId::ofHex);
    }

    void savePosition(Optional<BlobId> position) {
        if (!position.equals(position())) {
            position.ifPresentOrElse(id -> rows.put(POSITION, id.toString()), () -> rows.remove(POSITION));
        }
    }

    private List<BlobId> ids(String table, Optional<BlobId> after, int limit) {
        return rows.scan(table, after.map(BlobId::toString).orElse(""), limit).keySet().stream()
                .map(BlobId::ofHex)
                .toList();
    }
}
