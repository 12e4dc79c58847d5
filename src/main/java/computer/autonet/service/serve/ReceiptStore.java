package computer.autonet.service.serve;

import computer.autonet.base.Bytes;
import computer.autonet.service.proof.RowReceipt;
import computer.autonet.service.proof.SignedRow;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** BUY-08: keeps the receipts of recent answers in memory, and drops the oldest first. It reads no clock. Thread-safe. */
final class ReceiptStore {
    static final Duration RETENTION = Duration.ofHours(24);

    /** The objects around a row's bytes, and around each hash of its path. */
    private static final int ROW_BYTES = 512;

    private static final int HASH_BYTES = 80;

    private record Kept(RowReceipt receipt, long bytes, long untilMillis) {}

    private final long maxBytes;
    private final Map<String, Kept> receipts = new LinkedHashMap<>();
    private long bytes;

    ReceiptStore(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Adds rows to a request's receipt. */
    synchronized void add(String request, RowReceipt added, long nowMillis) {
        Optional<Kept> earlier = Optional.ofNullable(receipts.remove(request));
        bytes -= earlier.map(Kept::bytes).orElse(0L);
        List<SignedRow> rows = Stream.concat(
                        earlier.stream().flatMap(kept -> kept.receipt.answers().stream()), added.answers().stream())
                .toList();
        long size = rows.stream().mapToLong(ReceiptStore::size).sum()
                + rows.stream()
                        .map(SignedRow::message)
                        .distinct()
                        .mapToLong(Bytes::size)
                        .sum();
        if (size <= maxBytes) {
            var receipt = new RowReceipt(added.model(), rows, added.claims());
            receipts.put(request, new Kept(receipt, size, nowMillis + RETENTION.toMillis()));
            bytes += size;
        }
        drop(nowMillis);
    }

    private static long size(SignedRow row) {
        return (long) ROW_BYTES
                + row.leaf().input().size()
                + row.leaf().result().bytes().size()
                + (long) HASH_BYTES * row.path().size();
    }

    private void drop(long nowMillis) {
        for (Iterator<Kept> oldest = receipts.values().iterator(); oldest.hasNext(); ) {
            Kept kept = oldest.next();
            if (bytes <= maxBytes && nowMillis < kept.untilMillis) {
                return;
            }
            bytes -= kept.bytes;
            oldest.remove();
        }
    }

    /** @param id of an answer or its request, which differ only in their prefixes */
    synchronized RowReceipt find(String id, long nowMillis) {
        drop(nowMillis);
        return Optional.ofNullable(receipts.get(id.substring(Math.max(id.lastIndexOf('-'), id.lastIndexOf('_')) + 1)))
                .map(Kept::receipt)
                .orElseThrow(() -> new ApiError(
                        404,
                        "receipt_not_found",
                        null,
                        "there is no receipt for " + ApiError.quote(id) + "; only bought answers have one, for "
                                + RETENTION.toHours() + " hours, within " + (maxBytes >> 20)
                                + " MiB, and until the server stops"));
    }
}
