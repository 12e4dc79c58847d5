package computer.autonet.peer.blob;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.port.Blobs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a node's whole blobs in slices, and replaces those that are missing or damaged (BLOB-16). For one thread. */
public final class BlobScrubber {
    private static final Logger LOG = LoggerFactory.getLogger(BlobScrubber.class);

    /** A slice ends after this much, so that a store of large models is not read all the time. */
    private static final long SLICE_BYTES = 1L << 30;

    /** Receives the findings. */
    public interface Listener {
        /** A blob of this size was read. Blocking here limits the rate. */
        void read(long bytes) throws InterruptedException;

        void repaired(BlobId id);

        /** Called once for each loss. */
        void lost(BlobId id);
    }

    private final BlobInventory local;
    private final Blobs network;
    private final Function<BlobId, CompletionStage<Boolean>> isPruned;
    private final Listener listener;

    /** @param network gives other nodes' copies, and blobs rebuilt from fragments */
    public BlobScrubber(
            BlobInventory local,
            Blobs network,
            Function<BlobId, CompletionStage<Boolean>> isPruned,
            Listener listener) {
        this.local = local;
        this.network = network;
        this.isPruned = isPruned;
        this.listener = listener;
    }

    /** Checks up to {@code limit} blobs after the previous slice, and returns how many blobs of the whole store are known to be lost. */
    public int scrub(int limit) throws InterruptedException {
        Optional<BlobId> position = local.position();
        var ids =
                new TreeSet<>(local.list(position, limit).toCompletableFuture().join());
        ids.addAll(local.expected(position, limit));
        boolean reachesEnd = ids.size() < limit;
        long bytes = 0;
        for (int count = 0; count < limit && bytes < SLICE_BYTES && !ids.isEmpty(); count++) {
            BlobId id = ids.first();
            ids.remove(id);
            long size = check(id);
            listener.read(size);
            bytes += size;
            position = Optional.of(id);
        }
        local.savePosition(reachesEnd && ids.isEmpty() ? Optional.empty() : position);
        return local.countLost();
    }

    private long check(BlobId id) {
        if (isPruned.apply(id).toCompletableFuture().join()) {
            return 0;
        }
        if (local.has(id).toCompletableFuture().join()) {
            local.register(id);
        }
        try (InputStream content = local.get(id).toCompletableFuture().join().stream()) {
            return content.transferTo(OutputStream.nullOutputStream());
        } catch (IOException | CompletionException e) {
            if (local.has(id).toCompletableFuture().join()) {
                LOG.warn(
                        "blob {} cannot be read; if this repeats, delete its file so that it is repaired: {}",
                        id,
                        Causes.of(e).toString());
            } else if (local.expects(id)) {
                repair(id);
            }
            return 0;
        }
    }

    private void repair(BlobId id) {
        try {
            Blobs.Content copy = network.get(id).toCompletableFuture().join();
            try (InputStream content = copy.stream()) {
                // A peer's copy is stored by the read itself.
                if (!local.has(id).toCompletableFuture().join() && !copy.confined()) {
                    local.put(content).toCompletableFuture().join();
                }
            }
        } catch (IOException | CompletionException e) {
            LOG.debug("blob {} was not repaired", id, e);
        }
        if (isPruned.apply(id).toCompletableFuture().join()) {
            return;
        }
        if (local.has(id).toCompletableFuture().join()) {
            listener.repaired(id);
        } else if (local.markLost(id)) {
            listener.lost(id);
        }
    }
}
