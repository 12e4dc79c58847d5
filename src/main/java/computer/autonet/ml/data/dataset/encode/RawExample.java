package computer.autonet.ml.data.dataset.encode;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.Supplier;

/** An example whose input is encoded and whose label is not yet. */
public final class RawExample {
    /** The image's path below its folder, or the row's line. */
    public final String name;

    /** Where the label is, for messages. */
    public final Supplier<String> place;

    /** A class name, tags as in {@link TagSets}, or a number in Java's syntax; empty if there is none. */
    public final String label;

    /** The table row that it was read from, if any. */
    public final Optional<TableRow> row;

    /** Identifies the chat of a language model's example. Examples of one passage are not split up. */
    public final Optional<Hash> passage;

    private final byte[] input;

    /** Takes the input as big-endian floats followed by ints, or as pixels. */
    public RawExample(String name, Supplier<String> place, String label, byte[] input) {
        this(name, place, label, input, Optional.empty(), Optional.empty());
    }

    private RawExample(
            String name,
            Supplier<String> place,
            String label,
            byte[] input,
            Optional<TableRow> row,
            Optional<Hash> passage) {
        this.row = row;
        this.passage = passage;
        this.name = name;
        this.place = place;
        this.label = label;
        this.input = input;
    }

    RawExample from(TableRow source) {
        return new RawExample(name, place, label, input, Optional.of(source), passage);
    }

    RawExample within(Hash source) {
        return new RawExample(name, place, label, input, row, Optional.of(source));
    }

    public byte[] input() {
        return input;
    }

    /** Equal for examples that must stay on one side of a random split. */
    public byte[] identity() {
        return passage.map(Hash::toArray).orElseGet(() -> toRecord(0));
    }

    /** The bytes by which examples are shuffled on disk. */
    public byte[] toRecord(float target) {
        return ByteBuffer.allocate(Float.BYTES + input.length)
                .putFloat(target)
                .put(input)
                .array();
    }

    /** Adds a record to a set whose inputs have the given shape. */
    public static void append(byte[] record, ExampleSchema.Input shape, EncodedExamples.Builder set) {
        ByteBuffer in = ByteBuffer.wrap(record);
        if (set.schema().target() instanceof ExampleSchema.Tags tags) {
            int end = record.length - tags.bytes();
            set.withTags(BitSet.valueOf(in.slice(end, tags.bytes())));
            in.limit(end);
        }
        add(in, shape, set);
    }

    /** Adds the input alone, for a prediction. */
    public void appendInput(EncodedExamples.Builder set) {
        add(ByteBuffer.wrap(toRecord(0)), set.schema().input(), set);
    }

    private static void add(ByteBuffer in, ExampleSchema.Input shape, EncodedExamples.Builder set) {
        float target = in.getFloat();
        if (shape instanceof ExampleSchema.Features features) {
            set.addFeatures(floats(in, features.numeric()), remainingInts(in), target);
        } else if (shape instanceof ExampleSchema.TextAndFeatures both) {
            set.addTextAndFeatures(floats(in, both.features().numeric()), remainingInts(in), target);
        } else if (shape instanceof ExampleSchema.Tokens) {
            set.addTokens(remainingInts(in), target);
        } else {
            byte[] pixels = new byte[in.remaining()];
            in.get(pixels);
            set.addImage(pixels, target);
        }
    }

    private static float[] floats(ByteBuffer in, int count) {
        float[] values = new float[count];
        in.asFloatBuffer().get(values);
        in.position(in.position() + Float.BYTES * count);
        return values;
    }

    private static int[] remainingInts(ByteBuffer in) {
        int[] values = new int[in.remaining() / Integer.BYTES];
        in.asIntBuffer().get(values);
        return values;
    }
}
