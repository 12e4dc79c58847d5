package computer.autonet.protocol.storage;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * The offsets at which a blob starts a new segment, such as the borders of a model's tensors (STOR-19). Zeros fill the segment before
 * each cut, so that shards keep their fixed segment size and their proofs.
 *
 * @param size of the blob, without padding
 * @param cuts ascending offsets inside the blob; empty for a blob that is stored without padding
 */
public record Alignment(long size, List<Long> cuts) {
    /** Cuts travel in every manifest and claim, and one answer lists all blobs of an owner. */
    private static final int MAX_CUTS = 128;

    /** Padding may add a quarter to a blob. */
    private static final int PADDING_DIVISOR = 4;

    public Alignment {
        cuts = List.copyOf(cuts);
        if (cuts.size() > MAX_CUTS) {
            throw new IllegalArgumentException(cuts.size() + " cuts, and the limit is " + MAX_CUTS);
        }
        long previous = 0;
        for (long cut : cuts) {
            if (cut <= previous || cut >= size) {
                throw new IllegalArgumentException("the cuts do not ascend inside a blob of " + size + " bytes");
            }
            previous = cut;
        }
        if (paddingBefore(cuts, size) > maxPadding(size)) {
            throw new IllegalArgumentException("the cuts would pad the blob by more than a quarter");
        }
    }

    /**
     * Cuts before each item that would otherwise span more segments than it needs, as far as the limits allow.
     *
     * @param starts the ascending offsets of consecutive items, the last of which ends with the blob
     */
    public static Alignment atBorders(long size, List<Long> starts) {
        List<Long> cuts = new ArrayList<>();
        long padding = 0;
        for (int i = 0; i < starts.size() && cuts.size() < MAX_CUTS; i++) {
            long start = starts.get(i);
            long end = i + 1 < starts.size() ? starts.get(i + 1) : size;
            long gap = gap(start + padding);
            boolean savesSegment = end > start && gap > 0 && gap + gap(end - start) < Layout.SEGMENT;
            if (savesSegment && padding + gap <= maxPadding(end)) {
                cuts.add(start);
                padding += gap;
            }
        }
        return new Alignment(size, cuts);
    }

    /** The most zeros that a blob of this size may gain. */
    public static long maxPadding(long size) {
        return Math.max(0, Math.min(size / PADDING_DIVISOR, Long.MAX_VALUE - size));
    }

    /** The distance to the next segment boundary. */
    private static long gap(long offset) {
        return Math.floorMod(-offset, Layout.SEGMENT);
    }

    private static long paddingBefore(List<Long> cuts, long offset) {
        long padding = 0;
        for (int i = 0; i < cuts.size() && cuts.get(i) <= offset; i++) {
            padding += gap(cuts.get(i) + padding);
        }
        return padding;
    }

    /** The position of a byte of the blob among the stored bytes. */
    public long stored(long offset) {
        return offset + paddingBefore(cuts, offset);
    }

    /** The stored bytes. A partial last stripe has shorter segments, which miss the cuts, so it is filled if the limit allows. */
    public Layout layout(Policy policy) {
        var padded = new Layout(stored(size), policy);
        long fill = Math.floorMod(-padded.size(), padded.stripeBytes());
        return cuts.isEmpty() || padded.size() - size + fill > maxPadding(size)
                ? padded
                : new Layout(padded.size() + fill, policy);
    }

    /** The blob's bytes among the stored bytes that begin at position {@code first}. */
    public byte[] withoutPadding(long first, byte[] stored) {
        if (cuts.isEmpty()) {
            return stored;
        }
        var content = new ByteArrayOutputStream(stored.length);
        for (int part = 0; part <= cuts.size(); part++) {
            long start = part == 0 ? 0 : cuts.get(part - 1);
            long end = part == cuts.size() ? size : cuts.get(part);
            long from = Math.max(0, stored(start) - first);
            long to = Math.min(stored.length, stored(end - 1) + 1 - first);
            if (from < to) {
                content.write(stored, (int) from, (int) (to - from));
            }
        }
        return content.toByteArray();
    }
}
