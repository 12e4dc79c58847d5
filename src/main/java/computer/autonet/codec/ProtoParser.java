package computer.autonet.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;

/**
 * Parses protobuf bytes that are signed, hashed or stored, so that they mean the same in every release (MSG-29).
 *
 * <p>Releases up to 0.4 used the parsers of protoc 3.21.6. Later parsers accept the same bytes, but can give another result if a
 * singular message field occurs twice. Such input is rewritten by {@link MergedFields} and parsed again.
 */
public final class ProtoParser {
    private ProtoParser() {}

    public static <M extends Message> M parse(Parser<M> parser, byte[] bytes) throws InvalidProtocolBufferException {
        return parse(parser, UnsafeByteOperations.unsafeWrap(bytes));
    }

    /** @throws InvalidProtocolBufferException if the bytes are malformed or nested more than 100 deep */
    public static <M extends Message> M parse(Parser<M> parser, ByteString bytes)
            throws InvalidProtocolBufferException {
        // Comes first, because it also validates the values that merging drops, and bounds the depth.
        M message = parser.parseFrom(bytes);
        if (message instanceof DynamicMessage) {
            // A plugin without generated classes never used protoc's parsers.
            return message;
        }
        Descriptor type = message.getDescriptorForType();
        try {
            return MergedFields.isNeeded(type, bytes)
                    ? parser.parseFrom(MergedFields.read(type, bytes).toByteArray())
                    : message;
        } catch (IOException e) {
            throw new InvalidProtocolBufferException(e);
        }
    }
}
