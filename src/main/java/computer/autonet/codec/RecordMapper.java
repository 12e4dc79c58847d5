package computer.autonet.codec;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import computer.autonet.base.Bytes;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Maps one protocol type to one protobuf message: a record by the names of its components, a sealed interface by a
 * {@code oneof} with one field per variant. Built once, checked completely when built: a component without a field, or a
 * field without a component, does not start.
 *
 * @param <T> a record or a sealed interface of records
 */
final class RecordMapper<T> {
    private static final Map<Class<?>, RecordMapper<?>> BUILT = new HashMap<>();
    private static final Pattern WORD_BOUNDARY = Pattern.compile("([a-z0-9])([A-Z])");

    private final Class<T> type;
    private final boolean sealed;
    private final List<Column> columns = new ArrayList<>();
    private final Map<Class<?>, Variant> byClass = new HashMap<>();
    private final Map<Integer, Variant> byNumber = new HashMap<>();
    private final SortedMap<String, Variant> byName = new TreeMap<>();

    /** Null for a sealed interface. A method handle would make the JVM generate classes for each kind of record that is read. */
    private @Nullable Constructor<T> constructor;

    /** One component of a record. */
    private record Column(String name, MethodHandle accessor, FieldDescriptor field, FieldMapper mapper) {}

    /** One variant of a sealed interface. */
    record Variant(FieldDescriptor field, RecordMapper<?> mapper) {
        /** That of its message. */
        String name() {
            return field.getMessageType().getName();
        }

        /** Any message of this variant, from any of the sealed interface. */
        Message prototype(Message whole) {
            return whole.newBuilderForType().newBuilderForField(field).build();
        }

        /** @param whole any message of the sealed interface */
        Message write(Object value, Message whole) {
            return mapper.write(value, whole.newBuilderForType().newBuilderForField(field))
                    .build();
        }

        /**
         * @param whole any message of the sealed interface
         * @throws CodecException if the bytes are not this variant
         */
        Object read(Bytes bytes, Message whole) {
            try {
                return mapper.read(ProtoParser.parse(prototype(whole).getParserForType(), bytes.toArray()));
            } catch (InvalidProtocolBufferException e) {
                throw new CodecException(
                        "the body is no protobuf " + field.getMessageType().getFullName(), e);
            }
        }
    }

    private RecordMapper(Class<T> type) {
        this.type = type;
        this.sealed = type.isSealed();
    }

    /** The mapper between a type and the message that the descriptor describes. */
    @SuppressWarnings("unchecked")
    static <T> RecordMapper<T> of(Class<T> type, Descriptor descriptor) {
        synchronized (BUILT) {
            RecordMapper<?> known = BUILT.get(type);
            if (known == null) {
                var fresh = new RecordMapper<>(type);
                BUILT.put(type, fresh);
                try {
                    fresh.build(descriptor);
                } catch (RuntimeException e) {
                    // Whoever asks again is told again.
                    BUILT.remove(type);
                    throw e;
                }
                known = fresh;
            }
            return (RecordMapper<T>) known;
        }
    }

    private void build(Descriptor descriptor) {
        if (sealed) {
            for (Class<?> variant : type.getPermittedSubclasses()) {
                FieldDescriptor field = field(descriptor, variant.getSimpleName());
                var entry = new Variant(field, of(variant, field.getMessageType()));
                byClass.put(variant, entry);
                byNumber.put(field.getNumber(), entry);
                byName.put(entry.name(), entry);
            }
            requireNoMore(descriptor, byNumber.size());
            return;
        }
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        try {
            var lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
            for (int i = 0; i < components.length; i++) {
                types[i] = components[i].getType();
                FieldDescriptor field = field(descriptor, components[i].getName());
                columns.add(new Column(
                        components[i].getName(),
                        lookup.unreflect(components[i].getAccessor()),
                        field,
                        FieldMapper.of(components[i].getGenericType(), field)));
            }
            constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(type + " cannot be read", e);
        }
        requireNoMore(descriptor, components.length);
    }

