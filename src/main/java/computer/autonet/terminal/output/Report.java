package computer.autonet.terminal.output;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.TerminalText;
import computer.autonet.support.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A command's result as ordered named values, printable as text or JSON. */
public final class Report {
    /** An amount that text rounds up. */
    private record Cost(Amount amount) {
        @Override
        public String toString() {
            return amount.toString();
        }
    }

    /** A value that JSON nests, and that text shows as JSON. */
    private record Nested(JsonNode json) {
        @Override
        public String toString() {
            return json.toString();
        }
    }

    /** A value that people read in other words than those that JSON has promised. */
    private record Reworded(String json, String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    private final Map<String, Object> values = new LinkedHashMap<>();
    private final Map<String, Object> jsonOnly = new LinkedHashMap<>();

    /** A value for {@link #with} that is {@code json} in JSON, and {@code text} in text. */
    public static Object reworded(String json, String text) {
        return new Reworded(json, text);
    }

    public Report with(String name, Object value) {
        values.put(name, value);
        return this;
    }

    /** Left out where there is nothing. */
    public Report with(String name, Optional<?> value) {
        value.ifPresent(v -> values.put(name, v));
        return this;
    }

    /** A price or minimum that the reader may have to meet. Text rounds it up, and other amounts down. */
    public Report withCost(String name, Amount amount) {
        return with(name, new Cost(amount));
    }

    /** A name that programs compare, in JSON only; people read in another value what it means. Left out where there is none. */
    public Report withCode(String name, Optional<? extends Enum<?>> code) {
        code.ifPresent(c -> jsonOnly.put(name, c.toString()));
        return this;
    }

    /** Without a value, JSON has null and text has no line. */
    public Report withNullable(String name, Optional<?> value) {
        if (value.isEmpty()) {
            jsonOnly.put(name, NullNode.getInstance());
        }
        return with(name, value);
    }

    public Report with(String name, List<Report> rows) {
        values.put(name, List.copyOf(rows));
        return this;
    }

    /** An object in JSON only, whose keys come from the user's data and are not respelled. Left out if empty. */
    public Report withObject(String name, Map<String, ?> fields) {
        if (!fields.isEmpty()) {
            jsonOnly.put(name, fields);
        }
        return this;
    }

    /** A value that stays nested in JSON, with its keys as they are. */
    public Report withJson(String name, JsonNode value) {
        return with(name, new Nested(value));
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    public String json() {
        try {
            return TerminalText.escape(JSON.writeValueAsString(plain()));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a report has a JSON form", e);
        }
    }

    private Map<String, Object> plain() {
        Map<String, Object> plain = new LinkedHashMap<>();
        values.forEach((name, value) -> plain.put(key(name), plain(value)));
        jsonOnly.forEach((name, value) -> plain.put(key(name), value));
        return plain;
    }

    /** People read {@code absent blobs}, programs {@code absentBlobs}. */
    private static String key(String name) {
        var key = new StringBuilder();
        for (String word : name.split(" ", -1)) {
            key.append(
                            key.isEmpty()
                                    ? word.substring(0, 1)
                                    : word.substring(0, 1).toUpperCase(Locale.ROOT))
                    .append(word.substring(1));
        }
        return key.toString();
    }

    private static Object plain(Object value) {
        if (value instanceof Report report) {
            return report.plain();
        }
        if (value instanceof Nested nested) {
            return nested.json;
        }
        if (value instanceof Reworded reworded) {
            return reworded.json;
        }
        if (value instanceof List<?> list) {
            List<Object> plain = new ArrayList<>();
            list.forEach(item -> plain.add(plain(item)));
            return plain;
        }
        return value instanceof Number || value instanceof Boolean ? value : value.toString();
    }

    /** Names and values in two columns; lists of reports as tables below. */
    public String text() {
        var text = new StringBuilder();
        int width = values.entrySet().stream()
                .filter(e -> !isTable(e.getValue()))
                .mapToInt(e -> e.getKey().length())
                .max()
                .orElse(0);
        values.forEach((name, value) -> {
            if (!isTable(value)) {
                text.append(padded(name, width))
                        .append("  ")
                        .append(TerminalText.escape(whole(value)))
                        .append('\n');
            }
        });
        values.forEach((name, value) -> {
            if (isTable(value)) {
                table(text, name, (List<?>) value);
            }
        });
        return text.toString();
    }

    private static boolean isTable(Object value) {
        return value instanceof List<?> list && (list.isEmpty() || list.get(0) instanceof Report);
    }

    private static void table(StringBuilder text, String name, List<?> rows) {
        if (rows.isEmpty()) {
            text.append(name).append(": none\n");
            return;
        }
        List<String> columns = rows.stream()
                .flatMap(row -> ((Report) row).values.keySet().stream())
                .distinct()
                .toList();
        List<List<String>> cells = new ArrayList<>();
        cells.add(columns.stream().map(TerminalText::escape).toList());
        for (Object row : rows) {
            cells.add(columns.stream()
                    .map(c -> Optional.ofNullable(((Report) row).values.get(c))
                            .map(Report::brief)
                            .map(TerminalText::escape)
                            .orElse(""))
                    .toList());
        }
        text.append(name).append('\n');
        TextTable.lines(cells).forEach(line -> text.append(line).append('\n'));
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }

    private static String whole(Object value) {
        if (value instanceof Cost cost) {
            return cost.amount().briefUp() + " ATN";
        }
        return value instanceof Amount amount ? amount.brief() + " ATN" : value.toString();
    }

    private static String brief(Object value) {
        if (value instanceof Identity identity) {
            return identity.brief();
        }
        if (value instanceof ProcessId process) {
            return process.brief();
        }
        if (value instanceof BlobId blob) {
            return blob.hash().brief();
        }
        if (value instanceof Hash hash) {
            return hash.brief();
        }
        if (value instanceof Report report) {
            return String.join(
                    " ",
                    report.values.values().stream()
                            .map(Report::brief)
                            .filter(cell -> !cell.isEmpty())
                            .toList());
        }
        return value instanceof List<?> list
                ? String.join(
                        isTable(list) ? "; " : " ",
                        list.stream().map(Report::brief).toList())
                : whole(value);
    }
}
