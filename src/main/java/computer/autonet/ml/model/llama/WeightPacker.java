package computer.autonet.ml.model.llama;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.file.DerivedFile;
import computer.autonet.port.training.Quantization;
import computer.autonet.support.ProgressMeter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Packs a decoder's frozen tensors into the heap, without rounding, as its {@link DecoderBlobs} are read. It keeps no blob. */
record WeightPacker(DecoderWeights.PartStream stream, ParallelLoop loop) {
    /** Also passes each tensor's form in the {@link WeightCache} to {@code sections}, in order. */
    DecoderWeights pack(DecoderShape shape, Consumer<DerivedFile.Content> sections) {
        Map<String, FrozenMatrix> matrices = new HashMap<>();
        Map<String, float[]> vectors = new HashMap<>();
        DecoderTensors stored = shape.tensors();
        List<PackedTensor> tensors = PackedTensor.of(shape, Quantization.NONE);
        long size = tensors.stream().mapToLong(PackedTensor::rows).sum();
        try (var meter = ProgressMeter.start("loading the weights", size, "rows")) {
            tensors.forEach(tensor -> meter.run(tensor.rows(), () -> {
                if (tensor.isMatrix()) {
                    MatrixPacker.Packed packed = matrix(stored, tensor);
                    matrices.put(tensor.name(), packed.matrix());
                    sections.accept(packed.content());
                } else {
                    float[] values = stream.takeVector(stored, tensor);
                    vectors.put(tensor.name(), values);
                    sections.accept(
                            DerivedFile.Content.of(StoredTensor.of(values).bytes()));
                }
            }));
        }
        stream.requireEnd();
        return new DecoderWeights(matrices, vectors, List.of());
    }

    private MatrixPacker.Packed matrix(DecoderTensors stored, PackedTensor tensor) {
        var packer = new MatrixPacker(tensor.columns(), loop);
        MatrixRows rows = MatrixRows.of(stream, stored, tensor);
        for (int end = 0; end < tensor.rows(); ) {
            end = Math.min(tensor.rows(), end + tensor.stripeRows());
            packer.packUpTo(end, rows.upTo(end));
        }
        return packer.finish();
    }
}
