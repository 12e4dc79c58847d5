package computer.autonet.ml.model.llama;

import static computer.autonet.ml.model.llama.DecoderTensors.BIAS;
import static computer.autonet.ml.model.llama.DecoderTensors.WEIGHT;

import computer.autonet.ml.model.PackedSequences;
import computer.autonet.ml.tensor.Activation;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.Linear;
import computer.autonet.ml.tensor.Norm;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.RotaryAngles;
import computer.autonet.ml.tensor.TableLookup;
import computer.autonet.ml.tensor.TransformerOps;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    private final TransformerOps<T> steps;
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
        this.steps = ops.transformer();
        this.shape = shape;
        this.names = shape.tensors();
        this.frozen = frozen;
        this.lora = lora;
        this.adapters = adapters;
        this.gpt2 = shape.architecture() == Architecture.GPT2;
        this.gemma = shape.architecture() == Architecture.GEMMA3;
    }

    /** The logits after the {@code wanted} ones of these tokens; empty if there are none. Calls {@code attention} once for each layer. */
    Optional<T> logits(int[] tokens, int[] positions, int[] wanted, Attention<T> attention) {
        var layers = new Layers(positions, attention);
        int last = shape.layers() - 1;
        T x = layers.applyFirst(last, embed(tokens, positions), 0);
        T mixed = layers.attend(last, x);
        if (wanted.length == 0) {
            return Optional.empty();
        }
        T states = finish(last, ops.selectRows(x, wanted), ops.selectRows(mixed, wanted));
        var head = new Linear(frozen.matrix(names.head()), null);
        return Optional.of(
                steps.projectAll(states, norm(names.finalNorm()), List.of(head)).get(0));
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
        return layers.applyFirst(shape.layers(), embed(tokens, positions), recomputedLayers);
    }

    private T embed(int[] tokens, int[] positions) {
        var words = new TableLookup(frozen.matrix(names.embeddings()), tokens);
        return steps.embed(
                gpt2
                        ? List.of(words, new TableLookup(frozen.matrix(DecoderTensors.POSITIONS), positions))
                        : List.of(words),
                gemma ? (float) Math.sqrt(shape.width()) : 1);
    }

    /** The layers for rows at given positions. */
    private final class Layers {
        private final int rows;
        private final @Nullable IntFunction<RotaryAngles> angles;
        private final Attention<T> attention;

        Layers(int[] positions, Attention<T> attention) {
            this.rows = positions.length;
            this.angles = gpt2 ? null : frozen.rotation(shape).apply(positions);
            this.attention = attention;
        }

        T applyFirst(int count, T embeddings, int recomputedLayers) {
            T x = embeddings;
            for (int i = 0; i < count; i++) {
                int layer = i;
                x = steps.layer(
                        x,
                        input -> layer < recomputedLayers
                                ? decoder.recomputed(() -> apply(layer, input))
                                : apply(layer, input));
            }
            return x;
        }

        private T apply(int layer, T x) {
            return finish(layer, x, attend(layer, x));
        }

        T attend(int layer, T x) {
            Norm norm = norm(names.attentionNorm(layer));
            if (gpt2) {
                T fused = ops.reshape(
                        projectAll(layer, x, norm, DecoderTensors.GPT2_QUERY_KEY_VALUE)
                                .get(0),
                        shape.width());
                IntFunction<T> third = part -> ops.selectRows(
                        fused,
                        IntStream.range(0, rows).map(row -> 3 * row + part).toArray());
                return attention.apply(layer, shape.window(layer), third.apply(0), third.apply(1), third.apply(2));
            }
            List<T> parts = projectAll(layer, x, norm, DecoderTensors.QUERY, DecoderTensors.KEY, DecoderTensors.VALUE);
            boolean normalized = shape.architecture().normalizesHeads();
            var heads = new TransformerOps.Heads(
                    shape.headSize(),
                    shape.heads(),
                    shape.keyValueHeads(),
                    normalized ? norm(names.layer(layer) + DecoderTensors.QUERY_NORM) : null,
                    normalized ? norm(names.layer(layer) + DecoderTensors.KEY_NORM) : null);
            List<T> positioned = steps.positionHeads(
                    parts.get(0),
                    parts.get(1),
                    heads,
                    angles != null && shape.rotates(layer) ? angles.apply(layer) : null);
            return attention.apply(layer, shape.window(layer), positioned.get(0), positioned.get(1), parts.get(2));
        }
    }

    /** The rest of a layer whose attention gave {@code mixed}. */
    private T finish(int layer, T input, T mixed) {
        String output = gpt2 ? DecoderTensors.GPT2_OUTPUT : DecoderTensors.OUTPUT;
        T x = residual(layer, output, DecoderTensors.GEMMA_ATTENTION_OUTPUT_NORM, input, mixed);
        String down = gpt2 ? DecoderTensors.GPT2_DOWN : DecoderTensors.DOWN;
        return residual(layer, down, DecoderTensors.GEMMA_FEED_FORWARD_OUTPUT_NORM, x, hiddenUnits(layer, x));
    }

    /** Adds the projection of {@code branch} to {@code input}. */
    private T residual(int layer, String module, String gemmaNorm, T input, T branch) {
        if (!gemma && !lora.adapts(module)) {
            return steps.projectAdded(branch, linear(layer, module), input);
        }
        T projected = project(layer, module, branch);
        return ops.add(input, gemma ? normalize(names.layer(layer) + gemmaNorm, projected) : projected, 1);
    }

    private T hiddenUnits(int layer, T x) {
        Norm norm = norm(names.feedForwardNorm(layer));
        if (gpt2) {
            return lora.adapts(DecoderTensors.GPT2_UP)
                    ? decoder.tanhGelu(
                            projectAll(layer, x, norm, DecoderTensors.GPT2_UP).get(0))
                    : steps.projectActivated(x, norm, linear(layer, DecoderTensors.GPT2_UP), Activation.TANH_GELU);
        }
        Activation activation = gemma ? Activation.TANH_GELU : Activation.SILU;
        if (lora.adapts(DecoderTensors.GATE) || lora.adapts(DecoderTensors.UP)) {
            List<T> both = projectAll(layer, x, norm, DecoderTensors.GATE, DecoderTensors.UP);
            return activation.gate(ops, both.get(0), both.get(1));
        }
        return steps.projectGated(
                x, norm, linear(layer, DecoderTensors.GATE), linear(layer, DecoderTensors.UP), activation);
    }

    private List<T> projectAll(int layer, T x, Norm norm, String... modules) {
        if (Stream.of(modules).noneMatch(lora::adapts)) {
            return steps.projectAll(
                    x,
                    norm,
                    Stream.of(modules).map(module -> linear(layer, module)).toList());
        }
        T input = steps.normalize(x, norm);
        return Stream.of(modules).map(module -> project(layer, module, input)).toList();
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

    private Linear linear(int layer, String module) {
        String name = names.layer(layer) + module;
        return new Linear(frozen.matrix(name + WEIGHT), frozen.optionalVector(name + BIAS));
    }

    private T normalize(String name, T x) {
        return steps.normalize(x, norm(name));
    }

    private Norm norm(String name) {
        return new Norm(frozen.vector(name + WEIGHT), gpt2 ? frozen.vector(name + BIAS) : null, shape.epsilon());
    }
}
