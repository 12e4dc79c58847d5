package computer.autonet.ml.data;

import computer.autonet.ml.data.DataException.Reason;
import java.util.Locale;

/** The limits on users' data (DATA-06). Each is checked while reading, before the memory that it protects is allocated. */
public final class DataLimits {
    public static final int MAX_ROWS = 100_000_000;

    /** Holds a 64x64 image with a few columns to spare. */
    public static final int MAX_COLUMNS = 4_200;

    public static final int MAX_ROW_CHARS = 1 << 20;

    /** Applies to a table after decompression, and to the encoded examples of one import. */
    public static final long MAX_BYTES = 8L << 30;

    /** A file may unpack to this multiple of its size, or to {@link #ALWAYS_UNPACKED_BYTES} if that is more. */
    public static final int MAX_EXPANSION = 250;

    public static final int ALWAYS_UNPACKED_BYTES = 256 << 20;

    /** Archives inside archives, and layers of compression around one file. */
    public static final int MAX_LAYERS = 2;

    /** Levels of folders in an archive, of elements in a workbook and of fields in a Parquet schema. */
    public static final int MAX_NESTING = 32;

    public static final int MAX_CLASSES = 1_000;

    /** Model inputs per row, after one-hot encoding. */
    public static final int MAX_FEATURES = 16_384;

    /** Files and folders below an image folder. */
    public static final int MAX_FILES = 1_000_000;

    public static final int MAX_IMAGE_BYTES = 64 << 20;
    public static final int MAX_IMAGE_PIXELS = 120_000_000;
    public static final int MAX_IMAGE_SIDE = 65_535;

    private DataLimits() {}

    /** The error for {@code subject} having more than {@code limit} of {@code unit}. */
    public static DataException exceeded(Object subject, long limit, String unit, String remedy) {
        return new DataException(
                Reason.DATASET_TOO_LARGE,
                String.format(Locale.ROOT, "%s has more than %,d %s", subject, limit, unit),
                remedy);
    }
}
