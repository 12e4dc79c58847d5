package computer.autonet.ml.data.table;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.ToolChat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The messages and tools of one training chat, in the form in which the model server gives them to a template (LLAMA-06). */
public final class CorpusChat {
    /** The field in which a template finds the reasoning that precedes a reply. */
    public static final String REASONING = "reasoning_content";

    static final String SYSTEM = "system";
    static final String USER = "user";
    static final String ASSISTANT = "assistant";
    private static final String TOOL = "tool";
    private static final String CALLS = "tool_calls";

    /** The field of a single call in OpenAI's older format, and the speaker of calls in ShareGPT. */
    private static final String FUNCTION_CALL = "function_call";

    private static final List<String> REASONING_FIELDS = List.of(REASONING, "reasoning", "thinking");
    private static final List<String> ROLES = List.of(SYSTEM, USER, ASSISTANT, TOOL);

    /** Each reply is tokenized with all that precedes it, so the work is quadratic. */
    private static final int MAX_MESSAGES = 256;

    private final String place;
    private final boolean readsTools;
    private final boolean removesPadding;
    private final boolean readsReasoning;
    private final boolean prompt;
    private final ArrayNode messages = JSON.createArrayNode();
    private final ArrayNode tools = JSON.createArrayNode();
    private final List<Boolean> weighted = new ArrayList<>();

    /** The file's ids of the calls without a result, by their new ids. */
    private final Map<String, String> openCalls = new LinkedHashMap<>();

    private int calls;

    /**
     * A chat that is only a {@code prompt} may have any length, role and weight, and a number as its content.
     *
     * @param revision one before the fourth refuses tool calls and weights, and one before the fifth keeps padding and reads no reasoning
     */
    CorpusChat(String place, ReaderRevision revision, boolean prompt) {
        this.prompt = prompt;
        this.place = place;
        this.readsTools = revision.has(ReaderFeature.TOOL_CALLS);
        this.removesPadding = revision.has(ReaderFeature.STORED_CHATS);
        this.readsReasoning = revision.has(ReaderFeature.REASONING) && !prompt;
    }

    public int size() {
        return messages.size();
    }

    /** A copy of the first {@code count} messages. */
    public ArrayNode messages(int count) {
        ArrayNode first = JSON.createArrayNode();
        messages.valueStream().limit(count).forEach(message -> first.add(message.<JsonNode>deepCopy()));
        if (removesPadding) {
            first.forEach(message -> message.path(CALLS).forEach(this::removePadding));
        }
        return first;
    }

    /** It needs the tool's definition, which is read after the messages. */
    private void removePadding(JsonNode call) {
        ObjectNode function = call.withObjectProperty("function");
        JsonNode schema = tools.valueStream()
                .map(CorpusChat::function)
                .filter(tool -> tool.path("name").equals(function.path("name")))
                .findFirst()
                .orElseGet(JSON::missingNode)
                .path("parameters");
        function.set("arguments", StoredJson.arguments(function.path("arguments"), schema));
    }

    public JsonNode tools() {
        return tools;
    }

    /** Whether it has more than its {@link #turns} show. */
    public boolean usesTools() {
        return calls > 0 || !tools.isEmpty();
    }

    public List<ChatTurn> turns() {
        return messages.valueStream()
                .map(message -> new ChatTurn(
                        message.path("role").asText(), message.path("content").asText()))
                .toList();
    }

    boolean hasRole(int index, String role) {
        return messages.path(index).path("role").asText().equals(role);
    }

    /** The positions of the assistant's messages, apart from an opening one. */
    public IntStream replies() {
        return IntStream.range(1, size()).filter(index -> hasRole(index, ASSISTANT));
    }

    /** The positions of the replies to learn. */
    public int[] taughtReplies() {
        return replies().filter(weighted::get).toArray();
    }

    public boolean hasUntaughtReplies() {
        return !replies().allMatch(weighted::get);
    }

    void startWith(String system) {
        messages.insertObject(0).put("role", SYSTEM).put("content", system);
        weighted.add(0, true);
    }

    void requireRoom(int more) {
        if (!prompt && size() + more > MAX_MESSAGES) {
            throw DataLimits.exceeded(place + ": the chat", MAX_MESSAGES, "messages", "split it");
        }
    }

    ObjectNode add(String role, String content) {
        requireRoom(1);
        weighted.add(true);
        return messages.addObject().put("role", role).put("content", content);
    }

    private static String roleField(JsonNode message) {
        return message.has("role") ? "role" : "from";
    }

    private static String speaker(JsonNode message) {
        return message.path(roleField(message)).asText().strip().toLowerCase(Locale.ROOT);
    }

    static String role(JsonNode message) {
        return switch (speaker(message)) {
            case "developer" -> SYSTEM;
            case "human" -> USER;
            case "gpt", "chatgpt", "bard", "bing", "bot", "model", FUNCTION_CALL -> ASSISTANT;
            case "function", "observation", "ipython" -> TOOL;
            default -> speaker(message);
        };
    }

