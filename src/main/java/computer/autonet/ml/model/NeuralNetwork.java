package computer.autonet.ml.model;

import computer.autonet.ml.tensor.Batching;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.port.training.EncodedExamples;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/** An architecture, written once for every back end. It holds frozen weights, but no trainable ones. */
public interface NeuralNetwork {
    /** The trainable tensors. */
    ParameterLayout layout();

    /** The parameters before training. */
    default float[] initial(long seed) {
        return layout().initial(seed);
    }

    /** Multiply-adds of one forward pass over a typical example. */
    long costPerExample();

    /** Splits a batch into parts of bounded memory. The split decides the order in which gradients are summed. */
    List<int[]> microBatches(EncodedExamples examples, int[] indices);

    /** The parts for a back end with these sizes when no gradient is needed. They change no result. */
    default List<int[]> inferenceBatches(EncodedExamples examples, int[] indices, Batching batching) {
        return microBatches(examples, indices);
    }

    /** The logits, or the standardized prediction, of each of these examples. */
    <T> T forward(Ops<T> ops, Function<String, T> parameters, EncodedExamples examples, int[] indices);

    /** Like {@link #forward}, when no gradient is needed. */
    default <T> T infer(Ops<T> ops, Function<String, T> parameters, EncodedExamples examples, int[] indices) {
        return forward(ops, parameters, examples, indices);
    }

    /** The network with these parameters as an ONNX file; empty if it has no export. */
    Optional<byte[]> toOnnx(Function<String, NamedTensor> parameters);

    /** Applies the layer that {@link ParameterLayout#addLayer} declared under this name. */
    static <T> T linear(Ops<T> ops, Function<String, T> weights, String name, T x) {
        return ops.linear(x, weights.apply(name + ".weight"), weights.apply(name + ".bias"));
    }

    /** Consecutive runs of indices, each as long as its total size stays within the limit, and never empty. */
    static List<int[]> split(int[] indices, IntUnaryOperator size, int limit) {
        List<int[]> parts = new ArrayList<>();
        int start = 0;
        while (start < indices.length) {
            int end = start + 1;
            int total = size.applyAsInt(indices[start]);
            for (; end < indices.length; end++) {
                total += size.applyAsInt(indices[end]);
                if (total > limit) {
                    break;
                }
            }
            parts.add(Arrays.copyOfRange(indices, start, end));
            start = end;
        }
        return parts;
    }
}
