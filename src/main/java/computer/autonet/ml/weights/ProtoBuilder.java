package computer.autonet.ml.weights;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;

/** A protobuf message, built by field number. */
final class ProtoBuilder {
    private final UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();

    ProtoBuilder numbers(int field, int... values) {
        for (int value : values) {
            fields.mergeField(field, Field.newBuilder().addVarint(value).build());
        }
        return this;
    }

    ProtoBuilder bytes(int field, ByteString value) {
        fields.mergeField(field, Field.newBuilder().addLengthDelimited(value).build());
        return this;
    }

    ProtoBuilder text(int field, String value) {
        return bytes(field, ByteString.copyFromUtf8(value));
    }

    ProtoBuilder message(int field, ProtoBuilder value) {
        return bytes(field, value.build());
    }

    ByteString build() {
        return fields.build().toByteString();
    }
}
