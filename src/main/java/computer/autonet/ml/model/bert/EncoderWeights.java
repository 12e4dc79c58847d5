package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.Linear;
import computer.autonet.ml.tensor.Norm;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.TableLookup;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The word embeddings and linear modules of an encoder, optionally with LoRA (Hu et al., 2022) on its query and value projections.
 *
 * @param loraRank 0 for none
 * @param matrices those in use by name, because a back end knows a matrix by its identity
 */
record EncoderWeights(EncoderShape shape, FrozenWeights frozen, int loraRank, Map<String, FrozenMatrix> matrices) {
    static final String QUERY = "attention.self.query";
    static final String KEY = "attention.self.key";
    static final String VALUE = "attention.self.value";

    /** LoRA's alpha divided by its rank. */
    private static final float LORA_SCALE = 2;

    /** Layers that run on such weights. */
    interface Holder extends TextBackbone.Layers {
        EncoderWeights weights();

        @Override
        default void addAdapters(ParameterLayout layout) {
            weights().addAdapters(layout);
        }
    }

    EncoderWeights(EncoderShape shape, FrozenWeights frozen, int loraRank) {
        this(shape, frozen, loraRank, new ConcurrentHashMap<>());
    }

    /** Rounds the matrices of all layers to 8 bits. Embeddings, norms, biases and adapters stay as they are. */
    void round() {
        shape.tensors().entrySet().stream()
                .filter(EncoderWeights::isRounded)
                .map(Map.Entry::getKey)
                .toList()
                .parallelStream()
                .forEach(name -> matrices.put(name, FrozenMatrix.rounded(frozen.remove(name))));
    }

    /** Whether {@link #round} applies to a tensor of this name and shape. */
    static boolean isRounded(Map.Entry<String, int[]> tensor) {
        return tensor.getKey().startsWith(EncoderShape.LAYERS) && tensor.getValue().length == 2;
    }

    Linear linear(String name) {
        return new Linear(
                matrices.computeIfAbsent(name + ".weight", frozen::view),
                shape.modernBert().isPresent() ? null : values(name + ".bias"));
    }

    /** These small tables of embeddings as one, in order. */
    FrozenMatrix table(String... names) {
        return matrices.computeIfAbsent(String.join(" ", names), key -> {
            int rows = frozen.get(names[0]).rows();
            int width = shape.width();
            float[][] parts = Stream.of(names).map(this::values).toArray(float[][]::new);
            return FrozenMatrix.view(
                    names.length * rows,
                    width,
                    (row, target, offset) ->
                            System.arraycopy(parts[row / rows], row % rows * width, target, offset, width));
        });
    }

    float[] values(String name) {
        return frozen.get(name).values();
    }

    void addAdapters(ParameterLayout layout) {
        for (int i = 0; loraRank > 0 && i < shape.layers(); i++) {
            for (String projection : List.of(QUERY, VALUE)) {
                String name = EncoderShape.layer(i) + projection;
                layout.addUnpenalized(name + ".lora_A.weight", 1.0 / 3, loraRank, shape.width());
                layout.addUnpenalized(name + ".lora_B.weight", 0, shape.width(), loraRank);
            }
        }
    }

    TableLookup words(int[] ids) {
        FrozenMatrix words = matrices.computeIfAbsent(EncoderShape.WORDS, name -> {
            int rows = shape.wordsPerPart();
            var parts = new FrozenMatrix[(shape.vocabulary() - 1) / rows + 1];
            Arrays.setAll(parts, part -> frozen.view(name + "." + part));
            return FrozenMatrix.view(
                    shape.vocabulary(),
                    shape.width(),
                    (row, target, offset) -> parts[row / rows].readRow(row % rows, target, offset));
        });
        return new TableLookup(words, ids);
    }

    /** These projections of a layer's input, which is normalized first if there is a norm. */
    <T> List<T> project(
            Ops<T> ops, Function<String, T> adapters, String layer, T x, @Nullable Norm norm, String... modules) {
        if (loraRank == 0) {
            return ops.transformer()
                    .projectAll(
                            x,
                            norm,
                            Stream.of(modules)
                                    .map(module -> linear(layer + module))
                                    .toList());
        }
        T input = norm == null ? x : ops.transformer().normalize(x, norm);
        return Stream.of(modules)
                .map(module -> adapted(ops, adapters, layer, module, input))
                .toList();
    }

    /** The order of the operators decides the order in which the gradient of {@code x} is summed, and so its bits. */
    private <T> T adapted(Ops<T> ops, Function<String, T> adapters, String layer, String module, T x) {
        String name = layer + module;
        Linear linear = linear(name);
        T base = ops.decoder().project(x, linear.weight(), linear.bias());
        if (module.equals(KEY)) {
            return base;
        }
        T reduced = ops.linear(x, adapters.apply(name + ".lora_A.weight"), null);
        return ops.add(base, ops.linear(reduced, adapters.apply(name + ".lora_B.weight"), null), LORA_SCALE);
    }
}
