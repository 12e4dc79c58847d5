package computer.autonet.ml.model.llama;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The names and shapes of a decoder's frozen tensors, as in transformers. Their order is that of the blobs, and must not change. */
final class DecoderTensors {
    static final String WEIGHT = ".weight";
    static final String BIAS = ".bias";
    static final String FREQUENCIES = "model.rotary_emb.inv_freq";
    static final String POSITIONS = "transformer.wpe.weight";

    static final String QUERY = "self_attn.q_proj";
    static final String KEY = "self_attn.k_proj";
    static final String VALUE = "self_attn.v_proj";
    static final String OUTPUT = "self_attn.o_proj";
    static final String QUERY_NORM = "self_attn.q_norm";
    static final String KEY_NORM = "self_attn.k_norm";
    static final String GATE = "mlp.gate_proj";
    static final String UP = "mlp.up_proj";
    static final String DOWN = "mlp.down_proj";

    static final String GEMMA_ATTENTION_OUTPUT_NORM = "post_attention_layernorm";
    static final String GEMMA_FEED_FORWARD_OUTPUT_NORM = "post_feedforward_layernorm";

    static final String GPT2_QUERY_KEY_VALUE = "attn.c_attn";
    static final String GPT2_OUTPUT = "attn.c_proj";
    static final String GPT2_UP = "mlp.c_fc";
    static final String GPT2_DOWN = "mlp.c_proj";

    private final DecoderShape shape;
    private final boolean gpt2;
    private final boolean gemma;

    DecoderTensors(DecoderShape shape) {
        this.shape = shape;
        this.gpt2 = shape.architecture() == Architecture.GPT2;
        this.gemma = shape.architecture() == Architecture.GEMMA3;
    }

    String embeddings() {
        return gpt2 ? "transformer.wte.weight" : "model.embed_tokens.weight";
    }

    String head() {
        return shape.tied() ? embeddings() : "lm_head.weight";
    }

    /** The prefix of a layer's modules. */
    String layer(int index) {
        return (gpt2 ? "transformer.h." : "model.layers.") + index + ".";
    }

    String attentionNorm(int layer) {
        return layer(layer) + (gpt2 ? "ln_1" : "input_layernorm");
    }

    String feedForwardNorm(int layer) {
        return layer(layer) + (gpt2 ? "ln_2" : gemma ? "pre_feedforward_layernorm" : "post_attention_layernorm");
    }

    String finalNorm() {
        return gpt2 ? "transformer.ln_f" : "model.norm";
    }

    /** Whether a matrix is stored as [inputs, outputs]. */
    boolean isTransposed(String name) {
        return name.startsWith("transformer.h.");
    }

    /** A stored vector as a pass uses it: Gemma stores each gain minus one. */
    float[] inMemory(String name, float[] stored) {
        if (!gemma || !name.endsWith("norm" + WEIGHT)) {
            return stored;
        }
        float[] gain = new float[stored.length];
        for (int i = 0; i < gain.length; i++) {
            gain[i] = 1 + stored[i];
        }
        return gain;
    }

    /** The linear modules of a layer: those of attention, then those of the feed-forward block. */
    List<Projection> projections() {
        int width = shape.width();
        int inner = shape.intermediate();
        if (gpt2) {
            return List.of(
                    new Projection(GPT2_QUERY_KEY_VALUE, width, 3 * width, true),
                    new Projection(GPT2_OUTPUT, width, width, true),
                    new Projection(GPT2_UP, width, inner, true),
                    new Projection(GPT2_DOWN, inner, width, true));
        }
        return List.of(
                new Projection(QUERY, width, shape.queryWidth(), shape.biased()),
                new Projection(KEY, width, shape.keyWidth(), shape.biased()),
                new Projection(VALUE, width, shape.keyWidth(), shape.biased()),
                new Projection(OUTPUT, shape.queryWidth(), width, false),
                new Projection(GATE, width, inner, false),
                new Projection(UP, width, inner, false),
                new Projection(DOWN, inner, width, false));
    }

    /** The stored shapes by name. */
    Map<String, int[]> shapes() {
        Map<String, int[]> shapes = new LinkedHashMap<>();
        if (gpt2) {
            shapes.put(POSITIONS, new int[] {shape.positions(), shape.width()});
        } else {
            shapes.put(FREQUENCIES, new int[] {gemma ? shape.headSize() : shape.headSize() / 2});
        }
        shapes.put(embeddings(), new int[] {shape.vocabulary(), shape.width()});
        for (int i = 0; i < shape.layers(); i++) {
            addNorm(shapes, attentionNorm(i), shape.width());
            if (gemma) {
                addNorm(shapes, layer(i) + GEMMA_ATTENTION_OUTPUT_NORM, shape.width());
                addNorm(shapes, layer(i) + GEMMA_FEED_FORWARD_OUTPUT_NORM, shape.width());
            }
            if (shape.architecture().normalizesHeads()) {
                addNorm(shapes, layer(i) + QUERY_NORM, shape.headSize());
                addNorm(shapes, layer(i) + KEY_NORM, shape.headSize());
            }
            for (Projection projection : projections()) {
                if (projection.name().equals(gpt2 ? GPT2_UP : GATE)) {
                    addNorm(shapes, feedForwardNorm(i), shape.width());
                }
                addProjection(shapes, layer(i) + projection.name(), projection);
            }
        }
        addNorm(shapes, finalNorm(), shape.width());
        shapes.put(head(), new int[] {shape.vocabulary(), shape.width()});
        return shapes;
    }

    private void addNorm(Map<String, int[]> shapes, String name, int size) {
        shapes.put(name + WEIGHT, new int[] {size});
        if (gpt2) {
            shapes.put(name + BIAS, new int[] {size});
        }
    }

    private void addProjection(Map<String, int[]> shapes, String name, Projection projection) {
        shapes.put(
                name + WEIGHT,
                gpt2
                        ? new int[] {projection.inputs(), projection.outputs()}
                        : new int[] {projection.outputs(), projection.inputs()});
        if (projection.biased()) {
            shapes.put(name + BIAS, new int[] {projection.outputs()});
        }
    }
}
