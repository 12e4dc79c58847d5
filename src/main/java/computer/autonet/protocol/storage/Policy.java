package computer.autonet.protocol.storage;

import computer.autonet.protocol.erasure.ReedSolomon;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Over how many shards a blob is spread (STOR-01): any {@code data} of the {@code data + parity} give it back. With one shard of
 * data the others are copies.
 */
public record Policy(int data, int parity) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,3})\\+(\\d{1,3})");

    /** Two copies. */
    public static final Policy TWO_COPIES = new Policy(1, 1);

    public Policy {
        if (!isPossible(data, parity)) {
            throw new IllegalArgumentException(data + "+" + parity + " shards: take " + range());
        }
    }

    /** Whatever is kept for less is hardly worth the work of a code: it costs a second copy for some hours. */
    private static final Duration SHORT = Duration.ofDays(1);

    /**
     * STOR-18: what keeps a blob cheaply where there are so many nodes, of which one may be lost, or more where there are many.
     *
     * @param time for which it is to be kept
     * @param least bytes of a blob that is not just copied; of less than a MiB the shards would be less than what travels at once, and each
     *     costs a question when it is read
     */
    public static Policy usual(long size, Duration time, long least, long nodes) {
        if (size < least || time.compareTo(SHORT) < 0 || nodes < 3) {
            return TWO_COPIES;
        }
        if (nodes < 5) {
            return new Policy(2, 1);
        }
        return nodes < 14 ? new Policy(4, 1) : new Policy(10, 4);
    }

    /** The closest policy that has at most one fragment per node; empty with fewer than two nodes. */
    public Optional<Policy> fittedTo(int nodes) {
        if (nodes < 2) {
            return Optional.empty();
        }
        int fittedParity = Math.min(parity, nodes - 1);
        return Optional.of(new Policy(Math.min(data, nodes - fittedParity), fittedParity));
    }

    /** As many as any policy has. */
    public static final int MOST_SHARDS = ReedSolomon.MOST_DATA + ReedSolomon.MOST_PARITY;

    public static boolean isPossible(int data, int parity) {
        return data >= 1 && data <= ReedSolomon.MOST_DATA && parity >= 1 && parity <= ReedSolomon.MOST_PARITY;
    }

    /** What may stand on each side, for errors. */
    public static String range() {
        return "1 to " + ReedSolomon.MOST_DATA + " for the data and 1 to " + ReedSolomon.MOST_PARITY + " more";
    }

    /** Reads {@code 10+4}; nothing if that is no policy. */
    public static Optional<Policy> parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int data = Integer.parseInt(parts.group(1));
        int parity = Integer.parseInt(parts.group(2));
        return isPossible(data, parity) ? Optional.of(new Policy(data, parity)) : Optional.empty();
    }

    public int shards() {
        return data + parity;
    }

    /** How long the segments of a stripe with so many bytes are (STOR-02). */
    int segmentLength(int stripeBytes) {
        return (stripeBytes + data - 1) / data;
    }

    public boolean isCopies() {
        return data == 1;
    }

    @Override
    public String toString() {
        return data + "+" + parity;
    }
}
