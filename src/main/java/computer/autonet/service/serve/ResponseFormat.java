package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.grammar.ContentFormat;
import computer.autonet.ml.grammar.SchemaException;
import java.util.Optional;

/** Reads {@code response_format}, and the choices in vLLM's {@code structured_outputs}. */
final class ResponseFormat {
    static final String FIELD = "response_format";
    static final String STRUCTURED = "structured_outputs";

    private ResponseFormat() {}

    /** The format that the request asks for; empty for free text. */
    static Optional<ContentFormat> read(RequestFields fields) {
        Optional<ContentFormat> json = fields.optional(FIELD)
                .flatMap(format -> switch (format.path("type").asText()) {
                    case "text" -> Optional.empty();
                    case "json_object" -> Optional.of(ContentFormat.ANY_OBJECT);
                    case "json_schema" -> Optional.of(compile(format.at("/json_schema/schema")));
                    default -> throw ApiError.unsupported(FIELD, "give it the type text, json_object or json_schema");
                });
        Optional<JsonNode> structured = fields.optional(STRUCTURED);
        if (json.isPresent() && structured.isPresent()) {
            throw ApiError.unsupported(STRUCTURED, "give either it or '" + FIELD + "'");
        }
        return structured.map(ResponseFormat::choices).or(() -> json);
    }

    private static ContentFormat choices(JsonNode structured) {
        RequestFields fields = RequestFields.nested(structured, STRUCTURED);
        Optional<JsonNode> list = fields.optional("choice");
        fields.refuseUnread();
        return list.flatMap(ContentFormat::choices)
                .orElseThrow(() -> ApiError.invalid(
                        STRUCTURED + ".choice",
                        "a list of 1 to " + ContentFormat.MAX_CHOICES + " strings of 1 to "
                                + ContentFormat.MAX_CHOICE_LENGTH + " characters"));
    }

    private static ContentFormat compile(JsonNode schema) {
        if (!schema.isObject()) {
            throw ApiError.invalid(FIELD + ".json_schema.schema", "a JSON schema");
        }
        try {
            return ContentFormat.schema(schema);
        } catch (SchemaException e) {
            throw ApiError.schema(FIELD, e);
        }
    }
}
