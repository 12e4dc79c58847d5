package computer.autonet.ml.data.dataset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Passage;
import computer.autonet.ml.data.BadRows;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.CorpusChat;
import computer.autonet.ml.data.table.CorpusRecord;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.ml.data.table.TextLines;
import computer.autonet.port.training.ModelFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the prompts of a file: its lines, one column, a template over its columns, or records as training reads them. */
public final class PromptInputs {
    private static final Pattern PLAIN_TEXT = Pattern.compile("(?is).*\\.txt(\\.(gz|bz2|xz|zst))?");
    private static final String PROMPT = "prompt";
    private static final String TEXT = "text";
    private static final String MESSAGES = "messages";
    private static final int SAMPLED_LINES = 10;
    private static final int MAX_NAMED_FIELDS = 20;

    /**
     * A text, or else a chat.
     *
     * @param lacksCell whether some of the columns that a template names are empty; if all are, the text is empty
     */
    public record Prompt(String text, Optional<CorpusChat> chat, boolean lacksCell) {
        static Prompt of(String text) {
            return new Prompt(text, Optional.empty(), false);
        }
    }

    /** One input of the file. */
    public record Row(long line, Prompt prompt, Map<String, String> kept, Optional<Passage> passage) {
        Row(long line, Prompt prompt, Map<String, String> kept) {
            this(line, prompt, kept, Optional.empty());
        }
    }

    private final DataFile file;
    private final ModelFiles.InputFile input;
    private final Consumer<Row> rows;
    private final Set<String> readFields = new LinkedHashSet<>();
    private final Set<String> unreadFields = new LinkedHashSet<>();

    public PromptInputs(DataFile file, ModelFiles.InputFile input, Consumer<Row> rows) {
        this.file = file;
        this.input = input;
        this.rows = rows;
    }

    /** Fills a template for each row. {@code constants} fill the placeholders that name no column. A line of text is the column "text". */
    public void read(PromptTemplate template, Map<String, String> constants) {
        List<String> own = template.names().stream()
                .filter(name -> !constants.containsKey(name))
                .toList();
        if (own.equals(List.of(TEXT)) && hasLines()) {
            forEachLine(line -> Prompt.of(template.fill(name -> constants.getOrDefault(name, line))));
            return;
        }
        TableFile table = TableFile.open(file, own);
        Set<String> parents = parentKeys(table);
        Predicate<String> isField = name -> table.find(name).isPresent() || parents.contains(Cells.columnKey(name));
        PromptTemplate bound = template.withColumns(isField);
        List<String> fields = bound.names().stream()
                .filter(name -> table.find(name).isPresent() || !constants.containsKey(name))
                .toList();
        fields.stream().filter(isField.negate()).findFirst().ifPresent(name -> {
            throw unknownField(table, name);
        });
        if (fields.isEmpty()) {
            throw new DataException(
                    DataException.Reason.OPTIONS_INVALID,
                    "the template names no column, so all prompts would be equal",
                    "put one of " + Cells.list(table.columns()) + " in braces");
        }
        List<String> nested = fields.stream()
                .filter(name -> parents.contains(Cells.columnKey(name)))
                .toList();
        if (!nested.isEmpty()) {
            table.keepNesting();
        }
        forEachRow(table, row -> {
            Map<String, String> values = new HashMap<>(constants);
            fields.forEach(
                    name -> values.put(name, nested.contains(name) ? whole(table, row, name) : cell(table, row, name)));
            long empty = fields.stream()
                    .filter(name -> values.getOrDefault(name, "").isBlank())
                    .count();
            return empty == fields.size()
                    ? Prompt.of("")
                    : new Prompt(bound.fill(name -> values.getOrDefault(name, "")), Optional.empty(), empty > 0);
        });
    }

    /** The keys of the lists and objects, whose items are columns such as {@code basket.0}. */
    private static Set<String> parentKeys(TableFile table) {
        Set<String> keys = new HashSet<>();
        for (String column : table.columns()) {
            for (int dot = column.indexOf('.'); dot > 0; dot = column.indexOf('.', dot + 1)) {
                keys.add(Cells.columnKey(column.substring(0, dot)));
            }
        }
        return keys;
    }

    private static DataException unknownField(TableFile table, String name) {
        String formatted = name.replaceFirst("(?s)[:!|].*", "").strip();
        return new DataException(
                DataException.Reason.COLUMN_UNKNOWN,
                "the template names " + Cells.quote(name) + ", but " + table.name() + " has no such column",
                (table.find(formatted).isPresent()
                                ? "a placeholder takes no format, so write {" + formatted + "}"
                                : "name one of " + Cells.list(table.columns()))
                        + ", or write \\{" + name + "} for that text");
    }

    /** A field that is a list or an object in some rows, and there gives its JSON. */
    private static String whole(TableFile table, TableRow row, String name) {
        String key = Cells.columnKey(name);
        Optional<JsonNode> value = container(table.record(row), key);
        // In a flat file the dots are only part of the columns' names.
        if (value.isEmpty()
                && table.find(name).isEmpty()
                && IntStream.range(0, table.columns().size())
                        .anyMatch(i -> row.type(i) != CellType.NULL
                                && Cells.columnKey(table.columns().get(i)).startsWith(key + "."))) {
            throw unknownField(table, name);
        }
        return value.map(JsonNode::toString).orElseGet(() -> cell(table, row, name));
    }

