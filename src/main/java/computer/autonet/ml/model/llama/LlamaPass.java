package computer.autonet.ml.model.llama;

import static computer.autonet.ml.model.llama.DecoderTensors.BIAS;
import static computer.autonet.ml.model.llama.DecoderTensors.WEIGHT;

import computer.autonet.ml.model.PackedSequences;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.RotaryAngles;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * One pass through a decoder with its LoRA adapter (LLAMA-01): the only definition of the layers, for training and for generation.
 * Every operator but attention treats each row by itself, so a row's bits do not depend on the rest of its batch.
 */
final class LlamaPass<T> {
    /** Attention within a batch, or on a cache. Queries and keys are already normalized and rotated. */
    interface Attention<T> {
        T apply(int layer, int window, T queries, T keys, T values);
    }

    private final Ops<T> ops;
    private final DecoderOps<T> decoder;
    private final DecoderShape shape;
    private final DecoderTensors names;
    private final DecoderWeights frozen;
    private final LoraAdapter lora;
    private final Function<String, T> adapters;
    private final boolean gpt2;
    private final boolean gemma;

    LlamaPass(Ops<T> ops, DecoderShape shape, DecoderWeights frozen, LoraAdapter lora, Function<String, T> adapters) {
        this.ops = ops;
        this.decoder = ops.decoder();
        this.shape = shape;
        this.names = shape.tensors();
        this.frozen = frozen;
        this.lora = lora;
        this.adapters = adapters;
        this.gpt2 = shape.architecture() == Architecture.GPT2;
        this.gemma = shape.architecture() == Architecture.GEMMA3;
    }

    /** The input of the output layer for the {@code wanted} ones of these tokens. Calls {@code attention} once for each layer. */
    T hidden(int[] tokens, int[] positions, int[] wanted, Attention<T> attention) {
        var layers = new Layers(positions, attention);
        T x = embed(tokens, positions);
        int last = shape.layers() - 1;
        for (int i = 0; i < last; i++) {
            x = layers.apply(i, x);
        }
        T mixed = layers.attend(last, x);
        return normalize(names.finalNorm(), finish(last, ops.selectRows(x, wanted), ops.selectRows(mixed, wanted)));
    }

    T logits(T hidden) {
        return decoder.project(hidden, frozen.matrix(names.head()), null);
    }

    /** The loss of each scored token. The first {@code recomputedLayers} keep only their input for the backward pass. */
    T losses(TokenBatch batch, int recomputedLayers) {
        T x = applyLayers(batch.inputs(), batch.positions(), batch.lengths(), recomputedLayers);
        T hidden = normalize(names.finalNorm(), ops.selectRows(x, batch.scoredRows()));
        return decoder.tokenLosses(hidden, frozen.matrix(names.head()), batch.labels());
    }

    /** The final state of every token. */
    T states(PackedSequences batch, int recomputedLayers) {
        return normalize(
                names.finalNorm(), applyLayers(batch.tokens(), batch.positions(), batch.lengths(), recomputedLayers));
    }

    private T applyLayers(int[] tokens, int[] positions, int[] lengths, int recomputedLayers) {
        var layers = new Layers(
                positions,
                (layer, window, queries, keys, values) ->
                        decoder.causalAttention(queries, keys, values, shape.headSize(), lengths, window));
        T x = embed(tokens, positions);
        for (int i = 0; i < shape.layers(); i++) {
            int layer = i;
            T input = x;
            x = i < recomputedLayers ? decoder.recomputed(() -> layers.apply(layer, input)) : layers.apply(i, x);
        }
        return x;
    }

    private T embed(int[] tokens, int[] positions) {
        FloatMatrix embeddings = frozen.matrix(names.embeddings()).select(tokens);
        if (gemma) {
            float scale = (float) Math.sqrt(shape.width());
            for (int i = 0; i < embeddings.values().length; i++) {
                embeddings.values()[i] *= scale;
            }
        }
        T x = ops.constant(embeddings);
        return gpt2
                ? ops.add(
                        x, ops.constant(frozen.matrix(DecoderTensors.POSITIONS).select(positions)), 1)
                : x;
    }

    /** The layers for rows at given positions. */
    private final class Layers {
        private final int rows;
        private final BiFunction<Integer, T, T> rotation;
        private final Attention<T> attention;

