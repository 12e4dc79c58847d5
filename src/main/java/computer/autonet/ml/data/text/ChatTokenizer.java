package computer.autonet.ml.data.text;

import static computer.autonet.support.JsonMappers.JSON;

import ai.djl.huggingface.tokenizers.HuggingFaceTokenizer;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.template.ChatTemplate;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tokenizer and chat template of a language model (LLAMA-04). Thread-safe. */
public final class ChatTokenizer implements AutoCloseable {
    public static final String CONFIG = "tokenizer_config.json";

    /** A Unicode noncharacter that marks where a text is cut, so that no token spans the cut. */
    private static final String CUT = Character.toString(0xFDD0);

    private final TokenVocabulary vocabulary;
    private final int vocabularySize;
    private final String templateSource;
    private final Map<String, String> namedTokens = new HashMap<>();
    private final HuggingFaceTokenizer tokenizer;
    private @Nullable ChatTemplate template;

    /** Takes the preprocessing files of a model that has {@code vocabularySize} embeddings. */
    public ChatTokenizer(Map<String, byte[]> files, int vocabularySize) {
        this.vocabulary = new TokenVocabulary(json(files, "tokenizer.json"));
        this.vocabularySize = vocabularySize;
        JsonNode config = json(files, CONFIG);
        JsonNode templates = config.path("chat_template");
        this.templateSource = templates
                .valueStream()
                .filter(named -> named.path("name").asText().equals("default"))
                .map(named -> named.path("template"))
                .findFirst()
                .orElse(templates)
                .asText("");
        for (String name : List.of("bos_token", "eos_token", "unk_token", "pad_token")) {
            namedTokens.put(
                    name,
                    config.path(name).path("content").asText(config.path(name).asText("")));
        }
        this.tokenizer = TextTokenizer.load(
                files.getOrDefault("tokenizer.json", new byte[0]), Map.of("padding", "false", "truncation", "false"));
    }

    private static JsonNode json(Map<String, byte[]> files, String name) {
        try {
            return JSON.readTree(files.getOrDefault(name, new byte[0]));
        } catch (IOException e) {
            throw new DataException(
                    DataException.Reason.MODEL_MALFORMED,
                    "the model's " + name + " is not valid JSON",
                    "fetch the model again",
                    e);
        }
    }

    public boolean hasTemplate() {
        return !templateSource.isEmpty();
    }

    /** Parsed on first use, because plain text does not need it. */
    private synchronized ChatTemplate template() {
        if (!hasTemplate()) {
            throw new GenerationException(
                    GenerationException.Reason.MODEL_UNSUPPORTED,
                    "the model has no chat template",
                    "use plain text, or an instruction-tuned model");
        }
        if (template == null) {
            template = new ChatTemplate(templateSource, namedTokens);
        }
        return template;
    }

    /** The tokenizer's own end token, which need not be the one in the model's config. */
    public Optional<Integer> endToken() {
        return Optional.ofNullable(vocabulary.specials().get(namedTokens.getOrDefault("eos_token", "")));
    }

    /** Tokenizes raw text; {@code atStart} adds the start token of a model that has one. */
    public int[] encode(String text, boolean atStart) {
        long[] ids;
        try {
            // JNI garbles the whole string if it has an unpaired surrogate.
            ids = tokenizer
                    .encode(new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8), atStart, false)
                    .getIds();
        } catch (RuntimeException e) {
            throw TextTokenizer.unusable(e);
        }
        if (Arrays.stream(ids).anyMatch(id -> id >= vocabularySize)) {
            throw new DataException(
                    DataException.Reason.MODEL_MALFORMED,
                    "tokenizer.json has more than the model's " + vocabularySize + " tokens",
                    "use the tokenizer that belongs to this model");
        }
        return Arrays.stream(ids).mapToInt(Math::toIntExact).toArray();
    }

    /** Only the template can write special tokens: a message cannot end its own turn or start another. */
    public int[] encodeChat(List<ChatTurn> chat, boolean generationPrompt) {
        List<ChatTurn> literal = chat.stream()
                .map(turn -> new ChatTurn(cutSpecials(turn.role()), cutSpecials(turn.content())))
                .toList();
        return Stream.of(template().render(literal, generationPrompt).split(CUT, -1))
                .flatMapToInt(piece -> Arrays.stream(encode(piece, false)))
                .toArray();
    }

    private String cutSpecials(String text) {
        String result = text;
        for (String special : vocabulary.specials().keySet()) {
            int cut = special.offsetByCodePoints(0, 1);
            result = result.replace(special, special.substring(0, cut) + CUT + special.substring(cut));
        }
        return result;
    }

    /** The bytes of a token; none for a special or unused one. */
    public byte[] bytes(int id) {
        return vocabulary.bytes(id);
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