    /** The list or object at a path of keys and indices, with dots between them. */
    private static Optional<JsonNode> container(JsonNode parent, String path) {
        Stream<Map.Entry<String, JsonNode>> children = parent.isArray()
                ? IntStream.range(0, parent.size()).mapToObj(i -> Map.entry(Integer.toString(i), parent.get(i)))
                : parent.propertyStream();
        return children.filter(child -> child.getValue().isContainerNode())
                .flatMap(child -> {
                    String key = Cells.columnKey(child.getKey());
                    return path.startsWith(key + ".")
                            ? container(child.getValue(), path.substring(key.length() + 1)).stream()
                            : Stream.of(child.getValue()).filter(value -> path.equals(key));
                })
                .findFirst();
    }

    /** Reads the named column, or else records. With {@code asChat}, a record's prompt takes its system message and history. */
    public void read(boolean asChat) {
        if (input.text().isPresent()) {
            TableFile table = TableFile.open(file, List.of(input.text().get()));
            int column = table.require(input.text().get());
            forEachRow(table, row -> Prompt.of(cell(row, column)));
        } else if (hasLines()) {
            forEachLine(Prompt::of);
        } else {
            readRecords(asChat);
        }
    }

    private void readRecords(boolean asChat) {
        TableFile table = TableFile.open(file, expectedFields());
        Optional<Integer> own = table.find(PROMPT).or(() -> table.find(TEXT));
        boolean chats = table.columns().stream().map(Cells::columnKey).anyMatch(CorpusRecord::isPartOfChat);
        // A code fence around JSON Lines looks like the header of a single column.
        Optional<Integer> column = own.or(() -> CorpusRecord.PROMPTS.stream()
                        .flatMap(name -> table.find(name).stream())
                        .findFirst())
                .or(() -> Optional.of(0)
                        .filter(only -> table.columns().size() == 1
                                && !table.columns().get(0).startsWith("```")));
        if (column.isEmpty() && !chats) {
            throw new DataException(
                    DataException.Reason.COLUMN_UNKNOWN,
                    table.name() + " has no column " + Cells.quote(PROMPT),
                    "name one of " + Cells.list(table.columns()) + " with --text, or several with --template");
        }
        Optional<String> field = column.map(table.columns()::get);
        if (!chats && table.find(PROMPT).isEmpty()) {
            file.note("reading the column " + Cells.quote(field.orElseThrow()));
        }
        table.keepNesting();
        forEachRow(table, row -> {
            CorpusRecord parsed = CorpusRecord.prompt(
                    withFlatMessages(table.record(row), table, row), table, row.line(), field, asChat);
            parsed.promptFields().forEach(this::count);
            return new Prompt(parsed.text(), Optional.of(parsed.fullChat()).filter(chat -> chat.size() > 0), false);
        });
        if (readFields.size() > 1) {
            file.note("a prompt is made of " + Cells.list(readFields)
                    + ", as in training; to choose its parts, give --text or --template");
        }
        if (!unreadFields.isEmpty()) {
            file.note("the model does not see " + Cells.list(unreadFields) + "; "
                    + (asChat || chats ? "" : "a system message needs --chat, and ")
                    + "--template can name any column");
        }
    }

    /** Unless its list is expected, a file with one chat is read as an envelope around rows of messages. */
    private List<String> expectedFields() {
        String start = String.join("", TextLines.first(file, SAMPLED_LINES));
        boolean chat = (start.contains("\"role\"") && start.contains("\"content\""))
                || (start.contains("\"from\"") && start.contains("\"value\""));
        return chat
                ? List.of(PROMPT, TEXT, MESSAGES + ".0", "conversations.0", "conversation.0", PROMPT + ".0")
                : List.of(PROMPT, TEXT);
    }

    private void count(String field, boolean read) {
        Set<String> fields = read ? readFields : unreadFields;
        if (fields.size() < MAX_NAMED_FIELDS) {
            fields.add(field);
        }
    }

    /** A flat table may spell a chat in columns such as {@code messages.0.role}. */
    private static JsonNode withFlatMessages(ObjectNode record, TableFile table, TableRow row) {
        if (!record.has(MESSAGES)) {
            Stream.iterate(0, i -> i + 1)
                    .map(i -> JsonNodeFactory.instance
                            .objectNode()
                            .put("role", cell(table, row, MESSAGES + "." + i + ".role"))
                            .put("content", cell(table, row, MESSAGES + "." + i + ".content")))
                    .takeWhile(message -> !message.get("role").asText().isEmpty())
                    .forEach(message -> record.withArrayProperty(MESSAGES).add(message));
        }
        return record;
    }

    private boolean hasLines() {
        return input.keep().isEmpty() && PLAIN_TEXT.matcher(file.name()).matches();
    }

    private void forEachLine(Function<String, Prompt> prompt) {
        file.note("each line of " + file.name() + " is one input; if it is a table, name a column with --text");
        TextLines.forEach(file, (line, number) -> rows.accept(new Row(number, prompt.apply(line), Map.of())));
    }

    private void forEachRow(TableFile table, Function<TableRow, Prompt> prompt) {
        KeptColumns kept = KeptColumns.find(table, input.keep());
        BadRows.report(file.notes(), () -> {}, kept::cells);
        table.forEach("reading", row -> {
            List<Prompt> read = new ArrayList<>();
            if (BadRows.passes(file.notes(), row.line(), row.originals(), () -> read.add(prompt.apply(row)))) {
                rows.accept(new Row(row.line(), read.get(0), kept.cells(row)));
            }
        });
        table.skipped().forEach(skipped -> file.note(table.name() + ": " + skipped.describe()));
    }

    private static String cell(TableFile table, TableRow row, String name) {
        return table.find(name).map(column -> cell(row, column)).orElse("");
    }

    private static String cell(TableRow row, int column) {
        return row.type(column) == CellType.NULL ? "" : row.originals().get(column);
    }
}
