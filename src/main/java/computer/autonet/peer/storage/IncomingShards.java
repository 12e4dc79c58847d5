package computer.autonet.peer.storage;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.peer.overlay.NodeException;
import computer.autonet.port.storage.ShardFiles;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.ShardTree;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives fragments from peers, segment by segment. */
final class IncomingShards {
    private static final Logger LOG = LoggerFactory.getLogger(IncomingShards.class);

    /** Each holds a file open and some segments in memory. */
    private static final int MOST = 256;

    /** After this time without a segment a sender counts as gone: so long an owner that was cut off can go on (STOR-17). */
    private static final long SILENCE_MILLIS = 600_000;

    private record Key(Identity sender, Bytes transfer) {}

    /** One shard on its way. */
    static final class Arrival {
        private final Claim claim;
        private final int shard;
        private final long maxBytes;
        private final ShardFiles.Draft file;
        private final List<Hash> segments = new ArrayList<>();
        private long bytes;
        private long touchedMillis;

        Arrival(Claim claim, int shard, long maxBytes, ShardFiles.Draft file) {
            this.claim = claim;
            this.shard = shard;
            this.maxBytes = maxBytes;
            this.file = file;
        }

        Claim claim() {
            return claim;
        }

        int shard() {
            return shard;
        }

        private synchronized void append(int segment, byte[] content, Optional<Hash> node, long nowMillis)
                throws IOException {
            touchedMillis = nowMillis;
            if (segment >= 0 && segment < segments.size()) {
                // Sent again, since the answer was lost.
                return;
            }
            // Only the last one is shorter, and how long it is depends on whether the blob is packed.
            boolean full = bytes == (long) segments.size() * Layout.SEGMENT;
            if (segment != segments.size()
                    || !full
                    || content.length > Layout.SEGMENT
                    || content.length > maxBytes - bytes) {
                throw NodeException.refusal(
                        "WRONG_SEGMENT",
                        "segment " + segment + " of " + content.length + " bytes after " + segments.size());
            }
            file.append(content);
            segments.add(node.orElseGet(() -> ShardTree.segment(content)));
            bytes += content.length;
        }

        /** How many bytes have come. */
        synchronized long size() {
            return bytes;
        }

        /** What has come; it is on disk when it is {@link #keep kept}. */
        synchronized ShardTree tree() {
            return ShardTree.of(segments);
        }

        void keep(Hash root) throws IOException {
            file.finish(root);
        }

        /** What came of it is removed. */
        void abandon() {
            try {
                file.close();
            } catch (IOException e) {
                LOG.debug("an unfinished shard stays until the next start", e);
            }
        }

        private synchronized boolean silentSince(long millis) {
            return touchedMillis < millis;
        }
    }

    private final ShardFiles disk;
    private final InstantSource clock;
    private final Map<Key, Arrival> underWay = new LinkedHashMap<>();

    IncomingShards(ShardFiles disk, InstantSource clock) {
        this.disk = disk;
        this.clock = clock;
    }

    /** The bytes for which there must be room. */
    synchronized long reservedBytes() {
        dropSilent();
        return underWay.values().stream().mapToLong(arrival -> arrival.maxBytes).sum();
    }

    private void dropSilent() {
        long since = clock.millis() - SILENCE_MILLIS;
        for (Iterator<Arrival> all = underWay.values().iterator(); all.hasNext(); ) {
            Arrival arrival = all.next();
            if (arrival.silentSince(since)) {
                all.remove();
                arrival.abandon();
            }
        }
    }

    synchronized void begin(Identity sender, Bytes transfer, Claim claim, int shard, long maxBytes) throws IOException {
        if (underWay.size() >= MOST) {
            throw NodeException.refusal("BUSY", underWay.size() + " fragments are already being uploaded to this node");
        }
        var arrival = new Arrival(claim, shard, maxBytes, disk.begin());
        arrival.touchedMillis = clock.millis();
        Arrival before = underWay.put(new Key(sender, transfer), arrival);
        if (before != null) {
            before.abandon();
        }
    }

    /** @param node over the segment, if this node knows it */
    void append(Identity sender, Bytes transfer, int segment, byte[] content, Optional<Hash> node) throws IOException {
        Arrival arrival;
        synchronized (this) {
            arrival = underWay.get(new Key(sender, transfer));
        }
        if (arrival == null) {
            throw unknown();
        }
        arrival.append(segment, content, node, clock.millis());
    }

    synchronized Arrival take(Identity sender, Bytes transfer) {
        Arrival arrival = underWay.remove(new Key(sender, transfer));
        if (arrival == null) {
            throw unknown();
        }
        return arrival;
    }

    private static NodeException unknown() {
        return NodeException.refusal("NO_SUCH_TRANSFER", "this fragment was not offered, or its upload timed out");
    }
}
