package computer.autonet.port.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of labelled greyscale images with one canonical encoding (TRAIN-03), used for training and held-out
 * data.
 *
 * <p>Form: magic {@code AEX1}, then big-endian count (4 bytes), rows, cols, classes (2 each), brightest pixel value
 * (1), then the labels (1 each), then the pixels image by image, row by row (1 each).
 */
public final class GreyImages implements Examples {
    private static final int MAX_COUNT = 65_536;

    /** A coordinator has several sets in memory at once, each of them more than once while it is read. */
    private static final int MAX_SIZE = 64 << 20;

    private static final int MAGIC = 0x41455831;
    private static final int HEADER_SIZE = 4 + 4 + 2 + 2 + 2 + 1;

    /** A hash, its place, and a node of a tree. */
    private static final int LEAF_MEMORY = 128;

    private final int rows;
    private final int cols;
    private final int classes;
    private final int brightest;
    private final byte[] labels;
    private final byte[] pixels;

    /** Made at its first use: whoever repeats a training asks for order, root and leaves of the same set. */
    private volatile @Nullable SortedMap<Hash, Integer> hashed;

    private volatile @Nullable Hash root;

    private GreyImages(int rows, int cols, int classes, int brightest, byte[] labels, byte[] pixels) {
        this.rows = rows;
        this.cols = cols;
        this.classes = classes;
        this.brightest = brightest;
        this.labels = labels;
        this.pixels = pixels;
    }

    /** How many bytes so many images have, encoded. */
    public static long size(int count, int rows, int cols) {
        return HEADER_SIZE + (long) count * (1 + rows * cols);
    }

    /** How many images of that size a set can have. */
    public static int most(int rows, int cols) {
        return Math.min(MAX_COUNT, (MAX_SIZE - HEADER_SIZE) / (1 + rows * cols));
    }

    /**
     * Copies the arrays.
     *
     * @param brightest the pixel value that stands for 1.0, 1 to 255
     * @param pixels {@code labels.length * rows * cols} unsigned bytes
     * @throws TrainingException EXAMPLES_MALFORMED if sizes disagree or a label or pixel is out of range
     */
    public static GreyImages of(int rows, int cols, int classes, int brightest, byte[] labels, byte[] pixels) {
        return checked(rows, cols, classes, brightest, labels.clone(), pixels.clone());
    }

    private static GreyImages checked(int rows, int cols, int classes, int brightest, byte[] labels, byte[] pixels) {
        if (rows < 1 || rows > ModelSpec.MAX_SIDE || cols < 1 || cols > ModelSpec.MAX_SIDE) {
            throw malformed("images of " + rows + "x" + cols + " pixels are out of range");
        }
        if (classes < 2 || classes > ModelSpec.MAX_CLASSES) {
            throw malformed(classes + " classes are out of range");
        }
        if (brightest < 1 || brightest > 255) {
            throw malformed("brightest pixel " + brightest + " is out of range");
        }
        if (labels.length < 1 || labels.length > most(rows, cols)) {
            throw malformed(labels.length + " examples are out of range: of " + rows + "x" + cols
                    + " pixels a set has 1 to " + most(rows, cols));
        }
        if (pixels.length != labels.length * rows * cols) {
            throw malformed(pixels.length + " pixels for " + labels.length + " images of " + rows + "x" + cols);
        }
        for (int i = 0; i < labels.length; i++) {
            if (Byte.toUnsignedInt(labels[i]) >= classes) {
                throw malformed("label " + Byte.toUnsignedInt(labels[i]) + " of example " + i + " is no class");
            }
        }
        for (int i = 0; i < pixels.length; i++) {
            if (Byte.toUnsignedInt(pixels[i]) > brightest) {
                throw malformed("a pixel of example " + i / (rows * cols) + " is brighter than " + brightest);
            }
        }
        return new GreyImages(rows, cols, classes, brightest, labels, pixels);
    }

    /**
     * Reads the form that {@link #toBytes} writes; every value has exactly one form.
     *
     * @throws TrainingException EXAMPLES_MALFORMED if the bytes are anything else
     */
    public static GreyImages parse(byte[] encoded) {
        if (encoded.length < HEADER_SIZE) {
            throw malformed(encoded.length + " bytes are shorter than a header of " + HEADER_SIZE);
        }
        ByteBuffer in = ByteBuffer.wrap(encoded);
        if (in.getInt() != MAGIC) {
            throw malformed("the bytes do not start with AEX1");
        }
        int count = in.getInt();
        int rows = Short.toUnsignedInt(in.getShort());
        int cols = Short.toUnsignedInt(in.getShort());
        int classes = Short.toUnsignedInt(in.getShort());
        int brightest = Byte.toUnsignedInt(in.get());
        if (rows > ModelSpec.MAX_SIDE || cols > ModelSpec.MAX_SIDE || count < 1 || count > most(rows, cols)) {
            throw malformed("a header of " + count + " images of " + rows + "x" + cols + " is out of range");
        }
        long expected = (long) HEADER_SIZE + count + (long) count * rows * cols;
        if (expected != encoded.length) {
            throw malformed("the header promises " + expected + " bytes, there are " + encoded.length);
        }
        byte[] labels = new byte[count];
        in.get(labels);
        byte[] pixels = new byte[in.remaining()];
        in.get(pixels);
        return checked(rows, cols, classes, brightest, labels, pixels);
    }

    private static TrainingException malformed(String problem) {
        return new TrainingException(
                TrainingException.Reason.EXAMPLES_MALFORMED, problem, "write the set again with Examples.toBytes");
    }

