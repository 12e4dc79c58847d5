package computer.autonet.port.market;

import computer.autonet.base.Bytes;
import computer.autonet.port.training.ExampleSchema;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Encodes the rows for the head of a pretrained text encoder, and a token head's outputs (FUNC-07). */
public final class TokenRows {
    /** The size of one token's label and probability. */
    public static final int BYTES_PER_LABEL = Integer.BYTES + Float.BYTES;

    /** No UTF-8 text and no row of {@link PieceRows} starts with it. */
    private static final byte PREFIX = (byte) 0xfc;

    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    /**
     * The token ids of a text or a pair of texts, with the special tokens.
     *
     * @param firstSegment how many tokens have type 0; the others have type 1
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Input(int[] ids, int firstSegment) {
        public boolean fits(ExampleSchema.Tokens limits) {
            return ids.length >= 1
                    && ids.length <= limits.maxLength()
                    && firstSegment >= 0
                    && firstSegment <= ids.length
                    && Arrays.stream(ids).allMatch(id -> id >= 0 && id < limits.vocabulary());
        }

        public Bytes toBytes() {
            ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + Integer.BYTES * ids.length);
            out.put(PREFIX).putInt(firstSegment).asIntBuffer().put(ids);
            return Bytes.of(out.array());
        }
    }

    /** A token's most probable class. */
    public record Label(int index, float probability) {}

    private TokenRows() {}

    /** Reads an untrusted row; empty unless it fits the model. */
    public static Optional<Input> input(Bytes row, ExampleSchema.Tokens limits) {
        if (row.size() < HEADER_BYTES || row.at(0) != PREFIX || (row.size() - HEADER_BYTES) % Integer.BYTES != 0) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(row.toArray()).position(1);
        var input = new Input(new int[(row.size() - HEADER_BYTES) / Integer.BYTES], in.getInt());
        in.asIntBuffer().get(input.ids);
        return Optional.of(input).filter(each -> each.fits(limits));
    }

    public static Bytes ofLabels(List<Label> labels) {
        ByteBuffer out = ByteBuffer.allocate(BYTES_PER_LABEL * labels.size());
        labels.forEach(label -> out.putInt(label.index).putFloat(label.probability));
        return Bytes.of(out.array());
    }

    /** Reads an untrusted output; empty unless it has at least one label, and each is one of {@code classes} with a probability. */
    public static Optional<List<Label>> labels(Bytes output, int classes) {
        if (output.isEmpty() || output.size() % BYTES_PER_LABEL != 0) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(output.toArray());
        List<Label> labels = new ArrayList<>();
        while (in.hasRemaining()) {
            var label = new Label(in.getInt(), in.getFloat());
            if (label.index < 0 || label.index >= classes || !(label.probability >= 0 && label.probability <= 1)) {
                return Optional.empty();
            }
            labels.add(label);
        }
        return Optional.of(labels);
    }
}