    /** Throws what the constructor throws. */
    private T construct(Object[] values) throws Throwable {
        try {
            return Objects.requireNonNull(constructor).newInstance(values);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    private void requireNoMore(Descriptor descriptor, int expected) {
        if (descriptor.getFields().size() != expected) {
            throw new IllegalStateException(descriptor.getFullName() + " has "
                    + descriptor.getFields().size() + " fields, " + type + " has " + expected);
        }
    }

    private FieldDescriptor field(Descriptor descriptor, String javaName) {
        String name = WORD_BOUNDARY.matcher(javaName).replaceAll("$1_$2").toLowerCase(Locale.ROOT);
        FieldDescriptor field = descriptor.findFieldByName(name);
        if (field == null) {
            throw new IllegalStateException(descriptor.getFullName() + " has no field " + name + " for " + type);
        }
        return field;
    }

    /** The names of a sealed interface's variants, in order. */
    Set<String> variantNames() {
        return Collections.unmodifiableSet(byName.keySet());
    }

    /** The variant of a sealed interface that has this name. */
    Optional<Variant> variant(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** The variant that a value of a sealed interface is. */
    Variant variantOf(Object value) {
        Variant variant = byClass.get(value.getClass());
        if (variant == null) {
            throw new IllegalStateException(value.getClass() + " is no variant of " + type);
        }
        return variant;
    }

    /** Fills a builder of this mapper's message. */
    <B extends Message.Builder> B write(Object value, B builder) {
        if (sealed) {
            Variant variant = variantOf(value);
            Message.Builder inner = builder.newBuilderForField(variant.field());
            builder.setField(
                    variant.field(), variant.mapper().write(value, inner).build());
            return builder;
        }
        for (Column column : columns) {
            column.mapper().write(component(column, value), column.field(), builder);
        }
        return builder;
    }

    /**
     * Fills a builder with all of a record, or of the variant that a value is, but its tables, and lists these in the order
     * of their fields. Tables that stand deeper, in parts of the record or in rows, stay where they are.
     *
     * @param path of the record, which begins the tables' names
     */
    <B extends Message.Builder> B writeApart(Object value, B builder, String path, List<StateTable<?, ?>> tables) {
        if (sealed) {
            Variant variant = variantOf(value);
            Message.Builder inner = builder.newBuilderForField(variant.field());
            String deeper = path + variant.field().getName() + ".";
            builder.setField(
                    variant.field(),
                    variant.mapper().writeApart(value, inner, deeper, tables).build());
            return builder;
        }
        SortedMap<Integer, StateTable<?, ?>> byField = new TreeMap<>();
        for (Column column : columns) {
            if (column.mapper() instanceof FieldMapper.Pairs pairs) {
                Message row = builder.newBuilderForField(column.field()).build();
                byField.put(
                        column.field().getNumber(),
                        table(path + column.field().getName(), component(column, value), pairs, row));
            } else {
                column.mapper().write(component(column, value), column.field(), builder);
            }
        }
        tables.addAll(byField.values());
        return builder;
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // a record's tables have keys that are ordered
    private static StateTable<?, ?> table(String name, Object rows, FieldMapper.Pairs pairs, Message row) {
        return new StateTable(
                name,
                (SortedMap) rows,
                (key, value) -> pairs.row(key, value, row.newBuilderForType()).toByteArray());
    }

    private static Object component(Column column, Object value) {
        try {
            return column.accessor().invoke(value);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Reads a message of this mapper.
     *
     * @throws CodecException if a value is missing, out of range or unknown
     */
    T read(Message message) {
        requireKnown(message);
        return type.cast(sealed ? readVariant(message) : readRecord(message));
    }

    /** @throws CodecException if the message has a field that its type does not know */
    static void requireKnown(Message message) {
        if (!message.getUnknownFields().equals(UnknownFieldSet.getDefaultInstance())) {
            throw new CodecException(message.getDescriptorForType().getFullName() + " has unknown fields "
                    + message.getUnknownFields().asMap().keySet());
        }
    }

    private Object readVariant(Message message) {
        for (Map.Entry<FieldDescriptor, Object> set : message.getAllFields().entrySet()) {
            Variant variant = byNumber.get(set.getKey().getNumber());
            if (variant != null) {
                return variant.mapper().read((Message) set.getValue());
            }
        }
        throw new CodecException(message.getDescriptorForType().getFullName() + " names no variant");
    }

    private Object readRecord(Message message) {
        var values = new Object[columns.size()];
        for (int i = 0; i < values.length; i++) {
            Column column = columns.get(i);
            try {
                values[i] = column.mapper().read(message, column.field());
            } catch (IllegalArgumentException e) {
                throw new CodecException(column.field().getFullName() + ": " + e.getMessage(), e);
            }
        }
        try {
            return construct(values);
        } catch (IllegalArgumentException | NullPointerException e) {
            throw new CodecException(message.getDescriptorForType().getFullName() + ": " + e.getMessage(), e);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
