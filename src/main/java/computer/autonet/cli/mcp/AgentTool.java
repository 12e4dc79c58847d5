package computer.autonet.cli.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * A tool, as a model sees it.
 *
 * @param quotes whose text its results and errors may contain; empty if nobody's
 * @param textLimit the most characters of a call's result as text; its structured content is never cut
 */
record AgentTool(
        String name,
        String description,
        Effect effect,
        String quotes,
        List<ToolParameter> required,
        List<ToolParameter> optional,
        Handler handler,
        ToIntFunction<ToolArguments> textLimit) {
    AgentTool(
            String name,
            String description,
            Effect effect,
            String quotes,
            List<ToolParameter> required,
            List<ToolParameter> optional,
            Handler handler) {
        this(name, description, effect, quotes, required, optional, handler, arguments -> ResultLimit.NONE);
    }

    /** Clients use it to decide when to ask the user. */
    enum Effect {
        READS_FILES,
        WRITES_FILES,
        READS_NETWORK,
        SIGNS
    }

    interface Handler {
        JsonNode call(ToolArguments arguments) throws IOException, InterruptedException;
    }

    Map<String, Object> schema() {
        Map<String, Object> properties = new LinkedHashMap<>();
        Stream.concat(required.stream(), optional.stream()).forEach(each -> properties.put(each.name(), each.schema()));
        return new TreeMap<>(Map.of(
                "type",
                "object",
                "properties",
                properties,
                "required",
                required.stream().map(ToolParameter::name).toList(),
                "additionalProperties",
                false));
    }
}
