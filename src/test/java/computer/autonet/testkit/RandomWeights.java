package computer.autonet.testkit;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.support.SafetensorsHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** Writes the config and random BF16 weights of a Llama or a BERT of any size, at the speed of the disk. */
public final class RandomWeights {
    private static final int CHUNK_BYTES = 1 << 20;

    private record Tensor(String name, List<Integer> shape) {
        long bytes() {
            return shape.stream().mapToLong(Integer::longValue).reduce(Short.BYTES, Math::multiplyExact);
        }
    }

    private final StoredTensor noise;
    private final int sparsity;

    private RandomWeights(int sparsity) {
        var random = new Random(1);
        float[] values = new float[CHUNK_BYTES];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) (0.02 * random.nextGaussian());
        }
        this.noise = StoredTensor.truncated(values);
        this.sparsity = sparsity;
    }

    /** @param sparsity one megabyte in this many of a decoder's layers is random; the rest is zero, and takes no disk */
    public static Path write(Path folder, String config, int shards, int sparsity) throws IOException {
        Files.writeString(Files.createDirectories(folder).resolve(ModelHub.CONFIG), config);
        JsonNode json = JSON.readTree(config);
        List<Tensor> tensors = json.get("model_type").asText().equals("bert") ? encoder(json) : decoder(json);
        var writer = new RandomWeights(sparsity);
        if (shards == 1) {
            writer.writeShard(folder.resolve(ModelHub.WEIGHTS), tensors, 0);
            return folder;
        }
        ObjectNode index = JSON.createObjectNode();
        IntStream.range(0, shards).parallel().forEach(i -> {
            String file = String.format(Locale.ROOT, "model-%05d-of-%05d.safetensors", i + 1, shards);
            List<Tensor> shard = tensors.subList(i * tensors.size() / shards, (i + 1) * tensors.size() / shards);
            synchronized (index) {
                shard.forEach(tensor -> index.put(tensor.name, file));
            }
            writer.writeShard(folder.resolve(file), shard, i);
        });
        Files.writeString(folder.resolve(ModelHub.WEIGHTS + ".index.json"), "{\"weight_map\": " + index + "}");
        return folder;
    }

    private static List<Tensor> decoder(JsonNode config) {
        int width = config.get("hidden_size").asInt();
        int inner = config.get("intermediate_size").asInt();
        int keys = width
                / config.get("num_attention_heads").asInt()
                * config.get("num_key_value_heads").asInt();
        List<Integer> table = List.of(config.get("vocab_size").asInt(), width);
        List<Tensor> tensors = new ArrayList<>(List.of(new Tensor("model.embed_tokens.weight", table)));
        for (int i = 0; i < config.get("num_hidden_layers").asInt(); i++) {
            for (var module : List.of(
                    Map.entry("input_layernorm", List.of(width)),
                    Map.entry("mlp.down_proj", List.of(width, inner)),
                    Map.entry("mlp.gate_proj", List.of(inner, width)),
                    Map.entry("mlp.up_proj", List.of(inner, width)),
                    Map.entry("post_attention_layernorm", List.of(width)),
                    Map.entry("self_attn.k_proj", List.of(keys, width)),
                    Map.entry("self_attn.o_proj", List.of(width, width)),
                    Map.entry("self_attn.q_proj", List.of(width, width)),
                    Map.entry("self_attn.v_proj", List.of(keys, width)))) {
                tensors.add(new Tensor("model.layers." + i + "." + module.getKey() + ".weight", module.getValue()));
            }
        }
        tensors.add(new Tensor("model.norm.weight", List.of(width)));
        if (!config.get("tie_word_embeddings").asBoolean()) {
            tensors.add(new Tensor("lm_head.weight", table));
        }
        return tensors;
    }

    private static List<Tensor> encoder(JsonNode config) {
        int width = config.get("hidden_size").asInt();
        int inner = config.get("intermediate_size").asInt();
        List<Tensor> tensors = new ArrayList<>();
        for (var table : List.of(
                Map.entry("word", "vocab_size"),
                Map.entry("position", "max_position_embeddings"),
                Map.entry("token_type", "type_vocab_size"))) {
            tensors.add(new Tensor(
                    "embeddings." + table.getKey() + "_embeddings.weight",
                    List.of(config.get(table.getValue()).asInt(), width)));
        }
        addWithBias(tensors, "embeddings.LayerNorm", List.of(width));
        for (int i = 0; i < config.get("num_hidden_layers").asInt(); i++) {
            String layer = "encoder.layer." + i + ".";
            for (String projection : List.of("self.query", "self.key", "self.value", "output.dense")) {
                addWithBias(tensors, layer + "attention." + projection, List.of(width, width));
            }
            addWithBias(tensors, layer + "attention.output.LayerNorm", List.of(width));
            addWithBias(tensors, layer + "intermediate.dense", List.of(inner, width));
            addWithBias(tensors, layer + "output.dense", List.of(width, inner));
            addWithBias(tensors, layer + "output.LayerNorm", List.of(width));
        }
        return tensors;
    }

    private static void addWithBias(List<Tensor> tensors, String module, List<Integer> shape) {
        tensors.add(new Tensor(module + ".weight", shape));
        tensors.add(new Tensor(module + ".bias", shape.subList(0, 1)));
    }

    private void writeShard(Path file, List<Tensor> tensors, long seed) {
        List<SafetensorsHeader.Entry> entries = new ArrayList<>();
        long size = 0;
        for (Tensor tensor : tensors) {
            ObjectNode fields = JSON.createObjectNode().put("dtype", "BF16");
            tensor.shape.forEach(fields.putArray("shape")::add);
            entries.add(new SafetensorsHeader.Entry(tensor.name, fields, size, size + tensor.bytes()));
            size += tensor.bytes();
        }
        byte[] header = new SafetensorsHeader(entries, JSON.createObjectNode().put("format", "pt")).toBytes();
        var random = new Random(seed);
        try (var out = FileChannel.open(
                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.SPARSE)) {
            write(out, 0, ByteBuffer.wrap(header));
            write(out, header.length + size - 1, ByteBuffer.allocate(1));
            for (int i = 0; i < tensors.size(); i++) {
                writeValues(out, header.length + entries.get(i).begin(), tensors.get(i), random);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void writeValues(FileChannel out, long start, Tensor tensor, Random random) throws IOException {
        if (tensor.shape.size() == 1 && tensor.name.endsWith(".weight")) {
            float[] gains = new float[tensor.shape.get(0)];
            Arrays.fill(gains, 1);
            write(out, start, StoredTensor.truncated(gains).bytes());
            return;
        }
        int step = (tensor.name.contains("layers") ? sparsity : 1) * CHUNK_BYTES;
        for (long at = 0; at < tensor.bytes(); at += step) {
            int count = (int) Math.min(CHUNK_BYTES, tensor.bytes() - at) / Short.BYTES;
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
}
