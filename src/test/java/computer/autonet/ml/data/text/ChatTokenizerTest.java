package computer.autonet.ml.data.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.port.language.ChatTurn;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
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

    @Test
    void aTokenizerOfALargerModelIsRefused() {
        try (var tokenizer = new ChatTokenizer(SENTENCE_PIECE, 4)) {
            assertThatThrownBy(() -> tokenizer.encode("é", true))
                    .hasMessageContaining("more than the model's 4 tokens");
        }
    }
}
