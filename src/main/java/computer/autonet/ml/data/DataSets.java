package computer.autonet.ml.data;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.TrainingException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/** The data sets that a user can name: two inside the program (docs/models/data.md), or a folder of IDX files (DATA-05). */
public final class DataSets {
    static final Set<String> INSIDE = Set.of("digits", "fashion");

    private static final int OPTDIGITS_MAGIC = 0x4F504431;
    private static final int FASHION_MAGIC = 0x464D3134;

    private DataSets() {}

    /**
     * The set called {@code digits} or {@code fashion}, else the folder of that name.
     *
     * @throws DataException DATASET_NOT_FOUND or DATASET_MALFORMED
     */
    public static DataSet named(String name) {
        return switch (name) {
            case "digits" -> digits();
            case "fashion" -> fashion();
            default -> IdxFolder.read(Path.of(name));
        };
    }

    /** Whether the name is that of a set inside the program, and of no file. */
    public static boolean isBuiltIn(String name) {
        return INSIDE.contains(name) && Files.notExists(Path.of(name));
    }

    /** Whether a path is a folder of IDX files, or names a built-in set and no file. */
    public static boolean isIdx(Path path) {
        return Files.exists(path) ? IdxFolder.isOne(path) : INSIDE.contains(path.toString());
    }

    /** The set at a path for which {@link #isIdx} holds. A folder takes precedence over a built-in set of the same name. */
    public static DataSet at(Path path) {
        return Files.exists(path) ? IdxFolder.read(path) : named(path.toString());
    }

    /** A name that no other images have: that of a set inside the program, or that of a folder with a hash of what it holds. */
    public static String distinctName(String name, DataSet set) {
        if (INSIDE.contains(name)) {
            return name;
        }
        String test = set.test().map(images -> images.id().toString()).orElse("");
        return name + "@" + Hash.digest(set.examples().id() + " " + test).brief();
    }

    /** 1,797 handwritten digits of 8x8 pixels. */
    public static DataSet digits() {
        ByteBuffer in = resource("/data/optdigits-1797.u8.gz", OPTDIGITS_MAGIC);
        int count = in.getInt();
        int rows = Byte.toUnsignedInt(in.get());
        int cols = Byte.toUnsignedInt(in.get());
        return new DataSet("digits", rows(in, count, rows, cols, 16), Optional.empty());
    }

    /** 10,000 images of clothes for training and 1,000 for testing, of 14x14 pixels. */
    public static DataSet fashion() {
        ByteBuffer in = resource("/data/fashion14-10k+1k.u8.gz", FASHION_MAGIC);
        int train = in.getInt();
        int test = in.getInt();
        int rows = Byte.toUnsignedInt(in.get());
        int cols = Byte.toUnsignedInt(in.get());
        GreyImages first = rows(in, train, rows, cols, 255);
        return new DataSet("fashion", first, Optional.of(rows(in, test, rows, cols, 255)));
    }

    /** Rows of pixels, each followed by its label. */
    private static GreyImages rows(ByteBuffer in, int count, int rows, int cols, int brightest) {
        byte[] labels = new byte[count];
        byte[] pixels = new byte[count * rows * cols];
        for (int i = 0; i < count; i++) {
            in.get(pixels, i * rows * cols, rows * cols);
            labels[i] = in.get();
        }
        return GreyImages.of(rows, cols, 10, brightest, labels, pixels);
    }

    private static ByteBuffer resource(String path, int magic) {
        try (InputStream packed = DataSets.class.getResourceAsStream(path)) {
            if (packed == null) {
                throw new DataException(Reason.DATASET_NOT_FOUND, path + " is not in the program", "build it again");
            }
            ByteBuffer bytes = ByteBuffer.wrap(new GZIPInputStream(packed).readAllBytes());
            if (bytes.getInt() != magic) {
                throw new DataException(Reason.DATASET_MALFORMED, path + " has another form", "build it again");
            }
            return bytes;
        } catch (IOException | TrainingException e) {
            throw new DataException(Reason.DATASET_MALFORMED, path + " cannot be read", "build it again", e);
        }
    }
}
