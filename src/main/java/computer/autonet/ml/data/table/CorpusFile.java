package computer.autonet.ml.data.table;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.port.language.ChatTurn;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Training data for a language model (LLAMA-06): plain text, JSON Lines with {@code messages} or {@code text}, or one column
 * of a table. Encoding, compression and line ends are handled as for tables.
 *
 * @param name what messages call the file
 */
public record CorpusFile(Path file, String name, Optional<String> column) {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .build();
    private static final Pattern JSON_START = Pattern.compile("\\s*+(\\[\\s*+)?\\{\\s*+[\"'}]");

    /** Records below a comment or a code fence must be refused as JSON, not learned as text. */
    private static final Pattern JSON_BELOW_TITLE = Pattern.compile("(.*+\\n){1,3}\\s*+\\{\\s*+\"(messages|text)\"");

    private static final List<String> ROLES = List.of("system", "user", "assistant");
    private static final String REMEDY =
            "write one object per line, such as {\"messages\": [{\"role\": \"user\", \"content\": \"...\"}, {\"role\": \"assistant\", \"content\": \"...\"}]} or {\"text\": \"...\"}";

    /** Plain text is tokenized in pieces of about this many characters. */
    private static final int PIECE_CHARS = 1 << 16;

    /** Each reply is tokenized with all that precedes it, so the work is quadratic. */
    private static final int MAX_MESSAGES = 256;

    /** Receives the file's content in order. */
    public interface Visitor {
        /** The next piece of a document, which ends with it if {@code last}. */
        void text(String piece, boolean last);

        /** A chat with at least one assistant message after its first message. */
        void chat(List<ChatTurn> turns, String place);
    }

    public void read(Visitor visitor) {
        if (column.isPresent()) {
            TableFile table = TableFile.open(file, name, List.of(column.get()));
            int index = table.require(column.get());
            table.forEach(row -> visitor.text(row.cell(index), true));
            return;
        }
        try (TableText text = TableText.open(file, name)) {
            String sample = TableFile.sample(file, name);
            if (JSON_START.matcher(sample).lookingAt()
                    || JSON_BELOW_TITLE.matcher(sample).lookingAt()) {
                readJson(text, visitor);
            } else {
                readPlain(text, visitor);
            }
        } catch (JsonProcessingException e) {
            throw JsonTable.syntaxError(name, e, REMEDY);
        } catch (IOException e) {
            throw DataException.unreadable(name, e);
        }
    }

    /** Cuts between a letter and a space where it can, because no token spans that place. */
    private static void readPlain(TableText text, Visitor visitor) throws IOException {
        var piece = new StringBuilder();
        char[] buffer = new char[PIECE_CHARS];
        for (int count = text.read(buffer); count >= 0; count = text.read(buffer)) {
            text.startRow(0);
            for (int i = 0; i < count; i++) {
                boolean wordEnd = piece.length() >= PIECE_CHARS
                        && buffer[i] == ' '
                        && Character.isLetter(piece.charAt(piece.length() - 1));
                if (wordEnd || (piece.length() >= 2 * PIECE_CHARS && !Character.isLowSurrogate(buffer[i]))) {
                    visitor.text(piece.toString(), false);
                    piece.setLength(0);
                }
                piece.append(buffer[i]);
            }
        }
        visitor.text(piece.toString().stripTrailing(), true);
    }

    private void readJson(TableText text, Visitor visitor) throws IOException {
        try (JsonParser json = JSON.createParser(text)) {
            JsonToken first = json.nextToken();
            for (JsonToken token = first == JsonToken.START_ARRAY ? json.nextToken() : first;
                    token != null;
                    token = json.nextToken()) {
                if (token != JsonToken.END_ARRAY) {
                    int line = json.currentTokenLocation().getLineNr();
                    text.startRow(line);
                    readRow(JSON.readTree(json), name + ", line " + line, visitor);
                }
            }
        }
    }

    private static void readRow(JsonNode row, String place, Visitor visitor) {
        if (row.path("messages").isArray()) {
            if (row.path("messages").size() > MAX_MESSAGES) {
                throw DataLimits.exceeded(place + ": the chat", MAX_MESSAGES, "messages", "split it");
            }
            List<ChatTurn> turns = row.path("messages")
                    .valueStream()
                    .map(message -> turn(message, place))
                    .toList();
            require(
                    turns.stream().skip(1).anyMatch(turn -> turn.role().equals("assistant")),
                    place,
                    "the chat has no reply of the assistant to learn from");
            visitor.chat(turns, place);
        } else {
            require(row.path("text").isTextual(), place, "there is neither a list \"messages\" nor a string \"text\"");
            visitor.text(row.path("text").asText(), true);
        }
    }

    private static ChatTurn turn(JsonNode message, String place) {
        String role = message.path("role").asText().strip().toLowerCase(Locale.ROOT);
        require(ROLES.contains(role), place, "the role " + Cells.quote(role) + " is not one of " + Cells.list(ROLES));
        require(message.path("tool_calls").isEmpty(), place, "tool calls are not supported");
        require(message.path("weight").asDouble(1) == 1, place, "message weights are not supported");
        JsonNode content = message.path("content");
        List<JsonNode> parts = content.isArray()
                ? content.valueStream().map(part -> part.path("text")).toList()
                : List.of(content);
        require(parts.stream().allMatch(JsonNode::isTextual), place, "the content of a message is not text");
        return new ChatTurn(role, parts.stream().map(JsonNode::asText).collect(Collectors.joining("\n")));
    }

    private static void require(boolean condition, String place, String problem) {
        if (!condition) {
            throw DataException.malformed(place + ": " + problem, REMEDY);
        }
    }
}
