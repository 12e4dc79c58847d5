package computer.autonet.client.encryption;

import computer.autonet.base.Bytes;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.SaltShares;
import computer.autonet.protocol.crypto.Sealing;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Content that only some can read (BLOB-10): a mark, the number of readers, the salt encrypted to each, and the content in parts of 1 MiB,
 * each sealed under a salt of its own. Whoever cuts or swaps parts is found out.
 */
public final class SealedContent {
    private static final byte[] MARK = "autonet/sealed/1".getBytes(StandardCharsets.US_ASCII);
    private static final int PART = 1 << 20;
    private static final int MOST_READERS = 1_000;

    private SealedContent() {}

    /** How many bytes come before the content's own. */
    public static int frame(int readers) {
        return MARK.length + Integer.BYTES + SaltShares.size(readers) + Sealing.OVERHEAD;
    }

    /** @param readers their registered encryption keys */
    public static void seal(InputStream plain, OutputStream sealed, List<Bytes> readers) throws IOException {
        var secret = new byte[Salt.SIZE];
        new SecureRandom().nextBytes(secret);
        Salt salt = Salt.of(secret);
        var out = new DataOutputStream(sealed);
        out.write(MARK);
        out.writeInt(readers.size());
        out.write(SaltShares.of(salt, readers));
        sealParts(plain, out, salt);
    }

    /** Writes the content without a header. The salt must never seal other content. */
    public static void sealParts(InputStream plain, OutputStream out, Salt salt) throws IOException {
        byte[] next = plain.readNBytes(PART);
        for (long number = 0; ; number++) {
            byte[] now = next;
            next = plain.readNBytes(PART);
            boolean last = next.length == 0;
            out.write(Sealing.seal(salt.part(number, last), now));
            if (last) {
                out.flush();
                return;
            }
        }
    }

    /** The same of something small. */
    public static byte[] seal(byte[] plain, List<Bytes> readers) {
        var sealed = new ByteArrayOutputStream();
        try {
            seal(new ByteArrayInputStream(plain), sealed, readers);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sealed.toByteArray();
    }

    public static boolean isSealed(InputStream content) throws IOException {
        return Arrays.equals(content.readNBytes(MARK.length), MARK);
    }

    /** How a reader finds the salt in its shares: with one of these keys. */
    public static Function<byte[], Optional<Salt>> with(List<HybridKey> keys) {
        return shares -> keys.stream()
                .flatMap(key -> SaltShares.open(key, SaltShares.holders(shares), shares).stream())
                .findFirst();
    }

    /** The shares of the salt, which come before the content; none if it is not sealed. */
    public static byte[] shares(InputStream sealed) throws IOException {
        if (!isSealed(sealed)) {
            return new byte[0];
        }
        int readers = ByteBuffer.wrap(header(sealed, Integer.BYTES)).getInt();
        if (readers < 1 || readers > MOST_READERS) {
            throw new DamagedException("it is encrypted for " + Integer.toUnsignedString(readers) + " readers");
        }
        return header(sealed, SaltShares.size(readers));
    }

    private static byte[] header(InputStream sealed, int size) throws IOException {
        byte[] bytes = sealed.readNBytes(size);
        if (bytes.length < size) {
            throw new DamagedException("it ends within its header");
        }
        return bytes;
    }

    /**
     * Writes the content, if somebody has the salt that opens it.
     *
     * @param found the salt, in the shares of it
     * @return whether that is so
     * @throws IOException also if the content was changed
     */
    public static boolean open(InputStream sealed, OutputStream plain, Function<byte[], Optional<Salt>> found)
            throws IOException {
        Optional<Salt> salt = found.apply(shares(sealed));
        if (salt.isEmpty()) {
            return false;
        }
        openParts(sealed, plain, salt.get());
        return true;
    }

    /** Reverses {@link #sealParts}. */
    public static void openParts(InputStream sealed, OutputStream plain, Salt salt) throws IOException {
        byte[] next = sealed.readNBytes(PART + Sealing.OVERHEAD);
        if (next.length == 0) {
            // Even empty content has one part.
            throw new DamagedException("it ends after its header");
        }
        for (long number = 0; next.length > 0; number++) {
            byte[] now = next;
            next = sealed.readNBytes(PART + Sealing.OVERHEAD);
            if (!(Sealing.open(salt.part(number, next.length == 0), now) instanceof Sealing.Opened.Plaintext part)) {
                throw new DamagedException("part " + number + " was changed, or parts are missing");
            }
            plain.write(part.bytes());
        }
    }

    /** The encrypted content is truncated or was changed; the streams themselves work. */
    public static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1;

        private DamagedException(String cause) {
            super(cause);
        }
    }
}
