package computer.autonet.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.process.Command;
import computer.autonet.v1.AnyCommand;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Maps one value, as it stands in a singular or a repeated field. */
interface ValueMapper {
    /** @param holder a builder that can make a builder for the field's message */
    Object toProto(Object value, FieldDescriptor field, Message.Builder holder);

    /** @throws IllegalArgumentException if the value is out of range */
    Object fromProto(Object proto);

    /** Whether a singular field holds nothing. */
    boolean isAbsent(Message message, FieldDescriptor field);

    static ValueMapper of(Type type, FieldDescriptor field) {
        Class<?> c = (Class<?>) type;
        if (c == long.class || c == Long.class || c == int.class || c == Integer.class) {
            return Plain.NUMBER;
        }
        if (c == boolean.class || c == String.class) {
            return Plain.NUMBER;
        }
        if (c == Hash.class) {
            return new AsBytes(v -> ((Hash) v).toArray(), Hash::of);
        }
        if (c == Identity.class) {
            return new AsBytes(v -> ((Identity) v).address().toArray(), b -> new Identity(Hash.of(b)));
        }
        if (c == BlobId.class) {
            return new AsBytes(v -> ((BlobId) v).hash().toArray(), b -> new BlobId(Hash.of(b)));
        }
        if (c == Asset.class) {
            return AsAsset.ASSET;
        }
        if (c == Bytes.class) {
            return new AsBytes(v -> ((Bytes) v).toArray(), Bytes::of);
        }
        if (c == Amount.class) {
            return AsDecimal.AMOUNT;
        }
        if (c == ProcessId.class) {
            return AsProcessId.PROCESS;
        }
        if (c == Command.class) {
            return AsAnyCommand.COMMAND;
        }
        if (c.isEnum()) {
            return new AsEnum(c);
        }
        return new AsMessage(RecordMapper.of(c, field.getMessageType()));
    }

