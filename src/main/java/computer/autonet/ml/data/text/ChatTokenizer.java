package computer.autonet.ml.data.text;

import static computer.autonet.support.JsonMappers.JSON;

import ai.djl.huggingface.tokenizers.HuggingFaceTokenizer;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.template.ChatTemplate;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.ToolChat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The tokenizer and chat template of a language model (LLAMA-04). Thread-safe. */
public final class ChatTokenizer implements AutoCloseable {
    public static final String CONFIG = "tokenizer_config.json";

    private static final String CUT = ChatTemplate.TOKEN_BORDER;

    private final TokenVocabulary vocabulary;
    private final int vocabularySize;
    private final String templateSource;
    private final String toolTemplateSource;
    private final SamplingDefaults samplingDefaults;
    private final boolean asksForStartToken;
    private final Map<String, String> namedTokens = new HashMap<>();
    private final TokenizerLease lease;
    private final HuggingFaceTokenizer tokenizer;
    private final Map<String, ChatTemplate> parsed = new ConcurrentHashMap<>();

    /** Takes the preprocessing files of a model that has {@code vocabularySize} embeddings. */
    public ChatTokenizer(Map<String, byte[]> files, int vocabularySize) {
        this.vocabularySize = vocabularySize;
        JsonNode config = parse(files, CONFIG, JSON::readTree);
        JsonNode templates = config.path("chat_template");
        this.templateSource = named(templates, "default").orElse(templates.asText(""));
        this.toolTemplateSource = named(templates, "tool_use").orElse(templateSource);
        this.samplingDefaults = SamplingDefaults.of(config.path(SamplingDefaults.KEY));
        this.asksForStartToken = config.path("add_bos_token").asBoolean();
        for (String name : List.of("bos_token", "eos_token", "unk_token", "pad_token")) {
            namedTokens.put(
                    name,
                    config.path(name).path("content").asText(config.path(name).asText("")));
        }
        this.lease = new TokenizerLease(
                files.getOrDefault("tokenizer.json", new byte[0]), Map.of("padding", "false", "truncation", "false"));
        this.vocabulary =
                lease.part(TokenVocabulary.class, unused -> parse(files, "tokenizer.json", TokenVocabulary::read));
        this.tokenizer = lease.library();
    }

    private static Optional<String> named(JsonNode templates, String name) {
        return templates
                .valueStream()
                .filter(named -> named.path("name").asText().equals(name))
                .map(named -> named.path("template").asText(""))
                .findFirst();
    }

    private interface JsonReader<T> {
        T read(byte[] content) throws IOException;
    }

