package computer.autonet.protocol.market;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The secret of one request (MARKET-05). Publishing it opens that request's input and output, and nothing else. */
public record RequestSecret(Salt salt) {
    static final int ENVELOPE_BYTES = 1_120;

    /** Each has its own key, because a key may seal only one plaintext. */
    public enum Part {
        INPUT(0),
        OUTPUT(1),
        REASON(2);

        private final byte number;

        Part(int number) {
            this.number = (byte) number;
        }
    }

    /** Binds an X-Wing secret to a tab, so that a copy of the request on another tab does not decrypt. */
    public static RequestSecret of(Bytes shared, long tab) {
        return new RequestSecret(digest(
                "autonet/market/1".getBytes(UTF_8),
                shared.toArray(),
                ByteBuffer.allocate(Long.BYTES).putLong(tab).array()));
    }

    private static Salt digest(byte[]... parts) {
        return Salt.of(Hash.digest(parts).toArray());
    }

    /** MARKET-33: the seed of the rows' salts. Its tag keeps it apart from the keys, so it decrypts nothing. */
    public Hash rowSeed() {
        return Hash.digest("autonet/market/rows/1".getBytes(UTF_8), salt.toArray());
    }

    public Bytes seal(Part part, Bytes plain) {
        return Bytes.of(Sealing.seal(key(part), plain.toArray()));
    }

    public Optional<Bytes> open(Part part, Bytes sealed) {
        return Sealing.open(key(part), sealed.toArray()) instanceof Sealing.Opened.Plaintext plain
                ? Optional.of(Bytes.of(plain.bytes()))
                : Optional.empty();
    }

    private Salt key(Part part) {
        return digest(salt.toArray(), new byte[] {part.number});
    }
}
