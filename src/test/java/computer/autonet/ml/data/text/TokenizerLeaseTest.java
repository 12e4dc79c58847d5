package computer.autonet.ml.data.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ai.djl.huggingface.tokenizers.HuggingFaceTokenizer;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TokenizerLeaseTest {
    private static byte[] definition(String word, int padding) {
        return ("{'version':'1.0','added_tokens':[],'pre_tokenizer':{'type':'Whitespace'},"
                        + "'model':{'type':'WordLevel','vocab':{'?':0,'" + word + "':1},'unk_token':'?'}}"
                        + " ".repeat(padding))
                .replace('\'', '"')
                .getBytes(UTF_8);
    }

    private static HuggingFaceTokenizer useOnce(String word, int padding) {
        try (var lease = new TokenizerLease(definition(word, padding), Map.of())) {
            return lease.library();
        }
    }

    @Test
    void equalFilesLoadOnceForSuccessiveAndConcurrentUsers() {
        HuggingFaceTokenizer first = useOnce("again", 0);

        try (var held = new TokenizerLease(definition("again", 0), Map.of())) {
            assertThat(held.library()).isSameAs(first).isSameAs(useOnce("again", 0));
            assertThat(useOnce("other", 0)).isNotSameAs(first);
        }
    }

    @Test
    void eachLengthLimitHasItsOwnTokenizer() {
        try (var brief = new TextTokenizer(definition("a", 0), 8);
                var longer = new TextTokenizer(definition("a", 0), 9)) {
            assertThat(brief.encode("a ".repeat(20))).hasSize(8);
            assertThat(longer.encode("a ".repeat(20))).hasSize(9);
        }
    }

    @Test
    void onlyUnusedTokenizersAreFreedEvenIfAnotherUserClosesTwice() {
        HuggingFaceTokenizer oldest = useOnce("oldest", 0);
        try (var held = new TextTokenizer(definition("held", 0), 8)) {
            var twin = new TextTokenizer(definition("held", 0), 8);
            twin.close();
            twin.close();
            for (int i = 0; i < TokenizerLease.MAX_IDLE; i++) {
                useOnce("word" + i, 0);
            }

            assertThat(oldest.isReleased()).isTrue();
            assertThat(held.encode("held")).containsExactly(1);
        }
    }

    @Test
    void aLargeTokenizerStaysOnlyWhileItIsTheLatest() {
        HuggingFaceTokenizer large = useOnce("large", TokenizerLease.MAX_IDLE_BYTES);
        assertThat(large.isReleased()).isFalse();

        useOnce("small", 0);
        assertThat(large.isReleased()).isTrue();
    }
}
