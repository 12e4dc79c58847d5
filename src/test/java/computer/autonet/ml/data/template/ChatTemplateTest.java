package computer.autonet.ml.data.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationException;
import computer.autonet.testkit.PythonPeer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** LLAMA-04 */
class ChatTemplateTest {
    private static final List<ChatTurn> CHAT = List.of(
            new ChatTurn("system", " Be brief.\n"),
            new ChatTurn("user", "{{ 1 }}"),
            new ChatTurn("assistant", "a</t>b"));

    /** Templates and their output for {@link #CHAT}. */
    private static final Map<String, String> CASES = new TreeMap<>(Map.of(
            "{% for m in messages %}\n  {% if loop.first %}\n{{ bos_token }}\n  {% elif not loop.last %}\n{{ m['content'] }}\n{% else %}.{% endif %}{% endfor %}\n",
                    "<s>\n{{ 1 }}\n.",
            "a \n{#- {{ #}\n {{- '}}\\n' + messages[0].content | trim + \"\\\"\" -}} \n b\n", "a}}\nBe brief.\"b",
            "{% set messages = messages[1:] %}{% for m in messages %}{{ (m.role == 'user') != (loop.index0 % 2 == 0) }}{% endfor %}",
                    "FalseFalse",
            "{% set n = namespace(k=0) %}{% set x = 1 %}{% for m in messages if m.role not in ['user'] %}{% set n.k = n.k + loop.index * 2 %}{% set x = 2 %}{% endfor %}{{ n.k ~ x }}",
                    "61",
            "{% if tools is not none and tools %}{{ tools | tojson(indent=4) }}{% for k, v in tools | items %}{% endfor %}{% endif %}{{ 'x' if not date is defined else date }}",
                    "x",
            "{{ messages[-1].content.split('</t>')[-1] | capitalize }}{{ messages | length - 1 }}{{ 'tool_calls' in messages[0] or messages[0].name | default('n') }}",
                    "B2n"));

    private static String render(String source) {
        return new ChatTemplate(source, Map.of("bos_token", "<s>")).render(CHAT, true);
    }

    @Test
    void rendersTheConstructsOfCommonTemplates() {
        CASES.forEach(
                (source, expected) -> assertThat(render(source)).as(source).isEqualTo(expected));
    }

    @Test
    @Tag("models")
    void transformersRendersTheSame() throws Exception {
        var json = new ObjectMapper();
        String rendered = PythonPeer.run(
                Path.of("src/test/python/chat_templates.py"),
                json.writeValueAsString(CHAT),
                json.writeValueAsString(CASES.keySet()));
        assertThat(json.readValue(rendered, String[].class)).containsExactlyElementsOf(CASES.values());
    }

    @Test
    void aTemplateCanRefuseAChat() {
        assertThatThrownBy(() -> render("{{ raise_exception('Roles must alternate') }}"))
                .hasMessageContainingAll("PROMPT_INVALID", "Roles must alternate");
    }

    @Test
    void timeMemoryAndDepthAreBounded() {
        for (String source : List.of(
                "{% for a in messages %}".repeat(30) + "{% endfor %}".repeat(30),
                "{% set a = 'x' %}" + "{% set a = a + a %}".repeat(60),
                "{% set a = [a, a] %}{% set b = [b, b] %}".repeat(60) + "{{ a == b }}",
                "{{" + "(".repeat(9_000) + "}}",
                "{% if 1 %}".repeat(5_000),
                "{% include 'other' %}",
                "{{ messages.getClass() }}")) {
            assertThatThrownBy(() -> render(source)).hasMessageStartingWith("MODEL_UNSUPPORTED");
        }
    }

    @Test
    void aMutatedTemplateIsRenderedOrRefused() {
        var random = new SplittableRandom(1);
        String all = String.join("", CASES.keySet());
        int refused = 0;
        for (int i = 0; i < 2_000; i++) {
            int at = random.nextInt(all.length() - 9);
            int from = random.nextInt(all.length() - 9);
            String source = all.substring(0, at)
                    + all.substring(from, from + random.nextInt(4))
                    + all.substring(at + random.nextInt(9));
            try {
                render(source);
            } catch (RuntimeException e) {
                assertThat(e).as(source).isInstanceOf(GenerationException.class);
                refused++;
            }
        }
        assertThat(refused).isBetween(500, 1_900);
    }
}
