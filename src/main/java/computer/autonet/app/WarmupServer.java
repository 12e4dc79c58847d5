package computer.autonet.app;

import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.serve.ServeCommand;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.serve.ModelServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import picocli.CommandLine;

/** Serves a tiny language model on the loopback interface and chats with it, for {@link CdsWarmup}. */
final class WarmupServer {
    private static final int WIDTH = 64;

    private static final String CONFIG = """
            {"model_type": "llama", "architectures": ["LlamaForCausalLM"], "num_hidden_layers": 1, "hidden_size": 64,
             "num_attention_heads": 2, "intermediate_size": 64, "vocab_size": 64, "max_position_embeddings": 256,
             "tie_word_embeddings": true, "eos_token_id": 1}""";

    private static final String TOKENIZER = """
            {"added_tokens": [{"id": 1, "content": "</s>", "special": true, "single_word": false, "lstrip": false,
               "rstrip": false, "normalized": false}],
             "decoder": {"type": "ByteLevel", "add_prefix_space": false, "trim_offsets": false},
             "model": {"type": "BPE", "vocab": {"a": 0, "</s>": 1, "e": 2}, "merges": []}}""";

    private static final String TEMPLATE = """
            {% for message in messages %}{% if loop.first and messages[0]['role'] != 'system' %}{{ 'a' }}{% endif %}
            {% set text = message.content | trim %}{{ message['role'] + text + eos_token }}{% endfor %}
            {% if add_generation_prompt is defined %}a{% endif %}""";

    private static final String CHAT = """
            {"messages": [{"role": "user", "content": "a tale"}], "max_tokens": 3,""";

    private WarmupServer() {}

    /** Returns the HTTP status of each request. */
    static List<Integer> chat(Path folder) throws IOException {
        Path model = writeModel(Files.createDirectory(folder.resolve("decoder")));
        String key = UUID.randomUUID().toString();
        Path keyFile = Files.writeString(folder.resolve("api-key"), key);
        List<Integer> statuses = new ArrayList<>();
        for (Quantization quantization : Quantization.values()) {
            var command = new ServeCommand();
            ClientCommands.shape(new CommandLine(command))
                    .parseArgs(
                            model.toString(),
                            "--port=0",
                            "--quantize=" + quantization,
                            "--api-key-file=" + keyFile,
                            "--store=" + folder.resolve("store"));
            try (ModelServer server = command.start()) {
                statuses.add(status(server, key, "/models", ""));
                statuses.add(status(server, key, "/chat/completions", CHAT + "\"temperature\": 0}"));
                statuses.add(status(server, key, "/chat/completions", CHAT + "\"stream\": true}"));
            }
        }
        return statuses;
    }

    private static Path writeModel(Path folder) throws IOException {
        Map<String, int[]> shapes = new TreeMap<>();
        for (String name : List.of("norm", "layers.0.input_layernorm", "layers.0.post_attention_layernorm")) {
            shapes.put("model." + name + ".weight", new int[] {WIDTH});
        }
        int[] square = {WIDTH, WIDTH};
        shapes.put("model.embed_tokens.weight", square);
        for (String name :
                List.of("self_attn.q", "self_attn.k", "self_attn.v", "self_attn.o", "mlp.gate", "mlp.up", "mlp.down")) {
            shapes.put("model.layers.0." + name + "_proj.weight", square);
        }
        Files.write(
                folder.resolve("model.safetensors"),
                Safetensors.writeFrom(shapes, (name, shape, values) -> values.put(new float[values.remaining()])));
        Files.writeString(folder.resolve("config.json"), CONFIG);
        Files.writeString(folder.resolve("tokenizer.json"), TOKENIZER);
        Files.writeString(folder.resolve("tokenizer_config.json"), "{\"eos_token\": \"</s>\"}");
        Files.writeString(folder.resolve("chat_template.jinja"), TEMPLATE);
        return folder;
    }

    /** A request without a body is a GET. */
    private static int status(ModelServer server, String key, String path, String body) throws IOException {
        var connection =
                (HttpURLConnection) URI.create(server.url() + path).toURL().openConnection(Proxy.NO_PROXY);
        try {
            connection.setRequestProperty("Authorization", "Bearer " + key);
            connection.setRequestProperty("Accept-Encoding", "gzip, deflate");
            if (!body.isEmpty()) {
                connection.setRequestProperty("Content-Type", "application/json");
                connection.setDoOutput(true);
                connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            }
            connection.getInputStream().readAllBytes();
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }
}
