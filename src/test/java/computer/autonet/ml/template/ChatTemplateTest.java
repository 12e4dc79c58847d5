package computer.autonet.ml.template;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationException;
import computer.autonet.testkit.PythonPeer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    /** Constructs of templates for reasoning models and tools. */
    private static final Map<String, String> LATER_CASES = new TreeMap<>(Map.of(
            "{% for m in messages[::-1] %}{{ m.role[0] }}{% endfor %}{{ 'abcdef'[4:0:-2] ~ 'abcde'[::2] ~ '\\n.a.\\n'.strip('.\\n') }}",
                    "ausecacea",
            "{% set m = {'a': {'b': [1, none, true]}, 'c': \"é'\\n\"} %}{{ m | tojson }}{{ m }}",
                    "{\"a\": {\"b\": [1, null, true]}, \"c\": \"é'\\n\"}{'a': {'b': [1, None, True]}, 'c': \"é'\\n\"}",
            "{{ {'b': [], 'a': ['é']} | tojson(indent=1, sort_keys=true, ensure_ascii=true) }}",
                    "{\n \"a\": [\n  \"\\u00e9\"\n ],\n \"b\": []\n}",
            "{% set users = messages | selectattr('role', 'equalto', 'user') | list %}{{ messages[1] == users[-1] }}{{ messages | rejectattr('name', 'defined') | map(attribute='role') | map('upper') | join('/') }}",
                    "TrueSYSTEM/USER/ASSISTANT",
            "{{ '<' + '&' | safe + '\"' }}{{ '<' ~ '&' | safe }}", "&lt;&&#34;<&",
            "{% set text %} a{{ 7 // 2 }} {% endset %}{{ text | trim }}{{ strftime_now('%d %B %Y') }}",
                    "a326 July 2024",
            "{% for k, v in {'x': 1, 'y': 2, 'z': 3, 'w': 4}.items() %}{% if v == 2 %}{% continue %}{% endif %}{{ k ~ loop.revindex }}{% if v is eq 3 %}{% break %}{% endif %}{% endfor %}",
                    "x4z2",
            "{% macro down(n, end='!') %}{{ n ~ i ~ (down(n - 1, end=end) if n else end) }}{% endmacro %}{% for i in range(1, 3) %}{{ down(i) }}{% endfor %}",
                    "10!210!"));

    private static final String TOOL_CHAT = """
            [{"role": "system", "content": "Be brief."}, {"role": "user", "content": "Weather in Köln?"},
             {"role": "assistant", "content": "", "tool_calls": [{"id": "abcdef123", "type": "function",
               "function": {"name": "weather", "arguments": {"city": "Köln", "days": 2, "step": 0.5}}}]},
             {"role": "tool", "tool_call_id": "abcdef123", "name": "weather", "content": "12 \\"C\\""}]""";

    private static final String TOOLS = """
            [{"type": "function", "function": {"name": "weather", "description": "Today's <weather>.", "parameters":
              {"type": "object", "required": ["city"], "properties": {"city": {"type": "string", "description": "A name."},
               "step": {"type": "number", "description": "Hours.", "minimum": 1e-5, "maximum": 30000000000}}}}}]""";

    static {
        CASES.putAll(LATER_CASES);
    }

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
    void transformersRendersTheSame(@TempDir Path folder) throws Exception {
        JsonNode messages = ChatTemplate.messages(CHAT);
        assertThat(inTransformers(folder, CASES.keySet(), List.of(new Chat(messages, JSON.createArrayNode(), true))))
                .containsExactlyElementsOf(CASES.values());
    }

    private record Chat(JsonNode messages, JsonNode tools, boolean prompt) {}

    /** Each template's text for each chat; null where it fails. */
    private static String[] inTransformers(Path folder, Collection<String> templates, List<Chat> chats)
            throws Exception {
        Path cases = folder.resolve("cases.json");
        JSON.writeValue(cases.toFile(), Map.of("templates", templates, "chats", chats));
        return JSON.readValue(
                PythonPeer.run(Path.of("src/test/python/chat_templates.py"), cases.toString()), String[].class);
    }

    /** Models' templates have many licences, so none is in this repository. */
    @Test
    @Tag("models")
    void aPublishedTemplateIsRenderedAsInTransformersOrRefused(@TempDir Path folder) throws Exception {
        String published = System.getProperty("autonet.templates", "");
        assumeFalse(
                published.isEmpty(),
                "set -Dautonet.templates to a folder of .jinja files, such as TRL's chat_templates");
        Map<Path, String> sources = new TreeMap<>();
        try (var files = Files.newDirectoryStream(Path.of(published), "*.jinja")) {
            for (Path file : files) {
                sources.put(file.getFileName(), Files.readString(file));
            }
        }
        var user = new ChatTurn("user", " Hi\n");
        var reply = new ChatTurn("assistant", "<think>\nHm.\n</think>\n\nHello.");
        JsonNode none = JSON.createArrayNode();
        List<Chat> chats = List.of(
                new Chat(ChatTemplate.messages(List.of(user)), none, true),
                new Chat(ChatTemplate.messages(CHAT), none, false),
                new Chat(ChatTemplate.messages(List.of(user, reply)), none, false),
                new Chat(ChatTemplate.messages(List.of(user, reply, CHAT.get(1))), none, true),
                new Chat(ChatTemplate.messages(List.of(user)), JSON.readTree(TOOLS), true),
                new Chat(JSON.readTree(TOOL_CHAT), JSON.readTree(TOOLS), true));
        // A template that can do without a clock is told that there is none.
        List<String> clockless = sources.values().stream()
                .map(source -> source.replace("strftime_now is ", "no_clock is "))
                .toList();
        var expected = Arrays.asList(inTransformers(folder, clockless, chats)).iterator();
        Map<Path, String> refused = new TreeMap<>();
        List<String> differences = new ArrayList<>();
        sources.forEach((name, source) -> chats.forEach(chat -> {
            String text = expected.next();
            try {
                String own = new ChatTemplate(source, Map.of("bos_token", "<s>", "eos_token", "</s>"))
                        .render(chat.messages(), chat.tools(), chat.prompt());
                if (text != null && !text.equals(own)) {
                    int at = Math.max(0, Arrays.mismatch(text.toCharArray(), own.toCharArray()) - 20);
                    differences.add(name + ": " + excerpt(own, at) + " instead of " + excerpt(text, at));
                }
            } catch (GenerationException e) {
                if (text != null) {
                    refused.putIfAbsent(name, "chat " + chats.indexOf(chat) + ": " + e.problem());
                }
            }
        }));
        refused.forEach((name, problem) -> System.out.println(name + ", " + problem));
        System.out.println(refused.size() + " of " + sources.size() + " templates are refused for some chat");
        differences.stream().distinct().forEach(System.out::println);
        assertThat(differences.size()).isZero();
        assertThat(refused).hasSizeLessThan(sources.size() / 4 + 1);
    }

    private static JsonNode excerpt(String text, int from) {
        return JSON.valueToTree(text.substring(from, Math.min(text.length(), from + 70)));
    }

    @Test
    void numbersInToolsAreWrittenAsInPython() throws Exception {
        JsonNode tools = JSON.readTree("[1e-5, 0.0001, 2.50, 1e15, 1.5e16, 30000000000, -0.0]");
        assertThat(new ChatTemplate("{{ tools | tojson }}", Map.of()).render(ChatTemplate.messages(CHAT), tools, true))
                .isEqualTo("[1e-05, 0.0001, 2.5, 1000000000000000.0, 1.5e+16, 30000000000, -0.0]");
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
                "{% set a = [] %}" + "{% set a = [a, a] %}".repeat(60) + "{{ a | tojson }}",
                "{% set n = namespace(a=[]) %}{% for i in range(9000) %}{% set n.a = [n.a] %}{% endfor %}{{ n.a }}",
                "{% macro f() %}{{ f() }}{% endmacro %}{{ f() }}",
                "{{ range(999999999) }}",
                "{{ range(500000) | length }}",
                "{{ 'x' * 999999999 }}",
                "{{ ['a' * 50000] | replace('a' * 25000 ~ 'b', '') | length }}",
                "{{ {'a' * 50000: 1} | length }}",
                "{% for i in range(9000) %}" + "{% macro f() %}{% endmacro %}".repeat(1_000) + "{% endfor %}",
                "{% break %}",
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
