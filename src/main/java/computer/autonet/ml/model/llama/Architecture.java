package computer.autonet.ml.model.llama;

/** The kind of a decoder's layers (LLAMA-01). */
public enum Architecture {
    /** RMS normalization, rotary positions and SwiGLU; also Mistral, Qwen2 and SmolLM3. */
    LLAMA,
    /** Llama's layers, with RMS normalization of each head's queries and keys. */
    QWEN3,
    /** Layer normalization, learned positions, GELU, biases everywhere, and matrices stored as [inputs, outputs]. */
    GPT2,
    /** Qwen3's layers with gated GELU, normalization also after each block, scaled embeddings, and sliding windows. */
    GEMMA3;

    boolean normalizesHeads() {
        return this == QWEN3 || this == GEMMA3;
    }
}
