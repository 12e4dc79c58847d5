package computer.autonet.ml.data.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.port.language.ToolChat;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChatTokenizerTest {
    /** In the style of Llama 2: a start token, marked spaces, and bytes for unknown characters. */
    private static final Map<String, byte[]> SENTENCE_PIECE =
            Map.of("tokenizer.json", """
            {"added_tokens": [{"id": 0, "content": "<s>", "special": true,
                               "single_word": false, "lstrip": false, "rstrip": false, "normalized": false}],
             "normalizer": {"type": "Replace", "pattern": {"String": " "}, "content": "▁"},
             "post_processor": {"type": "TemplateProcessing", "pair": [],
                                "single": [{"SpecialToken": {"id": "<s>", "type_id": 0}}, {"Sequence": {"id": "A", "type_id": 0}}],
                                "special_tokens": {"<s>": {"id": "<s>", "ids": [0], "tokens": ["<s>"]}}},
             "model": {"type": "BPE", "byte_fallback": true, "merges": ["▁ a"],
                       "vocab": {"<s>": 0, "▁": 1, "a": 2, "▁a": 3, "<0xC3>": 4, "<0xA9>": 5}}}
            """.getBytes(StandardCharsets.UTF_8), ChatTokenizer.CONFIG, """
            {"bos_token": {"content": "<s>"},
             "chat_template": [{"name": "default", "template": "{{ bos_token + messages[0].content }}"}]}
            """.getBytes(
                            StandardCharsets.UTF_8));

    @Test
    void textAndChatsGetOneStartTokenAndDecodeToTheirBytes() {
        try (var tokenizer = new ChatTokenizer(SENTENCE_PIECE, 6)) {
            int[] ids = tokenizer.encode("a aé", true);
            assertThat(ids)
                    .containsExactly(0, 2, 3, 4, 5)
                    .isEqualTo(tokenizer.encodeChat(List.of(new ChatTurn("user", "a aé")), true));
            assertThat(Arrays.stream(ids).mapToObj(tokenizer::bytes).map(HexFormat.of()::formatHex))
                    .containsExactly("", "61", "2061", "c3", "a9");
        }
    }

    private static ChatTokenizer withConfig(String config) {
        return new ChatTokenizer(
                Map.of(
                        "tokenizer.json",
                        SENTENCE_PIECE.get("tokenizer.json"),
                        ChatTokenizer.CONFIG,
                        config.getBytes(StandardCharsets.UTF_8)),
                6);
    }

    @Test
    void toolsAndCallsReachTheToolTemplateAsDataAndCannotSpellSpecialTokens() {
        var chat = new ToolChat("""
                [{"role": "user", "content": "a", "tool_calls": []},
                 {"role": "assistant", "content": null,
                  "tool_calls": [{"function": {"name": "f", "arguments": "{\\"<s>\\":\\"<s>\\"}"}}]}]""", """
                [{"function": {"name": "<s>"}}]""");
        try (var tokenizer = withConfig("""
                        {"bos_token": "<s>", "chat_template": [{"name": "default", "template": "plain"}, {"name": "tool_use",
                         "template": "{{ bos_token ~ tools }}{% for m in messages if 'tool_calls' in m %}[{{ m.content }}]{{ m.tool_calls[0].function.arguments | tojson(ensure_ascii=true) }}{% endfor %}"}]}""")) {
            assertThat(tokenizer.renderChat(chat)).isEqualTo("<s>[{'function': {'name': '<s>'}}][]{\"<s>\": \"<s>\"}");
            assertThat(tokenizer.encodeChat(chat)).startsWith(0).containsOnlyOnce(0);
            assertThat(tokenizer.renderChat(new ToolChat(chat.messages(), "[]")))
                    .isEqualTo("plain");
        }
    }

    @Test
    void samplingDefaultsAreThoseInRange() {
        try (var tokenizer = withConfig("""
                        {"sampling_defaults": {"temperature": 0.7, "top_p": 3}}""");
                var greedy = withConfig("{\"sampling_defaults\": {\"do_sample\": false, \"temperature\": 0.7}}");
                var released = withConfig("{}")) {
            assertThat(tokenizer.samplingDefaults())
                    .isEqualTo(new SamplingDefaults(Optional.of(0.7), Optional.empty(), SamplingControls.NONE));
            assertThat(greedy.samplingDefaults().temperature()).contains(0.0);
            assertThat(released.samplingDefaults().temperature()).isEmpty();
        }
    }

    @Test
    void aTokenizerOfALargerModelIsRefused() {
        try (var tokenizer = new ChatTokenizer(SENTENCE_PIECE, 4)) {
            assertThatThrownBy(() -> tokenizer.encode("é", true))
                    .hasMessageContaining("more than the model's 4 tokens");
        }
    }
}
