package computer.autonet.service.train.record;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import computer.autonet.ml.folder.ModelStatement;
import computer.autonet.support.UserError;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts the parts of a model's record to JSON and back. Their component names are a stored format (PROV-01). */
public final class RecordJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    private RecordJson() {}

    public static JsonNode write(Object value) {
        return MAPPER.valueToTree(value);
    }

    /** Throws RECORD_MALFORMED, with the path from {@code name} to the field that is missing or wrong. */
    public static <T> T read(JsonNode json, Class<T> type, String name) {
        try {
            return Optional.ofNullable(MAPPER.treeToValue(json, type)).orElseThrow(() -> invalid(name));
        } catch (JsonMappingException e) {
            throw invalid(e.getPath().stream()
                    .map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
                    .collect(Collectors.joining("", name, "")));
        } catch (JsonProcessingException e) {
            throw invalid(name);
        }
    }

    static void require(boolean valid, String field) {
        if (!valid) {
            throw invalid(field);
        }
    }

    static UserError invalid(String field) {
        return ModelStatement.malformed("has a missing, unknown or invalid " + field);
    }
}
