package computer.autonet.ml.data.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.port.language.ChatTurn;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One record of a corpus: a chat, a prompt with its reply, a preference pair, or a document (LLAMA-06). It keeps track of the fields it reads. */
public final class CorpusRecord {
    static final String REMEDY =
            "write one object per line, such as {\"messages\": [{\"role\": \"user\", \"content\": \"...\"}, {\"role\": \"assistant\", \"content\": \"...\"}]},"
                    + " {\"prompt\": \"...\", \"completion\": \"...\"} or {\"text\": \"...\"}; or name a field of text with --text";

    static final String PROMPT_REMEDY =
            "give a prompt such as {\"prompt\": \"...\"} or {\"messages\": [{\"role\": \"user\", \"content\": \"...\"}]}";

    private static final List<String> CHATS = List.of("messages", "conversations", "conversation");
    public static final List<String> PROMPTS = List.of("instruction", "prompt", "question", "input");
    private static final List<String> REPLIES = List.of("output", "completion", "response", "answer");
    private static final String TEXT = "text";

    /** The names by which a record is recognized. */
    private static final List<String> FIELDS = Stream.of(CHATS, PROMPTS, REPLIES, List.of(TEXT))
            .flatMap(List::stream)
            .toList();

    /** The fields that may be part of what a model is asked. */
    private static final List<String> PROMPT_PARTS = Stream.of(
                    CHATS, PROMPTS, List.of("context", "history", "system", "system_prompt", "tools", "functions"))
            .flatMap(List::stream)
            .toList();

    /** The names of a preferred and a rejected reply, in TRL's format and in OpenAI's. */
    private static final List<List<String>> PREFERENCES =
            List.of(List.of("chosen", "rejected"), List.of("preferred_output", "non_preferred_output"));

    /** One side of a preference pair: a chat, or else a text that includes its prompt. */
    public record Alternative(CorpusChat chat, String text) {}

    private final JsonNode record;
    private final String place;
    private final long line;
    private final Map<String, String> spellings = new HashMap<>();
    private final Map<String, Boolean> fields = new LinkedHashMap<>();
    private final ReaderRevision revision;
    private final boolean onlyPrompt;
    private final CorpusChat chat;
    private List<Alternative> alternatives = List.of();
    private ReplyRating rating = ReplyRating.NONE;
    private String text = "";
    private boolean pair;
    private boolean unreadPreference;

    private CorpusRecord(JsonNode record, String file, long line, ReaderRevision revision, boolean onlyPrompt) {
        this.onlyPrompt = onlyPrompt;
        this.record = revision.has(ReaderFeature.STORED_CHATS) ? StoredJson.decoded(record, CHATS) : record;
        this.place = file + ", line " + line;
        this.line = line;
        this.revision = revision;
        this.chat = new CorpusChat(place, revision, onlyPrompt);
        for (var field : this.record.properties()) {
            spellings.putIfAbsent(Cells.columnKey(field.getKey()), field.getKey());
            if (!field.getValue().isNull()) {
                fields.put(field.getKey(), false);
            }
        }
    }

    /**
     * Recognizes the record by its fields. A legacy reading knows only messages and text.
     *
     * @param prefersPairs whether a preference pair takes precedence over a chat, reply or text beside it
     */
    static CorpusRecord of(JsonNode record, DataFile file, long line, boolean prefersPairs) {
        var parsed = new CorpusRecord(record, file.name(), line, file.options().revision(), false);
        parsed.parse(file.options().legacy(), prefersPairs);
        return parsed;
    }

    /** One cell of a row as a document. */
    static CorpusRecord of(TableFile table, TableRow row, int column) {
        ObjectNode record = JsonNodeFactory.instance.objectNode();
        IntStream.range(0, table.columns().size())
                .forEach(i -> record.put(table.columns().get(i), row.cell(i)));
        var parsed = new CorpusRecord(record, table.name(), row.line(), ReaderRevision.THIRD, false);
        parsed.fields.put(table.columns().get(column), true);
        parsed.text = row.cell(column);
        return parsed;
    }

