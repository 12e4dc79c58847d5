package computer.autonet.ml.folder;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Hash;
import computer.autonet.port.file.FileFormat;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A model folder's record: an unsigned in-toto Statement, version 1 (PROV-01).
 *
 * @param subjects the SHA-256 of each other file, by its relative name
 * @param cardBody the SHA-256 of the card without its metadata; empty in the first version, whose cards have none
 */
public record ModelStatement(
        RecordVersion version, SortedMap<String, Hash> subjects, Optional<Hash> cardBody, Provenance provenance) {
    public static final String FILE = "training.intoto.json";

    /** About twice what a thousand rounds of 64 solvers need. */
    static final int MAX_BYTES = 32 << 20;

    private static final int MAX_TOKENS = 2_000_000;
    private static final String TYPE = "https://in-toto.io/Statement/v1";
    private static final String SHA256 = "[0-9a-f]{64}";

    public boolean lists(String name, Hash digest) {
        return Objects.equals(subjects.get(name), digest);
    }

    byte[] toBytes() {
        ObjectNode json = JSON.createObjectNode().put("_type", TYPE);
        ArrayNode files = json.putArray("subject");
        subjects.forEach((name, digest) ->
                files.addObject().put("name", name).putObject("digest").put("sha256", digest.toHex()));
        ObjectNode predicate = json.put("predicateType", version.predicateType())
                .putObject("predicate")
                .put("origin", provenance.origin().label());
        cardBody.ifPresent(digest -> predicate.put("cardBody", digest.toHex()));
        provenance.training().ifPresent(training -> predicate.set("training", training));
        return (JsonMappers.pretty(json) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Reads an untrusted record. Unknown fields are ignored, as in-toto requires. */
    static ModelStatement parse(byte[] content) {
        JsonNode json = tree(content);
        if (!json.path("_type").asText().equals(TYPE) || !json.path("subject").isArray()) {
            throw malformed("is not an in-toto statement of version 1");
        }
        RecordVersion version = Stream.of(RecordVersion.values())
                .filter(known ->
                        known.predicateType().equals(json.path("predicateType").asText()))
                .findFirst()
                .orElseThrow(() -> malformed("has an unknown predicate type"));
        SortedMap<String, Hash> subjects = new TreeMap<>();
        for (JsonNode subject : json.path("subject")) {
            String digest = subject.at("/digest/sha256").asText();
            if (!digest.matches(SHA256) || subjects.put(subject.path("name").asText(), Hash.ofHex(digest)) != null) {
                throw malformed("does not have exactly one SHA-256 for each file");
            }
        }
        Provenance.Origin origin = Stream.of(Provenance.Origin.values())
                .filter(known ->
                        known.label().equals(json.at("/predicate/origin").asText()))
                .findFirst()
                .orElseThrow(() -> malformed("has no known origin"));
        Optional<JsonNode> training =
                Optional.of(json.at("/predicate/training")).filter(JsonNode::isObject);
        if (training.isPresent() == origin.obstacle().isPresent()) {
            throw malformed("does not fit its origin, " + origin.label());
        }
        Optional<Hash> cardBody = Optional.of(json.at("/predicate/cardBody").asText())
                .filter(digest -> version != RecordVersion.V1 && digest.matches(SHA256))
                .map(Hash::ofHex);
        return new ModelStatement(
                version, subjects, cardBody, new Provenance(origin, training.map(ModelStatement::withIntegers)));
    }

    /** The libraries of in-toto hold every number as a double, and may write 8 as 8.0. */
    private static JsonNode withIntegers(JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.properties().forEach(field -> field.setValue(withIntegers(field.getValue())));
        } else if (json instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, withIntegers(array.get(i)));
            }
        }
        return json.isDouble() && json.canConvertToExactIntegral() && json.canConvertToLong()
                ? JSON.getNodeFactory().numberNode(json.longValue())
                : json;
    }

    /** A repeated key is refused, because another program might read its other value. */
    private static JsonNode tree(byte[] content) {
        JsonFactory bounded = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxTokenCount(MAX_TOKENS)
                        .maxStringLength(1 << 20)
                        .build())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .build();
        try {
            return JsonMapper.builder(bounded)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .build()
                    .readTree(content);
        } catch (StreamConstraintsException e) {
            throw malformed("has too many, too long or too deeply nested values");
        } catch (IOException e) {
            throw malformed(FileFormat.of(content)
                    .filter(format -> !format.isText())
                    .map(format -> "is " + format.description())
                    .orElseGet(() -> syntaxError(e)));
        }
    }

    /** Quotes nothing: a stranger's file may be a link to a private one. */
    private static String syntaxError(IOException failure) {
        String message = String.valueOf(failure.getMessage());
        String place = failure instanceof JsonProcessingException json && json.getLocation() != null
                ? " in line " + json.getLocation().getLineNr()
                : "";
        if (message.startsWith("Invalid UTF-8")) {
            return "is not UTF-8 text" + place;
        }
        return (message.startsWith("Duplicate field") ? "repeats a key" : "is not valid JSON") + place;
    }

    /** The error for a record that this release cannot have written. */
    public static UserError malformed(String problem) {
        return new UserError(
                "RECORD_MALFORMED",
                FILE + " " + problem,
                "use the folder as train wrote it, or upgrade Autonet if a newer release wrote it");
    }
}