    /** The canonical form. */
    @Override
    public byte[] toBytes() {
        return ByteBuffer.allocate(HEADER_SIZE + labels.length + pixels.length)
                .putInt(MAGIC)
                .putInt(labels.length)
                .putShort((short) rows)
                .putShort((short) cols)
                .putShort((short) classes)
                .put((byte) brightest)
                .put(labels)
                .put(pixels)
                .array();
    }

    /** The id of the canonical form. */
    @Override
    public BlobId id() {
        return BlobId.of(toBytes());
    }

    /** About how many bytes of the heap it takes once its leaves are hashed. */
    @Override
    public long memory() {
        return size(count(), rows, cols) + (long) count() * LEAF_MEMORY;
    }

    @Override
    public int count() {
        return labels.length;
    }

    @Override
    public ExampleSchema schema() {
        return new ExampleSchema(new ExampleSchema.Pixels(1, rows, cols), new ExampleSchema.Classes(classes));
    }

    public int rows() {
        return rows;
    }

    public int cols() {
        return cols;
    }

    public int classes() {
        return classes;
    }

    public int label(int index) {
        return Byte.toUnsignedInt(labels[index]);
    }

    /** How bright a pixel is, row by row, from 0. */
    public int pixel(int index, int pixel) {
        return Byte.toUnsignedInt(pixels[index * rows * cols + pixel]);
    }

    /** Writes image {@code index}, each pixel from 0 to 1, to {@code target} from {@code offset} on. */
    public void copyImage(int index, float[] target, int offset) {
        int size = rows * cols;
        int from = index * size;
        for (int i = 0; i < size; i++) {
            target[offset + i] = (float) Byte.toUnsignedInt(pixels[from + i]) / brightest;
        }
    }

    /** The chosen examples in the given order; one may be chosen more than once. */
    @Override
    public GreyImages select(int[] indices) {
        int size = rows * cols;
        byte[] someLabels = new byte[indices.length];
        byte[] somePixels = new byte[indices.length * size];
        for (int i = 0; i < indices.length; i++) {
            someLabels[i] = labels[indices[i]];
            System.arraycopy(pixels, indices[i] * size, somePixels, i * size, size);
        }
        return checked(rows, cols, classes, brightest, someLabels, somePixels);
    }

    /** The same images and labels in a task with {@code count} classes. */
    public GreyImages withClasses(int count) {
        return checked(rows, cols, count, brightest, labels, pixels);
    }

    /** The same images, each labelled as the class that follows its own. */
    public GreyImages mislabelled() {
        byte[] wrong = new byte[labels.length];
        for (int i = 0; i < wrong.length; i++) {
            wrong[i] = (byte) ((label(i) + 1) % classes);
        }
        return new GreyImages(rows, cols, classes, brightest, wrong, pixels);
    }

    /**
     * TRAIN-11: each example once, in the order of their leaves, so that two sets of the same examples are equal. A leaf is the
     * form of the set that has this example alone.
     */
    @Override
    public GreyImages canonical() {
        int[] order = leafIndex().values().stream().mapToInt(Integer::intValue).toArray();
        return Arrays.equals(order, IntStream.range(0, count()).toArray()) ? this : select(order);
    }

    /** TRAIN-11: the Merkle root over the leaves of {@link #canonical}. */
    @Override
    public Hash root() {
        Hash known = root;
        if (known == null) {
            known = MerkleTree.of(List.copyOf(leafIndex().keySet())).root();
            root = known;
        }
        return known;
    }

    /** TRAIN-11: the leaves of {@link #canonical}. */
    @Override
    public Stream<Hash> leaves() {
        return leafIndex().keySet().stream();
    }

    /** The place of each example by the hash of its leaf. */
    private SortedMap<Hash, Integer> leafIndex() {
        SortedMap<Hash, Integer> leaves = hashed;
        if (leaves == null) {
            leaves = new TreeMap<>();
            for (int i = 0; i < labels.length; i++) {
                leaves.putIfAbsent(MerkleTree.leaf(select(new int[] {i}).toBytes()), i);
            }
            hashed = leaves;
        }
        return leaves;
    }

    /**
     * All examples of all sets, one set after the other.
     *
     * @throws TrainingException EXAMPLES_MALFORMED if the sets differ in kind or there is none
     */
    public static GreyImages union(List<GreyImages> sets) {
        if (sets.isEmpty()) {
            throw malformed("a union of no sets has no examples");
        }
        GreyImages first = sets.get(0);
        int count = 0;
        for (GreyImages set : sets) {
            if (set.rows != first.rows
                    || set.cols != first.cols
                    || set.classes != first.classes
                    || set.brightest != first.brightest) {
                throw malformed("sets of " + set + " and of " + first + " do not mix");
            }
            count = Math.addExact(count, set.count());
        }
        int size = first.rows * first.cols;
        byte[] labels = new byte[count];
        byte[] pixels = new byte[Math.multiplyExact(count, size)];
        int at = 0;
        for (GreyImages set : sets) {
            System.arraycopy(set.labels, 0, labels, at, set.count());
            System.arraycopy(set.pixels, 0, pixels, at * size, set.pixels.length);
            at += set.count();
        }
        return checked(first.rows, first.cols, first.classes, first.brightest, labels, pixels);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof GreyImages e
                && rows == e.rows
                && cols == e.cols
                && classes == e.classes
                && brightest == e.brightest
                && Arrays.equals(labels, e.labels)
                && Arrays.equals(pixels, e.pixels);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(labels) + Arrays.hashCode(pixels);
    }

    @Override
    public String toString() {
        return labels.length + " images of " + rows + "x" + cols + " in " + classes + " classes";
    }
}
