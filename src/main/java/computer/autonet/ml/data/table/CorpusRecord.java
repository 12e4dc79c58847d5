package computer.autonet.ml.data.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.port.language.ChatTurn;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One record of a corpus: a chat, a prompt with its reply, or a document (LLAMA-06). It keeps track of the fields it reads. */
public final class CorpusRecord {
    static final String REMEDY =
            "write one object per line, such as {\"messages\": [{\"role\": \"user\", \"content\": \"...\"}, {\"role\": \"assistant\", \"content\": \"...\"}]},"
                    + " {\"prompt\": \"...\", \"completion\": \"...\"} or {\"text\": \"...\"}; or name a field of text with --text";

    private static final List<String> CHATS = List.of("messages", "conversations", "conversation");
    private static final List<String> PROMPTS = List.of("instruction", "prompt", "question", "input");
    private static final List<String> REPLIES = List.of("output", "completion", "response", "answer");
    private static final String TEXT = "text";

    /** The names by which a record is recognized. */
    static final List<String> FIELDS = Stream.of(CHATS, PROMPTS, REPLIES, List.of(TEXT))
            .flatMap(List::stream)
            .toList();

    private static final String SYSTEM = "system";
    private static final String USER = "user";
    private static final String ASSISTANT = "assistant";
    private static final List<String> ROLES = List.of(SYSTEM, USER, ASSISTANT);
    private static final Map<String, String> ROLE_ALIASES = Map.of(
            "developer",
            SYSTEM,
            "human",
            USER,
            "gpt",
            ASSISTANT,
            "chatgpt",
            ASSISTANT,
            "bard",
            ASSISTANT,
            "bing",
            ASSISTANT,
            "bot",
            ASSISTANT,
            "model",
            ASSISTANT);

    /** Each reply is tokenized with all that precedes it, so the work is quadratic. */
    private static final int MAX_MESSAGES = 256;

    private final JsonNode record;
    private final String place;
    private final long line;
    private final Map<String, String> spellings = new HashMap<>();
    private final Map<String, Boolean> fields = new LinkedHashMap<>();
    private final List<ChatTurn> turns = new ArrayList<>();
    private String text = "";
    private boolean pair;
    private ReaderRevision revision = ReaderRevision.THIRD;

    private CorpusRecord(JsonNode record, String file, long line) {
        this.record = record;
        this.place = file + ", line " + line;
        this.line = line;
        for (var field : record.properties()) {
            spellings.putIfAbsent(Cells.columnKey(field.getKey()), field.getKey());
            if (!field.getValue().isNull()) {
                fields.put(field.getKey(), false);
            }
        }
    }

    /** Recognizes the record by its fields. A legacy reading knows only messages and text. */
    static CorpusRecord of(JsonNode record, DataFile file, long line) {
        var parsed = new CorpusRecord(record, file.name(), line);
        parsed.revision = file.options().revision();
        parsed.parse(file.options().legacy());
        return parsed;
    }

    /** One cell of a row as a document. */
    static CorpusRecord of(TableFile table, TableRow row, int column) {
        ObjectNode record = JsonNodeFactory.instance.objectNode();
        IntStream.range(0, table.columns().size())
                .forEach(i -> record.put(table.columns().get(i), row.cell(i)));
        var parsed = new CorpusRecord(record, table.name(), row.line());
        parsed.fields.put(table.columns().get(column), true);
        parsed.text = row.cell(column);
        return parsed;
    }

    static boolean namesPair(Collection<String> keys) {
        return !Collections.disjoint(keys, PROMPTS) && !Collections.disjoint(keys, REPLIES);
    }

    /** Whether these are the flattened keys of chats, of prompts with replies, or of nothing but text. */
    static boolean namesCorpus(List<String> keys) {
        List<String> lists = FIELDS.stream()
                .filter(field -> keys.stream().anyMatch(key -> key.startsWith(field + ".0.")))
                .toList();
        return !Collections.disjoint(lists, CHATS) || namesPair(lists) || namesPair(keys) || keys.equals(List.of(TEXT));
    }

    public long line() {
        return line;
    }

    public String place() {
        return place;
    }

    /** Each field's name, and whether it was read. A message's unread fields appear as {@code messages.name}. */
    public Map<String, Boolean> fields() {
        return Collections.unmodifiableMap(fields);
    }

    /** Empty unless the record has a reply to learn from. */
    public List<ChatTurn> chat() {
        return hasReply() ? List.copyOf(turns) : List.of();
    }

    /** Empty unless the record is a document. */
    public String text() {
        return text;
    }

    /** Whether the record has a field for a prompt and one for its reply. Without a prompt, the reply is a document. */
    public boolean isPair() {
        return pair;
    }

    /** The record's values under the columns that a table reader gives its file. */
    public TableRow asRow(List<String> columns) {
        return new TableRow(
                line,
                columns.stream()
                        .map(name -> get(Cells.columnKey(name)).isMissingNode()
                                ? record.at("/" + name.replace('.', '/'))
                                : get(Cells.columnKey(name)))
                        .map(value -> Cells.clean(value.asText("")))
                        .toList());
    }

