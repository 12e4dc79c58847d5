package computer.autonet.codec;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** Random protobuf input with recurring fields, explicit defaults, padded varints, wrong wire types, unknown fields and damage. */
final class RandomEncodings {
    private static final long[] NUMBERS = {0, 0, 0, 1, 3, -1, 1L << 31, 1L << 32, Long.MIN_VALUE};
    private static final int[] WIRE_TYPES = {0, 1, 2, 3, 5};
    private static final int DEPTH = 5;

    private final SplittableRandom random;

    /** One input prefers a few neighbouring fields of each type, so that they recur in large messages too. */
    private int firstField;

    RandomEncodings(long seed) {
        random = new SplittableRandom(seed);
    }

    byte[] next(Descriptor type) {
        firstField = random.nextInt(1 << 16);
        byte[] bytes = message(type, DEPTH);
        if (bytes.length == 0 || random.nextInt(5) > 0) {
            return bytes;
        }
        int at = random.nextInt(bytes.length);
        bytes[at] = (byte) random.nextInt();
        return random.nextInt(4) == 0 ? Arrays.copyOf(bytes, at) : bytes;
    }

    private byte[] message(Descriptor type, int depth) {
        var out = new ByteArrayOutputStream();
        List<FieldDescriptor> fields = type.getFields();
        for (int count = depth == 0 ? 0 : random.nextInt(depth + 2); count > 0; count--) {
            if (fields.isEmpty() || random.nextInt(15) == 0) {
                anyField(out, 1 + random.nextInt(fields.size() + 3), WIRE_TYPES[random.nextInt(WIRE_TYPES.length)]);
                continue;
            }
            int choices = random.nextInt(5) == 0 ? fields.size() : 2;
            FieldDescriptor field = fields.get((firstField + random.nextInt(choices)) % fields.size());
            int wireType = field.getLiteType().getWireType();
            if (field.getType() == FieldDescriptor.Type.MESSAGE) {
                delimited(out, field.getNumber(), message(field.getMessageType(), depth - 1));
            } else if (field.isPackable() && random.nextBoolean()) {
                var packed = new ByteArrayOutputStream();
                for (int values = random.nextInt(3); values > 0; values--) {
                    number(packed, wireType);
                }
                delimited(out, field.getNumber(), packed.toByteArray());
            } else {
                anyField(out, field.getNumber(), wireType);
            }
        }
        return out.toByteArray();
    }

    private void anyField(ByteArrayOutputStream out, long field, int wireType) {
        if (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            delimited(out, field, random.nextBoolean() ? new byte[0] : new byte[] {8, (byte) random.nextInt(3)});
            return;
        }
        varint(out, field << 3 | wireType);
        if (wireType == WireFormat.WIRETYPE_START_GROUP) {
            anyField(out, 1, WIRE_TYPES[random.nextInt(WIRE_TYPES.length)]);
            varint(out, field << 3 | WireFormat.WIRETYPE_END_GROUP);
        } else {
            number(out, wireType);
        }
    }

    private void number(ByteArrayOutputStream out, int wireType) {
        long value = NUMBERS[random.nextInt(NUMBERS.length)];
        if (wireType == WireFormat.WIRETYPE_VARINT) {
            varint(out, value);
            return;
        }
        for (int bit = 0; bit < (wireType == WireFormat.WIRETYPE_FIXED32 ? 32 : 64); bit += 8) {
            out.write((int) (value >>> bit));
        }
    }

    private void delimited(ByteArrayOutputStream out, long field, byte[] content) {
        varint(out, field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED);
        varint(out, random.nextInt(1_000) == 0 ? Integer.MAX_VALUE + random.nextLong(-2, 2) : content.length);
        out.writeBytes(content);
    }

    private void varint(ByteArrayOutputStream out, long value) {
        long rest = value;
        for (int padding = random.nextInt(10) == 0 ? random.nextInt(10) : 0;
                rest >>> 7 != 0 || padding > 0;
                padding--) {
            out.write((int) rest | 0x80);
            rest >>>= 7;
        }
        out.write((int) rest);
    }
}
