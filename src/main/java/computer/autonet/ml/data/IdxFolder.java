package computer.autonet.ml.data;

import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainingException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the four IDX files of a data set in the form of MNIST (http://yann.lecun.com/exdb/mnist) from one folder, each
 * compressed or not.
 */
final class IdxFolder {
    private static final int IMAGES_MAGIC = 0x803;
    private static final int LABELS_MAGIC = 0x801;

    private IdxFolder() {}

    static boolean isOne(Path folder) {
        return Stream.of("train", "t10k")
                .anyMatch(part -> find(folder, part + "-images-idx3-ubyte").isPresent());
    }

    /** The file with this name, also as {@code train-images.idx3-ubyte} or with the suffix of a compression. */
    private static Optional<Path> find(Path folder, String name) {
        return Stream.of("", ".gz", ".zst", ".bz2", ".xz")
                .flatMap(suffix -> Stream.of(name + suffix, name.replace("-idx", ".idx") + suffix))
                .map(folder::resolve)
                .filter(Files::isRegularFile)
                .findFirst();
    }

    static DataSet read(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw new DataException(
                    Reason.DATASET_NOT_FOUND,
                    "there is no data set and no folder called '" + folder + "'",
                    "name digits, fashion or a folder with four IDX files");
        }
        Raw train = part(folder, "train");
        Raw test = part(folder, "t10k");
        int classes = Math.max(2, 1 + Math.max(most(train.labels), most(test.labels)));
        GreyImages examples = examples(folder, train, classes);
        GreyImages tests = examples(folder, test, classes);
        if (examples.rows() != tests.rows() || examples.cols() != tests.cols()) {
            throw malformed(folder, "its training and test images differ in size");
        }
        return new DataSet(folder.toString(), examples, Optional.of(tests));
    }

    private record Raw(int rows, int cols, byte[] labels, byte[] pixels) {}

    private static Raw part(Path folder, String name) {
        ByteBuffer images = file(folder, name + "-images-idx3-ubyte", IMAGES_MAGIC, 3);
        ByteBuffer labels = file(folder, name + "-labels-idx1-ubyte", LABELS_MAGIC, 1);
        int count = images.getInt();
        int rows = images.getInt();
        int cols = images.getInt();
        if (count != labels.getInt()) {
            throw malformed(folder, "its " + name + " images and labels differ in number");
        }
        if (count < 1 || rows < 1 || cols < 1 || (long) count * rows * cols != images.remaining()) {
            throw malformed(folder, name + "-images has " + images.remaining() + " pixels for " + count + " images");
        }
        if (labels.remaining() != count) {
            throw malformed(folder, name + "-labels has " + labels.remaining() + " labels for " + count + " images");
        }
        byte[] label = new byte[count];
        labels.get(label);
        byte[] pixel = new byte[images.remaining()];
        images.get(pixel);
        return new Raw(rows, cols, label, pixel);
    }

    private static GreyImages examples(Path folder, Raw raw, int classes) {
        try {
            return GreyImages.of(raw.rows, raw.cols, classes, 255, raw.labels, raw.pixels);
        } catch (TrainingException e) {
            throw new DataException(
                    Reason.DATASET_MALFORMED,
                    folder + " contains unusable data: " + e.getMessage(),
                    "give at most 64 MiB of images, each of at most 64x64 pixels",
                    e);
        }
    }

    private static int most(byte[] labels) {
        int most = 0;
        for (byte label : labels) {
            most = Math.max(most, Byte.toUnsignedInt(label));
        }
        return most;
    }

    private static ByteBuffer file(Path folder, String name, int magic, int dimensions) {
        Optional<Path> found = find(folder, name);
        if (found.isEmpty()) {
            throw new DataException(
                    Reason.DATASET_NOT_FOUND,
                    ScratchFolder.nameOf(folder) + " has neither " + name + " nor " + name + ".gz",
                    "put the four files train-images-idx3-ubyte, train-labels-idx1-ubyte, t10k-images-idx3-ubyte and"
                            + " t10k-labels-idx1-ubyte there");
        }
        try (InputStream in = DataFile.of(found.get()).open()) {
            byte[] bytes = in.readNBytes(4 * (1 + dimensions));
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            if (bytes.length < 4 * (1 + dimensions) || buffer.getInt() != magic) {
                throw malformed(
                        folder, name + " is not an IDX file of unsigned bytes in " + dimensions + " dimensions");
            }
            int size = declaredSize(folder.resolve(name), buffer);
            byte[] body = in.readNBytes(size);
            if (in.read() >= 0) {
                throw malformed(folder, name + " is longer than its header says");
            }
            return ByteBuffer.allocate(bytes.length + body.length)
                    .put(bytes)
                    .put(body)
                    .position(4);
        } catch (IOException e) {
            throw new DataException(
                    Reason.DATASET_MALFORMED, name + " cannot be read: " + e.getMessage(), "fetch it again", e);
        }
    }

    /** The size of the body, checked against the limits before any of it is read (DATA-06). */
    private static int declaredSize(Path file, ByteBuffer dimensions) {
        int count = dimensions.getInt();
        boolean images = dimensions.hasRemaining();
        int rows = images ? dimensions.getInt() : 1;
        int cols = images ? dimensions.getInt() : 1;
        if (Math.min(rows, cols) < 1
                || Math.max(rows, cols) > ModelSpec.MAX_SIDE
                || count < 1
                || count > GreyImages.most(rows, cols)) {
            throw DataException.malformed(
                    file + " declares " + Integer.toUnsignedString(count)
                            + (images ? " images of " + rows + "x" + cols : " labels"),
                    "give 1 to 65,536 images of at most 64x64 pixels, and at most 64 MiB");
        }
        return count * rows * cols;
    }

    private static DataException malformed(Path folder, String problem) {
        return new DataException(
                Reason.DATASET_MALFORMED, ScratchFolder.nameOf(folder) + ": " + problem, "fetch the files again");
    }
}
