package computer.autonet.port.language;

import java.util.Locale;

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

    /** The id that a template sees for a chat's call, counted from 1. It has the nine characters that Mistral's templates require. */
    public static String callId(int number) {
        return String.format(Locale.ROOT, "call%05d", number);
    }

    /** A message's content with one more call, for a template that reads calls only from there, as SmolLM3's does. */
    public static String withTaggedCall(String content, String name, String arguments) {
        return content + (content.isEmpty() ? "" : "\n") + "<tool_call>\n{\"name\": \"" + name + "\", \"arguments\": "
                + arguments + "}\n</tool_call>";
    }
}
