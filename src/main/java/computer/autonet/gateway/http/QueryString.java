package computer.autonet.gateway.http;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.ProcessId;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A request as it stands in a URL: each field by its name, a process as {@code kind:hex} and 32 bytes in hex, as everything that
 * Autonet prints has them; other bytes in base64 (HTTP-02).
 */
final class QueryString {
    private QueryString() {}

    static Message read(Message empty, List<Map.Entry<String, String>> parameters) {
        Message.Builder request = empty.newBuilderForType();
        Set<FieldDescriptor> set = new HashSet<>();
        for (Map.Entry<String, String> parameter : parameters) {
            FieldDescriptor field = field(empty.getDescriptorForType(), parameter.getKey());
            Object value;
            try {
                value = value(field, parameter.getValue());
            } catch (IllegalArgumentException e) {
                throw Problem.of(
                        Code.INVALID_ARGUMENT,
                        "'" + parameter.getKey() + "' cannot be '" + parameter.getValue() + "'",
                        "write numbers in decimal, 32 bytes in hex, a process as kind:hex");
            }
            if (field.isRepeated()) {
                request.addRepeatedField(field, value);
            } else if (!set.add(field)) {
                throw Problem.of(
                        Code.INVALID_ARGUMENT, "'" + parameter.getKey() + "' is in the URL twice", "write it once");
            } else {
                request.setField(field, value);
            }
        }
        return request.build();
    }

    private static FieldDescriptor field(Descriptor type, String name) {
        return type.getFields().stream()
                .filter(field ->
                        field.getName().equals(name) || field.getJsonName().equals(name))
                .findAny()
                .orElseThrow(() -> Problem.of(
                        Code.INVALID_ARGUMENT,
                        "there is no parameter '" + name + "'",
                        "use those that /openapi.json lists: "
                                + type.getFields().stream()
                                        .map(FieldDescriptor::getName)
                                        .toList()));
    }

    private static Object value(FieldDescriptor field, String text) {
        return switch (field.getJavaType()) {
            case INT -> Integer.valueOf(text);
            case LONG -> Long.valueOf(text);
            case FLOAT -> Float.valueOf(text);
            case DOUBLE -> Double.valueOf(text);
            case STRING -> text;
            case BYTE_STRING -> bytes(text);
            case BOOLEAN ->
                switch (text) {
                    case "true" -> true;
                    case "false" -> false;
                    default -> throw new IllegalArgumentException(text);
                };
            case ENUM -> {
                EnumValueDescriptor value = field.getEnumType().findValueByName(text);
                if (value == null) {
                    throw new IllegalArgumentException(text);
                }
                yield value;
            }
            case MESSAGE -> {
                if (!field.getMessageType().equals(ProcessId.getDescriptor())) {
                    throw Problem.of(
                            Code.INVALID_ARGUMENT,
                            "'" + field.getName() + "' does not fit into a URL",
                            "send the request as JSON by POST");
                }
                yield Ids.toProto(computer.autonet.base.ProcessId.parse(text));
            }
        };
    }

    /** No id of 32 bytes has 64 characters in base64, so what has them is hex. */
    private static ByteString bytes(String text) {
        return ByteString.copyFrom(
                text.length() == 2 * Hash.SIZE
                        ? HexFormat.of().parseHex(text)
                        : Base64.getUrlDecoder().decode(text.replace('+', '-').replace('/', '_')));
    }
}
