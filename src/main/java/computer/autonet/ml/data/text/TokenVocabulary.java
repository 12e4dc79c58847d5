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
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The bytes of each token in a {@code tokenizer.json}. The library decodes only to strings, which loses partial characters. */
final class TokenVocabulary {
    private static final Pattern BYTE_TOKEN = Pattern.compile("<0x\\p{XDigit}{2}>");

    /** Byte-level BPE writes these bytes as the characters from U+0100 on, and all others as themselves. */
    private static final int[] INVISIBLE_BYTES = IntStream.range(0, 256)
            .filter(b -> b <= ' ' || (b >= 0x7f && b <= 0xa0) || b == 0xad)
            .toArray();

    private final Map<Integer, byte[]> bytes = new HashMap<>();
    private final Map<String, Integer> specials = new TreeMap<>();

    /** Builds no tree of the merges, which are most of the file. */
    static TokenVocabulary read(byte[] file) throws IOException {
        // Interning the name of each token would take as long as all the rest.
        JsonFactory factory = JsonFactory.builder()
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .build();
        try (JsonParser parser = factory.createParser(file)) {
            parser.nextToken();
            return new TokenVocabulary(withoutMerges(parser, false));
        }
    }

    private static JsonNode withoutMerges(JsonParser parser, boolean inModel) throws IOException {
        ObjectNode object = JSON.createObjectNode();
        if (!parser.isExpectedStartObjectToken()) {
            parser.skipChildren();
            return object;
        }
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            if (inModel && name.equals("merges")) {
                parser.skipChildren();
            } else {
                object.set(
                        name, !inModel && name.equals("model") ? withoutMerges(parser, true) : JSON.readTree(parser));
            }
        }
        return object;
    }

    private TokenVocabulary(JsonNode definition) {
        boolean byteLevel = definition.path("decoder").findValuesAsText("type").contains("ByteLevel");
        Function<String, byte[]> decode =
                byteLevel ? TokenVocabulary::fromByteLevel : TokenVocabulary::fromSentencePiece;
        JsonNode entries = definition.path("model").path("vocab");
        entries.properties().forEach(entry -> bytes.put(entry.getValue().asInt(), decode.apply(entry.getKey())));
        for (int id = 0; entries.isArray() && id < entries.size(); id++) {
            bytes.put(id, decode.apply(entries.get(id).path(0).asText()));
        }
        for (JsonNode added : definition.path("added_tokens")) {
            String content = added.path("content").asText();
            int id = added.path("id").asInt();
            if (added.path("special").asBoolean() && !content.isEmpty()) {
                specials.put(content, id);
                bytes.remove(id);
            } else {
                bytes.putIfAbsent(id, content.getBytes(StandardCharsets.UTF_8));
            }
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
        return bytes.getOrDefault(id, new byte[0]).clone();
    }

    /** The ids of the special tokens, by their spelling. */
    Map<String, Integer> specials() {
        return Collections.unmodifiableMap(specials);
    }
}
