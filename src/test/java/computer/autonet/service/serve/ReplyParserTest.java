package computer.autonet.service.serve;

import static computer.autonet.testkit.GrammarTexts.accepts;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.grammar.GrammarRule;
import computer.autonet.ml.grammar.ReasoningGrammar;
import computer.autonet.ml.grammar.ReasoningMode;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the texts, ~ stands for a line break. */
class ReplyParserTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OPTIONAL | <think>~a < b~c~</think>~~Yes~ | a < b~c | Yes~
            OPTIONAL | ~<think></th<</think><think>   | </th<   | <think>
            OPTIONAL | <think>~~</think>~~Yes         | ''      | Yes
            OPTIONAL | <think>a</thi                  | a</thi  | ''
            OPTIONAL | ~<thin                         | ''      | ~<thin
            OPTIONAL | Use <think>a</think>           | ''      | Use <think>a</think>
            OPENED   | a</think> b</think>            | a       | b</think>
            NONE     | <think>a</think>               | ''      | <think>a</think>
            """)
    void reasoningAndContentAreTheSameHoweverTheyArrive(
            ReasoningMode mode, String message, String reasoning, String content) {
        String text = message.replace('~', '\n');
        for (int length = 1; length <= text.length(); length++) {
            var parser = new ReplyParser(mode, ToolCallParser.withoutCalls());
            var reasoned = new StringBuilder();
            var answered = new StringBuilder();
            for (int at = 0; at < text.length(); at += length) {
                int end = Math.min(text.length(), at + length);
                ReplyParser.Parts parts = parser.read(text.substring(at, end), end == text.length());
                reasoned.append(parts.reasoning().replace('\n', '~'));
                answered.append(parts.content().replace('\n', '~'));
            }
            assertThat(reasoned).hasToString(reasoning);
            assertThat(answered).hasToString(content);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OPTIONAL | <tool>                         | true
            OPTIONAL | <think><tool é<</think>~~<tool> | true
            OPTIONAL | <think></think>~~~<tool>       | false
            OPTIONAL | <think><tool>                  | false
            OPTIONAL | ~<tool>                        | false
            OPENED   | a</think><tool>                | true
            OPENED   | <tool>                         | false
            NONE     | <think></think><tool>          | false
            """)
    void llama09AGrammarBeginsAfterTheReasoning(ReasoningMode mode, String message, boolean allowed) {
        var grammar = new ReasoningGrammar(mode, GrammarRule.literal("<tool>").toGrammar(List.of()), false);
        assertThat(accepts(grammar.newAutomaton(), message.replace('~', '\n'))).isEqualTo(allowed);
    }
}