    /**
     * Reads what a model is asked, as training does: into {@link #fullChat}, or else into {@link #text}. A final reply is left out.
     *
     * @param field holds the prompt of a record without a chat
     * @param asChat whether such a prompt becomes a user's message
     */
    public static CorpusRecord prompt(
            JsonNode record, TableFile table, long line, Optional<String> field, boolean asChat) {
        var parsed = new CorpusRecord(record, table.name(), line, table.revision(), true);
        parsed.parsePrompt(field.map(Cells::columnKey), asChat);
        return parsed;
    }

    /** Whether a flattened key belongs to a list of messages. */
    public static boolean isPartOfChat(String key) {
        return Stream.concat(CHATS.stream(), Stream.of("prompt", "input.messages"))
                        .anyMatch(list -> key.startsWith(list + ".0."))
                || isWholeMessage(key);
    }

    /** Whether a flattened key is that of a first message that is one cell, as it is if stored as JSON text. */
    static boolean isWholeMessage(String key) {
        return CHATS.stream().anyMatch(list -> key.equals(list + ".0"));
    }

    private void parsePrompt(Optional<String> field, boolean asChat) {
        // A column with one of these names is the prompt unless the record has "messages".
        boolean usual =
                field.filter(key -> key.equals("prompt") || key.equals(TEXT)).isPresent();
        Optional<String> list = Stream.concat((usual ? CHATS.subList(0, 1) : CHATS).stream(), Stream.of("prompt"))
                .filter(key -> get(key).path(0).isObject())
                .findFirst();
        if (list.isPresent()) {
            addMessages(chat, list.get(), withoutReply(read(list.get())));
        } else if (!usual && get("input").has("messages")) {
            addPrompt(chat, Optional.empty());
        } else {
            (usual ? field : first(PROMPTS).or(() -> field)).ifPresent(key -> addText(key, asChat));
        }
        if (chat.size() > 0) {
            addSystemAndTools(chat);
        }
    }

    private static JsonNode withoutReply(JsonNode messages) {
        int last = messages.size() - 1;
        boolean answered = last > 0 && CorpusChat.role(messages.get(last)).equals(CorpusChat.ASSISTANT);
        return answered
                ? JsonNodeFactory.instance
                        .arrayNode()
                        .addAll(messages.valueStream().limit(last).toList())
                : messages;
    }

    private void addText(String key, boolean asChat) {
        String question = PROMPTS.contains(key) ? question(key) : "";
        if (asChat && !question.isEmpty()) {
            addQuestion(chat, question);
        } else {
            text = question.isEmpty() ? string(key) : question;
        }
    }

    /** Those of {@link #fields} that have a value and may be part of a prompt. */
    public Map<String, Boolean> promptFields() {
        Map<String, Boolean> parts = new LinkedHashMap<>(fields);
        parts.keySet()
                .removeIf(name -> record.has(name)
                        && (!PROMPT_PARTS.contains(Cells.columnKey(name))
                                || (record.get(name).isEmpty()
                                        && record.get(name).asText().isBlank())));
        return parts;
    }

    /** Whether this reader knows tools, ratings and preferences. */
    private static boolean readsFeedback(ReaderRevision revision) {
        return revision.has(ReaderFeature.CHAT_FEEDBACK);
    }

    /** The names by which this file's header is found. */
    static List<String> headerNames(DataFile file) {
        return readsFeedback(file.options().revision())
                ? Stream.concat(FIELDS.stream(), PREFERENCES.stream().flatMap(List::stream))
                        .toList()
                : FIELDS;
    }

    /** Whether these keys, which may be flattened, name a preferred and a rejected reply. */
    static boolean namesPreference(List<String> keys, DataFile file) {
        List<String> outer =
                keys.stream().map(key -> key.replaceFirst("\\..*", "")).toList();
        return readsFeedback(file.options().revision()) && PREFERENCES.stream().anyMatch(outer::containsAll);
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
        return hasReply(chat) ? chat.turns() : List.of();
    }

