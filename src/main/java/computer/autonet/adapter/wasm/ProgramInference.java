package computer.autonet.adapter.wasm;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.port.Evaluator;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.protocol.learning.MalformedParameters;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.Spawn;
import computer.autonet.protocol.program.TrainedModel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Runs a program's trained model on a message before the program sees it (PROG-22). It is plain Java with a fixed
 * summation order, so results are the same on every machine and replay needs no training library.
 */
final class ProgramInference {
    private static final String ACTION = "Infer";

    /** Of a convolution: maps out, maps in, and the sides of the filter. */
    private static final int FILTERS = 4;

    private static final double MILLIONTHS = 1e6;

    private final TrainedModel model;
    private final ModelSpec shape;
    private final Letter letter;

    private ProgramInference(TrainedModel model, Letter letter) {
        this.model = model;
        this.shape = new ModelSpec(
                ModelSpec.Architecture.ofLabel(model.architecture()), model.rows(), model.cols(), model.classes());
        this.letter = letter;
    }

    /** Nothing if the program reads the message as it came. */
    static Optional<ProgramInference> of(ProgramState state, Letter letter) {
        return letter.from().equals(state.self())
                        && letter.tag("Action").filter(ACTION::equals).isPresent()
                ? state.spawn().flatMap(Spawn::model).map(model -> new ProgramInference(model, letter))
                : Optional.empty();
    }

    /** One for each parameter, and one for each multiplication. */
    long gas() {
        long gas = 0;
        int rows = shape.rows();
        int cols = shape.cols();
        for (ModelSpec.Layer layer : shape.layers()) {
            int weights = layer.parameters() - layer.biases();
            gas += layer.parameters();
            if (layer.weights().size() == FILTERS) {
                gas += (long) weights * rows * cols;
                rows /= 2;
                cols /= 2;
            } else {
                gas += weights;
            }
        }
        return gas;
    }

    /**
     * The message with what the model says of it: the class as a tag, and the probabilities of all as data.
     *
     * @throws Evaluator.AbsentException if the model is not at hand
     */
    Letter read(Evaluator.Shelf shelf) {
        Bytes content = shelf.blob(model.blob())
                .orElseThrow(() -> new Evaluator.AbsentException("the model " + model.blob() + " is not at hand"));
        Parameters parameters;
        try {
            parameters = Parameters.decode(content.toArray());
        } catch (MalformedParameters e) {
            return failed("MODEL_UNUSABLE");
        }
        if (parameters.count()
                != shape.layers().stream().mapToInt(ModelSpec.Layer::parameters).sum()) {
            return failed("MODEL_UNUSABLE");
        }
        return input().map(input -> said(logits(parameters, input))).orElseGet(() -> failed("INPUT_MALFORMED"));
    }

    private Letter failed(String code) {
        return letter.read(new Tag("Error", code), letter.data());
    }

    /** One number from 0 to 1 for each pixel, row by row. */
    private Optional<double[]> input() {
        JsonNode values;
        try {
            values = JSON.readTree(letter.data().toArray());
        } catch (IOException e) {
            return Optional.empty();
        }
        if (values == null || !values.isArray() || values.size() != shape.pixels()) {
            return Optional.empty();
        }
        double[] input = new double[shape.pixels()];
        for (int i = 0; i < input.length; i++) {
            input[i] = values.get(i).isNumber() ? values.get(i).doubleValue() : -1;
            if (!(input[i] >= 0 && input[i] <= 1)) {
                return Optional.empty();
            }
        }
        return Optional.of(input);
    }

    private Letter said(double[] logits) {
        int best = 0;
        for (int i = 1; i < logits.length; i++) {
            best = logits[i] > logits[best] ? i : best;
        }
        double[] weights = new double[logits.length];
        double sum = 0;
        for (int i = 0; i < logits.length; i++) {
            weights[i] = StrictMath.exp(logits[i] - logits[best]);
            sum += weights[i];
        }
        var probabilities = new StringBuilder("[");
        for (int i = 0; i < weights.length; i++) {
            long millionths = Math.round(MILLIONTHS * weights[i] / sum);
            probabilities
                    .append(i == 0 ? "" : ",")
                    .append(millionths / (long) MILLIONTHS)
                    .append(String.format(Locale.ROOT, ".%06d", millionths % (long) MILLIONTHS));
        }
        return letter.read(
                new Tag("Class", Integer.toString(best)),
                Bytes.of(probabilities.append(']').toString().getBytes(StandardCharsets.US_ASCII)));
    }

    // The network, as TRAIN-01 lays out its parameters

    private double[] logits(Parameters parameters, double[] input) {
        List<ModelSpec.Layer> layers = shape.layers();
        double[] values = input;
        int rows = shape.rows();
        int cols = shape.cols();
        int at = 0;
        for (int i = 0; i < layers.size(); i++) {
            ModelSpec.Layer layer = layers.get(i);
            if (layer.weights().size() == FILTERS) {
                values = pooled(convolved(parameters, at, layer, values, rows, cols), rows, cols);
                rows /= 2;
                cols /= 2;
            } else {
                values = weighed(parameters, at, layer, values);
            }
            if (i + 1 < layers.size()) {
                rectify(values);
            }
            at += layer.parameters();
        }
        return values;
    }

    private static double[] weighed(Parameters parameters, int at, ModelSpec.Layer layer, double[] values) {
        double[] out = new double[layer.biases()];
        int next = at;
        for (int o = 0; o < out.length; o++) {
            double sum = 0;
            for (double value : values) {
                sum += parameters.at(next++) * value;
            }
            out[o] = sum;
        }
        for (int o = 0; o < out.length; o++) {
            out[o] += parameters.at(next++);
        }
        return out;
    }

    /** What lies outside of the image counts as 0. */
    private static double[] convolved(
            Parameters parameters, int at, ModelSpec.Layer layer, double[] maps, int rows, int cols) {
        int in = layer.weights().get(1);
        int side = layer.weights().get(2);
        int biases = at + layer.parameters() - layer.biases();
        double[] out = new double[layer.biases() * rows * cols];
        int next = 0;
        for (int o = 0; o < layer.biases(); o++) {
            for (int row = 0; row < rows; row++) {
                for (int col = 0; col < cols; col++) {
                    double sum = parameters.at(biases + o);
                    int weight = at + o * in * side * side;
                    for (int map = 0; map < in; map++) {
                        for (int y = row - side / 2; y <= row + side / 2; y++) {
                            for (int x = col - side / 2; x <= col + side / 2; x++) {
                                if (y >= 0 && y < rows && x >= 0 && x < cols) {
                                    sum += parameters.at(weight) * maps[(map * rows + y) * cols + x];
                                }
                                weight++;
                            }
                        }
                    }
                    out[next++] = sum;
                }
            }
        }
        return out;
    }

    /** The largest of each four neighbours. */
    private static double[] pooled(double[] maps, int rows, int cols) {
        int count = maps.length / (rows * cols);
        double[] out = new double[count * (rows / 2) * (cols / 2)];
        int next = 0;
        for (int map = 0; map < count; map++) {
            for (int row = 0; row < rows / 2; row++) {
                for (int col = 0; col < cols / 2; col++) {
                    int first = (map * rows + 2 * row) * cols + 2 * col;
                    out[next++] = Math.max(
                            Math.max(maps[first], maps[first + 1]),
                            Math.max(maps[first + cols], maps[first + cols + 1]));
                }
            }
        }
        return out;
    }

    private static void rectify(double[] values) {
        for (int i = 0; i < values.length; i++) {
            values[i] = Math.max(0, values[i]);
        }
    }
}
