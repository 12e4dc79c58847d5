package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.EncoderLinear;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.RoundedLinear;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The word embeddings and linear modules of an encoder, optionally with LoRA (Hu et al., 2022) on its query and value projections.
 *
 * @param loraRank 0 for none
 * @param rounded the linear modules by name, once they have left {@code frozen} through {@link #round}
 */
record EncoderWeights(EncoderShape shape, FrozenWeights frozen, int loraRank, Map<String, EncoderLinear> rounded) {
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
        Map<String, FloatMatrix> matrices = new HashMap<>();
        shape.tensors().forEach((name, dimensions) -> {
            if (name.startsWith(EncoderShape.LAYERS) && dimensions.length == 2) {
                matrices.put(name.substring(0, name.lastIndexOf('.')), frozen.remove(name));
            }
        });
        matrices.entrySet().parallelStream().forEach(module -> {
            FloatMatrix weight = module.getValue();
            float[] bias =
                    shape.modernBert().isPresent() ? new float[weight.rows()] : values(module.getKey() + ".bias");
            rounded.put(module.getKey(), new RoundedLinear(weight, bias));
        });
    }

    /** A linear module with a bias. */
    EncoderLinear module(String name) {
        EncoderLinear module = rounded.get(name);
        return module != null ? module : EncoderLinear.exact(frozen.get(name + ".weight"), values(name + ".bias"));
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

    FloatMatrix words(int[] ids) {
        int width = shape.width();
        FloatMatrix rows = FloatMatrix.zeros(ids.length, width);
        for (int i = 0; i < ids.length; i++) {
            FloatMatrix part = frozen.get(EncoderShape.WORDS + "." + ids[i] / shape.wordsPerPart());
            System.arraycopy(part.values(), ids[i] % shape.wordsPerPart() * width, rows.values(), i * width, width);
        }
        return rows;
    }

    <T> T adapted(Ops<T> ops, Function<String, T> adapters, String name, T x) {
        T base = linear(ops, name, x);
        if (loraRank == 0) {
            return base;
        }
        T reduced = ops.linear(x, adapters.apply(name + ".lora_A.weight"), null);
        return ops.add(base, ops.linear(reduced, adapters.apply(name + ".lora_B.weight"), null), LORA_SCALE);
    }

    <T> T linear(Ops<T> ops, String name, T x) {
        if (!rounded.isEmpty()) {
            return module(name).apply(ops, x);
        }
        return ops.linear(
                x, tensor(ops, name + ".weight"), shape.modernBert().isPresent() ? null : tensor(ops, name + ".bias"));
    }

    <T> T tensor(Ops<T> ops, String name) {
        return ops.frozen(frozen.get(name));
    }
}
