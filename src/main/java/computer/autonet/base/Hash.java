package computer.autonet.base;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;

/** A SHA-256 value (FIPS 180-4): 32 bytes, ordered as an unsigned big-endian number. */
public final class Hash implements Comparable<Hash>, Key {
    public static final int SIZE = 32;

    private static final HexFormat HEX = HexFormat.of();

    /** From so many bytes on, what a call of a native library costs hardly counts. */
    private static final int LONG = 1024;

    /** Never given any bytes: to copy it takes a tenth of the time that the platform needs to find one. */
    private static volatile MessageDigest pattern = fresh();

    /** For {@link #digest}: a copy for each hash took longer than a short one does. */
    private static final ThreadLocal<MessageDigest> OWN = ThreadLocal.withInitial(Hash::fresh);

    private final byte[] value;

    private Hash(byte[] value) {
        this.value = value;
    }

    /**
     * The given 32 bytes as they are.
     *
     * @throws IllegalArgumentException if there are not exactly 32
     */
    public static Hash of(byte[] value) {
        if (value.length != SIZE) {
            throw new IllegalArgumentException("a hash has 32 bytes, not " + value.length);
        }
        return new Hash(Arrays.copyOf(value, SIZE));
    }

    /** Around bytes that nobody changes. */
    static Hash over(byte[] inner) {
        return new Hash(inner);
    }

    /** The bytes themselves, for whoever keeps many; they are never to change. */
    byte[] inner() {
        return value;
    }

    /** Parses 64 hexadecimal digits. */
    public static Hash ofHex(String hex) {
        return of(HEX.parseHex(hex));
    }

    /** SHA-256 over the parts, one after the other. */
    public static Hash digest(byte[]... parts) {
        long size = 0;
        for (byte[] part : parts) {
            size += part.length;
        }
        MessageDigest sha = sha256For(size);
        for (byte[] part : parts) {
            sha.update(part);
        }
        return new Hash(sha.digest());
    }

    static Hash digest(byte[] prefix, byte[] data, int from, int to) {
        MessageDigest sha = sha256For(to - from);
        sha.update(prefix);
        sha.update(data, from, to - from);
        return new Hash(sha.digest());
    }

    private static MessageDigest sha256For(long size) {
        if (size >= LONG) {
            return sha256();
        }
        MessageDigest sha = OWN.get();
        // An error may have ended the last one halfway; otherwise this does nothing.
        sha.reset();
        return sha;
    }

    /** SHA-256 of the text's UTF-8 bytes. */
    public static Hash digest(String text) {
        return digest(text.getBytes(StandardCharsets.UTF_8));
    }

    /** A fresh SHA-256, which every Java platform has. */
    public static MessageDigest sha256() {
        try {
            return (MessageDigest) pattern.clone();
        } catch (CloneNotSupportedException e) {
            return fresh();
        }
    }

    /**
     * From now on copies of this one hash streams and long inputs.
     *
     * @param sha256 a SHA-256 that nobody has given or will give any bytes
     */
    public static void computeBy(MessageDigest sha256) {
        pattern = sha256;
    }

    private static MessageDigest fresh() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform must have SHA-256", e);
        }
    }

    public byte[] toArray() {
        return Arrays.copyOf(value, SIZE);
    }

    public Bytes bytes() {
        return Bytes.of(value);
    }

    public String toHex() {
        return HEX.formatHex(value);
    }

    /** The first eight hexadecimal digits, for people. */
    public String brief() {
        return HEX.formatHex(value, 0, 4);
    }

    @Override
    public int keySize() {
        return SIZE;
    }

    @Override
    public int keyByte(int index) {
        return value[index] & 0xff;
    }

    @Override
    public int compareTo(Hash other) {
        return Arrays.compareUnsigned(value, other.value);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Hash h && Arrays.equals(value, h.value);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(value);
    }

    @Override
    public String toString() {
        return toHex();
    }
}
