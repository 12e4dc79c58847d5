package computer.autonet.cli.mcp;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import computer.autonet.base.Hash;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The arguments of one call, which the SDK has checked against the tool's schema. */
record ToolArguments(String tool, JsonNode values) {
    Optional<JsonNode> json(ToolParameter parameter) {
        return Optional.ofNullable(values.get(parameter.name()));
    }

    Optional<String> find(ToolParameter parameter) {
        return json(parameter).map(JsonNode::asText);
    }

    String text(ToolParameter parameter) {
        return find(parameter)
                .orElseThrow(() -> new UserError("INVALID_ARGUMENT", parameter.name() + " is missing", "add it"));
    }

    void requireOneOf(ToolParameter... alternatives) {
        if (Stream.of(alternatives).filter(each -> json(each).isPresent()).count() != 1) {
            throw new UserError(
                    "INVALID_ARGUMENT",
                    tool + " takes exactly one of "
                            + Stream.of(alternatives).map(ToolParameter::name).toList(),
                    "correct the call");
        }
    }

    /** The flags with these parameters' names. Values are attached, so that none can be read as a flag. */
    List<String> flags(List<ToolParameter> parameters) {
        List<String> flags = new ArrayList<>();
        for (ToolParameter parameter : parameters) {
            json(parameter).stream()
                    .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
                    .forEach(value -> flags.add("--" + parameter.name().replace('_', '-') + "="
                            + (value.isNumber() ? Long.toString(value.asLong()) : value.asText())));
        }
        return flags;
    }

    /** Equal for calls that differ only in the order of keys. */
    Hash hash() throws IOException {
        return Hash.digest(tool
                + JSON.writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED).writeValueAsString(values));
    }
}
