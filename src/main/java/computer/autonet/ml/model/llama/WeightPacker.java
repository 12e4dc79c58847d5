package computer.autonet.ml.model.llama;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.ParallelLoop;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.file.DerivedFile;
import computer.autonet.port.training.Quantization;
import computer.autonet.support.ProgressMeter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Packs a decoder's frozen tensors as its {@link DecoderBlobs} are read, and keeps no blob. */
record WeightPacker(DecoderWeights.PartStream stream, Quantization quantization, ParallelLoop loop) {
    /** Also passes each tensor's form in the {@link WeightCache} to {@code sections}, in order. */
    DecoderWeights pack(DecoderTensors tensors, Consumer<DerivedFile.Content> sections) {
        Map<String, FrozenMatrix> matrices = new HashMap<>();
        Map<String, float[]> vectors = new HashMap<>();
        long size =
                tensors.shapes().values().stream().mapToLong(WeightPacker::rows).sum();
        try (var meter = ProgressMeter.start("loading the weights", size, "rows")) {
            tensors.shapes()
                    .forEach((name, shape) -> meter.run(rows(shape), () -> {
                        List<DecoderBlobs.Part> parts = DecoderBlobs.parts(name, shape);
                        if (shape.length == 1) {
                            float[] values = tensors.inMemory(
                                    name, stream.take(parts.get(0)).values());
                            vectors.put(name, values);
                            sections.accept(DerivedFile.Content.of(
                                    StoredTensor.of(values).bytes()));
                            return;
                        }
                        MatrixPacker.Packed packed = tensors.isTransposed(name)
                                ? transposed(shape[0], shape[1], parts)
                                : matrix(shape[0], shape[1], parts);
                        matrices.put(name, packed.matrix());
                        sections.accept(packed.content());
                    }));
        }
        stream.requireEnd();
        return new DecoderWeights(matrices, vectors);
    }

    private static int rows(int[] shape) {
        return shape.length == 1 ? 1 : shape[0];
    }

    /** A block of rows may begin in the previous part. */
    private MatrixPacker.Packed matrix(int rows, int columns, List<DecoderBlobs.Part> parts) {
        var packer = new MatrixPacker(rows, columns, quantization, loop);
        int each = parts.get(0).shape()[0];
        var lastTwo = new StoredTensor[2];
        for (int i = 0; i < parts.size(); i++) {
            lastTwo[i % 2] = stream.take(parts.get(i));
            packer.packUpTo(
                    Math.min(rows, (i + 1) * each),
                    (row, target, offset) ->
                            lastTwo[row / each % 2].decode(row % each * columns, columns, target, offset));
        }
        return packer.finish();
    }

    private MatrixPacker.Packed transposed(int inputs, int outputs, List<DecoderBlobs.Part> parts) {
        float[] values = new float[inputs * outputs];
        parts.forEach(part -> stream.take(part).decode(0, DecoderBlobs.size(part.shape()), values, part.first()));
        var packer = new MatrixPacker(outputs, inputs, quantization, loop);
        packer.packUpTo(outputs, (output, target, offset) -> {
            for (int input = 0; input < inputs; input++) {
                target[offset + input] = values[input * outputs + output];
            }
        });
        return packer.finish();
    }
}
