package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The layers between an encoder's states and the logits of its pretrained head (FUNC-07). Each ends in a linear layer. */
enum HeadLayers {
    LINEAR,

    /** A dense layer with tanh comes first, as in BERT's pooler and in RoBERTa's and MPNet's classifiers. */
    TANH,

    /** A dense layer with ReLU comes first, as in DistilBERT. */
    RELU,

    /** A dense layer, GELU and layer normalization without a bias come first, as in ModernBERT. */
    GELU;

    static final String SETTING = "head_layers";
    static final String DENSE = "head.dense";
    static final String NORM = "head.norm";
    static final String OUTPUT = "head.output";

    static HeadLayers read(ModelSettings settings) {
        String name = settings.text(SETTING);
        return Stream.of(values())
                .filter(layers -> layers.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> ModelSettings.invalid("setting " + SETTING + " is unknown"));
    }

    Map<String, int[]> tensors(int width, int outputs) {
        Map<String, int[]> tensors = new LinkedHashMap<>();
        if (this != LINEAR) {
            tensors.put(DENSE + ".weight", new int[] {width, width});
            tensors.put(DENSE + ".bias", new int[] {width});
        }
        if (this == GELU) {
            tensors.put(NORM + ".weight", new int[] {width});
        }
        tensors.put(OUTPUT + ".weight", new int[] {outputs, width});
        tensors.put(OUTPUT + ".bias", new int[] {outputs});
        return tensors;
    }

    /** The logits for each row of {@code states}. Only an encoder has other layers than {@link #LINEAR}. */
    <T> T apply(Ops<T> ops, FrozenWeights frozen, TextBackbone shape, T states) {
        Function<String, T> tensors = name -> ops.frozen(frozen.get(name));
        T hidden = switch (this) {
            case LINEAR -> states;
            case TANH -> tanh(ops, NeuralNetwork.linear(ops, tensors, DENSE, states), shape.width());
            case RELU -> ops.relu(NeuralNetwork.linear(ops, tensors, DENSE, states));
            case GELU ->
                ops.layerNorm(
                        ops.gelu(NeuralNetwork.linear(ops, tensors, DENSE, states)),
                        tensors.apply(NORM + ".weight"),
                        ops.constant(FloatMatrix.zeros(1, shape.width())),
                        ((EncoderShape) shape).epsilon());
        };
        return NeuralNetwork.linear(ops, tensors, OUTPUT, hidden);
    }

    private static <T> T tanh(Ops<T> ops, T x, int width) {
        float[] values = ops.values(x).clone();
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) StrictMath.tanh(values[i]);
        }
        return ops.constant(new FloatMatrix(values.length / width, width, values));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
