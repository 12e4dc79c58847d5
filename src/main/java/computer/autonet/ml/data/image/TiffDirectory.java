package computer.autonet.ml.data.image;

import computer.autonet.ml.data.DataLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.imageio.plugins.tiff.BaselineTIFFTagSet;

/** The checked tags of the first page of a TIFF or BigTIFF file. The decoders load every tag of every page, and trust their numbers. */
final class TiffDirectory {
    private static final Set<Integer> PIXEL_TAGS = Set.of(
            BaselineTIFFTagSet.TAG_IMAGE_WIDTH,
            BaselineTIFFTagSet.TAG_IMAGE_LENGTH,
            BaselineTIFFTagSet.TAG_BITS_PER_SAMPLE,
            BaselineTIFFTagSet.TAG_COMPRESSION,
            BaselineTIFFTagSet.TAG_PHOTOMETRIC_INTERPRETATION,
            BaselineTIFFTagSet.TAG_FILL_ORDER,
            BaselineTIFFTagSet.TAG_STRIP_OFFSETS,
            BaselineTIFFTagSet.TAG_ORIENTATION,
            BaselineTIFFTagSet.TAG_SAMPLES_PER_PIXEL,
            BaselineTIFFTagSet.TAG_ROWS_PER_STRIP,
            BaselineTIFFTagSet.TAG_STRIP_BYTE_COUNTS,
            BaselineTIFFTagSet.TAG_PLANAR_CONFIGURATION,
            BaselineTIFFTagSet.TAG_T4_OPTIONS,
            BaselineTIFFTagSet.TAG_T6_OPTIONS,
            BaselineTIFFTagSet.TAG_PREDICTOR,
            BaselineTIFFTagSet.TAG_COLOR_MAP,
            BaselineTIFFTagSet.TAG_TILE_WIDTH,
            BaselineTIFFTagSet.TAG_TILE_LENGTH,
            BaselineTIFFTagSet.TAG_TILE_OFFSETS,
            BaselineTIFFTagSet.TAG_TILE_BYTE_COUNTS,
            BaselineTIFFTagSet.TAG_INK_SET,
            BaselineTIFFTagSet.TAG_EXTRA_SAMPLES,
            BaselineTIFFTagSet.TAG_SAMPLE_FORMAT,
            BaselineTIFFTagSet.TAG_JPEG_TABLES,
            BaselineTIFFTagSet.TAG_Y_CB_CR_COEFFICIENTS,
            BaselineTIFFTagSet.TAG_Y_CB_CR_SUBSAMPLING,
            BaselineTIFFTagSet.TAG_Y_CB_CR_POSITIONING,
            BaselineTIFFTagSet.TAG_REFERENCE_BLACK_WHITE,
            BaselineTIFFTagSet.TAG_ICC_PROFILE);

    /** The size of a value, by the number of its type. No tag above holds text or floats. */
    private static final Map<Integer, Integer> TYPE_BYTES = Map.of(1, 1, 3, 2, 4, 4, 5, 8, 7, 1, 8, 2, 9, 4, 16, 8);

    private static final int RATIONAL = 5;
    private static final int BIG_TIFF = 43;
    private static final int MAX_TAG_BYTES = 8 << 20;
    private static final int MAX_CHANNELS = 32;
    private static final int JPEG_BLOCK = 32;
    private static final int MAX_JPEG_SEGMENTS = 64;
    private static final int FLOAT_PREDICTOR = 3;

    private record Values(int start, int size, int count) {}

    private final ByteBuffer file;
    private final int offsetBytes;
    private final Map<Integer, Values> tags = new HashMap<>();
    private final boolean morePages;
    private long tagBytes;

