package computer.autonet.ml.model.llama;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.training.SavedModel;
import computer.autonet.support.ProgressMeter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;

/** A decoder's weights with its LoRA adapter added (LLAMA-12). They are F32, because 16 bits would round a small update away. */
public final class MergedWeights {
    private final Map<String, byte[]> blobs;
    private final DecoderTensors tensors;
    private final Map<String, FloatMatrix> adapter = new HashMap<>();

    /** Takes a model of the family {@code llama}. */
    public MergedWeights(SavedModel model) {
        this.blobs = model.frozen();
        this.tensors = DecoderShape.of(model.manifest()).tensors();
        float[] parameters = model.parameters().toArray();
        LoraAdapter.of(model.manifest())
                .layout()
                .slots()
                .forEach(slot -> adapter.put(slot.name(), slot.read(parameters)));
    }

    /** Writes a safetensors file, with one blob and one part of a tensor in memory. Calls {@code beforePart}, which may throw to cancel. */
    public void writeTo(OutputStream out, Runnable beforePart) throws IOException {
        var stream = new DecoderWeights.PartStream(blobs);
        Map<String, int[]> shapes = tensors.shapes();
        int[] frequencies = shapes.remove(DecoderTensors.FREQUENCIES);
        if (frequencies != null) {
            // Other programs compute them from the config, and some refuse a surplus tensor.
            var unused = stream.take(new DecoderBlobs.Part(DecoderTensors.FREQUENCIES, frequencies, 0));
        }
        out.write(Safetensors.header(shapes));
        long total = Float.BYTES
                * shapes.values().stream().mapToLong(DecoderBlobs::size).sum();
        try (var meter = ProgressMeter.start("merging", total, ProgressMeter.BYTES)) {
            for (var tensor : shapes.entrySet()) {
                for (DecoderBlobs.Part part : DecoderBlobs.parts(tensor.getKey(), tensor.getValue())) {
                    beforePart.run();
                    float[] values = stream.take(part).values();
                    addUpdate(tensor.getKey(), part, values);
                    out.write(StoredTensor.of(values).bytes().array());
                    meter.advance((long) Float.BYTES * values.length);
                }
            }
        }
        stream.requireEnd();
    }

    private static float[] transposed(FloatMatrix matrix) {
        float[] values = matrix.values();
        float[] result = new float[values.length];
        for (int i = 0; i < values.length; i++) {
            result[i % matrix.columns() * matrix.rows() + i / matrix.columns()] = values[i];
        }
        return result;
    }

    /** Adds the part's rows of alpha / rank * B A, if the tensor is an adapted matrix. */
    private void addUpdate(String name, DecoderBlobs.Part part, float[] values) {
        String module = name.substring(0, name.lastIndexOf('.'));
        FloatMatrix reduction = adapter.get(LoraAdapter.reduction(module));
        FloatMatrix expansion = adapter.get(LoraAdapter.expansion(module));
        if (reduction == null || expansion == null || !name.endsWith(DecoderTensors.WEIGHT)) {
            return;
        }
        float[] left = tensors.isTransposed(name) ? transposed(reduction) : expansion.values();
        float[] right = tensors.isTransposed(name) ? transposed(expansion) : reduction.values();
        int rank = reduction.rows();
        int columns = part.shape()[1];
        for (int at = 0; at < values.length; at += columns) {
            int row = (part.first() + at) / columns;
            for (int k = 0; k < rank; k++) {
                float factor = LlamaFamily.LORA_SCALE * left[row * rank + k];
                for (int column = 0; column < columns; column++) {
                    values[at + column] += factor * right[k * columns + column];
                }
            }
        }
    }
}
