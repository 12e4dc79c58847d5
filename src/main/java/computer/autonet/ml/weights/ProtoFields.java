package computer.autonet.ml.weights;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/**
 * An untrusted protobuf message, read by field number. Unlike a generated parser it copies no payload, descends only
 * where asked, and bounds the number of objects that a file can cause.
 */
final class ProtoFields {
    private static final int MAX_FIELDS = 1_000_000;
    private static final int MAX_TEXT_BYTES = 1_024;
    private static final int MAX_LIST_LENGTH = 1_024;

    /** Offsets into the file of a field's tag, payload and end. */
    private record Span(int number, int wireType, int start, int payload, int end) {}

    private final byte[] file;
    private final Span extent;
    private final AtomicInteger fieldCount;
    private final List<Span> fields = new ArrayList<>();

    ProtoFields(byte[] file) throws IOException {
        this(file, new Span(0, 0, 0, 0, file.length), new AtomicInteger());
    }

    private ProtoFields(byte[] file, Span extent, AtomicInteger fieldCount) throws IOException {
        this.file = file;
        this.extent = extent;
        this.fieldCount = fieldCount;
        CodedInputStream in = stream(extent);
        while (!in.isAtEnd()) {
            count();
            int start = extent.payload + in.getTotalBytesRead();
            int tag = in.readTag();
            int type = WireFormat.getTagWireType(tag);
            boolean delimited = type == WireFormat.WIRETYPE_LENGTH_DELIMITED;
            int length = delimited ? in.readRawVarint32() : 0;
            int payload = extent.payload + in.getTotalBytesRead();
            if (delimited) {
                // A truncated field is kept, so that the error can name the tensor in which the file ends.
                in.skipRawBytes(
                        extent.end > file.length || extent.number == 0
                                ? Math.min(length, file.length - payload)
                                : length);
            } else if (type == WireFormat.WIRETYPE_START_GROUP || !in.skipField(tag)) {
                throw new IOException("a group");
            }
            int end = delimited
                    ? (int) Math.min(file.length + 1L, (long) payload + length)
                    : extent.payload + in.getTotalBytesRead();
            fields.add(new Span(WireFormat.getTagFieldNumber(tag), type, start, payload, end));
        }
    }

    private void count() {
        if (fieldCount.incrementAndGet() > MAX_FIELDS) {
            throw OnnxFile.invalid("has more than " + MAX_FIELDS + " protobuf fields", "use a smaller graph");
        }
    }

    private int length(Span field) {
        return Math.min(file.length, field.end) - field.payload;
    }

    private CodedInputStream stream(Span field) {
        return CodedInputStream.newInstance(file, field.payload, length(field));
    }

    private List<Span> all(int number) {
        return fields.stream().filter(field -> field.number == number).toList();
    }

    boolean isTruncated() {
        return extent.end > file.length || fields.stream().anyMatch(field -> field.end > file.length);
    }

    /** The offset in the file after this message. */
    int end() {
        return extent.end;
    }

    boolean has(int number) {
        return !all(number).isEmpty();
    }

    List<ProtoFields> messages(int number) throws IOException {
        List<ProtoFields> messages = new ArrayList<>();
        for (Span field : all(number)) {
            messages.add(new ProtoFields(file, field, fieldCount));
        }
        return messages;
    }

    ProtoFields message(int number) throws IOException {
        return new ProtoFields(file, single(number), fieldCount);
    }

    /** Empty if absent. A repetition is refused, because other readers would merge or override it. */
    private Span single(int number) throws IOException {
        List<Span> found = all(number);
        if (found.size() > 1) {
            throw new IOException("a repeated field");
        }
        return found.isEmpty() ? new Span(number, 0, 0, 0, 0) : found.get(0);
    }

    List<String> texts(int number) {
        return all(number).stream().map(this::decode).toList();
    }

    String text(int number) throws IOException {
        return decode(single(number));
    }

    private String decode(Span field) {
        if (length(field) > MAX_TEXT_BYTES) {
            throw OnnxFile.invalid("has a name of more than " + MAX_TEXT_BYTES + " bytes", "use shorter names");
        }
        return new String(file, field.payload, length(field), StandardCharsets.UTF_8);
    }

    long integer(int number) throws IOException {
        return has(number) ? stream(single(number)).readInt64() : 0;
    }

    /** A short list of integers, packed or not. */
    long[] integers(int number) throws IOException {
        return integers(number, MAX_LIST_LENGTH);
    }

    long[] integers(int number, int limit) throws IOException {
        LongStream.Builder values = LongStream.builder();
        CodedInputStream in = CodedInputStream.newInstance(payload(number));
        for (int length = 0; !in.isAtEnd(); length++) {
            count();
            if (length == limit) {
                throw new IOException("a long list");
            }
            values.add(in.readInt64());
        }
        return values.build().toArray();
    }

    /** The joined payloads of a field, little-endian: its bytes, or its numbers whether packed or not. */
    ByteBuffer payload(int number) {
        List<Span> parts = all(number);
        if (parts.size() == 1) {
            return ByteBuffer.wrap(file, parts.get(0).payload, length(parts.get(0)))
                    .slice()
                    .order(ByteOrder.LITTLE_ENDIAN);
        }
        ByteBuffer joined =
                ByteBuffer.allocate(parts.stream().mapToInt(this::length).sum());
        parts.forEach(part -> joined.put(file, part.payload, length(part)));
        return joined.flip().order(ByteOrder.LITTLE_ENDIAN);
    }

    /** This message's bytes, without the fields of these numbers. */
    ByteString without(List<Integer> numbers) {
        return ByteString.copyFrom(fields.stream()
                .filter(field -> !numbers.contains(field.number))
                .map(field -> UnsafeByteOperations.unsafeWrap(file, field.start, field.end - field.start))
                .toList());
    }

    /** This message's bytes, with the whole fields of some nested messages replaced. */
    ByteString replacing(Map<ProtoFields, ByteString> replacements) {
        Map<Span, ByteString> bySpan = new HashMap<>();
        replacements.forEach((message, bytes) -> bySpan.put(message.extent, bytes));
        return ByteString.copyFrom(fields.stream()
                .map(field -> bySpan.getOrDefault(
                        field, UnsafeByteOperations.unsafeWrap(file, field.start, field.end - field.start)))
                .toList());
    }
}