    /** Adds a message of a file, and returns the names of the fields that were not read. */
    List<String> read(JsonNode given) {
        String role = role(given);
        String contentField = given.has("content") ? "content" : "value";
        JsonNode content = given.path(contentField);
        List<String> known = new ArrayList<>(List.of(roleField(given), contentField, CALLS, "weight"));
        require(
                ROLES.contains(role) || (prompt && !role.isEmpty()),
                "the role " + Cells.quote(role) + " is not one of " + Cells.list(ROLES));
        boolean contentIsCall = speaker(given).equals(FUNCTION_CALL);
        double weight = given.path("weight").asDouble(1);
        List<JsonNode> made = List.of();
        if (readsTools) {
            require(prompt || weight == 0 || weight == 1, "the weight of a message is neither 0 nor 1");
            made = Stream.of(given.path(CALLS), contentIsCall ? content : given.path(FUNCTION_CALL))
                    .flatMap(field -> items(field).stream())
                    .toList();
            require(made.isEmpty() || role.equals(ASSISTANT), "only the assistant can call tools");
            known.addAll(role.equals(TOOL) ? List.of("tool_call_id", "name") : List.of(FUNCTION_CALL));
        } else {
            require(
                    given.path(CALLS).isEmpty() && !contentIsCall && !role.equals(TOOL),
                    "tool calls are not supported");
            require(weight == 1, "message weights are not supported");
        }
        boolean onlyCalls = !made.isEmpty() && (contentIsCall || !given.hasNonNull(contentField));
        ObjectNode message = add(role, onlyCalls ? "" : text(content, role));
        weighted.set(size() - 1, weight == 1);
        made.forEach(call -> addCall(message, call));
        if (readsReasoning && role.equals(ASSISTANT)) {
            known.addAll(addReasoning(message, given));
        }
        if (role.equals(TOOL)) {
            linkResult(message, given.path("tool_call_id").asText(""));
        }
        return given.propertyStream()
                .filter(field -> !field.getValue().isNull() && !known.contains(field.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the names of the fields that hold this reasoning, or a blank one. */
    private static List<String> addReasoning(ObjectNode message, JsonNode given) {
        List<String> read = new ArrayList<>();
        for (String field : REASONING_FIELDS) {
            if (given.path(field).isTextual()) {
                String text = given.path(field).asText();
                if (!text.isBlank() && !message.has(REASONING)) {
                    message.put(REASONING, text);
                }
                if (text.isBlank() || text.equals(message.path(REASONING).asText())) {
                    read.add(field);
                }
            }
        }
        return read;
    }

    private String text(JsonNode content, String role) {
        List<JsonNode> parts = content.isArray()
                ? content.valueStream()
                        .map(part -> prompt && part.isTextual() ? part : part.path("text"))
                        .toList()
                : List.of(content);
        boolean textual = parts.stream().allMatch(JsonNode::isTextual);
        if (role.equals(TOOL) && !content.isMissingNode() && (!textual || parts.isEmpty())) {
            return (removesPadding ? StoredJson.result(content) : content).toString();
        }
        require(
                textual || (prompt && (content.isNumber() || content.isBoolean())),
                "the content of a message is not text");
        return parts.stream().map(JsonNode::asText).collect(Collectors.joining("\n"));
    }

    private void addCall(ObjectNode message, JsonNode call) {
        JsonNode function = function(call);
        require(function.path("name").isTextual(), "a tool call has no name");
        JsonNode arguments = parsed(function.path(function.has("arguments") ? "arguments" : "parameters"));
        require(arguments.isObject() || isAbsent(arguments), "the arguments of a tool call are not a JSON object");
        String id = ToolChat.callId(++calls);
        openCalls.put(id, call.path("id").asText(""));
        message.withArrayProperty(CALLS)
                .addObject()
                .put("id", id)
                .put("type", "function")
                .putObject("function")
                .put("name", function.path("name").asText())
                .set("arguments", arguments.isObject() ? arguments : JSON.createObjectNode());
    }

    /** A result without a known id answers the oldest open call. There is none if the file has its calls within the text. */
    private void linkResult(ObjectNode message, String givenId) {
        openCalls.keySet().stream()
                .min(Comparator.comparing(id -> !givenId.equals(openCalls.get(id))))
                .ifPresent(id -> {
                    message.put("tool_call_id", id);
                    openCalls.remove(id);
                });
    }

    /** Adds the definitions of tools. Returns false, and adds none, if the field holds something else. */
    boolean offer(JsonNode field) {
        List<JsonNode> functions =
                items(field).stream().map(CorpusChat::function).toList();
        if (!functions.stream().allMatch(function -> function.path("name").isTextual())) {
            return false;
        }
        for (JsonNode function : functions) {
            ObjectNode definition = tools.addObject()
                    .put("type", "function")
                    .putObject("function")
                    .put("name", function.path("name").asText())
                    .put("description", function.path("description").asText(""));
            definition.putObject("parameters").put("type", "object").putObject("properties");
            Stream.of("parameters", "input_schema")
                    .map(name -> parsed(function.path(name)))
                    .filter(schema -> !isAbsent(schema))
                    .findFirst()
                    .ifPresent(schema ->
                            definition.set("parameters", removesPadding ? StoredJson.schema(schema) : schema));
        }
        return true;
    }

    private static JsonNode function(JsonNode entry) {
        return entry.path("function").isObject() ? entry.path("function") : entry;
    }

    private static List<JsonNode> items(JsonNode field) {
        JsonNode value = parsed(field);
        if (value.isArray()) {
            return value.valueStream().map(CorpusChat::parsed).toList();
        }
        return isAbsent(value) || (value.isObject() && value.isEmpty()) ? List.of() : List.of(value);
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isMissingNode() || value.isNull();
    }

    /** Data sets often hold JSON of varying shape as text. */
    private static JsonNode parsed(JsonNode value) {
        try {
            return value.isTextual()
                    ? JSON.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                            .readTree(value.asText())
                    : value;
        } catch (JsonProcessingException notJson) {
            return value;
        }
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw DataException.malformed(
                    place + ": " + problem, prompt ? CorpusRecord.PROMPT_REMEDY : CorpusRecord.REMEDY);
        }
    }
}
