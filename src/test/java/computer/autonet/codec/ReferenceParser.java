package computer.autonet.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/** The quadratic algorithm of protoc 3.21.6: each occurrence of a field is parsed alone, and merged into a copy of the earlier ones. */
final class ReferenceParser {
    private ReferenceParser() {}

    static Message parse(Message.Builder builder, byte[] bytes) throws IOException {
        var in = CodedInputStream.newInstance(bytes);
        while (!in.isAtEnd()) {
            int start = in.getTotalBytesRead();
            int tag = in.readTag();
            FieldDescriptor field = builder.getDescriptorForType().findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field == null
                    || field.getType() != FieldDescriptor.Type.MESSAGE
                    || field.isMapField()
                    || WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                in.skipField(tag);
                builder.mergeFrom(bytes, start, in.getTotalBytesRead() - start);
                continue;
            }
            Message value = parse(builder.newBuilderForField(field), in.readByteArray());
            if (field.isRepeated()) {
                builder.addRepeatedField(field, value);
            } else if (builder.hasField(field)) {
                Message earlier = (Message) builder.getField(field);
                builder.setField(field, earlier.toBuilder().mergeFrom(value).build());
            } else {
                builder.setField(field, value);
            }
        }
        return builder.build();
    }
}
