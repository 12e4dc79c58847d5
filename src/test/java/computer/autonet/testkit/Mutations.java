package computer.autonet.testkit;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** What somebody who means harm makes of well-formed bytes. */
public final class Mutations {
    /** At which signs, lengths and the exponents of floats tip over. */
    private static final byte[] EDGES = {0, 1, 0x7f, (byte) 0x80, (byte) 0xff};

    /** Formats have their sizes and counts in front. */
    private static final int HEADER = 32;

    private Mutations() {}

    /** So many versions of these bytes, each with one to three changes; the same ones every time. */
    public static Stream<byte[]> of(byte[] original, int count) {
        var random = new SplittableRandom(original.length);
        return Stream.generate(() -> {
                    byte[] bytes = original;
                    for (int changes = 1 + random.nextInt(3); changes > 0 && bytes.length > 0; changes--) {
                        bytes = changed(bytes, random);
                    }
                    return bytes;
                })
                .filter(bytes -> !Arrays.equals(bytes, original))
                .limit(count);
    }

    private static byte[] changed(byte[] before, SplittableRandom random) {
        byte[] bytes = before.clone();
        int at = random.nextInt(random.nextInt(3) == 0 ? Math.min(HEADER, bytes.length) : bytes.length);
        switch (random.nextInt(8)) {
            case 0 -> bytes = Arrays.copyOf(bytes, random.nextInt(2 * bytes.length));
            case 1, 2 ->
                Arrays.fill(
                        bytes,
                        at,
                        Math.min(bytes.length, at + 1 + random.nextInt(4)),
                        EDGES[random.nextInt(EDGES.length)]);
            case 3 -> {
                int from = random.nextInt(bytes.length);
                System.arraycopy(before, from, bytes, at, Math.min(HEADER, bytes.length - Math.max(from, at)));
            }
            default -> bytes[at] = (byte) (bytes[at] ^ 1 << random.nextInt(Byte.SIZE));
        }
        return bytes;
    }
}
