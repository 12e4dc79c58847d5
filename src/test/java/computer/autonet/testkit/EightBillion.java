package computer.autonet.testkit;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.support.SafetensorsHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;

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
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int SPARSITY = 16;

    private record Tensor(String name, List<Integer> shape) {
        long bytes() {
            return shape.stream().mapToLong(Integer::longValue).reduce(Short.BYTES, Math::multiplyExact);
        }
    }

    private final Random random = new Random(1);
    private final StoredTensor noise;

    private EightBillion() {
        float[] values = new float[4 * CHUNK_BYTES];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) (0.02 * random.nextGaussian());
        }
        noise = StoredTensor.truncated(values);
    }

    /** Takes about 3 GB on a file system with sparse files. */
    public static Path write(Path folder) throws IOException {
        Files.writeString(Files.createDirectories(folder).resolve(ModelHub.CONFIG), CONFIG);
        var hub = new ModelHub(System.getenv(), note -> {});
        for (String file : List.of(ModelHub.TOKENIZER, "tokenizer_config.json", "chat_template.jinja")) {
            Files.copy(
                    hub.optionalFile("HuggingFaceTB/SmolLM3-3B", file, 1 << 25).orElseThrow(), folder.resolve(file));
        }
        List<Tensor> tensors = tensors();
        var writer = new EightBillion();
        ObjectNode index = JSON.createObjectNode();
        for (int i = 0; i < SHARDS; i++) {
            String file = "model-0000" + (i + 1) + "-of-00004.safetensors";
            List<Tensor> shard = tensors.subList(i * tensors.size() / SHARDS, (i + 1) * tensors.size() / SHARDS);
            shard.forEach(tensor -> index.put(tensor.name, file));
            writer.writeShard(folder.resolve(file), shard);
        }
        Files.writeString(folder.resolve("model.safetensors.index.json"), "{\"weight_map\": " + index + "}");
        return folder;
    }

    private static List<Tensor> tensors() {
        List<Tensor> tensors =
                new ArrayList<>(List.of(new Tensor("model.embed_tokens.weight", List.of(128_256, 4_096))));
        for (int i = 0; i < 32; i++) {
            for (var module : List.of(
                    Map.entry("input_layernorm", List.of(4_096)),
                    Map.entry("mlp.down_proj", List.of(4_096, 14_336)),
                    Map.entry("mlp.gate_proj", List.of(14_336, 4_096)),
                    Map.entry("mlp.up_proj", List.of(14_336, 4_096)),
                    Map.entry("post_attention_layernorm", List.of(4_096)),
                    Map.entry("self_attn.k_proj", List.of(1_024, 4_096)),
                    Map.entry("self_attn.o_proj", List.of(4_096, 4_096)),
                    Map.entry("self_attn.q_proj", List.of(4_096, 4_096)),
                    Map.entry("self_attn.v_proj", List.of(1_024, 4_096)))) {
                tensors.add(new Tensor("model.layers." + i + "." + module.getKey() + ".weight", module.getValue()));
            }
        }
        tensors.add(new Tensor("model.norm.weight", List.of(4_096)));
        tensors.add(new Tensor("lm_head.weight", List.of(128_256, 4_096)));
        return tensors;
    }

    private void writeShard(Path file, List<Tensor> tensors) throws IOException {
        List<SafetensorsHeader.Entry> entries = new ArrayList<>();
        long size = 0;
        for (Tensor tensor : tensors) {
            ObjectNode fields = JSON.createObjectNode().put("dtype", "BF16");
            tensor.shape.forEach(fields.putArray("shape")::add);
            entries.add(new SafetensorsHeader.Entry(tensor.name, fields, size, size + tensor.bytes()));
            size += tensor.bytes();
        }
        byte[] header = new SafetensorsHeader(entries, JSON.missingNode()).toBytes();
        try (var out = FileChannel.open(
                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.SPARSE)) {
            write(out, 0, ByteBuffer.wrap(header));
            write(out, header.length + size - 1, ByteBuffer.allocate(1));
            for (int i = 0; i < tensors.size(); i++) {
                writeValues(out, header.length + entries.get(i).begin(), tensors.get(i));
            }
        }
    }

    private void writeValues(FileChannel out, long start, Tensor tensor) throws IOException {
        if (tensor.shape.size() == 1) {
            float[] gains = new float[tensor.shape.get(0)];
            Arrays.fill(gains, 1);
            write(out, start, StoredTensor.truncated(gains).bytes());
            return;
        }
        int step = (tensor.name.contains("layers") ? SPARSITY : 1) * CHUNK_BYTES;
        int count = CHUNK_BYTES / Short.BYTES;
        for (long at = 0; at < tensor.bytes(); at += step) {
            write(
                    out,
                    start + at,
                    noise.slice(random.nextInt(noise.size() - count), count).bytes());
        }
    }

    private static void write(FileChannel out, long position, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            out.write(bytes, position + bytes.position());
        }
    }

    /** Asserts that a running process has always stayed within the limit, with its mapped weights, and prints its peak. Linux only. */
    public static void assertWithinLimit(String name, long pid) throws IOException {
        String status = Files.readString(Path.of("/proc", Long.toString(pid), "status"));
        long peak = 1_024 * Long.parseLong(status.replaceAll("(?s).*VmHWM:\\s*(\\d+).*", "$1"));
        System.out.println(name + ": a peak of " + peak / 1_000_000 + " MB");
        assertThat(peak).as(name).isLessThan(LIMIT_BYTES);
    }
}
