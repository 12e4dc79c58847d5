package computer.autonet.ml.model.llama;

import computer.autonet.ml.tensor.quantized.WeightFormat;
import computer.autonet.port.training.Quantization;
import java.util.Optional;

/** Chooses the format of each of a decoder's matrices (KERNEL-18). The choice depends only on the model's shape. */
final class MatrixFormats {
    private MatrixFormats() {}

    /** The format of most matrices; empty without quantization. */
    static Optional<WeightFormat> usual(Quantization quantization) {
        return switch (quantization) {
            case NONE -> Optional.empty();
            case INT8 -> Optional.of(WeightFormat.INT8);
            case INT4 -> Optional.of(WeightFormat.INT4);
        };
    }

    /** The format of the matrix with this name in {@link DecoderTensors#shapes}; empty without quantization. */
    static Optional<WeightFormat> of(Quantization quantization, DecoderShape shape, String name) {
        return usual(quantization).map(format -> isSensitive(shape, name) ? WeightFormat.INT8 : format);
    }

    /** These matrices cost the most loss for their size. Keys count only where query heads share them, which makes them small. */
    private static boolean isSensitive(DecoderShape shape, String name) {
        return name.equals(shape.tensors().head())
                || name.equals(DecoderTensors.POSITIONS)
                || name.endsWith(DecoderTensors.VALUE + DecoderTensors.WEIGHT)
                || (name.endsWith(DecoderTensors.KEY + DecoderTensors.WEIGHT) && shape.keyWidth() < shape.queryWidth());
    }
}
