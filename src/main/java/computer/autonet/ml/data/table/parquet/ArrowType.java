package computer.autonet.ml.data.table.parquet;

import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.table.CellType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What only a file's Arrow schema says about a column: Parquet itself has no durations and no time zones. The schema is a
 * FlatBuffers message, defined in Arrow's Message.fbs and Schema.fbs.
 *
 * @param integers the type of its 64-bit integers
 */
record ArrowType(CellType integers, ZoneId zone) {
    static final ArrowType PLAIN = new ArrowType(CellType.NUMBER, ZoneOffset.UTC);

    private static final int MESSAGE_HEADER = 2;
    private static final int SCHEMA_FIELDS = 1;
    private static final int FIELD_TYPE_TAG = 2;
    private static final int FIELD_TYPE = 3;
    private static final int FIELD_CHILDREN = 5;
    private static final int TIMESTAMP_ZONE = 1;
    private static final int DURATION_UNIT = 0;
    private static final int TIMESTAMP = 10;
    private static final int DURATION = 18;
    private static final int MAX_ZONE_BYTES = 64;
    private static final List<CellType> UNITS =
            List.of(CellType.SECONDS, CellType.MILLISECONDS, CellType.MICROSECONDS, CellType.NANOSECONDS);

    /** A FlatBuffers table, vector or string. */
    private record Item(ByteBuffer bytes, int start) {
        Item follow() {
            return new Item(bytes, start + bytes.getInt(start));
        }

        Optional<Item> field(int number) {
            int directory = start - bytes.getInt(start);
            int slot = 4 + 2 * number;
            int offset = slot < bytes.getChar(directory) ? bytes.getChar(directory + slot) : 0;
            return offset == 0 ? Optional.empty() : Optional.of(new Item(bytes, start + offset));
        }

        Optional<Item> child(int number) {
            return field(number).map(Item::follow);
        }

        int tag() {
            return bytes.get(start);
        }

        int length() {
            return bytes.getInt(start);
        }

        Item element(int index) {
            return new Item(bytes, start + 4 + 4 * index).follow();
        }
    }

    /** One for each of the file's stored columns; empty if the schema is damaged or has another number of them. */
    static Optional<List<ArrowType>> parse(String base64, int columns) {
        try {
            ByteBuffer bytes =
                    ByteBuffer.wrap(Base64.getDecoder().decode(base64)).order(ByteOrder.LITTLE_ENDIAN);
            List<ArrowType> leaves = new ArrayList<>();
            new Item(bytes, bytes.getInt(0) == -1 ? 8 : 4)
                    .follow()
                    .child(MESSAGE_HEADER)
                    .flatMap(schema -> schema.child(SCHEMA_FIELDS))
                    .ifPresent(fields -> collect(fields, 0, columns, leaves));
            return leaves.size() == columns ? Optional.of(leaves) : Optional.empty();
        } catch (IllegalArgumentException | IndexOutOfBoundsException damaged) {
            return Optional.empty();
        }
    }

    private static void collect(Item fields, int depth, int columns, List<ArrowType> leaves) {
        Objects.checkIndex(depth, DataLimits.MAX_NESTING);
        for (int i = 0; i < fields.length() && leaves.size() <= columns; i++) {
            Item field = fields.element(i);
            field.child(FIELD_CHILDREN)
                    .filter(children -> children.length() > 0)
                    .ifPresentOrElse(
                            children -> collect(children, depth + 1, columns, leaves), () -> leaves.add(of(field)));
        }
    }

    private static ArrowType of(Item field) {
        Optional<Item> details = field.child(FIELD_TYPE);
        return switch (field.field(FIELD_TYPE_TAG).map(Item::tag).orElse(0)) {
            case DURATION ->
                new ArrowType(
                        details.flatMap(type -> type.field(DURATION_UNIT))
                                .map(unit -> UNITS.get(unit.tag()))
                                .orElse(CellType.MILLISECONDS),
                        ZoneOffset.UTC);
            case TIMESTAMP ->
                details.flatMap(type -> type.child(TIMESTAMP_ZONE))
                        .map(ArrowType::zoned)
                        .orElse(PLAIN);
            default -> PLAIN;
        };
    }

    private static ArrowType zoned(Item name) {
        try {
            return new ArrowType(
                    CellType.NUMBER,
                    ZoneId.of(StandardCharsets.UTF_8
                            .decode(name.bytes.slice(name.start + 4, Math.min(name.length(), MAX_ZONE_BYTES)))
                            .toString()));
        } catch (DateTimeException unknown) {
            return PLAIN;
        }
    }
}
