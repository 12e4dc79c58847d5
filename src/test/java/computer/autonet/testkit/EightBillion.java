package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.hub.ModelHub;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A Hugging Face folder in the shape of Llama 3.1 8B: 16 GB of random BF16 weights in four shards, with SmolLM3's tokenizer, which has
 * the same vocabulary. To save disk space, the layers' matrices are sparse: one megabyte in sixteen is random, and the rest is zero.
 * Packed weights take their full size all the same.
 */
public final class EightBillion {
    public static final String CONFIG = """
            {"model_type": "llama", "num_hidden_layers": 32, "hidden_size": 4096, "intermediate_size": 14336,
             "num_attention_heads": 32, "num_key_value_heads": 8, "vocab_size": 128256, "max_position_embeddings": 131072,
             "rms_norm_eps": 1e-05, "rope_theta": 500000.0, "tie_word_embeddings": false, "torch_dtype": "bfloat16",
             "rope_scaling": {"rope_type": "llama3", "factor": 8.0, "low_freq_factor": 1.0, "high_freq_factor": 4.0,
                              "original_max_position_embeddings": 8192},
             "eos_token_id": [128001, 128008, 128009]}
            """;

    /** The memory that each process may take. */
    public static final long LIMIT_BYTES = 7_000_000_000L;

    /** The heap that the launcher chooses under that limit. */
    public static final long HEAP_BYTES = LIMIT_BYTES * 3 / 4;

    private static final int SHARDS = 4;
    private static final int SPARSITY = 16;

    private EightBillion() {}

    /** Takes about 3 GB on a file system with sparse files. */
    public static Path write(Path folder) throws IOException {
        RandomWeights.write(folder, CONFIG, SHARDS, SPARSITY);
        var hub = new ModelHub(System.getenv(), note -> {});
        for (String file : List.of(ModelHub.TOKENIZER, "tokenizer_config.json", "chat_template.jinja")) {
            Files.copy(
                    hub.optionalFile("HuggingFaceTB/SmolLM3-3B", file, 1 << 25).orElseThrow(), folder.resolve(file));
        }
        return folder;
    }

    /** Asserts that a running process has always stayed within the limit, with its mapped weights, and prints its peak. Linux only. */
    public static void assertWithinLimit(String name, long pid) throws IOException {
        String status = Files.readString(Path.of("/proc", Long.toString(pid), "status"));
        long peak = 1_024 * Long.parseLong(status.replaceAll("(?s).*VmHWM:\\s*(\\d+).*", "$1"));
        System.out.println(name + ": a peak of " + peak / 1_000_000 + " MB");
        assertThat(peak).as(name).isLessThan(LIMIT_BYTES);
    }
}
