package computer.autonet.ml.weights;

import com.google.protobuf.ByteString;
import com.google.protobuf.WireFormat;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/** A protobuf message, built by field number. Its parts are joined without being copied, because weights can fill much of the heap. */
final class ProtoBuilder {
    private final Map<Integer, ByteString> fields = new TreeMap<>();

    ProtoBuilder numbers(int field, int... values) {
        for (int value : values) {
            add(field, WireFormat.WIRETYPE_VARINT, varint(value));
        }
        return this;
    }

    ProtoBuilder float32(int field, float value) {
        return add(
                field,
                WireFormat.WIRETYPE_FIXED32,
                ByteString.copyFrom(StoredTensor.of(new float[] {value}).bytes()));
    }

    ProtoBuilder bytes(int field, ByteString value) {
        return add(
                field,
                WireFormat.WIRETYPE_LENGTH_DELIMITED,
                varint(value.size()).concat(value));
    }

    ProtoBuilder text(int field, String value) {
        return bytes(field, ByteString.copyFromUtf8(value));
    }

    ProtoBuilder message(int field, ProtoBuilder value) {
        return bytes(field, value.build());
    }

    ByteString build() {
        return ByteString.copyFrom(fields.values());
    }

    private ProtoBuilder add(int field, int wireType, ByteString content) {
        fields.merge(field, varint(((long) field << 3) | wireType).concat(content), ByteString::concat);
        return this;
    }

    private static ByteString varint(long value) {
        ByteBuffer bytes = ByteBuffer.allocate(10);
        long rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            bytes.put((byte) (rest | 0x80));
        }
        return ByteString.copyFrom(bytes.put((byte) rest).flip());
    }
}
