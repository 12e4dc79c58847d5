package computer.autonet.service.migrate;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.StrictJson;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A protobuf message of the earlier format, read by field name. The schema is a descriptor set that protoc made from that commit's
 * journal.proto and genesis.proto; generated classes would collide with the current ones.
 *
 * <p>Malformed data causes an {@link IllegalArgumentException}.
 */
record LegacyMessage(Message message) {
    private static final Map<String, Descriptor> TYPES = types();

    /** The serialized descriptor set. */
    static byte[] schema() throws IOException {
        try (InputStream in = Objects.requireNonNull(LegacyMessage.class.getResourceAsStream("d170c4c.binpb"))) {
            return in.readAllBytes();
        }
    }

    private static Map<String, Descriptor> types() {
        Map<String, Descriptor> types = new HashMap<>();
        List<FileDescriptor> files = new ArrayList<>();
        try {
            for (FileDescriptorProto proto :
                    FileDescriptorSet.parseFrom(schema()).getFileList()) {
                FileDescriptor file = FileDescriptor.buildFrom(proto, files.toArray(FileDescriptor[]::new));
                files.add(file);
                file.getMessageTypes().forEach(type -> types.put(type.getName(), type));
            }
        } catch (IOException | DescriptorValidationException e) {
            throw new IllegalStateException("the schema of the earlier format is damaged", e);
        }
        return Map.copyOf(types);
    }

    private static DynamicMessage.Builder builder(String type) {
        return DynamicMessage.newBuilder(Objects.requireNonNull(TYPES.get(type), type));
    }

    static LegacyMessage parse(String type, byte[] bytes) {
        try {
            return new LegacyMessage(builder(type).mergeFrom(bytes).build());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("a stored " + type + " cannot be decoded", e);
        }
    }

    static LegacyMessage parseJson(String type, String json) {
        DynamicMessage.Builder builder = builder(type);
        try {
            StrictJson.read(json).object();
            JsonFormat.parser().merge(json, builder);
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new IllegalArgumentException("the " + type + " cannot be read: " + e.getMessage(), e);
        }
        return new LegacyMessage(builder.build());
    }

    String json() throws InvalidProtocolBufferException {
        return JsonFormat.printer().omittingInsignificantWhitespace().print(message);
    }

    private Object value(String field) {
        return message.getField(message.getDescriptorForType().findFieldByName(field));
    }

    /** The name of the field that is set in this message's oneof; empty if none is. */
    String variant() {
        FieldDescriptor set = message.getOneofFieldDescriptor(
                message.getDescriptorForType().getOneofs().get(0));
        return set == null ? "" : set.getName();
    }

    /** A nested message; an empty one if the field is not set. */
    LegacyMessage get(String field) {
        return new LegacyMessage((Message) value(field));
    }

    List<LegacyMessage> list(String field) {
        return ((List<?>) value(field))
                .stream().map(item -> new LegacyMessage((Message) item)).toList();
    }

    /** A string, or the name of an enum value. */
    String text(String field) {
        return value(field).toString();
    }

    List<String> texts(String field) {
        return ((List<?>) value(field)).stream().map(Object::toString).toList();
    }

    long number(String field) {
        return ((Number) value(field)).longValue();
    }

    byte[] bytes(String field) {
        return ((ByteString) value(field)).toByteArray();
    }

    Hash hash(String field) {
        return Hash.of(bytes(field));
    }

    Optional<Hash> optionalHash(String field) {
        return bytes(field).length == 0 ? Optional.empty() : Optional.of(hash(field));
    }

    Amount amount(String field) {
        return new Amount(new BigInteger(text(field)));
    }

    Asset asset() {
        return optionalHash("asset").map(Asset::new).orElse(Asset.ATN);
    }

    ProcessId process(String field) {
        LegacyMessage id = get(field);
        return ProcessId.parse(id.text("kind").replace("KIND_", "").toLowerCase(Locale.ROOT) + ":" + id.hash("hash"));
    }
}