    private void parse(boolean legacy) {
        Optional<String> chat = (legacy ? CHATS.subList(0, 1) : CHATS)
                .stream().filter(key -> get(key).isArray()).findFirst();
        if (chat.isPresent()) {
            addMessages(chat.get());
            // ShareGPT collections routinely contain unanswered chats.
            require(
                    hasReply() || !chat.get().equals("messages"),
                    "the chat has no reply of the assistant to learn from");
        } else if (!legacy && namesPair(spellings.keySet()) && !isAnnotatedText()) {
            addPair();
        } else {
            require(
                    get(TEXT).isTextual() || get(TEXT).isNull(),
                    "there is neither a list of messages, a prompt with its reply, nor a string \"text\""
                            + (fields.isEmpty() ? "" : " among " + Cells.list(fields.keySet())));
            text = string(TEXT);
        }
        if (!legacy && hasReply() && !turns.get(0).role().equals(SYSTEM)) {
            first(List.of(SYSTEM, "system_prompt"))
                    .filter(key -> get(key).isTextual())
                    .map(this::string)
                    .filter(system -> !system.isBlank())
                    .ifPresent(system -> turns.add(0, new ChatTurn(SYSTEM, system)));
        }
    }

    /** Whether it is a document beside fields that only have a pair's names, such as a list of answers. */
    private boolean isAnnotatedText() {
        JsonNode prompt = get(first(PROMPTS).orElseThrow());
        JsonNode reply = get(first(REPLIES).orElseThrow());
        return get(TEXT).isTextual()
                && !(prompt.isArray() && reply.path(0).isObject())
                && (reply.isNull()
                        || Stream.of(prompt, reply, get("input"), get("context"))
                                .anyMatch(JsonNode::isContainerNode));
    }

    private boolean hasReply() {
        return turns.stream().skip(1).anyMatch(turn -> turn.role().equals(ASSISTANT));
    }

    private void addPair() {
        String prompt = first(PROMPTS).orElseThrow();
        String reply = first(REPLIES).orElseThrow();
        if (get(prompt).isArray() && get(reply).isArray()) {
            addMessages(prompt);
            addMessages(reply);
            return;
        }
        pair = true;
        String question = Stream.of(prompt, "input", "context")
                .distinct()
                .map(this::string)
                .filter(part -> !part.isBlank())
                .collect(Collectors.joining("\n\n"));
        String answer = string(reply);
        if (answer.isBlank()) {
            return;
        }
        if (question.isEmpty()) {
            text = answer;
            return;
        }
        if (get("history").isArray()) {
            requireRoom(2 * get("history").size() + 2);
            for (JsonNode exchange : read("history")) {
                require(
                        exchange.size() == 2
                                && exchange.path(0).isTextual()
                                && exchange.path(1).isTextual(),
                        "an entry of \"history\" is not a list of a prompt and its reply");
                addExchange(exchange.path(0).asText(), exchange.path(1).asText());
            }
        }
        addExchange(question, answer);
    }

    private void addExchange(String question, String answer) {
        turns.add(new ChatTurn(USER, question));
        turns.add(new ChatTurn(ASSISTANT, answer));
    }

    private void addMessages(String key) {
        requireRoom(get(key).size());
        read(key).forEach(message -> turns.add(turn(message, key)));
    }

    private ChatTurn turn(JsonNode message, String list) {
        String roleField = message.has("role") ? "role" : "from";
        String contentField = message.has("content") ? "content" : "value";
        String speaker = message.path(roleField).asText().strip().toLowerCase(Locale.ROOT);
        String role = ROLE_ALIASES.getOrDefault(speaker, speaker);
        require(ROLES.contains(role), "the role " + Cells.quote(role) + " is not one of " + Cells.list(ROLES));
        require(message.path("tool_calls").isEmpty(), "tool calls are not supported");
        require(message.path("weight").asDouble(1) == 1, "message weights are not supported");
        JsonNode content = message.path(contentField);
        List<JsonNode> parts = content.isArray()
                ? content.valueStream().map(part -> part.path(TEXT)).toList()
                : List.of(content);
        require(parts.stream().allMatch(JsonNode::isTextual), "the content of a message is not text");
        for (var field : message.properties()) {
            if (!field.getValue().isNull()
                    && !List.of(roleField, contentField, "tool_calls", "weight").contains(field.getKey())) {
                fields.put(list + "." + field.getKey(), false);
            }
        }
        return new ChatTurn(role, parts.stream().map(JsonNode::asText).collect(Collectors.joining("\n")));
    }

    /** The first of these fields that has a value, or else the first that is null. */
    private Optional<String> first(List<String> keys) {
        return keys.stream().filter(spellings::containsKey).min(Comparator.comparing(key -> get(key).isNull()));
    }

    private JsonNode get(String key) {
        return record.path(spelling(key));
    }

    private String spelling(String key) {
        return record.has(key) ? key : spellings.getOrDefault(key, key);
    }

    private JsonNode read(String key) {
        fields.replace(spelling(key), true);
        return get(key);
    }

    private String string(String key) {
        require(!get(key).isContainerNode(), "the field " + Cells.quote(key) + " is not text");
        JsonNode value = read(key);
        return value.isNumber() ? Cells.spellNumber(value.asText(), revision) : value.asText("");
    }

    private void requireRoom(int messages) {
        if (turns.size() + messages > MAX_MESSAGES) {
            throw DataLimits.exceeded(place + ": the chat", MAX_MESSAGES, "messages", "split it");
        }
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw DataException.malformed(place + ": " + problem, REMEDY);
        }
    }
}
