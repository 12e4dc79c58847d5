package computer.autonet.ml.folder;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The file with which Ollama imports a merged model. Ollama does not run the Jinja template: it picks a similar one of its own, and
 * loses, for example, a default system message. So this file has a Go template, made of the text that surrounds probe messages.
 */
final class OllamaModelfile {
    static final String NAME = "Modelfile";

    private static final String PROBE = "AutonetProbe";

    private OllamaModelfile() {}

    static String of(ChatTokenizer tokenizer, JsonNode sampling, Consumer<String> notes) {
        var file = new StringBuilder("FROM .\n");
        // Ollama's own default is a penalty, which changes greedy text.
        file.append("PARAMETER repeat_penalty ")
                .append(sampling.path("repetition_penalty").asDouble(1))
                .append('\n');
        tokenizer
                .samplingDefaults()
                .temperature()
                .ifPresent(value ->
                        file.append("PARAMETER temperature ").append(value).append('\n'));
        for (String name : List.of("top_p", "top_k", "min_p")) {
            if (sampling.path(name).isNumber()) {
                file.append("PARAMETER ")
                        .append(name)
                        .append(' ')
                        .append(sampling.get(name))
                        .append('\n');
            }
        }
        if (tokenizer.hasTemplate()) {
            template(tokenizer)
                    .ifPresentOrElse(
                            template -> file.append("TEMPLATE \"\"\"")
                                    .append(template)
                                    .append("\"\"\"\n"),
                            () -> notes.accept(
                                    "note: the chat template cannot be translated for Ollama; add a TEMPLATE to the "
                                            + NAME));
        }
        return file.toString();
    }

    /** Empty unless the text between two messages depends only on their roles. */
    private static Optional<String> template(ChatTokenizer tokenizer) {
        List<String> plain = gaps(tokenizer, "user");
        List<String> full = gaps(tokenizer, "system", "user", "assistant", "user", "assistant", "user");
        if (plain.isEmpty() || full.isEmpty()) {
            return Optional.empty();
        }
        String afterUser = full.get(2);
        String afterReply = full.get(3);
        String end = plain.get(1);
        if (!full.subList(4, 7).equals(List.of(afterUser, afterReply, end)) || !end.startsWith(afterUser)) {
            return Optional.empty();
        }
        return Optional.of("{{ if .System }}" + literal(full.get(0)) + "{{ .System }}" + literal(full.get(1))
                + "{{ else }}" + literal(plain.get(0)) + "{{ end }}{{ range .Messages }}"
                + "{{ if eq .Role \"user\" }}{{ .Content }}" + literal(afterUser)
                + "{{ else if eq .Role \"assistant\" }}{{ .Content }}" + literal(afterReply)
                + "{{ end }}{{ end }}" + literal(end.substring(afterUser.length())));
    }

    /** The text before, between and after such messages, without a start token that Ollama adds; empty unless they appear in order. */
    private static List<String> gaps(ChatTokenizer tokenizer, String... roles) {
        List<ChatTurn> chat = IntStream.range(0, roles.length)
                .mapToObj(i -> new ChatTurn(roles[i], PROBE + i))
                .toList();
        String text;
        try {
            text = tokenizer.renderChat(chat, true);
        } catch (GenerationException refusedByTemplate) {
            return List.of();
        }
        int from =
                tokenizer.addedStartToken().filter(text::startsWith).orElse("").length();
        List<String> gaps = new ArrayList<>();
        for (ChatTurn turn : chat) {
            int at = text.indexOf(turn.content(), from);
            if (at < 0) {
                return List.of();
            }
            gaps.add(text.substring(from, at));
            from = at + turn.content().length();
        }
        gaps.add(text.substring(from));
        return gaps.stream().anyMatch(gap -> gap.contains(PROBE)) ? List.of() : gaps;
    }

    /** A Go string in ASCII without quotes or line breaks inside, so that a model's text can be neither an action nor an instruction. */
    private static String literal(String text) {
        return text.isEmpty()
                ? ""
                : text.codePoints()
                        .mapToObj(OllamaModelfile::escaped)
                        .collect(Collectors.joining("", "{{ \"", "\" }}"));
    }

    private static String escaped(int c) {
        if (c == '\n') {
            return "\\n";
        }
        return c >= ' ' && c <= '~' && c != '"' && c != '\\'
                ? Character.toString(c)
                : String.format(Locale.ROOT, "\\U%08x", c);
    }
}
