package computer.autonet.ml.model.llama;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.quantized.WeightFormat;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.training.Quantization;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A frozen tensor of a quantized decoder, as the kernels hold it: a quantized matrix of [outputs, inputs], or one row of little-endian
 * floats. It is packed, stored and sent in stripes of whole rows.
 *
 * @param format empty for a vector, and for a matrix that is not quantized, of which only the dimensions are known here
 */
record PackedTensor(String name, int rows, int columns, boolean isMatrix, Optional<WeightFormat> format) {
    static final int BLOCK_ROWS = WeightFormat.BLOCK_ROWS;

    /** All tensors, in the order of the blobs. */
    static List<PackedTensor> of(DecoderShape decoder, Quantization quantization) {
        DecoderTensors tensors = decoder.tensors();
        return tensors.shapes().entrySet().stream()
                .map(tensor -> {
                    String name = tensor.getKey();
                    int[] shape = tensor.getValue();
                    int first = tensors.isTransposed(name) ? 1 : 0;
                    return shape.length == 1
                            ? new PackedTensor(name, 1, shape[0], false, Optional.empty())
                            : new PackedTensor(
                                    name,
                                    shape[first],
                                    shape[1 - first],
                                    true,
                                    MatrixFormats.of(quantization, decoder, name));
                })
                .toList();
    }

    static long totalBytes(List<PackedTensor> tensors) {
        return tensors.stream().mapToLong(PackedTensor::bytes).sum();
    }

    int bytes() {
        return bytes(rows);
    }

    /** The size of the first {@code count} rows, or of a stripe of this height. */
    int bytes(int count) {
        return isMatrix ? Math.toIntExact(format.orElseThrow().byteSize(count, columns)) : Float.BYTES * columns;
    }

    /** The height of all stripes but the last: whole blocks, and no more rows than a part of the checkpoint's blobs has. */
    int stripeRows() {
        return Math.max(1, DecoderBlobs.VALUES_PER_PART / columns / BLOCK_ROWS) * BLOCK_ROWS;
    }

    /** Appends {@code count} rows of a matrix to the target. */
    void quantize(int count, FrozenMatrix.RowReader reader, ByteBuffer target) {
        format.orElseThrow().quantize(count, columns, reader, target);
    }

    /** A vector must be finite, as in a checkpoint. The kernels agree on any bytes of a matrix. */
    boolean isWellFormed(ByteBuffer stripe) {
        return isMatrix || new StoredTensor(StoredTensor.Encoding.F32, stripe).isFinite();
    }

    FrozenMatrix matrix(ByteBuffer packed) {
        return format.orElseThrow().view(rows, columns, packed);
    }
}
