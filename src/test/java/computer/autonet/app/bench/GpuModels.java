package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.testkit.RandomWeights;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** The models of {@link GpuBenchmark}: Hugging Face folders with published shapes and random weights. A folder that exists is kept. */
enum GpuModels {
    BERT_BASE(12, 768, 12, 0, 3_072, 30_522),
    MINILM(6, 384, 12, 0, 1_536, 30_522),
    LLAMA_8B(32, 4_096, 32, 8, 14_336, 128_256),
    SMOLLM2_1_7B(24, 2_048, 32, 32, 8_192, 49_152),
    TINY_ENCODER(1, 64, 2, 0, 128, 500),
    TINY_DECODER(1, 64, 2, 1, 128, 320);

    private static final List<String> SPECIALS = List.of("[PAD]", "[UNK]", "[CLS]", "[SEP]", "[MASK]");

    private final int layers;
    private final int width;
    private final int heads;

    /** 0 for an encoder. */
    private final int keyHeads;

    private final int inner;
    private final int vocabulary;

    GpuModels(int layers, int width, int heads, int keyHeads, int inner, int vocabulary) {
        this.layers = layers;
        this.width = width;
        this.heads = heads;
        this.keyHeads = keyHeads;
        this.inner = inner;
        this.vocabulary = vocabulary;
    }

    int width() {
        return width;
    }

    int vocabulary() {
        return vocabulary;
    }

    Path in(Path scratch) throws IOException {
        Path folder = scratch.resolve(name().toLowerCase(Locale.ROOT));
        if (Files.exists(folder.resolve(ModelHub.TOKENIZER))) {
            return folder;
        }
        boolean encoder = keyHeads == 0;
        ObjectNode config = JSON.createObjectNode()
                .put("num_hidden_layers", layers)
                .put("hidden_size", width)
                .put("num_attention_heads", heads)
                .put("intermediate_size", inner)
                .put("vocab_size", vocabulary)
                .put("torch_dtype", "bfloat16");
        if (encoder) {
            config.put("model_type", "bert").put("max_position_embeddings", 512).put("type_vocab_size", 2);
        } else {
            config.put("model_type", "llama")
                    .put("max_position_embeddings", 2_048)
                    .put("num_key_value_heads", keyHeads)
                    .put("rms_norm_eps", 1e-5)
                    .put("tie_word_embeddings", this != LLAMA_8B)
                    .put("eos_token_id", TinyLlama.END);
        }
        RandomWeights.write(folder, config.toString(), this == LLAMA_8B ? 8 : 1, 1);
        Files.writeString(
                folder.resolve("tokenizer_config.json"),
                JSON.createObjectNode()
                        .put("tokenizer_class", "PreTrainedTokenizerFast")
                        .put(encoder ? "pad_token" : "eos_token", encoder ? SPECIALS.get(0) : "<|im_end|>")
                        .toString());
        Files.writeString(folder.resolve(ModelHub.TOKENIZER), encoder ? wordPieces() : TinyLlama.tokenizer());
        return folder;
    }

    private String wordPieces() {
        ObjectNode words = JSON.createObjectNode();
        for (int id = 0; id < vocabulary; id++) {
            words.put(word(id), id);
        }
        return """
                {"version": "1.0", "added_tokens": [],
                 "normalizer": {"type": "BertNormalizer", "clean_text": true, "handle_chinese_chars": true,
                                "strip_accents": null, "lowercase": true},
                 "pre_tokenizer": {"type": "BertPreTokenizer"},
                 "post_processor": {"type": "BertProcessing", "cls": ["[CLS]", 2], "sep": ["[SEP]", 3]},
                 "model": {"type": "WordPiece", "unk_token": "[UNK]", "continuing_subword_prefix": "##",
                           "max_input_chars_per_word": 100, "vocab": %s}}
                """.formatted(words);
    }

    private static String word(int id) {
        return id < SPECIALS.size() ? SPECIALS.get(id) : "w" + Integer.toString(id, Character.MAX_RADIX);
    }

    /** Writes an encoder's texts, one on each line. Each word is one token, and the tokenizer adds two. */
    void writeTexts(Path file, int count, int minTokens, int maxTokens) throws IOException {
        var random = new SplittableRandom(1);
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int i = 0; i < count; i++) {
                out.write(random.ints(random.nextInt(minTokens, maxTokens + 1) - 2, SPECIALS.size(), vocabulary)
                        .mapToObj(GpuModels::word)
                        .collect(Collectors.joining(" ", "", "\n")));
            }
        }
    }
}
