package computer.autonet.testkit;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A Hugging Face folder with a Llama whose weights recite a script. Each piece is one token, which predicts the next piece,
 * or the one after it if a grammar excludes that. Its template has Hermes tool calls and {@code enable_thinking}.
 */
public final class ScriptedLlama {
    private static final int WIDTH = 32;
    private static final int FIRST_PIECE = TinyLlama.END + 1;
    private static final String AFTER_TOOL = "<|after_tool|>";
    private static final String TEMPLATE = """
            {% for tool in tools or [] %}{{ tool.function.name }} {% endfor %}
            {% for message in messages %}
            <|im_start|>{{ message.role }} {{ message.reasoning_content or '' }} {{ message.content }}
            {% for call in message.tool_calls or [] %}
            <tool_call>{"name": "{{ call.function.name }}", "arguments": {{ call.function.arguments | tojson }}}</tool_call>
            {% endfor %}<|im_end|>
            {% endfor %}
            {{ '<|after_tool|>' if messages[-1].role == 'tool' else '<|after_user|>' }}\
            {% if enable_thinking is defined and not enable_thinking %}<think></think>{% endif %}""";

    private ScriptedLlama() {}

    /** A piece that calls a tool. The arguments need one space after each colon and comma. */
    public static String call(String name, String arguments) {
        return "<tool_call>\n{\"name\": \"" + name + "\", \"arguments\": " + arguments + "}\n</tool_call>";
    }

    /** Takes the replies to a user and to a tool's result: at most 29 different pieces, each of two or more characters. */
    public static Path write(Path folder, List<String> afterUser, List<String> afterTool) throws IOException {
        List<String> pieces = new ArrayList<>(List.of("<|after_user|>"));
        pieces.addAll(afterUser);
        pieces.add(AFTER_TOOL);
        pieces.addAll(afterTool);
        Path tokenizer = TinyLlama.write(folder).resolve("tokenizer.json");
        var tokens = (ObjectNode) JSON.readTree(tokenizer.toFile());
        for (int i = 0; i < pieces.size(); i++) {
            ObjectNode token = tokens.at("/added_tokens/0").deepCopy();
            tokens.withArrayProperty("added_tokens")
                    .add(token.put("id", FIRST_PIECE + i)
                            .put("content", pieces.get(i))
                            .put("special", false));
        }
        Files.writeString(tokenizer, tokens.toString());
        Files.writeString(folder.resolve("chat_template.jinja"), TEMPLATE);
        Files.writeString(folder.resolve("config.json"), """
                {"model_type": "llama", "num_hidden_layers": 1, "hidden_size": 32, "num_attention_heads": 2, "intermediate_size": 32,
                 "vocab_size": %s, "max_position_embeddings": 16384, "tie_word_embeddings": false, "eos_token_id": 257}
                """.formatted(FIRST_PIECE + pieces.size()));
        Files.write(folder.resolve("model.safetensors"), safetensors(weights(pieces)));
        return folder;
    }

    /** The layer adds nothing, so the head reads the last token's embedding: a dimension for each piece, and one for the rest. */
    private static Map<String, float[]> weights(List<String> pieces) {
        int size = FIRST_PIECE + pieces.size();
        float[] embeddings = new float[size * WIDTH];
        IntStream.range(0, size)
                .forEach(id -> embeddings[id * WIDTH + (id < FIRST_PIECE ? WIDTH - 1 : id - FIRST_PIECE)] = 1);
        float[] head = new float[size * WIDTH];
        Arrays.fill(head, TinyLlama.END * WIDTH, FIRST_PIECE * WIDTH, 10);
        for (int at = 0; at < pieces.size(); at++) {
            int end = at < pieces.indexOf(AFTER_TOOL) ? pieces.indexOf(AFTER_TOOL) : pieces.size();
            for (int next = at + 1; next < Math.min(end, at + 3); next++) {
                head[(FIRST_PIECE + next) * WIDTH + at] = next == at + 1 ? 30 : 20;
            }
        }
        Map<String, float[]> weights = new LinkedHashMap<>();
        weights.put("model.embed_tokens", embeddings);
        weights.put("lm_head", head);
        float[] ones = new float[WIDTH];
        Arrays.fill(ones, 1);
        List.of("norm", "layers.0.input_layernorm", "layers.0.post_attention_layernorm")
                .forEach(name -> weights.put("model." + name, ones));
        List.of("self_attn.q", "self_attn.k", "self_attn.v", "self_attn.o", "mlp.gate", "mlp.up", "mlp.down")
                .forEach(name -> weights.put("model.layers.0." + name + "_proj", new float[WIDTH * WIDTH]));
        return weights;
    }

    private static byte[] safetensors(Map<String, float[]> weights) {
        ObjectNode header = JSON.createObjectNode();
        int bytes = 0;
        for (var weight : weights.entrySet()) {
            int length = weight.getValue().length;
            header.putObject(weight.getKey() + ".weight")
                    .put("dtype", "F32")
                    .putPOJO("shape", length == WIDTH ? List.of(WIDTH) : List.of(length / WIDTH, WIDTH))
                    .putPOJO("data_offsets", List.of(bytes, bytes + Float.BYTES * length));
            bytes += Float.BYTES * length;
        }
        byte[] json = header.toString().getBytes(UTF_8);
        var file = ByteBuffer.allocate(Long.BYTES + json.length + bytes).order(ByteOrder.LITTLE_ENDIAN);
        weights.values().forEach(file.putLong(json.length).put(json).asFloatBuffer()::put);
        return file.array();
    }
}
