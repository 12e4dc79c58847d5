package computer.autonet.base;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.Consumer;

/** An immutable run of bytes, compared as unsigned numbers from the first byte on. */
public final class Bytes implements Comparable<Bytes> {
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] value;

    private Bytes(byte[] value) {
        this.value = value;
    }

    /** Copies {@code value}. */
    public static Bytes of(byte[] value) {
        return value.length == 0 ? EMPTY : new Bytes(Arrays.copyOf(value, value.length));
    }

    /** The bytes that {@code writer} puts into a buffer of this size, without a copy. It must not keep the buffer. */
    public static Bytes written(int size, Consumer<ByteBuffer> writer) {
        byte[] value = new byte[size];
        writer.accept(ByteBuffer.wrap(value));
        return new Bytes(value);
    }

    /** Takes the next bytes of a buffer. */
    public static Bytes read(ByteBuffer in, int size) {
        if (size == 0) {
            return EMPTY;
        }
        byte[] value = new byte[size];
        in.get(value);
        return new Bytes(value);
    }

    /** One after the other. */
    public static Bytes join(Bytes first, Bytes second) {
        byte[] both = Arrays.copyOf(first.value, first.value.length + second.value.length);
        System.arraycopy(second.value, 0, both, first.value.length, second.value.length);
        return new Bytes(both);
    }

    public static Bytes ofHex(String hex) {
        return new Bytes(HexFormat.of().parseHex(hex));
    }

    /** A copy that the caller may change. */
    public byte[] toArray() {
        return Arrays.copyOf(value, value.length);
    }

    /** A read-only buffer over these bytes. */
    public ByteBuffer view() {
        return ByteBuffer.wrap(value).asReadOnlyBuffer();
    }

    /** Appends these bytes to a buffer, and returns it. */
    public ByteBuffer writeTo(ByteBuffer out) {
        return out.put(value);
    }

    public int size() {
        return value.length;
    }

    public boolean isEmpty() {
        return value.length == 0;
    }

    public byte at(int index) {
        return value[index];
    }

    public String toHex() {
        return HexFormat.of().formatHex(value);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(value, other.value);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes b && Arrays.equals(value, b.value);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(value);
    }

    /** Hex, cut after 32 bytes. */
    @Override
    public String toString() {
        return value.length <= 32 ? toHex() : HexFormat.of().formatHex(value, 0, 32) + "…(" + value.length + " bytes)";
    }
}
