package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.EncodedExamples;
import java.util.List;
import java.util.function.Function;

/** The trained layers that turn a text's embedding into outputs. */
interface TextHead {
    void addLayers(ParameterLayout layout, int embeddingWidth, int outputs);

    /** The tensors that multiply the embedding. They start at zero. */
    List<String> embeddingWeights();

    <T> T apply(Ops<T> ops, Function<String, T> parameters, T embeddings, EncodedExamples examples, int[] indices);

    /** One linear layer, for a text alone. */
    record Linear() implements TextHead {
        @Override
        public void addLayers(ParameterLayout layout, int embeddingWidth, int outputs) {
            layout.addLayer("head", 0, outputs, embeddingWidth);
        }

        @Override
        public List<String> embeddingWeights() {
            return List.of("head.weight");
        }

        @Override
        public <T> T apply(
                Ops<T> ops, Function<String, T> parameters, T embeddings, EncodedExamples examples, int[] indices) {
            return NeuralNetwork.linear(ops, parameters, "head", embeddings);
        }
    }
}
