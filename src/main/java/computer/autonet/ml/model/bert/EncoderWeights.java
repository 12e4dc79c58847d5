package computer.autonet.ml.model.bert;

import computer.autonet.base.Tables;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.cpu.EncoderLinear;
import computer.autonet.ml.tensor.cpu.RoundedLinear;
import computer.autonet.ml.weights.StoredTensor;
import java.util.Arrays;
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
record EncoderWeights(EncoderShape shape, FrozenWeights frozen, int loraRank, Map<String, RoundedLinear> rounded) {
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
        List<String> modules = shape.tensors().entrySet().stream()
                .filter(tensor -> tensor.getKey().startsWith(EncoderShape.LAYERS) && tensor.getValue().length == 2)
                .map(tensor -> tensor.getKey().substring(0, tensor.getKey().lastIndexOf('.')))
                .toList();
        modules.parallelStream().forEach(module -> {
            FloatMatrix weight = frozen.remove(module + ".weight");
            float[] bias = shape.modernBert().isPresent() ? new float[weight.rows()] : values(module + ".bias");
            rounded.put(module, new RoundedLinear(weight, bias));
        });
    }

    /** A linear module with a bias. Its exact weights stay in their blob if they can be used there. */
    EncoderLinear module(String name) {
        if (!rounded.isEmpty()) {
            return Tables.at(rounded, name);
        }
        float[] bias = values(name + ".bias");
        return frozen.findStored(name + ".weight")
                .filter(weight -> weight.encoding() == StoredTensor.Encoding.F32)
                .flatMap(weight -> EncoderLinear.inPlace(weight.bytes(), bias))
                .orElseGet(() -> EncoderLinear.exact(frozen.get(name + ".weight"), bias));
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
        StoredTensor[] parts = new StoredTensor[(shape.vocabulary() - 1) / shape.wordsPerPart() + 1];
        Arrays.setAll(parts, part -> frozen.stored(EncoderShape.WORDS + "." + part));
        for (int i = 0; i < ids.length; i++) {
            parts[ids[i] / shape.wordsPerPart()].decode(
                    ids[i] % shape.wordsPerPart() * width, width, rows.values(), i * width);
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
            return Tables.at(rounded, name).apply(ops, x);
        }
        return ops.linear(
                x, tensor(ops, name + ".weight"), shape.modernBert().isPresent() ? null : tensor(ops, name + ".bias"));
    }

    <T> T tensor(Ops<T> ops, String name) {
        return ops.frozen(frozen.get(name));
    }
}
