package computer.autonet.ml.data.text;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Tables;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.weights.Safetensors;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the {@code tokenizer.json} of a model that has only a {@code vocab.txt}, as transformers does for BERT (DATA-11). */
public final class WordPieceVocabulary {
    public static final String FILE = "vocab.txt";
    public static final String ADDED_TOKENS = "added_tokens.json";

    private static final Pattern TOKENIZER_CLASS = Pattern.compile("((Distil)?Bert|MPNet|Electra)Tokenizer(Fast)?");
    private static final int MAX_WORD_CHARS = 100;

    private final JsonNode config;
    private final boolean mpnet;
    private final Map<String, Integer> vocabulary = new LinkedHashMap<>();

    private WordPieceVocabulary(String lines, JsonNode config, boolean mpnet) {
        this.config = config;
        this.mpnet = mpnet;
        String[] tokens = lines.replaceFirst("^\ufeff", "").split("\r?\n", -1);
        int count = tokens[tokens.length - 1].isEmpty() ? tokens.length - 1 : tokens.length;
        for (int id = 0; id < count; id++) {
            vocabulary.put(tokens[id], id);
        }
    }

    /**
     * The same files give the same bytes.
     *
     * @param lines one token on each, whose number from 0 is its id
     * @param config the content of {@code tokenizer_config.json}
     * @param added the content of {@link #ADDED_TOKENS}
     */
    public static byte[] toTokenizer(String lines, JsonNode config, JsonNode added, String modelType) {
        String type =
                config.path("tokenizer_class").asText(modelType.equals("mpnet") ? "MPNetTokenizer" : "BertTokenizer");
        if (!TOKENIZER_CLASS.matcher(type).matches()
                || !config.path("do_basic_tokenize").asBoolean(true)) {
            throw new DataException(
                    DataException.Reason.MODEL_UNSUPPORTED,
                    "the model has no tokenizer.json, and its " + Safetensors.quote(type)
                            + " does not split texts as BERT does",
                    "save the tokenizer with a current transformers, or choose another model");
        }
        return new WordPieceVocabulary(lines, config, type.startsWith("MPNet"))
                .toJson(added)
                .toString()
                .getBytes(UTF_8);
    }

    private ObjectNode toJson(JsonNode added) {
        String unknown = required(special("unk_token", "[UNK]", "[UNK]"));
        String first = required(special("cls_token", "[CLS]", "<s>"));
        String separator = required(special("sep_token", "[SEP]", "</s>"));
        ObjectNode json = JSON.createObjectNode().put("version", "1.0");
        json.putPOJO(
                "added_tokens",
                addedTokens(
                        added,
                        List.of(
                                unknown,
                                first,
                                separator,
                                special("pad_token", "[PAD]", "<pad>"),
                                special("mask_token", "[MASK]", "<mask>"))));
        json.putObject("normalizer")
                .put("type", "BertNormalizer")
                .put("clean_text", true)
                .put(
                        "handle_chinese_chars",
                        config.path("tokenize_chinese_chars").asBoolean(true))
                .put("lowercase", config.path("do_lower_case").asBoolean(true))
                .set(
                        "strip_accents",
                        config.path("strip_accents").isBoolean() ? config.get("strip_accents") : json.nullNode());
        json.putObject("pre_tokenizer").put("type", "BertPreTokenizer");
        // MPNet has two separators between the texts of a pair, as RoBERTa has.
        ObjectNode frame = json.putObject("post_processor").put("type", mpnet ? "RobertaProcessing" : "BertProcessing");
        frame.putArray("cls").add(first).add(vocabulary.get(first));
        frame.putArray("sep").add(separator).add(vocabulary.get(separator));
        if (mpnet) {
            frame.put("trim_offsets", false).put("add_prefix_space", false);
        }
        json.putObject("model")
                .put("type", "WordPiece")
                .put("unk_token", unknown)
                .put("continuing_subword_prefix", "##")
                .put("max_input_chars_per_word", MAX_WORD_CHARS)
                .putPOJO("vocab", vocabulary);
        return json;
    }

    /** The tokens that are found in a text before it is split into words, by id. */
    private Collection<ObjectNode> addedTokens(JsonNode added, List<String> specials) {
        SortedMap<Integer, ObjectNode> tokens = new TreeMap<>();
        added.forEachEntry(
                (content, id) -> tokens.put(id.asInt(), addedToken(id.asInt(), content, specials.contains(content))));
        specials.stream()
                .filter(vocabulary::containsKey)
                .forEach(content -> tokens.put(
                        Tables.at(vocabulary, content), addedToken(Tables.at(vocabulary, content), content, true)));
        config.path("added_tokens_decoder").forEachEntry((key, token) -> {
            if (key.matches("[0-9]{1,9}")) {
                int id = Integer.parseInt(key);
                ObjectNode entry = addedToken(
                        id,
                        token.path("content").asText(),
                        token.path("special").asBoolean());
                Stream.of("single_word", "lstrip", "rstrip", "normalized")
                        .filter(flag -> token.path(flag).isBoolean())
                        .forEach(flag -> entry.set(flag, token.get(flag)));
                tokens.put(id, entry);
            }
        });
        return tokens.values();
    }

    private static ObjectNode addedToken(int id, String content, boolean special) {
        return JSON.createObjectNode()
                .put("id", id)
                .put("content", content)
                .put("single_word", false)
                .put("lstrip", false)
                .put("rstrip", false)
                .put("normalized", !special)
                .put("special", special);
    }

    /** The config gives a token as a string, or as an object with its content. */
    private String special(String key, String ofBert, String ofMpnet) {
        JsonNode token = config.path(key);
        return (token.isObject() ? token.path("content") : token).asText(mpnet ? ofMpnet : ofBert);
    }

    private String required(String token) {
        if (!vocabulary.containsKey(token)) {
            throw new DataException(
                    DataException.Reason.MODEL_MALFORMED,
                    "the model's " + FILE + " has no line " + Safetensors.quote(token),
                    "download it again; in a Git clone, run git lfs pull");
        }
        return token;
    }
}
