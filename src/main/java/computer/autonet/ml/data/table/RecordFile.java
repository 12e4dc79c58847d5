package computer.autonet.ml.data.table;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import java.io.IOException;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** Reads the rows of a file as JSON. JSON and Parquet keep their types and nesting; the cells of other tables are strings. */
public final class RecordFile {
    private static final ObjectMapper EXACT = JsonMapper.builder()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private RecordFile() {}

    /** Streams the rows with their lines. A malformed line of JSON Lines gives a missing node. */
    public static void forEach(DataFile file, ObjLongConsumer<JsonNode> rows) {
        List<String> start = TextLines.first(file, 2);
        if (file.isFolder()) {
            PartFiles.of(file).forEach(part -> forEach(part, rows));
        } else if (isJsonLines(start)) {
            TextLines.forEachAllowed(file, (line, number) -> rows.accept(parse(line), number));
        } else if (TableFile.hasJsonObjects(String.join("", start))) {
            readDocument(file, rows);
        } else {
            TableFile table = TableFile.open(file, List.of());
            table.forEachRecord(rows);
            table.skipped().forEach(skipped -> file.note(file.name() + ": " + skipped.describe()));
        }
    }

    /** A comment or a code fence above the objects is a bad line, and not the header of a table. */
    private static boolean isJsonLines(List<String> start) {
        return start.stream().anyMatch(line -> parse(line).isObject())
                && !start.get(0).strip().startsWith("[");
    }

    /** A missing node unless the text is one JSON value. */
    static JsonNode parse(String line) {
        try {
            return EXACT.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(line);
        } catch (JsonProcessingException e) {
            return EXACT.missingNode();
        }
    }

    /** An array of objects, or objects that span several lines. */
    private static void readDocument(DataFile file, ObjLongConsumer<JsonNode> rows) {
        try (TableText text = TableText.open(file);
                JsonParser json = EXACT.createParser(text)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                boolean outer = token == JsonToken.START_ARRAY
                        && json.getParsingContext().getNestingDepth() == 1;
                if (!outer && token != JsonToken.END_ARRAY) {
                    int line = json.currentTokenLocation().getLineNr();
                    text.startRow(line);
                    rows.accept(EXACT.readTree(json), line);
                }
            }
        } catch (JsonProcessingException e) {
            throw JsonTable.syntaxError(file.name(), e, "write one JSON object per line");
        } catch (IOException e) {
            throw DataException.unreadable(file.name(), e);
        }
    }
}
