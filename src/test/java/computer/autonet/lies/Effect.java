package computer.autonet.lies;

import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SaltShares;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.RequestSecret;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.v1.KeepBlob;
import java.io.ByteArrayInputStream;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Something that a run has done: a signature, an upload, a request to the chain or a result.
 *
 * @param label its type, such as {@code account Transfer}
 * @param fields its content, by path
 */
record Effect(String label, SortedMap<String, Object> fields, long atMillis) {
    /** A scenario's confidential inputs contain this text. */
    static final String SECRET = "for your eyes only";

    /** Whether the liar can read a confidential content. No risk excuses that. */
    static final String LEAKS = "leaks";

    /** The clock skew that clients tolerate. */
    private static final long SKEW_MILLIS = Duration.ofMinutes(10).toMillis();

    private static final byte DER_SEQUENCE = 0x30;

    static Effect of(String label, Object content) {
        var effect = new Effect(label, new TreeMap<>(), 0);
        effect.add("content", content);
        return effect;
    }

    static Effect signed(Bytes raw, byte[] upload, long atMillis) {
        var item = (DataItem) DataItem.decode(raw.toArray());
        Map<String, String> tags = new TreeMap<>();
        item.tags().forEach(tag -> tags.put(tag.name(), tag.value()));
        boolean own = tags.remove("Nonce") != null;
        String holder = MessageCodec.parse(raw) instanceof MessageCodec.Accepted parsed
                        && parsed.input().command() instanceof AccountCommand.Lock lock
                ? " for " + lock.holder().kind().label()
                : "";
        var effect = new Effect(
                own ? tags.get("Kind") + " " + tags.get("Action") + holder : "data item", new TreeMap<>(), atMillis);
        tags.forEach((name, value) -> effect.add(name, name.equals("Expires") ? (Object) Long.valueOf(value) : value));
        effect.add("signer", item.signer().toString());
        effect.add("target", item.target());
        boolean leaks = leaks(raw.toArray()) || leaks(upload);
        if (own && MessageCodec.parse(raw) instanceof MessageCodec.Accepted message) {
            effect.add("", message.input().command());
            leaks |= message.input().command() instanceof MarketCommand.Ask ask
                    && RequestSecret.of(Cast.LIARS_KEY.decapsulate(ask.envelope()), ask.tab())
                            .salt()
                            .hash()
                            .equals(ask.saltHash());
        } else if (effect.label.contains("Keep")) {
            storageRequest(item).getAllFields().forEach((field, value) -> effect.add("." + field.getName(), value));
        } else {
            effect.add("data", item.data());
        }
        effect.add("readers", readers(upload));
        effect.add(LEAKS, leaks);
        return effect;
    }

    static KeepBlob storageRequest(DataItem item) {
        try {
            return KeepBlob.parseFrom(item.data().toArray());
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    /** The hashes of the keys to which a {@code SealedContent} is encrypted. */
    private static List<Hash> readers(byte[] upload) {
        String mark = "autonet/sealed/1";
        if (!new String(upload, StandardCharsets.ISO_8859_1).startsWith(mark)) {
            return List.of();
        }
        ByteBuffer content = ByteBuffer.wrap(upload).position(mark.length());
        var shares = new byte[SaltShares.size(content.getInt())];
        content.get(shares);
        return SaltShares.holders(shares);
    }

    /** Encrypted content lists its readers' public keys. */
    private static boolean leaks(byte[] content) {
        String text = new String(content, StandardCharsets.ISO_8859_1);
        return text.contains(SECRET)
                || text.contains(new String(Cast.LIARS_KEY.publicKey().toArray(), StandardCharsets.ISO_8859_1));
    }

    private void add(String path, @Nullable Object value) {
        if (value instanceof Record parts) {
            fields.put(path + ":type", parts.getClass().getSimpleName());
            for (RecordComponent part : parts.getClass().getRecordComponents()) {
                add(path + "." + part.getName(), ReflectionSupport.invokeMethod(part.getAccessor(), parts));
            }
        } else if (value instanceof Optional<?> optional) {
            optional.ifPresent(present -> add(path, present));
        } else if (value instanceof List<?> list) {
            IntStream.range(0, list.size()).forEach(index -> add(path + "." + index, list.get(index)));
        } else if (value instanceof Bytes bytes) {
            fields.put(path, Hash.digest(bytes.toArray()));
            certificate(bytes).ifPresent(parts -> add(path, parts));
        } else if (value != null) {
            fields.put(path, value);
        }
    }

    /** A certificate differs in every run, but what it certifies does not. */
    private static Optional<List<?>> certificate(Bytes bytes) {
        if (bytes.isEmpty() || bytes.toArray()[0] != DER_SEQUENCE) {
            return Optional.empty();
        }
        try {
            var read = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(bytes.toArray()));
            return Optional.of(Arrays.asList(
                    Hash.digest(read.getPublicKey().getEncoded()),
                    read.getSubjectX500Principal(),
                    String.valueOf(read.getSubjectAlternativeNames()),
                    read.getBasicConstraints(),
                    read.getNotAfter().toInstant().toEpochMilli()));
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }

    /** Whether a number is a time between 2001 and 2286. */
    static boolean isTime(long number) {
        return number > 1_000_000_000_000L && number < 10_000_000_000_000L;
    }

    /** The fields that differ. A time may move with the moment of signing. */
    SortedSet<String> differences(Effect other) {
        SortedSet<String> paths = new TreeSet<>(fields.keySet());
        paths.addAll(other.fields.keySet());
        paths.removeIf(path -> Objects.equals(fields.get(path), other.fields.get(path))
                || (fields.get(path) instanceof Long mine
                        && other.fields.get(path) instanceof Long theirs
                        && isTime(mine)
                        && Math.abs((mine - atMillis) - (theirs - other.atMillis)) <= SKEW_MILLIS));
        return paths;
    }
}
