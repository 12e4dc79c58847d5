package computer.autonet.ml.data.text;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.weights.Safetensors;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The settings in an encoder's {@code tokenizer_config.json} that transformers prefers to those in {@code tokenizer.json} (DATA-47). */
public final class TokenizerSettings {
    /** The classes that normalize texts by their settings. */
    private static final Pattern BERT =
            Pattern.compile("((Distil|Mobile|Squeeze|Conv)?Bert|MPNet|Electra|DPR[A-Za-z]+)Tokenizer(Fast)?");

    /** The other classes that add nothing to their tokenizer.json. */
    private static final Pattern PLAIN = Pattern.compile(
            "(PreTrained|(XLM)?Roberta|Camembert|Albert|Deberta(V2)?|Bart|T5|GPT2|Llama|Gemma|Qwen2)Tokenizer(Fast)?"
                    + "|(Herbert|Barthez|BigBird|Longformer|RemBert|XLNet|GPTNeoX|Bloom)Tokenizer(Fast)?|TokenizersBackend");

    private static final Set<String> SECTIONS = Set.of("truncation", "normalizer", "pre_tokenizer");
    private static final String SIDE = "truncation_side";

    private final JsonNode config;
    private final String type;

    /**
     * Throws MODEL_UNSUPPORTED for a class of tokenizer that splits texts with code of its own.
     *
     * @param model the content of {@code config.json}, which may name the class too
     */
    public TokenizerSettings(JsonNode config, JsonNode model) {
        this.config = config;
        String usual = switch (model.path("model_type").asText()) {
            case "bert", "distilbert", "mpnet" -> "BertTokenizer";
            case "roberta" -> "RobertaTokenizer";
            default -> "PreTrainedTokenizer";
        };
        type = config.path("tokenizer_class")
                .asText(model.path("tokenizer_class").asText(usual));
        if (!BERT.matcher(type).matches() && !PLAIN.matcher(type).matches()) {
            throw new DataException(
                    DataException.Reason.MODEL_UNSUPPORTED,
                    "the model's tokenizer_class " + Safetensors.quote(type)
                            + " splits texts in a way that is not supported",
                    "choose another model, such as one that is built on XLM-RoBERTa");
        }
    }

    /** The same settings, except that a long text keeps its start. */
    public TokenizerSettings keepingStarts() {
        ObjectNode without = config instanceof ObjectNode object ? object.deepCopy() : JSON.createObjectNode();
        return new TokenizerSettings(without.put("tokenizer_class", type).put(SIDE, "right"), JSON.missingNode());
    }

    /** This tokenizer.json with the settings. One that agrees with them keeps its bytes, and so its function's id. */
    public byte[] follow(byte[] tokenizer) {
        try {
            ObjectNode declared = sections(tokenizer);
            ObjectNode wanted = apply(declared.deepCopy());
            return wanted.equals(declared)
                    ? tokenizer
                    : JSON.writeValueAsBytes(((ObjectNode) JSON.readTree(tokenizer)).setAll(wanted));
        } catch (IOException e) {
            throw TextTokenizer.unusable(e);
        }
    }

    /** A function's preprocessing files for this tokenizer.json. */
    public Map<String, byte[]> files(byte[] tokenizer) {
        Map<String, byte[]> files = new TreeMap<>(Map.of("tokenizer.json", follow(tokenizer)));
        if (config.path(SIDE).asText().equals("left")) {
            files.put(
                    ChatTokenizer.CONFIG,
                    JSON.createObjectNode().put(SIDE, "left").toString().getBytes(UTF_8));
        }
        return files;
    }

    /** Whether a model with these preprocessing files reads the end of a long text. */
    public static boolean keepsEnds(Map<String, byte[]> files) {
        return SentenceTokenizer.settings(files, ChatTokenizer.CONFIG)
                .path(SIDE)
                .asText()
                .equals("left");
    }

    /** They precede the vocabulary, whose tree would take up to a second to build. */
    private static ObjectNode sections(byte[] tokenizer) throws IOException {
        ObjectNode sections = JSON.createObjectNode();
        try (JsonParser json = JSON.createParser(tokenizer)) {
            json.nextToken();
            while (sections.size() < SECTIONS.size() && json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                json.nextToken();
                if (SECTIONS.contains(name)) {
                    sections.set(name, json.readValueAsTree());
                } else {
                    json.skipChildren();
                }
            }
        }
        return sections;
    }

    private ObjectNode apply(ObjectNode sections) {
        if (BERT.matcher(type).matches()
                && sections.at("/normalizer/type").asText().equals("BertNormalizer")) {
            copy("do_lower_case", sections, "normalizer", "lowercase");
            copy("tokenize_chinese_chars", sections, "normalizer", "handle_chinese_chars");
            copy("strip_accents", sections, "normalizer", "strip_accents");
        }
        if (type.startsWith("Roberta")
                && sections.at("/pre_tokenizer/type").asText().equals("ByteLevel")) {
            copy("add_prefix_space", sections, "pre_tokenizer", "add_prefix_space");
        }
        boolean left = config.path(SIDE).asText().equals("left");
        if (config.hasNonNull(SIDE)
                && left != sections.at("/truncation/direction").asText().equals("Left")) {
            // TextTokenizer replaces all but the direction.
            sections.putObject("truncation")
                    .put("direction", left ? "Left" : "Right")
                    .put("max_length", TextTokenizer.MAX_TOKENS)
                    .put("strategy", "LongestFirst")
                    .put("stride", 0);
        }
        return sections;
    }

    private void copy(String setting, ObjectNode sections, String section, String field) {
        if (config.path(setting).isBoolean()) {
            sections.withObjectProperty(section).set(field, config.get(setting));
        }
    }
}
