package computer.autonet.ml.data.text;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The bytes of each token in a {@code tokenizer.json}. The library decodes only to strings, which loses partial characters. */
final class TokenVocabulary {
    private static final Pattern BYTE_TOKEN = Pattern.compile("<0x\\p{XDigit}{2}>");

    /** Byte-level BPE writes these bytes as the characters from U+0100 on, and all others as themselves. */
    private static final int[] INVISIBLE_BYTES = IntStream.range(0, 256)
            .filter(b -> b <= ' ' || (b >= 0x7f && b <= 0xa0) || b == 0xad)
            .toArray();

    /** As the file spells them. Most are never generated, so each is decoded when it is asked for. */
    private final Map<Integer, String> spellings = new HashMap<>();

    private final Map<Integer, byte[]> added = new HashMap<>();
    private final Map<String, Integer> specials = new TreeMap<>();
    private boolean byteLevel;

    private TokenVocabulary() {}

    /** Builds no tree of the vocabulary and the merges, which are most of the file. */
    static TokenVocabulary read(byte[] file) throws IOException {
        // Interning the name of each token would take as long as all the rest.
        JsonFactory factory = JsonFactory.builder()
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .build();
        var vocabulary = new TokenVocabulary();
        ObjectNode definition = JSON.createObjectNode();
        try (JsonParser parser = factory.createParser(file)) {
            parser.nextToken();
            for (String name = firstField(parser); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                if (name.equals("model")) {
                    vocabulary.readModel(parser);
                } else {
                    definition.set(name, JSON.readTree(parser));
                }
            }
        }
        vocabulary.byteLevel =
                definition.path("decoder").findValuesAsText("type").contains("ByteLevel");
        definition.path("added_tokens").forEach(vocabulary::add);
        return vocabulary;
    }

    /** Null for an empty object, and for any other value, which it skips. */
    private static @Nullable String firstField(JsonParser parser) throws IOException {
        if (parser.isExpectedStartObjectToken()) {
            return parser.nextFieldName();
        }
        parser.skipChildren();
        return null;
    }

    private void readModel(JsonParser parser) throws IOException {
        for (String name = firstField(parser); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            if (!name.equals("vocab")) {
                parser.skipChildren();
            } else if (parser.isExpectedStartArrayToken()) {
                JsonNode scored = JSON.readTree(parser);
                for (int id = 0; id < scored.size(); id++) {
                    spellings.put(id, scored.get(id).path(0).asText());
                }
            } else {
                for (String token = firstField(parser); token != null; token = parser.nextFieldName()) {
                    parser.nextToken();
                    spellings.put(parser.getValueAsInt(), token);
                    parser.skipChildren();
                }
            }
        }
    }

    private void add(JsonNode token) {
        String content = token.path("content").asText();
        int id = token.path("id").asInt();
        if (token.path("special").asBoolean() && !content.isEmpty()) {
            specials.put(content, id);
            spellings.remove(id);
            added.remove(id);
        } else {
            added.putIfAbsent(id, content.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static byte[] fromByteLevel(String token) {
        byte[] decoded = new byte[token.length()];
        for (int i = 0; i < decoded.length; i++) {
            char c = token.charAt(i);
            if (c >= 256 + INVISIBLE_BYTES.length) {
                return token.getBytes(StandardCharsets.UTF_8);
            }
            decoded[i] = (byte) (c < 256 ? c : INVISIBLE_BYTES[c - 256]);
        }
        return decoded;
    }

    private static byte[] fromSentencePiece(String token) {
        return BYTE_TOKEN.matcher(token).matches()
                ? HexFormat.of().parseHex(token.substring(3, 5))
                : token.replace('▁', ' ').getBytes(StandardCharsets.UTF_8);
    }

    byte[] bytes(int id) {
        String spelling = spellings.get(id);
        if (spelling == null) {
            return added.getOrDefault(id, new byte[0]).clone();
        }
        return byteLevel ? fromByteLevel(spelling) : fromSentencePiece(spelling);
    }

    /** The ids of the special tokens, by their spelling. */
    Map<String, Integer> specials() {
        return Collections.unmodifiableMap(specials);
    }
}
