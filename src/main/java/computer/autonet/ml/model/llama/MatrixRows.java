package computer.autonet.ml.model.llama;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.weights.StoredTensor;
import java.util.List;

/** The rows of a matrix of [outputs, inputs], read from a decoder's blobs in stripes of at most {@link PackedTensor#stripeRows}. */
interface MatrixRows {
    /** A thread-safe reader of the rows between the previous end and this one. */
    FrozenMatrix.RowReader upTo(int end);

    static MatrixRows of(DecoderWeights.PartStream stream, DecoderTensors tensors, PackedTensor tensor) {
        String name = tensor.name();
        int rows = tensor.rows();
        int columns = tensor.columns();
        if (!tensors.isTransposed(name)) {
            return new InParts(stream, DecoderBlobs.parts(name, new int[] {rows, columns}));
        }
        float[] values = new float[rows * columns];
        DecoderBlobs.parts(name, new int[] {columns, rows})
                .forEach(part -> stream.take(part).decode(0, DecoderBlobs.size(part.shape()), values, part.first()));
        return end -> (row, target, offset) -> {
            for (int column = 0; column < columns; column++) {
                target[offset + column] = values[column * rows + row];
            }
        };
    }

    /** Keeps two parts, because a stripe may begin in the previous one. */
    final class InParts implements MatrixRows {
        private final DecoderWeights.PartStream stream;
        private final List<DecoderBlobs.Part> parts;
        private final StoredTensor[] lastTwo = new StoredTensor[2];
        private int taken;

        private InParts(DecoderWeights.PartStream stream, List<DecoderBlobs.Part> parts) {
            this.stream = stream;
            this.parts = parts;
        }

        @Override
        public FrozenMatrix.RowReader upTo(int end) {
            int each = parts.get(0).shape()[0];
            int columns = parts.get(0).shape()[1];
            for (; taken * each < end; taken++) {
                lastTwo[taken % 2] = stream.take(parts.get(taken));
            }
            return (row, target, offset) ->
                    lastTwo[row / each % 2].decode(row % each * columns, columns, target, offset);
        }
    }
}
