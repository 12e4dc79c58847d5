package computer.autonet.port.language;

/**
 * A chat in which the assistant may call tools. Messages and tools are JSON arrays in the form of OpenAI's API, which chat
 * templates read field by field.
 *
 * @param variables a JSON object with further variables of the template, such as {@code enable_thinking}
 */
public record ToolChat(String messages, String tools, String variables) {
    public ToolChat(String messages, String tools) {
        this(messages, tools, "{}");
    }
}