    /** Edits {@code bytes}, so that a decoder sees only the first page and the tags that describe its pixels. */
    TiffDirectory(byte[] bytes) throws IOException {
        file = ByteBuffer.wrap(bytes).order(bytes[0] == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
        offsetBytes = file.getShort(2) == BIG_TIFF ? 8 : 4;
        int countBytes = offsetBytes == 8 ? 8 : 2;
        int entryBytes = 4 + 2 * offsetBytes;
        int directory = Math.toIntExact(unsigned(offsetBytes, offsetBytes));
        require(directory >= 2 * offsetBytes && directory < bytes.length, "its list of tags is missing");
        int from = directory + countBytes;
        int to = from;
        for (long left = unsigned(directory, countBytes); left > 0; left--, from += entryBytes) {
            int tag = file.getChar(from);
            if (PIXEL_TAGS.contains(tag) && !tags.containsKey(tag) && unsigned(from + 4, offsetBytes) != 0) {
                System.arraycopy(bytes, from, bytes, to, entryBytes);
                tags.put(tag, locate(to));
                to += entryBytes;
            }
        }
        morePages = from + offsetBytes <= bytes.length && unsigned(from, offsetBytes) != 0;
        Arrays.fill(bytes, to, Math.min(bytes.length, to + offsetBytes), (byte) 0);
        if (offsetBytes == 8) {
            file.putLong(directory, tags.size());
        } else {
            file.putShort(directory, (short) tags.size());
        }
        checkSamples();
        checkStrips();
    }

    private Values locate(int entry) throws IOException {
        int tag = file.getChar(entry);
        int type = file.getChar(entry + 2);
        int size = TYPE_BYTES.getOrDefault(type, 0);
        int count = Math.toIntExact(unsigned(entry + 4, offsetBytes));
        require(
                size > 0 && count > 0 && (type != RATIONAL || tag >= BaselineTIFFTagSet.TAG_Y_CB_CR_COEFFICIENTS),
                "tag " + tag + " is invalid");
        tagBytes += (long) size * count;
        require(tagBytes <= MAX_TAG_BYTES, "more than 8 MiB of tags");
        int value = entry + 4 + offsetBytes;
        return new Values(
                size * count <= offsetBytes ? value : Math.toIntExact(unsigned(value, offsetBytes)), size, count);
    }

    private void checkSamples() throws IOException {
        requireWithin(BaselineTIFFTagSet.TAG_SAMPLES_PER_PIXEL, MAX_CHANNELS);
        requireWithin(BaselineTIFFTagSet.TAG_BITS_PER_SAMPLE, Double.SIZE);
        requireWithin(BaselineTIFFTagSet.TAG_SAMPLE_FORMAT, BaselineTIFFTagSet.SAMPLE_FORMAT_UNDEFINED);
        require(values(BaselineTIFFTagSet.TAG_EXTRA_SAMPLES).count < MAX_CHANNELS, "too many channels");
        // The decoder gives wrong colours for these.
        long colours = first(BaselineTIFFTagSet.TAG_PHOTOMETRIC_INTERPRETATION, 1);
        require(
                colours < BaselineTIFFTagSet.PHOTOMETRIC_INTERPRETATION_Y_CB_CR
                        || first(BaselineTIFFTagSet.TAG_PLANAR_CONFIGURATION, 1) == 1,
                "YCbCr or Lab in separate planes");
        require(
                colours != BaselineTIFFTagSet.PHOTOMETRIC_INTERPRETATION_WHITE_IS_ZERO
                        || Long.bitCount(bits()) == 1 && !hasExtendedFloats(),
                "inverted samples of an unusual type");
    }

    private void checkStrips() throws IOException {
        requireWithin(BaselineTIFFTagSet.TAG_TILE_WIDTH, DataLimits.MAX_IMAGE_SIDE);
        requireWithin(BaselineTIFFTagSet.TAG_TILE_LENGTH, DataLimits.MAX_IMAGE_SIDE);
        long compression = first(BaselineTIFFTagSet.TAG_COMPRESSION, 1);
        require(compression != BaselineTIFFTagSet.COMPRESSION_OLD_JPEG, "the obsolete JPEG compression of TIFF 6");
        if (compression == BaselineTIFFTagSet.COMPRESSION_JPEG) {
            for (Values offsets : List.of(
                    values(BaselineTIFFTagSet.TAG_STRIP_OFFSETS), values(BaselineTIFFTagSet.TAG_TILE_OFFSETS))) {
                for (int i = 0; i < offsets.count; i++) {
                    checkJpeg(Math.toIntExact(unsigned(offsets.start + i * offsets.size, offsets.size)));
                }
            }
        }
    }

    /** A JPEG strip declares its own size, in a segment from 0xFFC0 to 0xFFC2. */
    private void checkJpeg(int start) throws IOException {
        ByteBuffer jpeg = ByteBuffer.wrap(file.array());
        int at = start + 2;
        for (int segments = 0; jpeg.getChar(at) < 0xFFC0 || jpeg.getChar(at) > 0xFFC2; segments++) {
            int marker = jpeg.getChar(at);
            require(
                    segments < MAX_JPEG_SEGMENTS && (marker == 0xFFC4 || marker >= 0xFFDB && marker < 0xFFFF),
                    "an invalid JPEG strip");
            at += 2 + jpeg.getChar(at + 2);
        }
        require(
                jpeg.getChar(at + 5)
                                <= first(
                                                BaselineTIFFTagSet.TAG_TILE_LENGTH,
                                                first(BaselineTIFFTagSet.TAG_IMAGE_LENGTH, 0))
                                        + JPEG_BLOCK
                        && jpeg.getChar(at + 7)
                                <= first(
                                                BaselineTIFFTagSet.TAG_TILE_WIDTH,
                                                first(BaselineTIFFTagSet.TAG_IMAGE_WIDTH, 0))
                                        + JPEG_BLOCK,
                "a JPEG strip is larger than the image");
    }

    private void requireWithin(int tag, int max) throws IOException {
        long value = first(tag, 1);
        require(value >= 1 && value <= max, "tag " + tag + " has the value " + value);
    }

    private static void require(boolean valid, String problem) throws IOException {
        if (!valid) {
            throw new IOException(problem);
        }
    }

    private Values values(int tag) {
        return tags.getOrDefault(tag, new Values(0, 0, 0));
    }

    private long first(int tag, long absent) {
        Values values = values(tag);
        return values.count == 0 ? absent : unsigned(values.start, values.size);
    }

    private long unsigned(int at, int size) {
        return switch (size) {
            case 1 -> Byte.toUnsignedInt(file.get(at));
            case 2 -> file.getChar(at);
            case 4 -> Integer.toUnsignedLong(file.getInt(at));
            default -> file.getLong(at);
        };
    }

    boolean hasMorePages() {
        return morePages;
    }

    int orientation() {
        long value = first(BaselineTIFFTagSet.TAG_ORIENTATION, 1);
        return value >= 1 && value <= 8 ? (int) value : 1;
    }

    int channels() {
        return (int) first(BaselineTIFFTagSet.TAG_SAMPLES_PER_PIXEL, 1);
    }

    long bits() {
        return first(BaselineTIFFTagSet.TAG_BITS_PER_SAMPLE, 1);
    }

    boolean hasSignedIntegers() {
        return first(BaselineTIFFTagSet.TAG_SAMPLE_FORMAT, 1) == BaselineTIFFTagSet.SAMPLE_FORMAT_SIGNED_INTEGER;
    }

    boolean hasFloats() {
        return first(BaselineTIFFTagSet.TAG_SAMPLE_FORMAT, 1) == BaselineTIFFTagSet.SAMPLE_FORMAT_FLOATING_POINT;
    }

    /** Whether its floats use an extension of TIFF 6 that the JDK does not know. */
    boolean hasExtendedFloats() {
        return hasFloats()
                && (bits() == 16 || offsetBytes == 8 || first(BaselineTIFFTagSet.TAG_PREDICTOR, 1) == FLOAT_PREDICTOR);
    }
}
