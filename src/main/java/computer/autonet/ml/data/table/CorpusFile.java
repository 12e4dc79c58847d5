package computer.autonet.ml.data.table;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.ReaderFeature;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Training data for a language model (LLAMA-06): plain text, records in JSON or in a table, or one column of a table. Encoding,
 * compression and line ends are handled as for tables.
 */
public final class CorpusFile {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();
    private static final Pattern JSON_START = Pattern.compile("\\s*+(\\[\\s*+)?\\{\\s*+[\"'}]");

    /** Records below a comment or a code fence must be refused as JSON, not learned as text. */
    private static final String JSON_BELOW_TITLE = "(.*+\\n){1,3}\\s*+\\{\\s*+\"(?i:%s|id|system)\"";

    /** Plain text is tokenized in pieces of about this many characters. */
    private static final int PIECE_CHARS = 1 << 16;

    /** Receives the file's content in order. */
    public interface Visitor {
        /** The next piece of a plain text, which ends with it if {@code last}. */
        void text(String piece, boolean last);

        void record(CorpusRecord record);

        /** Whether a record's preference pair takes precedence over a chat, reply or text beside it. */
        boolean prefersPairs();
    }

    private final DataFile file;
    private final Optional<String> column;
    private final Optional<TableFile> table;
    private final boolean isJson;

    /** Detects the file's form. With {@code column} it is a table, of which only that column is learned. */
    public CorpusFile(DataFile file, Optional<String> column) {
        this.file = file;
        this.column = column;
        if (column.isPresent() || !file.isText()) {
            isJson = false;
            table = Optional.of(TableFile.open(file, column.map(List::of).orElse(CorpusRecord.headerNames(file))));
            return;
        }
        try {
            String sample = TableFile.sample(file);
            boolean legacy = file.options().legacy();
            isJson = JSON_START.matcher(sample).lookingAt()
                    || (!legacy
                            && Pattern.compile(JSON_BELOW_TITLE.replace(
                                            "%s", String.join("|", CorpusRecord.headerNames(file))))
                                    .matcher(sample)
                                    .lookingAt());
            table = isJson || legacy ? Optional.empty() : CorpusTables.open(file, sample);
        } catch (IOException e) {
            throw DataException.unreadable(name(), e);
        }
    }

    public String name() {
        return file.name();
    }

    /** The records as a table; empty for plain text. */
    public Optional<TableFile> asTable() {
        return isJson ? Optional.of(TableFile.open(file, List.of())) : table;
    }

    /** False for a table that may as well have a label to predict. */
    public boolean isUnmistakable() {
        // Unless its lists are expected, a file with one chat is read as an envelope around rows of messages.
        List<String> lists = CorpusRecord.headerNames(file).stream()
                .map(field -> field + ".0")
                .toList();
        return (isJson ? Optional.of(TableFile.open(file, lists)) : table)
                .map(this::holdsCorpus)
                .orElseGet(() -> CorpusTables.regularColumns(file).size() < 2);
    }

    private boolean holdsCorpus(TableFile rows) {
        List<String> keys = rows.columns().stream().map(Cells::columnKey).toList();
        return CorpusRecord.namesCorpus(keys)
                || CorpusRecord.namesPreference(keys, file)
                || (file.options().revision().has(ReaderFeature.STORED_CHATS)
                        && IntStream.range(0, keys.size())
                                .anyMatch(column ->
                                        CorpusRecord.isWholeMessage(keys.get(column)) && holdsObjects(rows, column)));
    }

    private static boolean holdsObjects(TableFile rows, int column) {
        var found = new AtomicBoolean();
        rows.forEach(row ->
                found.set(found.get() || RecordFile.parse(row.cell(column)).isObject()));
        return found.get();
    }

    public void read(Visitor visitor) {
        if (file.isFolder() && column.isEmpty()) {
            // A table's rows would lose the nesting of chats.
            PartFiles.of(file).forEach(part -> new CorpusFile(part, column).read(visitor));
            return;
        }
        if (table.isPresent()) {
            readTable(table.get(), visitor);
            return;
        }
        try (TableText text = TableText.open(file)) {
            if (isJson) {
                readJson(text, visitor);
            } else {
                readPlain(text, visitor);
            }
        } catch (JsonProcessingException e) {
            throw JsonTable.syntaxError(name(), e, CorpusRecord.REMEDY);
        } catch (IOException e) {
            throw DataException.unreadable(name(), e);
        }
    }

    private void readTable(TableFile rows, Visitor visitor) {
        if (column.isPresent()) {
            int index = rows.require(column.get());
            rows.forEach(row -> visitor.record(CorpusRecord.of(rows, row, index)));
        } else {
            List<String> keys = rows.columns().stream().map(Cells::columnKey).toList();
            if (file.isText()
                    && !CorpusRecord.namesPair(keys)
                    && !CorpusRecord.namesPreference(keys, file)
                    && !keys.contains("text")) {
                throw new DataException(
                        DataException.Reason.OPTIONS_INVALID,
                        name() + " is a table with the columns " + Cells.list(rows.columns()),
                        "name the column to learn with --text, or call two columns prompt and completion; to learn it as running text, rename it to .txt");
            }
            rows.forEachRecord(
                    (record, line) -> visitor.record(CorpusRecord.of(record, file, line, visitor.prefersPairs())));
        }
        rows.skipped().forEach(skipped -> file.note(name() + ": " + skipped.describe()));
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
                    visitor.record(CorpusRecord.of(JSON.readTree(json), file, line, visitor.prefersPairs()));
                }
            }
        }
    }
}
