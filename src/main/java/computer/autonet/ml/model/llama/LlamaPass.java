package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.RotaryAngles;
import java.util.List;
import java.util.function.Function;

/** One pass through the Llama decoder (Touvron et al., 2023), with LoRA on its query and value projections (LLAMA-01). */
record LlamaPass<T>(Ops<T> ops, DecoderShape shape, DecoderWeights frozen, Function<String, T> adapters) {
    /** PEFT's prefix for the tensors of an adapter. */
    private static final String ADAPTER = "base_model.model.";

    private static final String QUERY = "self_attn.q_proj";
    private static final String VALUE = "self_attn.v_proj";

    /** Attention within a batch, or on a cache. */
    interface Attention<T> {
        T apply(int layer, T queries, T keys, T values);
    }

    static ParameterLayout layout(DecoderShape shape, int rank) {
        var layout = new ParameterLayout();
        for (int i = 0; i < shape.layers(); i++) {
            for (String projection : List.of(QUERY, VALUE)) {
                String name = ADAPTER + DecoderShape.layer(i) + projection;
                layout.addUnpenalized(name + ".lora_A.weight", 1.0 / 3, rank, shape.width());
                layout.addUnpenalized(
                        name + ".lora_B.weight",
                        0,
                        projection.equals(QUERY) ? shape.queryWidth() : shape.keyWidth(),
                        rank);
            }
        }
        return layout;
    }

    /** The input of the output layer for the {@code wanted} ones of these tokens. */
    T hidden(int[] tokens, int[] positions, int[] wanted, Attention<T> attention) {
        DecoderOps<T> decoder = ops.decoder();
        var angles = RotaryAngles.of(positions, frozen.vector(DecoderShape.FREQUENCIES));
        T x = ops.constant(frozen.matrix(DecoderShape.EMBEDDINGS).select(tokens));
        for (int i = 0; i < shape.layers(); i++) {
            String layer = DecoderShape.layer(i);
            T input = normalize(layer + "input_layernorm", x);
            T mixed = attention.apply(
                    i,
                    decoder.rotate(adapted(layer + QUERY, input), angles),
                    decoder.rotate(project(layer + "self_attn.k_proj", input, shape.biased()), angles),
                    adapted(layer + VALUE, input));
            x = ops.add(x, project(layer + "self_attn.o_proj", mixed, false), 1);
            input = normalize(layer + "post_attention_layernorm", x);
            T gated = decoder.swiGlu(
                    project(layer + "mlp.gate_proj", input, false), project(layer + "mlp.up_proj", input, false));
            x = ops.add(x, project(layer + "mlp.down_proj", gated, false), 1);
        }
        return normalize("model.norm", ops.selectRows(x, wanted));
    }

    /** The loss of each scored token. */
    T losses(TokenBatch batch) {
        T hidden = hidden(
                batch.inputs(),
                batch.positions(),
                batch.scoredRows(),
                (layer, queries, keys, values) ->
                        ops.decoder().causalAttention(queries, keys, values, shape.headSize(), batch.lengths()));
        return ops.decoder().tokenLosses(hidden, frozen.matrix(shape.head()), batch.labels());
    }

    private T adapted(String name, T x) {
        T reduced = ops.linear(x, adapters.apply(ADAPTER + name + ".lora_A.weight"), null);
        T update = ops.linear(reduced, adapters.apply(ADAPTER + name + ".lora_B.weight"), null);
        return ops.add(project(name, x, shape.biased()), update, LlamaFamily.LORA_SCALE);
    }

    private T project(String name, T x, boolean biased) {
        return ops.decoder().project(x, frozen.matrix(name + ".weight"), biased ? frozen.vector(name + ".bias") : null);
    }

    private T normalize(String name, T x) {
        return ops.decoder().rmsNorm(x, frozen.vector(name + ".weight"), shape.epsilon());
    }
}
