package computer.autonet.lies;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.crypto.HybridKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One change to a protobuf message of any type. It leaves a message without that field as it is. */
record Edit(String name, UnaryOperator<Message> change) {
    /** Every change that makes a difference to this message. In a list, only the last element is changed. */
    static List<Edit> of(Message message) {
        List<Edit> edits = new ArrayList<>(ofFields(message));
        Cast.DISGUISES.forEach(
                (name, disguise) -> edits.add(replacing(" with " + Cast.LIAR + " for " + name, disguise)));
        edits.removeIf(edit -> edit.change.apply(message).equals(message));
        return edits;
    }

    /** Replaces these values wherever they occur. */
    static Edit replacing(String name, Map<ByteString, ByteString> values) {
        return new Edit(name, any -> (Message) disguised(any, values));
    }

    private static List<Edit> ofFields(Message message) {
        List<Edit> edits = new ArrayList<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            String name = "." + field.getName();
            Optional<Object> value = value(message, field);
            if (value.isEmpty()) {
                continue;
            }
            if (value.get() instanceof Message inner) {
                ofFields(inner)
                        .forEach(edit -> edits.add(
                                new Edit(name + edit.name, at(field, part -> edit.change.apply((Message) part)))));
            } else {
                edits.add(new Edit(name, at(field, Edit::falsified)));
            }
            if (field.isRepeated() || value.get() instanceof Message) {
                edits.add(new Edit(
                        name + " hidden",
                        any -> any.toBuilder().clearField(field).build()));
            }
        }
        return edits;
    }

    private static Optional<Object> value(Message message, FieldDescriptor field) {
        if (field.isRepeated()) {
            int count = message.getRepeatedFieldCount(field);
            return count == 0 ? Optional.empty() : Optional.of(message.getRepeatedField(field, count - 1));
        }
        return field.hasPresence() && !message.hasField(field)
                ? Optional.empty()
                : Optional.of(message.getField(field));
    }

    private static UnaryOperator<Message> at(FieldDescriptor field, UnaryOperator<Object> change) {
        return message -> value(message, field)
                .map(change)
                .map(value -> field.isRepeated()
                        ? message.toBuilder().setRepeatedField(field, message.getRepeatedFieldCount(field) - 1, value)
                        : message.toBuilder().setField(field, value))
                .map(Message.Builder::build)
                .orElse(message);
    }

    /** Another plausible value. An id keeps its first digits, so that it still completes a short id. */
    private static Object falsified(Object value) {
        if (value instanceof Long number) {
            return Effect.isTime(number) ? number + Duration.ofDays(365).toMillis() : 2 * number + 1;
        }
        if (value instanceof Integer number) {
            return number + 1;
        }
        if (value instanceof Boolean flag) {
            return !flag;
        }
        if (value instanceof String text) {
            return text.replaceFirst("(?s)^(?:0$|(.*[0-9])|(.*))", "$1$21");
        }
        if (value instanceof EnumValueDescriptor choice) {
            List<EnumValueDescriptor> all = choice.getType().getValues();
            return all.get(Math.max(1, (choice.getIndex() + 1) % all.size()));
        }
        if (value instanceof ByteString bytes && !bytes.isEmpty()) {
            if (bytes.size() == HybridKey.PUBLIC_SIZE) {
                return Ids.bytes(Cast.LIARS_KEY.publicKey());
            }
            byte[] changed = bytes.toByteArray();
            changed[changed.length - 1] ^= 1;
            return ByteString.copyFrom(changed);
        }
        return value;
    }

    private static Object disguised(Object value, Map<ByteString, ByteString> disguise) {
        if (value instanceof Message message) {
            Message.Builder changed = message.toBuilder();
            message.getAllFields().forEach((field, part) -> changed.setField(field, disguised(part, disguise)));
            return changed.build();
        }
        if (value instanceof List<?> rows) {
            // A table stays sorted, or its reader would refuse it unchecked.
            Comparator<Object> order =
                    Comparator.comparing(Edit::sortKey, ByteString.unsignedLexicographicalComparator());
            Stream<Object> changed = rows.stream().map(row -> disguised(row, disguise));
            return (rows.stream().sorted(order).toList().equals(rows) ? changed.sorted(order) : changed).toList();
        }
        return value instanceof ByteString bytes ? disguise.getOrDefault(bytes, bytes) : value;
    }

    private static ByteString sortKey(Object row) {
        if (row instanceof Message message) {
            return message.toByteString();
        }
        return row instanceof ByteString bytes ? bytes : ByteString.EMPTY;
    }
}
