package computer.autonet.ml.data.text;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** FUNC-07: the words that a tagger labels, with a tokenizer that splits only at spaces, as SentencePiece does. */
class WordSplitterTest {
    private static final List<String> PIECES = List.of(
            "<unk>",
            "▁",
            "▁Mar",
            "Mar",
            "ta",
            "Ivo",
            "▁thanks",
            "きのう",
            "マリア",
            "と",
            "トム",
            "ー",
            "🎉",
            "❤",
            "\ufe0f",
            "\u0301",
            "สม",
            "ชาย",
            "ไป",
            "ท",
            "\u0e35\u0e48",
            "마리",
            "아",
            "मा",
            "रिया",
            "می",
            "\u200c",
            "رود",
            "$",
            "1",
            "0",
            "\u00a0");

    private static InputTokenizer tokenizer() {
        ArrayNode vocabulary = JSON.createArrayNode();
        PIECES.forEach(piece -> vocabulary.addArray().add(piece).add(-1.0));
        String definition = """
                {"version": "1.0", "added_tokens": [],
                 "pre_tokenizer": {"type": "Metaspace", "replacement": "▁", "prepend_scheme": "always", "split": true},
                 "model": {"type": "Unigram", "unk_id": 0, "vocab": %s}}
                """.formatted(vocabulary);
        return InputTokenizer.ofWholeTexts(Map.of("tokenizer.json", definition.getBytes(UTF_8)));
    }

    /** Each word is followed by the position of the token whose label it takes. */
    @ParameterizedTest
    @CsvSource({
        "Marta Marta, Marta:0 Marta:2",
        "きのうマリアとトム, きのう:1 マリア:2 と:3 トム:4",
        "マリアーIvo, マリア:1 ー:2 Ivo:3",
        "thanks🎉Marta🎉🎉Ivo, thanks:0 🎉:1 Marta:2 🎉:4 🎉:5 Ivo:6",
        "Marta❤\ufe0fIvo, Marta:0 ❤\ufe0f:2 Ivo:4",
        "Mar\u0301ta\u0301 Ivo, Mar\u0301ta\u0301:0 Ivo:5",
        "สมชายไปที่, สม:1 ชาย:2 ไป:3 ที่:4",
        "마리아 मारिया می\u200cرود, 마리아:1 मारिया:4 می\u200cرود:7",
        "Marta\u00a0Ivo$10, Marta:0 Ivo:3 $:4 10:5"
    })
    void onlyLettersOfScriptsWithSpacesContinueAWord(String text, String expected) {
        int[] characters = text.codePoints().toArray();
        try (InputTokenizer tokenizer = tokenizer()) {
            assertThat(tokenizer.words(text).words())
                    .map(word -> new String(characters, word.start(), word.end() - word.start()) + ":" + word.token())
                    .containsExactly(expected.split(" ", -1));
        }
    }
}