    /** A message as its generated class, also where it stands in one that has none. */
    private static <M extends Message> M generated(M prototype, Object proto) {
        if (prototype.getClass().isInstance(proto)) {
            return type(prototype).cast(proto);
        }
        try {
            return type(prototype)
                    .cast(ProtoParser.parse(prototype.getParserForType(), ((Message) proto).toByteString()));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @SuppressWarnings("unchecked") // the class of an object of M
    private static <M> Class<M> type(M prototype) {
        return (Class<M>) prototype.getClass();
    }

    /** Numbers, truth values and texts stand as they are. */
    enum Plain implements ValueMapper {
        NUMBER;

        @Override
        public Object toProto(Object value, FieldDescriptor field, Message.Builder holder) {
            return value;
        }

        @Override
        public Object fromProto(Object proto) {
            return proto;
        }

        @Override
        public boolean isAbsent(Message message, FieldDescriptor field) {
            throw new IllegalStateException(field.getFullName() + " cannot be absent in proto3");
        }
    }

    /** Hashes and other runs of bytes; none at all is absent. */
    record AsBytes(Function<Object, byte[]> out, Function<byte[], Object> in) implements ValueMapper {
        @Override
        public Object toProto(Object value, FieldDescriptor field, Message.Builder holder) {
            return ByteString.copyFrom(out.apply(value));
        }

        @Override
        public Object fromProto(Object proto) {
            return in.apply(((ByteString) proto).toByteArray());
        }

        @Override
        public boolean isAbsent(Message message, FieldDescriptor field) {
            return ((ByteString) message.getField(field)).isEmpty();
        }
    }

    /** Amounts in smallest units, decimal, without leading zeros. */
    enum AsDecimal implements ValueMapper {
        AMOUNT;

        private static final Pattern DIGITS = Pattern.compile("0|[1-9][0-9]{0,38}");

        @Override
        public Object toProto(Object value, FieldDescriptor field, Message.Builder holder) {
            return ((Amount) value).units().toString();
        }

        @Override
        public Object fromProto(Object proto) {
            String text = (String) proto;
            if (!DIGITS.matcher(text).matches()) {
                throw new IllegalArgumentException("'" + text + "' is no decimal number of smallest units");
            }
            return new Amount(new BigInteger(text));
        }

        @Override
        public boolean isAbsent(Message message, FieldDescriptor field) {
            return ((String) message.getField(field)).isEmpty();
        }
    }

    /** The 32 bytes of a token; none at all for ATN, which has no other form, so that bytes are unique. */
    enum AsAsset implements ValueMapper {
        ASSET;

        @Override
        public Object toProto(Object value, FieldDescriptor field, Message.Builder holder) {
            var asset = (Asset) value;
            return asset.isAtn()
                    ? ByteString.EMPTY
                    : ByteString.copyFrom(asset.token().toArray());
        }

        @Override
        public Object fromProto(Object proto) {
            byte[] token = ((ByteString) proto).toByteArray();
            if (token.length == 0) {
                return Asset.ATN;
            }
            if (token.length != Hash.SIZE) {
                throw new IllegalArgumentException("an asset has " + Hash.SIZE + " bytes, ATN none, not " + token.length
                        + ": pad an address on the left");
            }
            var asset = new Asset(Hash.of(token));
            if (asset.isAtn()) {
                throw new IllegalArgumentException("ATN is written with no bytes, not with zeros");
            }
            return asset;
        }

        @Override
        public boolean isAbsent(Message message, FieldDescriptor field) {
            throw new IllegalStateException(field.getFullName() + " cannot be absent: no bytes are ATN");
        }
    }

    /** Process ids as {@code autonet.v1.ProcessId}. */
    enum AsProcessId implements ValueMapper {
        PROCESS;

        @Override
        public Object toProto(Object value, FieldDescriptor field, Message.Builder holder) {
            return Ids.toProto((ProcessId) value);
        }

        @Override
        public Object fromProto(Object proto) {
            RecordMapper.requireKnown((Message) proto);
            return Ids.fromProto(generated(computer.autonet.v1.ProcessId.getDefaultInstance(), proto));
        }

        @Override
        public boolean isAbsent(Message message, FieldDescriptor field) {
            return !message.hasField(field);
        }
    }

    /** Commands of whatever kind as {@code autonet.v1.AnyCommand}, so that their holder need not know the kind. */
    enum AsAnyCommand implements ValueMapper {
        COMMAND;

        /** Commands within commands; a stranger could nest thousands, which no stack holds. */
        private static final int MAX_DEPTH = 4;

        private static final ThreadLocal<Integer> DEPTH = ThreadLocal.withInitial(() -> 0);

        @Override
        public Object toProto(Object value, FieldDescriptor field, Message.Builder holder) {
            return KindCodec.anyCommand((Command) value);
        }

        @Override
        public Object fromProto(Object proto) {
            int depth = DEPTH.get();
            if (depth == MAX_DEPTH) {
                throw new IllegalArgumentException(
                        "commands stand within commands more than " + MAX_DEPTH + " deep: send them one by one");
            }
            DEPTH.set(depth + 1);
            try {
                return KindCodec.command(generated(AnyCommand.getDefaultInstance(), proto));
            } finally {
                DEPTH.set(depth);
            }
        }

        @Override
        public boolean isAbsent(Message message, FieldDescriptor field) {
            return !message.hasField(field);
        }
    }

    /** Constants by name behind the upper-case type name; number 0 is absent. */
    final class AsEnum implements ValueMapper {
        private final Object[] constants;
        private final String prefix;

        AsEnum(Class<?> type) {
            Object @Nullable [] all = type.getEnumConstants();
            this.constants = all == null ? new Object[0] : all;
            this.prefix = type.getSimpleName()
                            .replaceAll("([a-z0-9])([A-Z])", "$1_$2")
                            .toUpperCase(Locale.ROOT)
                    + "_";
        }

        @Override
        public Object toProto(Object value, FieldDescriptor field, Message.Builder holder) {
            EnumValueDescriptor constant = field.getEnumType().findValueByName(prefix + ((Enum<?>) value).name());
            if (constant == null) {
                throw new IllegalStateException(field.getEnumType().getFullName() + " has no " + prefix + value);
            }
            return constant;
        }

        @Override
        public Object fromProto(Object proto) {
            String name = ((EnumValueDescriptor) proto).getName();
            for (Object constant : constants) {
                if (name.equals(prefix + ((Enum<?>) constant).name())) {
                    return constant;
                }
            }
            throw new IllegalArgumentException("unknown value " + name);
        }

        @Override
        public boolean isAbsent(Message message, FieldDescriptor field) {
            return ((EnumValueDescriptor) message.getField(field)).getNumber() == 0;
        }
    }

    /** Records and sealed interfaces. */
    record AsMessage(RecordMapper<?> mapper) implements ValueMapper {
        @Override
        public Object toProto(Object value, FieldDescriptor field, Message.Builder holder) {
            return mapper.write(value, holder.newBuilderForField(field)).build();
        }

        @Override
        public Object fromProto(Object proto) {
            return mapper.read((Message) proto);
        }

        @Override
        public boolean isAbsent(Message message, FieldDescriptor field) {
            return !message.hasField(field);
        }
    }
}