    /** The {@link #chat} with its tools, calls and weights. */
    public CorpusChat fullChat() {
        return chat;
    }

    /** The preferred and the rejected side; empty unless the record is a preference pair with two different replies. */
    public List<Alternative> alternatives() {
        return alternatives;
    }

    /** Whether it has a preference pair beside the chat, reply or text that was read. */
    public boolean hasUnreadPreference() {
        return unreadPreference;
    }

    public ReplyRating rating() {
        return rating;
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

    private void parse(boolean legacy, boolean prefersPairs) {
        Optional<String> list = (legacy ? CHATS.subList(0, 1) : CHATS)
                .stream().filter(key -> get(key).isArray()).findFirst();
        Optional<List<String>> preference =
                PREFERENCES.stream().filter(this::holdsPreference).findFirst();
        if (preference.isPresent() && (prefersPairs || !isCompleteWithoutPreference(list))) {
            addPreference(preference.get(), list);
            return;
        }
        unreadPreference = preference.isPresent();
        if (list.isPresent()) {
            addMessages(chat, list.get());
            // ShareGPT collections routinely contain unanswered chats.
            require(
                    hasReply(chat) || !list.get().equals("messages"),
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
        if (!legacy && hasReply(chat)) {
            addSystemAndTools(chat);
        }
        if (readsFeedback(revision) && (pair || hasReply(chat))) {
            first(List.of("label", "kto_tag")).ifPresent(key -> {
                rating = ReplyRating.of(get(key).asText(""));
                fields.replace(spelling(key), rating != ReplyRating.OTHER && get(key).isValueNode());
            });
        }
    }

    private boolean isCompleteWithoutPreference(Optional<String> list) {
        return list.map(key -> !key.equals("messages")
                        || get(key).valueStream().skip(1).map(CorpusChat::role).anyMatch(CorpusChat.ASSISTANT::equals))
                .orElseGet(() -> namesPair(spellings.keySet())
                        || get(TEXT).isTextual()
                        || get(TEXT).isNull());
    }

    private void addSystemAndTools(CorpusChat target) {
        if (!target.hasRole(0, CorpusChat.SYSTEM)) {
            first(List.of("system", "system_prompt"))
                    .filter(key -> get(key).isTextual())
                    .map(this::string)
                    .filter(system -> !system.isBlank())
                    .ifPresent(target::startWith);
        }
        if (readsFeedback(revision)) {
            first(List.of("tools", "functions"))
                    .ifPresent(key -> fields.replace(spelling(key), target.offer(get(key))));
        }
    }

    /** Beside a reply or a text, fields with these names may be empty, or hold flags or counts. */
    private boolean holdsPreference(List<String> names) {
        if (!readsFeedback(revision) || !spellings.keySet().containsAll(names)) {
            return false;
        }
        return Stream.of(CHATS, REPLIES, List.of(TEXT)).flatMap(List::stream).noneMatch(spellings::containsKey)
                || names.stream()
                        .map(this::get)
                        .anyMatch(value -> !value.isEmpty() || !value.asText("").matches("(?i)true|false|[\\d.\\s]*"));
    }

    private void addPreference(List<String> names, Optional<String> list) {
        List<Alternative> sides =
                names.stream().map(name -> alternative(name, list)).toList();
        if (sides.stream().anyMatch(side -> side.chat.size() == 0 && side.text.isBlank())) {
            return;
        }
        CorpusChat preferred = sides.get(0).chat;
        CorpusChat rejected = sides.get(1).chat;
        int shared = Arrays.mismatch(
                preferred.messages(preferred.size()).valueStream().toArray(),
                rejected.messages(rejected.size()).valueStream().toArray());
        require(
                shared < 0
                        || (shared > 0
                                && preferred.hasRole(shared, CorpusChat.ASSISTANT)
                                && rejected.hasRole(shared, CorpusChat.ASSISTANT)),
                Cells.list(names) + " are not replies of the assistant to the same prompt");
        if (shared > 0 || !sides.get(0).text.equals(sides.get(1).text)) {
            alternatives = sides;
        }
    }

    private Alternative alternative(String name, Optional<String> list) {
        var side = new CorpusChat(place, revision, false);
        JsonNode reply = read(name);
        if (reply.isEmpty() && reply.asText("").isBlank()) {
            return new Alternative(side, "");
        }
        if (reply.isArray() && !CorpusChat.role(reply.path(0)).equals(CorpusChat.ASSISTANT)) {
            // The side is a whole chat, and so repeats the prompt.
            fields.replace(spelling("prompt"), true);
        } else {
            addPrompt(side, list);
        }
        if (reply.isContainerNode()) {
            addMessages(side, name);
        } else if (side.size() == 0) {
            return new Alternative(side, string(name));
        } else {
            side.add(CorpusChat.ASSISTANT, string(name));
        }
        addSystemAndTools(side);
        return new Alternative(side, "");
    }

    private void addPrompt(CorpusChat target, Optional<String> list) {
        Optional<String> prompt = first(PROMPTS).filter(key -> !get(key).isNull());
        Optional<String> messages = prompt.filter(key -> get(key).isArray())
                .or(() -> list.filter(key -> prompt.isEmpty()
                        || !CorpusChat.role(get(key).path(get(key).size() - 1)).equals(CorpusChat.ASSISTANT)));
        if (get("input").has("messages")) {
            addMessages(target, "input.messages", read("input").path("messages"));
            require(target.offer(get("input").path("tools")), "a tool has no name");
        } else if (messages.isPresent()) {
            addMessages(target, messages.get());
        } else {
            pair = true;
            prompt.map(this::question)
                    .filter(question -> !question.isEmpty())
                    .ifPresent(question -> addQuestion(target, question));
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

    private static boolean hasReply(CorpusChat chat) {
        return chat.replies().findAny().isPresent();
    }

    private void addPair() {
        String prompt = first(PROMPTS).orElseThrow();
        String reply = first(REPLIES).orElseThrow();
        if (get(prompt).isArray() && get(reply).isArray()) {
            addMessages(chat, prompt);
            addMessages(chat, reply);
            return;
        }
        pair = true;
        String question = question(prompt);
        String answer = string(reply);
        if (answer.isBlank()) {
            return;
        }
        if (question.isEmpty()) {
            text = answer;
            return;
        }
        addQuestion(chat, question);
        chat.add(CorpusChat.ASSISTANT, answer);
    }

    private String question(String prompt) {
        return Stream.of(prompt, "input", "context")
                .distinct()
                .filter(key -> !onlyPrompt || key.equals(prompt) || !get(key).isContainerNode())
                .map(this::string)
                .filter(part -> !part.isBlank())
                .collect(Collectors.joining("\n\n"));
    }

    private void addQuestion(CorpusChat target, String question) {
        if (get("history").isArray()) {
            for (JsonNode exchange : read("history")) {
                require(
                        exchange.size() == 2
                                && exchange.path(0).isTextual()
                                && exchange.path(1).isTextual(),
                        "an entry of \"history\" is not a list of a prompt and its reply");
                target.add(CorpusChat.USER, exchange.path(0).asText());
                target.add(CorpusChat.ASSISTANT, exchange.path(1).asText());
            }
        }
        target.add(CorpusChat.USER, question);
    }

    private void addMessages(CorpusChat target, String key) {
        addMessages(target, key, read(key));
    }

    private void addMessages(CorpusChat target, String key, JsonNode messages) {
        target.requireRoom(messages.isArray() ? messages.size() : 1);
        (messages.isArray() ? messages.valueStream() : Stream.of(messages))
                .forEach(message -> target.read(message).forEach(unread -> fields.put(key + "." + unread, false)));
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

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw DataException.malformed(place + ": " + problem, onlyPrompt ? PROMPT_REMEDY : REMEDY);
        }
    }
}
