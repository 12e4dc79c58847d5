package computer.autonet.ml.model.llama;

import static computer.autonet.ml.model.llama.PackedTensor.BLOCK_ROWS;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.weights.StoredTensor;
import java.nio.ByteBuffer;
import java.util.Map;

/** Quantizes a decoder's tensors as its {@link DecoderBlobs} are read, on several threads. */
final class StripeQuantizer extends StripeSource {
    private final DecoderTensors tensors;
    private final DecoderWeights.PartStream stream;
    private final ParallelLoop loop;
    private MatrixRows rows = end -> (row, target, offset) -> {};

    StripeQuantizer(DecoderShape shape, Map<String, byte[]> blobs, ParallelLoop loop) {
        this.tensors = shape.tensors();
        this.stream = new DecoderWeights.PartStream(blobs);
        this.loop = loop;
    }

    @Override
    void fill(PackedTensor tensor, int first, int count, ByteBuffer target) {
        if (!tensor.isMatrix()) {
            target.put(StoredTensor.of(stream.takeVector(tensors, tensor)).bytes());
            return;
        }
        if (first == 0) {
            rows = MatrixRows.of(stream, tensors, tensor);
        }
        FrozenMatrix.RowReader reader = rows.upTo(first + count);
        loop.run((count - 1) / BLOCK_ROWS + 1, (long) count * tensor.columns(), (from, to) -> {
            int start = from * BLOCK_ROWS;
            tensor.quantize(
                    Math.min(count, to * BLOCK_ROWS) - start,
                    (row, values, offset) -> reader.read(first + start + row, values, offset),
                    target.duplicate().position(tensor.bytes(start)));
        });
    }

    @Override
    void requireEnd() {
        stream.requireEnd();
    }
}
