package computer.autonet.ml.data.table.parquet;

import com.fasterxml.jackson.core.io.NumberOutput;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.IsoTimes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.Type;
import org.apache.parquet.io.api.Binary;
import org.jspecify.annotations.Nullable;

/**
 * Spells the values of one column by its logical type, or by the converted type that older writers give.
 *
 * @param text gives the reader's current value; null for bytes that are not text
 */
record ParquetValues(CellType type, Function<ColumnReader, @Nullable String> text) {
    private static final int JULIAN_EPOCH_DAY = 2_440_588;
    private static final int MAX_DECIMAL_BYTES = 64;

    static ParquetValues of(SchemaElement column, ArrowType arrow, ReaderRevision revision) {
        ParquetValues values =
                stored(column, revision.has(ReaderFeature.PARQUET_TIME_ZONES) ? arrow.zone() : ZoneOffset.UTC);
        if (values.type != CellType.NUMBER) {
            return values;
        }
        return new ParquetValues(
                arrow.integers(), in -> Cells.spellNumber(Objects.requireNonNull(values.text.apply(in)), revision));
    }

    private static ParquetValues stored(SchemaElement column, ZoneId zone) {
        LogicalType logical = column.isSetLogicalType() ? column.getLogicalType() : new LogicalType();
        String converted = String.valueOf(column.getConverted_type());
        Type physical = column.getType();
        ChronoUnit oldUnit = converted.endsWith("MILLIS") ? ChronoUnit.MILLIS : ChronoUnit.MICROS;
        if (logical.isSetDECIMAL() || converted.equals("DECIMAL")) {
            int scale = logical.isSetDECIMAL() ? logical.getDECIMAL().getScale() : column.getScale();
            return number(in -> new BigDecimal(unscaled(in, physical), scale).toString());
        }
        if (logical.isSetDATE() || converted.equals("DATE")) {
            return new ParquetValues(
                    CellType.TIME, in -> LocalDate.ofEpochDay(in.getInteger()).toString());
        }
        if (logical.isSetTIMESTAMP()) {
            return timestamps(
                    unit(logical.getTIMESTAMP().getUnit()),
                    logical.getTIMESTAMP().isIsAdjustedToUTC(),
                    zone);
        }
        if (converted.startsWith("TIMESTAMP_")) {
            return timestamps(oldUnit, true, zone);
        }
        if (logical.isSetTIME() || converted.startsWith("TIME_")) {
            ChronoUnit unit = logical.isSetTIME() ? unit(logical.getTIME().getUnit()) : oldUnit;
            return new ParquetValues(
                    CellType.TIME, in -> IsoTimes.of(LocalTime.MIDNIGHT.plus(integer(in, physical), unit)));
        }
        if (logical.isSetINTEGER() ? !logical.getINTEGER().isIsSigned() : converted.startsWith("UINT_")) {
            return number(in -> physical == Type.INT32
                    ? Integer.toUnsignedString(in.getInteger())
                    : Long.toUnsignedString(in.getLong()));
        }
        if (logical.isSetFLOAT16()) {
            return number(in -> NumberOutput.toString(half(littleEndian(in).getShort()), true));
        }
        if (logical.isSetUUID()) {
            return new ParquetValues(
                    CellType.STRING, in -> uuid(in.getBinary().toByteBuffer().order(ByteOrder.BIG_ENDIAN)));
        }
        return plain(physical, logical.isSetSTRING() || converted.equals("UTF8"));
    }

    /** A float gets its own shortest spelling, so 0.1 is the same value as in a text file. */
    private static ParquetValues plain(Type physical, boolean string) {
        return switch (physical) {
            case BOOLEAN -> new ParquetValues(CellType.BOOLEAN, in -> Boolean.toString(in.getBoolean()));
            case INT32, INT64 -> number(in -> Long.toString(integer(in, physical)));
            case FLOAT -> number(in -> NumberOutput.toString(in.getFloat(), true));
            case DOUBLE -> number(in -> NumberOutput.toString(in.getDouble(), true));
            case INT96 -> new ParquetValues(CellType.TIME, in -> julianTime(littleEndian(in)));
            case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY ->
                new ParquetValues(CellType.STRING, in -> utf8(in.getBinary(), string));
        };
    }

    private static ParquetValues number(Function<ColumnReader, @Nullable String> text) {
        return new ParquetValues(CellType.NUMBER, text);
    }

    private static ParquetValues timestamps(ChronoUnit unit, boolean utc, ZoneId zone) {
        return new ParquetValues(CellType.TIME, in -> {
            Instant time = Instant.EPOCH.plus(in.getLong(), unit);
            return utc ? IsoTimes.of(time, zone) : IsoTimes.of(LocalDateTime.ofInstant(time, ZoneOffset.UTC));
        });
    }

    private static ChronoUnit unit(TimeUnit unit) {
        return ChronoUnit.valueOf(unit.getSetField().name());
    }

    private static long integer(ColumnReader in, Type physical) {
        return physical == Type.INT32 ? in.getInteger() : in.getLong();
    }

    private static BigInteger unscaled(ColumnReader in, Type physical) {
        if (physical == Type.INT32 || physical == Type.INT64) {
            return BigInteger.valueOf(integer(in, physical));
        }
        Objects.checkIndex(in.getBinary().length(), MAX_DECIMAL_BYTES);
        return new BigInteger(in.getBinary().getBytes());
    }

    private static ByteBuffer littleEndian(ColumnReader in) {
        return in.getBinary().toByteBuffer().slice().order(ByteOrder.LITTLE_ENDIAN);
    }

    private static String julianTime(ByteBuffer bytes) {
        return IsoTimes.of(LocalDate.ofEpochDay((long) bytes.getInt(8) - JULIAN_EPOCH_DAY)
                .atStartOfDay()
                .plusNanos(bytes.getLong(0)));
    }

    private static String uuid(ByteBuffer bytes) {
        return new UUID(bytes.getLong(), bytes.getLong()).toString();
    }

    private static float half(short bits) {
        int widened = (bits & 0x8000) << 16 | (bits & 0x7FFF) << 13;
        return (bits & 0x7C00) == 0x7C00
                ? Float.intBitsToFloat(widened | 0x7F800000)
                : Float.intBitsToFloat(widened) * 0x1p112f;
    }

    /** Older writers store text as plain bytes. Of an overlong value, only enough is decoded to exceed the limit on rows. */
    private static @Nullable String utf8(Binary value, boolean string) {
        ByteBuffer bytes = value.toByteBuffer();
        CharBuffer chars = CharBuffer.allocate(Math.min(bytes.remaining(), DataLimits.MAX_ROW_CHARS + 2));
        boolean invalid =
                StandardCharsets.UTF_8.newDecoder().decode(bytes, chars, true).isError();
        String text = chars.flip().toString();
        return invalid || !string && text.indexOf(0) >= 0 ? null : text;
    }
}
