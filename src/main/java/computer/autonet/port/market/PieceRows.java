package computer.autonet.port.market;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Bytes;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TrainingException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/** Encodes the rows of a {@link Pieces} for a model that does not generate, and their outputs (FUNC-03). No row holds a label. */
public final class PieceRows {
    /** The first byte of a row that asks for the model's output. No UTF-8 text starts with it. */
    public static final byte SAMPLE = (byte) 0xff;

    /** The first byte of a row that asks for the frozen encoder's output. */
    public static final byte FEATURES = (byte) 0xfd;

    /** A text's unit-length vector, and the number of tokens that the encoder read. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Embedding(int tokens, float[] vector) {
        public Bytes toBytes() {
            return Bytes.written(
                    Integer.BYTES + Float.BYTES * vector.length,
                    out -> out.putInt(tokens).asFloatBuffer().put(vector));
        }
    }

    private PieceRows() {}

    /** Asks for a text's {@link #embedding}. */
    public static Bytes text(String text) {
        return Bytes.of(text.getBytes(UTF_8));
    }

    /** Asks for the {@link #floats} that the model predicts for an example. */
    public static Bytes sample(EncodedExamples examples, int index) {
        ExampleSchema.Input input = examples.schema().input();
        ByteBuffer out = ByteBuffer.allocate(1 + input.maxBytes()).put(SAMPLE);
        input.featurePart().ifPresent(columns -> {
            IntStream.range(0, columns.numeric()).forEach(i -> out.putFloat(examples.numeric(index, i)));
            IntStream.range(0, columns.categories().size())
                    .forEach(i -> out.putChar((char) examples.category(index, i)));
        });
        return withTextOrImage(out, examples, index);
    }

    /** Asks for the {@link #floats} that a frozen encoder gives for an example's text or image. Other columns are left out. */
    public static Bytes features(EncodedExamples examples, int index) {
        return withTextOrImage(
                ByteBuffer.allocate(1 + examples.schema().input().maxBytes()).put(FEATURES), examples, index);
    }

    private static Bytes withTextOrImage(ByteBuffer out, EncodedExamples examples, int index) {
        ExampleSchema.Input input = examples.schema().input();
        if (input.textPart().isPresent()) {
            Arrays.stream(examples.tokens(index)).forEach(out::putInt);
        } else if (input instanceof ExampleSchema.Pixels) {
            float[] pixels = new float[input.maxBytes()];
            examples.copyImage(index, pixels, 0);
            for (float pixel : pixels) {
                out.put((byte) Math.round(pixel * 255));
            }
        }
        byte[] row = new byte[out.position()];
        out.get(0, row);
        return Bytes.of(row);
    }

    /** The one example in a row of {@link #sample} or {@link #features}; empty unless it fits the schema. */
    public static Optional<EncodedExamples> example(Bytes row, ExampleSchema schema) {
        if (row.isEmpty() || row.size() > 1 + schema.input().maxBytes()) {
            return Optional.empty();
        }
        try {
            ByteBuffer in = ByteBuffer.wrap(row.toArray()).position(1);
            return Optional.of(read(in, schema).build());
        } catch (BufferUnderflowException | TrainingException e) {
            return Optional.empty();
        }
    }

    private static EncodedExamples.Builder read(ByteBuffer in, ExampleSchema schema) {
        var example = EncodedExamples.builder(schema);
        if (schema.input() instanceof ExampleSchema.Pixels) {
            byte[] pixels = new byte[in.remaining()];
            in.get(pixels);
            return example.addImage(pixels, 0);
        }
        Optional<ExampleSchema.Features> columns = schema.input().featurePart();
        float[] numbers = new float[columns.map(ExampleSchema.Features::numeric).orElse(0)];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = in.getFloat();
        }
        IntStream.Builder read = IntStream.builder();
        columns.ifPresent(present -> present.categories().forEach(column -> read.add(in.getChar())));
        while (in.hasRemaining()) {
            read.add(in.getInt());
        }
        int[] codes = read.build().toArray();
        if (columns.isEmpty()) {
            return example.addTokens(codes, 0);
        }
        return schema.input().textPart().isPresent()
                ? example.addTextAndFeatures(numbers, codes, 0)
                : example.addFeatures(numbers, codes, 0);
    }

    public static Bytes ofFloats(float[] values) {
        return Bytes.written(
                Float.BYTES * values.length, out -> out.asFloatBuffer().put(values));
    }

    /** Reads an untrusted output; empty unless it is one or more finite numbers. */
    public static Optional<float[]> floats(Bytes output) {
        return floatsFrom(output, 0);
    }

    /** Reads an untrusted output for a {@link #text}; empty if it is malformed. */
    public static Optional<Embedding> embedding(Bytes output) {
        return floatsFrom(output, Integer.BYTES)
                .map(vector -> new Embedding(output.view().getInt(), vector));
    }

    private static Optional<float[]> floatsFrom(Bytes output, int offset) {
        if (output.size() <= offset || output.size() % Float.BYTES != 0) {
            return Optional.empty();
        }
        float[] values = new float[(output.size() - offset) / Float.BYTES];
        output.view().position(offset).asFloatBuffer().get(values);
        return Optional.of(values).filter(PieceRows::isFinite);
    }

    public static boolean isFinite(float[] values) {
        for (float value : values) {
            if (!Float.isFinite(value)) {
                return false;
            }
        }
        return true;
    }
}
