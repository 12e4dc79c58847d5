package computer.autonet.ml.model.bert;

import static computer.autonet.ml.model.NeuralNetwork.linear;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.model.TableInputs;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The head for a text with other columns (KERNEL-07): a linear model of each, plus a perceptron over both for their interactions.
 *
 * <p>An embedding has hundreds of values, and overfits sooner than the columns. Scaling a layer's output by s has the effect of
 * dividing its L2 penalty by s squared, so the two scales give the text penalties of its own.
 *
 * @param linearPercent scales the text's linear model
 * @param hiddenPercent scales the text's input to the perceptron
 */
record JointHead(ExampleSchema.Features features, int width, int linearPercent, int hiddenPercent) implements TextHead {
    private static final String WIDTH = "joint_width";
    private static final String LINEAR_PERCENT = "text_linear_percent";
    private static final String HIDDEN_PERCENT = "text_hidden_percent";

    /** Many classes or tags need large logits, which the narrow perceptron cannot supply. */
    static Map<String, Integer> defaultSettings(ExampleSchema.Target target) {
        int classes = target.probabilities();
        return Map.of(WIDTH, 48, LINEAR_PERCENT, classes == 0 ? 50 : Math.min(700, 25 * classes), HIDDEN_PERCENT, 30);
    }

    static JointHead read(ExampleSchema.Features features, ModelSettings settings) {
        return new JointHead(
                features,
                settings.integer(WIDTH, 1, 4_096),
                settings.integer(LINEAR_PERCENT, 0, 1_000),
                settings.integer(HIDDEN_PERCENT, 0, 1_000));
    }

    @Override
    public void addLayers(ParameterLayout layout, int embeddingWidth, int outputs) {
        int inputs = TableInputs.width(features);
        layout.addLayer("text.head", 0, outputs, embeddingWidth);
        layout.addLayer("text.hidden", 0, width, embeddingWidth);
        layout.addLayer("hidden.0", 1, width, inputs);
        layout.addLayer("hidden.1", 1, width, width);
        layout.addLayer("head", 0.1, outputs, width);
        layout.addUnpenalized("skip.weight", 0, outputs, inputs);
    }

    @Override
    public List<String> embeddingWeights() {
        return List.of("text.head.weight", "text.hidden.weight");
    }

    @Override
    public <T> T apply(
            Ops<T> ops, Function<String, T> parameters, T embeddings, EncodedExamples examples, int[] indices) {
        T columns = ops.constant(TableInputs.oneHot(features, TableInputs.width(features), examples, indices));
        T first = ops.relu(ops.add(
                linear(ops, parameters, "hidden.0", columns),
                linear(ops, parameters, "text.hidden", embeddings),
                hiddenPercent / 100f));
        T second = ops.relu(linear(ops, parameters, "hidden.1", first));
        T additive = ops.add(
                ops.linear(columns, parameters.apply("skip.weight"), null),
                linear(ops, parameters, "text.head", embeddings),
                linearPercent / 100f);
        return ops.add(linear(ops, parameters, "head", second), additive, 1);
    }
}
