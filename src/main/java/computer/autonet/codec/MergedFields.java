package computer.autonet.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The encoded fields of a well-formed protobuf message, with the occurrences of each singular field merged into one (MSG-29).
 *
 * <p>A merge never copies the earlier occurrences, so each byte is handled a constant number of times for each message around it.
 */
final class MergedFields {
    private static final String OWN_PACKAGE = "autonet.v1";

    private final Map<FieldDescriptor, MergedFields> messages = new LinkedHashMap<>();
    private final Map<FieldDescriptor, Scalar> scalars = new LinkedHashMap<>();

    /** Elements of repeated fields and maps, and unknown fields, with their tags and in their order. */
    private final List<ByteString> appended = new ArrayList<>();

    /** @param unset whether it is the default value of a field without presence */
    private record Scalar(ByteString encoded, boolean unset) {}

    private MergedFields() {}

    /** Whether a singular field of one of Autonet's message types recurs, at any depth. A plugin's types have their own parsers. */
    static boolean isNeeded(Descriptor type, ByteString bytes) throws IOException {
        return recurs(type, bytes.newCodedInput());
    }

    private static boolean recurs(Descriptor type, CodedInputStream in) throws IOException {
        var seen = new BitSet();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field == null || !isMessage(field) || !hasWireType(field, tag)) {
                in.skipField(tag);
                continue;
            }
            Descriptor inner = field.getMessageType();
            if (!field.isRepeated()
                    && seen.get(field.getIndex())
                    && inner.getFile().getPackage().equals(OWN_PACKAGE)) {
                return true;
            }
            seen.set(field.getIndex());
            int outerLimit = in.pushLimit(in.readRawVarint32());
            if (recurs(inner, in)) {
                return true;
            }
            in.popLimit(outerLimit);
        }
        return false;
    }

    static MergedFields read(Descriptor type, ByteString bytes) throws IOException {
        var fields = new MergedFields();
        CodedInputStream in = bytes.newCodedInput();
        in.enableAliasing(true);
        while (!in.isAtEnd()) {
            int start = in.getTotalBytesRead();
            int tag = in.readTag();
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field == null || !hasWireType(field, tag) || !(isMessage(field) || isSingularScalar(field))) {
                in.skipField(tag);
                fields.appended.add(bytes.substring(start, in.getTotalBytesRead()));
            } else if (!isMessage(field)) {
                boolean unset = readsDefault(field, in) && !field.hasPresence();
                fields.putScalar(field, new Scalar(bytes.substring(start, in.getTotalBytesRead()), unset));
            } else if (field.isRepeated()) {
                ByteString element = in.readBytes();
                fields.appended.add(
                        isNeeded(field.getMessageType(), element)
                                ? read(field.getMessageType(), element).asField(field)
                                : bytes.substring(start, in.getTotalBytesRead()));
            } else {
                fields.putMessage(field, read(field.getMessageType(), in.readBytes()));
            }
        }
        return fields;
    }

    private static boolean hasWireType(FieldDescriptor field, int tag) {
        return field.getLiteType().getWireType() == WireFormat.getTagWireType(tag);
    }

    private static boolean isMessage(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.MESSAGE && !field.isMapField();
    }

    private static boolean isSingularScalar(FieldDescriptor field) {
        return !field.isRepeated() && field.getJavaType() != FieldDescriptor.JavaType.MESSAGE;
    }

    private static boolean readsDefault(FieldDescriptor field, CodedInputStream in) throws IOException {
        return switch (field.getType()) {
            case INT32, UINT32, SINT32, ENUM -> in.readRawVarint32() == 0;
            case INT64, UINT64, SINT64, BOOL -> in.readRawVarint64() == 0;
            case FIXED32, SFIXED32 -> in.readFixed32() == 0;
            case FIXED64, SFIXED64 -> in.readFixed64() == 0;
            case FLOAT -> in.readFloat() == 0;
            case DOUBLE -> in.readDouble() == 0;
            case STRING, BYTES -> in.readBytes().isEmpty();
            case MESSAGE, GROUP -> throw new IllegalArgumentException(field.getFullName() + " is not a scalar");
        };
    }

    private void putScalar(FieldDescriptor field, Scalar value) {
        clearAlternatives(field);
        scalars.put(field, value);
    }

    private void putMessage(FieldDescriptor field, MergedFields value) {
        clearAlternatives(field);
        messages.merge(field, value, MergedFields::merge);
    }

    private void clearAlternatives(FieldDescriptor field) {
        var oneof = field.getContainingOneof();
        if (oneof != null) {
            scalars.keySet().removeIf(other -> oneof.equals(other.getContainingOneof()));
            messages.keySet().removeIf(other -> oneof.equals(other.getContainingOneof()) && !other.equals(field));
        }
    }

    private MergedFields merge(MergedFields later) {
        // Also on the earlier side, where a merge turns -0.0 into 0.0.
        scalars.values().removeIf(Scalar::unset);
        later.scalars.values().removeIf(Scalar::unset);
        later.scalars.forEach(this::putScalar);
        later.messages.forEach(this::putMessage);
        appended.addAll(later.appended);
        return this;
    }

    /** An encoding in which no singular field recurs. */
    byte[] toByteArray() throws IOException {
        List<ByteString> parts = new ArrayList<>(appended);
        scalars.values().forEach(scalar -> parts.add(scalar.encoded()));
        for (Map.Entry<FieldDescriptor, MergedFields> message : messages.entrySet()) {
            parts.add(message.getValue().asField(message.getKey()));
        }
        var bytes = new byte[parts.stream().mapToInt(ByteString::size).sum()];
        int offset = 0;
        for (ByteString part : parts) {
            part.copyTo(bytes, offset);
            offset += part.size();
        }
        return bytes;
    }

    private ByteString asField(FieldDescriptor field) throws IOException {
        byte[] content = toByteArray();
        var encoded = new byte[CodedOutputStream.computeByteArraySize(field.getNumber(), content)];
        CodedOutputStream.newInstance(encoded).writeByteArray(field.getNumber(), content);
        return UnsafeByteOperations.unsafeWrap(encoded);
    }
}