    private static <T> T parse(Map<String, byte[]> files, String name, JsonReader<T> reader) {
        try {
            return reader.read(files.getOrDefault(name, new byte[0]));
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

    /** Empty for a model that was saved without them. */
    public SamplingDefaults samplingDefaults() {
        return samplingDefaults;
    }

    /** Whether the config sets {@code add_bos_token} although tokenizer.json adds none; versions of transformers differ on this. */
    public boolean ignoresStartTokenSetting() {
        return asksForStartToken && encode("", true).length == 0;
    }

    /** Parsed on first use, because plain text does not need it. */
    private ChatTemplate template(JsonNode tools) {
        String source = tools.isEmpty() ? templateSource : toolTemplateSource;
        if (source.isEmpty()) {
            throw new GenerationException(
                    GenerationException.Reason.MODEL_UNSUPPORTED,
                    "the model has no chat template",
                    "use plain text, or an instruction-tuned model");
        }
        return parsed.computeIfAbsent(source, absent -> new ChatTemplate(source, namedTokens));
    }

    /** The tokenizer's own end token, which need not be the one in the model's config. */
    public Optional<Integer> endToken() {
        return namedToken("eos_token");
    }

    /** The id of the special token that the config names under this key, such as {@code bos_token}. */
    public Optional<Integer> namedToken(String key) {
        return Optional.ofNullable(vocabulary.specials().get(namedTokens.getOrDefault(key, "")));
    }

    /** The text of the {@code bos_token}, if tokenizer.json adds it to raw text. */
    public Optional<String> addedStartToken() {
        int[] added = encode("", true);
        return namedToken("bos_token")
                .filter(id -> added.length > 0 && added[0] == id)
                .map(id -> namedTokens.get("bos_token"));
    }

    /** Tokenizes raw text; {@code atStart} adds the start token of a model that has one. */
    public int[] encode(String text, boolean atStart) {
        // JNI garbles the whole string if it has an unpaired surrogate.
        long[] ids = TextTokenizer.ids(
                tokenizer, new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8), atStart);
        if (Arrays.stream(ids).anyMatch(id -> id >= vocabularySize)) {
            requireEmbeddings(ids);
            throw new DataException(
                    DataException.Reason.MODEL_MALFORMED,
                    "tokenizer.json has more than the model's " + vocabularySize + " tokens",
                    "use the tokenizer that belongs to this model");
        }
        return Arrays.stream(ids).mapToInt(Math::toIntExact).toArray();
    }

    /** Gemma 3's tokenizer has a token for images that its text models lack. That is a fault of the text, not of the model. */
    private void requireEmbeddings(long[] ids) {
        vocabulary.specials().forEach((spelling, id) -> {
            if (id >= vocabularySize && Arrays.stream(ids).anyMatch(each -> each == id)) {
                throw new GenerationException(
                        GenerationException.Reason.PROMPT_INVALID,
                        "the text spells the token " + spelling + ", for which the model has no embedding",
                        "remove it");
            }
        });
    }

    /** Only the template can write special tokens: a message cannot end its own turn or start another. */
    public int[] encodeChat(List<ChatTurn> chat, boolean generationPrompt) {
        return encodeChat(ChatTemplate.messages(chat), JSON.missingNode(), generationPrompt);
    }

    /** The prompt for the assistant's next message. */
    public int[] encodeChat(ToolChat chat) {
        return encodeChat(
                ChatMessages.parse(chat.messages()),
                ChatMessages.parse(chat.tools()),
                ChatMessages.parse(chat.variables()),
                true);
    }

    /** Takes arrays in the form of OpenAI's API. A special token in any of their strings stays text. */
    public int[] encodeChat(JsonNode messages, JsonNode tools, boolean generationPrompt) {
        return encodeChat(messages, tools, JSON.missingNode(), generationPrompt);
    }

    private int[] encodeChat(JsonNode messages, JsonNode tools, JsonNode variables, boolean generationPrompt) {
        String text = template(tools)
                .render(
                        ChatMessages.mapStrings(ChatMessages.forTemplate(messages), this::cutSpecials),
                        ChatMessages.mapStrings(tools, this::cutSpecials),
                        ChatMessages.mapStrings(variables, this::cutSpecials),
                        generationPrompt);
        return encodePieces(text);
    }

    /** Tokenizes a text that continues a prompt. A special token that it spells out stays text. */
    public int[] encodeText(String text) {
        return encodePieces(cutSpecials(text));
    }

    private int[] encodePieces(String text) {
        return Stream.of(text.split(CUT, -1))
                .flatMapToInt(piece -> Arrays.stream(encode(piece, false)))
                .toArray();
    }

    /** The text that {@link #encodeChat(List, boolean)} tokenizes. */
    public String renderChat(List<ChatTurn> chat, boolean generationPrompt) {
        return renderChat(ChatTemplate.messages(chat), JSON.missingNode(), generationPrompt);
    }

    /** The text that {@link #encodeChat(ToolChat)} tokenizes. */
    public String renderChat(ToolChat chat) {
        JsonNode tools = ChatMessages.parse(chat.tools());
        return template(tools)
                .render(
                        ChatMessages.forTemplate(ChatMessages.parse(chat.messages())),
                        tools,
                        ChatMessages.parse(chat.variables()),
                        true);
    }

    /** The text that {@link #encodeChat(JsonNode, JsonNode, boolean)} tokenizes. */
    public String renderChat(JsonNode messages, JsonNode tools, boolean generationPrompt) {
        return template(tools).render(ChatMessages.forTemplate(messages), tools, generationPrompt);
    }

    private String cutSpecials(String text) {
        String result = text;
        for (String special : vocabulary.specials().keySet()) {
            if (result.contains(special)) {
                int cut = special.offsetByCodePoints(0, 1);
                result = result.replace(special, special.substring(0, cut) + CUT + special.substring(cut));
            }
        }
        return result;
    }

    /** The bytes of a token; none for a special or unused one. */
    public byte[] bytes(int id) {
        return vocabulary.bytes(id);
    }

    @Override
    public void close() {
        lease.close();
    }
}
