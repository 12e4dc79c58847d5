package computer.autonet.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/** Checks a proof's size, number of fields and nesting before any object is built from it (PROOF-08). */
final class ProofLimits {
    static final int MAX_BYTES = 4 << 20;

    /** Two bytes can encode an object, so the size alone does not bound memory well. */
    static final int MAX_FIELDS = 1 << 18;

    private final CodedInputStream in;
    private int fields;

    private ProofLimits(ByteString bytes) {
        in = bytes.newCodedInput();
    }

    /** @throws CodecException if the bytes exceed a limit or are malformed */
    @SuppressWarnings("unchecked") // a message's parser returns its own type
    static <M extends Message> M parse(M type, ByteString bytes) {
        if (bytes.size() > MAX_BYTES) {
            throw new CodecException("the proof has more than " + MAX_BYTES + " bytes");
        }
        try {
            new ProofLimits(bytes).scan(type.getDescriptorForType());
            return (M) ProtoParser.parse(type.getParserForType(), bytes);
        } catch (IOException e) {
            throw new CodecException("the bytes are not a state proof", e);
        }
    }

    /** No type of proof contains itself, so only groups could nest without end. */
    private void scan(Descriptor type) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int wire = WireFormat.getTagWireType(tag);
            if (++fields > MAX_FIELDS) {
                throw new CodecException("the proof has more than " + MAX_FIELDS + " fields");
            }
            if (wire == WireFormat.WIRETYPE_START_GROUP) {
                throw new IOException("a proof has no groups");
            }
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (wire == WireFormat.WIRETYPE_LENGTH_DELIMITED
                    && field != null
                    && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                int outer = in.pushLimit(in.readRawVarint32());
                scan(field.getMessageType());
                in.popLimit(outer);
            } else {
                in.skipField(tag);
            }
        }
    }
}
