package computer.autonet.service.serve;

import static computer.autonet.testkit.GrammarTexts.accepts;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import computer.autonet.ml.grammar.CallableTools;
import computer.autonet.ml.grammar.ContentFormat;
import computer.autonet.ml.grammar.ReasoningMode;
import computer.autonet.ml.grammar.ReplyGrammar;
import computer.autonet.ml.grammar.ToolCallFormat;
import computer.autonet.port.language.OutputGrammar;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the models write when they may call tools. Single quotes stand for double quotes, and ~ for a line break. */
class ToolCallFormatTest {
    private static OfferedTools tools(ToolCallFormat format, boolean parallel, boolean json) {
        var callable = new CallableTools(format, false, parallel);
        callable.add("f", JsonNodeFactory.instance.objectNode().put("type", "object"), true);
        callable.add("g", JsonNodeFactory.instance.objectNode(), true);
        return new OfferedTools(JsonNodeFactory.instance.arrayNode(), callable, json);
    }

    private static OutputGrammar.Automaton automaton(OfferedTools tools) {
        Optional<ContentFormat> content = tools.formatted() ? Optional.of(ContentFormat.ANY_OBJECT) : Optional.empty();
        return new ReplyGrammar(content, Optional.of(tools.callable()), ReasoningMode.NONE, false)
                .toGrammar()
                .newAutomaton();
    }

    private static String text(String written) {
        return written.replace('\'', '"').replace('~', '\n');
    }

    /** The content, and each call as @name and its arguments. */
    private static String parse(OfferedTools tools, String text, int pieceLength) {
        ToolCallParser parser = tools.newParser();
        var result = new StringBuilder();
        for (int at = 0; at < text.length(); at += pieceLength) {
            int end = Math.min(text.length(), at + pieceLength);
            ToolCallParser.Parts parts = parser.read(text.substring(at, end), end == text.length());
            result.append(parts.content());
            parts.calls()
                    .forEach(part -> result.append(
                                    part.name().map(name -> "@" + name).orElse(""))
                            .append(part.arguments()));
        }
        assertThat(parser.madeCalls()).isEqualTo(result.indexOf("@") >= 0);
        return result.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            HERMES; false; 1 < 2 <tool_~; 1 < 2 <tool_~
            HERMES; false; Sure <~~<tool_call>~{'name': 'g', 'arguments': {}}~</tool_call>; Sure <@g{}
            HERMES; false; <<tool_call>{'name': 'f', 'arguments': {'a': {'é}\\'': '</tool_call>\\\\'}}}</tool_call>~<tool_call>~{'name': 'g', 'arguments': {}}~</tool_call>; <@f{'a': {'é}\\'': '</tool_call>\\\\'}}@g{}
            LLAMA; false; {'name': 'f', 'parameters': {'name': 'g'}}; @f{'name': 'g'}
            LLAMA; false; <|python_tag|>{'name': 'g', 'parameters': {}}; @g{}
            LLAMA; false; {'names': 1} {'name': 2}; {'names': 1} {'name': 2}
            LLAMA; false; {'na; {'na
            MISTRAL; false; [TOOL_CALLS] [{'name': 'g', 'arguments': {}}, {'name': 'f', 'arguments': {'a': []}}]; @g{}@f{'a': []}
            MISTRAL; false; [1] [TOOL_CALLS][{'name': 'g', 'arguments': {}, 'id': 'abcDEF123'}]; [1]@g{}
            HERMES; true; {'a': '<tool_call>'}; {'a': '<tool_call>'}
            HERMES; true; <tool_call>{'name': 'g', 'arguments': {}}</tool_call>; @g{}
            LLAMA; true; {'name': 'g', 'parameters': {}}; {'name': 'g', 'parameters': {}}
            """)
    void messagesSplitIntoContentAndCallsHoweverTheyArrive(
            ToolCallFormat format, boolean json, String message, String expected) {
        OfferedTools tools = tools(format, true, json);
        assertThat(accepts(automaton(tools), text(message))).isTrue();
        for (int length = 1; length <= message.length(); length++) {
            assertThat(parse(tools, text(message), length)).isEqualTo(text(expected));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            HERMES; Sure <<tool_call> no
            HERMES; <tool_call>{'name': 'h', 'arguments': {}}</tool_call>
            HERMES; <tool_call>{'name': 'g', 'arguments': {'a': 1}}</tool_call>
            HERMES; <tool_call>{'name': 'g', 'arguments': {}}</tool_call><tool_call>{'name': 'g', 'arguments': {}}</tool_call>
            LLAMA; {'name': 'g', 'parameters': {}} and more
            LLAMA; {<|python_tag|>print(1)
            MISTRAL; [TOOL_CALLS][]
            """)
    void aCallThatHasBegunMustBeOneValidCall(ToolCallFormat format, String message) {
        assertThat(accepts(automaton(tools(format, false, false)), text(message)))
                .isFalse();
    }
}
