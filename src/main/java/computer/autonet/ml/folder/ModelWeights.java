package computer.autonet.ml.folder;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel.TensorShape;
import computer.autonet.protocol.learning.Parameters;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts between the network's flat parameter vector and named tensors in the safetensors format. */
final class ModelWeights {
    private ModelWeights() {}

    /** The metadata carries the config, so that the file is usable on its own. */
    static byte[] write(SavedModel model, List<TensorShape> layout) {
        return write(layout, model.parameters(), "config", ModelConfig.of(model).toJson());
    }

    /** Layers of a built-in network, named as PyTorch would name them: {@code filters_1.weight}, {@code output.bias}. */
    static byte[] write(ModelSpec spec, List<ModelSpec.Layer> layers, Parameters parameters) {
        List<TensorShape> layout = new ArrayList<>();
        for (ModelSpec.Layer layer : layers) {
            String name = layer.name().replace('-', '_');
            layout.add(new TensorShape(name + ".weight", layer.weights()));
            layout.add(new TensorShape(name + ".bias", List.of(layer.biases())));
        }
        return write(layout, parameters, "architecture", spec.toString());
    }

    private static byte[] write(List<TensorShape> layout, Parameters parameters, String key, String description) {
        if (size(layout) != parameters.count()) {
            throw new DataException(
                    Reason.MODEL_MALFORMED,
                    "the model has " + parameters.count() + " parameters, but its architecture has " + size(layout),
                    "ask for another round");
        }
        FloatBuffer flat = FloatBuffer.wrap(parameters.toArray());
        List<NamedTensor> tensors = new ArrayList<>();
        for (TensorShape tensor : layout) {
            float[] values = new float[tensor.size()];
            flat.get(values);
            tensors.add(new NamedTensor(tensor.name(), shape(tensor), values));
        }
        return Safetensors.write(tensors, new TreeMap<>(Map.of("format", "pt", key, description)));
    }

    static Parameters read(byte[] content, List<TensorShape> layout) {
        Safetensors file = Safetensors.read(ByteBuffer.wrap(content));
        FloatBuffer flat = FloatBuffer.allocate(size(layout));
        layout.forEach(
                tensor -> flat.put(file.tensor(tensor.name(), shape(tensor)).values()));
        return Parameters.of(flat.array());
    }

    private static int size(List<TensorShape> layout) {
        return layout.stream().mapToInt(TensorShape::size).sum();
    }

    private static int[] shape(TensorShape tensor) {
        return tensor.shape().stream().mapToInt(Integer::intValue).toArray();
    }
}