        Layers(int[] positions, Attention<T> attention) {
            this.rows = positions.length;
            this.attention = attention;
            if (gpt2) {
                this.rotation = (layer, x) -> x;
            } else if (gemma) {
                var angles = shape.local().angles(positions, frozen.vector(DecoderTensors.FREQUENCIES));
                this.rotation = (layer, x) -> decoder.rotate(x, angles.apply(layer));
            } else {
                var angles = RotaryAngles.of(positions, frozen.vector(DecoderTensors.FREQUENCIES));
                this.rotation = (layer, x) -> decoder.rotate(x, angles);
            }
        }

        T apply(int layer, T x) {
            return finish(layer, x, attend(layer, x));
        }

        T attend(int layer, T x) {
            T input = normalize(names.attentionNorm(layer), x);
            if (gpt2) {
                T fused = ops.reshape(project(layer, DecoderTensors.GPT2_QUERY_KEY_VALUE, input), shape.width());
                IntFunction<T> third = part -> ops.selectRows(
                        fused,
                        IntStream.range(0, rows).map(row -> 3 * row + part).toArray());
                return attention.apply(layer, shape.window(layer), third.apply(0), third.apply(1), third.apply(2));
            }
            T queries = project(layer, DecoderTensors.QUERY, input);
            queries = position(layer, DecoderTensors.QUERY_NORM, queries, shape.queryWidth());
            T keys = project(layer, DecoderTensors.KEY, input);
            keys = position(layer, DecoderTensors.KEY_NORM, keys, shape.keyWidth());
            return attention.apply(
                    layer, shape.window(layer), queries, keys, project(layer, DecoderTensors.VALUE, input));
        }

        /** Normalizes each head and rotates it, as far as this layer does either. */
        private T position(int layer, String norm, T heads, int width) {
            T normalized = shape.architecture().normalizesHeads()
                    ? ops.reshape(normalize(names.layer(layer) + norm, ops.reshape(heads, shape.headSize())), width)
                    : heads;
            return shape.rotates(layer) ? rotation.apply(layer, normalized) : normalized;
        }
    }

    /** The rest of a layer whose attention gave {@code mixed}. */
    private T finish(int layer, T input, T mixed) {
        T attended = project(layer, gpt2 ? DecoderTensors.GPT2_OUTPUT : DecoderTensors.OUTPUT, mixed);
        T x = residual(layer, DecoderTensors.GEMMA_ATTENTION_OUTPUT_NORM, input, attended);
        T transformed = feedForward(layer, normalize(names.feedForwardNorm(layer), x));
        return residual(layer, DecoderTensors.GEMMA_FEED_FORWARD_OUTPUT_NORM, x, transformed);
    }

    private T residual(int layer, String gemmaNorm, T input, T branch) {
        return ops.add(input, gemma ? normalize(names.layer(layer) + gemmaNorm, branch) : branch, 1);
    }

    private T feedForward(int layer, T x) {
        if (gpt2) {
            return project(
                    layer, DecoderTensors.GPT2_DOWN, decoder.tanhGelu(project(layer, DecoderTensors.GPT2_UP, x)));
        }
        T gate = project(layer, DecoderTensors.GATE, x);
        T up = project(layer, DecoderTensors.UP, x);
        T gated = gemma ? decoder.multiply(decoder.tanhGelu(gate), up) : decoder.swiGlu(gate, up);
        return project(layer, DecoderTensors.DOWN, gated);
    }

    /** The order of the operators decides the order in which the gradient of {@code x} is summed, and so its bits. */
    private T project(int layer, String module, T x) {
        String name = names.layer(layer) + module;
        if (!lora.adapts(module)) {
            return projectFrozen(name, x);
        }
        T reduced = ops.linear(x, adapters.apply(LoraAdapter.reduction(name)), null);
        T update = ops.linear(reduced, adapters.apply(LoraAdapter.expansion(name)), null);
        return ops.add(projectFrozen(name, x), update, LlamaFamily.LORA_SCALE);
    }

    private T projectFrozen(String name, T x) {
        return decoder.project(x, frozen.matrix(name + WEIGHT), frozen.optionalVector(name + BIAS));
    }

    private T normalize(String name, T x) {
        float[] gain = frozen.vector(name + WEIGHT);
        return gpt2
                ? ops.layerNorm(x, row(gain), row(frozen.vector(name + BIAS)), shape.epsilon())
                : decoder.rmsNorm(x, gain, shape.epsilon());
    }

    private T row(float[] values) {
        return ops.frozen(new FloatMatrix(1, values.length, values));
    }
}
