package computer.autonet.peer.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.Zones;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The uploads of this node that are not over (STOR-17). */
final class Uploads {
    /** What those that wait for their senders may hold in memory, all together. */
    private static final long MOST_BYTES = 64L << 20;

    private record Key(Identity owner, BlobId blob, long size, Optional<Policy> policy, Zones zones) {
        static Key of(Claim claim) {
            return new Key(claim.owner(), claim.blob(), claim.size(), claim.policy(), claim.zones());
        }
    }

    /** The one that began last comes last. */
    private final Map<Key, Upload> all = new LinkedHashMap<>();

    static BlobException none(BlobId blob) {
        return new BlobException(
                Reason.ABSENT, "this node has no partial upload of blob " + blob + ": send it from its first byte");
    }

    /** How many bytes of a blob have come; 0 if none waits for more. */
    synchronized long received(BlobId blob) {
        return all.entrySet().stream()
                .filter(upload -> upload.getKey().blob().equals(blob))
                .mapToLong(upload -> upload.getValue().received())
                .max()
                .orElse(0);
    }

    /** The one that an owner has begun. */
    synchronized CompletionStage<Upload> begun(Claim claim) {
        Upload upload = all.get(Key.of(claim));
        return upload == null
                ? CompletableFuture.failedFuture(none(claim.blob()))
                : CompletableFuture.completedFuture(upload);
    }

    /** Forgets what an owner has begun, and has room made for it to begin anew. */
    synchronized CompletionStage<Void> drop(Claim claim) {
        Upload before = all.remove(Key.of(claim));
        return before != null && before.waits() ? before.abandon() : CompletableFuture.completedFuture(null);
    }

    synchronized void add(Claim claim, Upload upload) {
        all.put(Key.of(claim), upload);
    }

    /** A sender has stopped: the upload is over, or waits for more. */
    synchronized void stopped(Claim claim, Upload upload, boolean failed) {
        if (!upload.waits() || all.get(Key.of(claim)) != upload) {
            all.remove(Key.of(claim), upload);
            if (failed) {
                var unused = upload.abandon();
            }
            return;
        }
        long held = all.values().stream()
                .filter(Upload::waits)
                .mapToLong(Upload::heldBytes)
                .sum();
        for (Iterator<Upload> eldest = all.values().iterator(); held > MOST_BYTES && eldest.hasNext(); ) {
            Upload next = eldest.next();
            if (next.waits()) {
                held -= next.heldBytes();
                eldest.remove();
                var unused = next.abandon();
            }
        }
    }
}
