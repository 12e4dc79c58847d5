package computer.autonet.service.batch;

import com.fasterxml.jackson.core.io.NumberOutput;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.PieceRows;
import computer.autonet.support.CsvText;
import computer.autonet.terminal.Report;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Formats generated texts or embeddings, in the order of their inputs. A failed input has no outputs. */
final class TextResults {
    private static final List<String> GENERATED = List.of("text", "finish", "prompt_tokens", "completion_tokens");

    private final OptionalInt width;
    private final boolean errors;
    private long count;

    /** {@code width} is that of the embeddings; empty for generated texts. With {@code errors} there is a column for them. */
    TextResults(OptionalInt width, boolean errors) {
        this.width = width;
        this.errors = errors;
    }

    /** The first line comes with the header. */
    String csv(InputLines.Line line, List<Bytes> outputs) {
        var text = new StringBuilder(
                count == 0
                        ? CsvText.line(columns(line).stream().map(CsvText::text).toList())
                        : "");
        text.append(count++).append(',').append(line.origin());
        List<String> cells = new ArrayList<>(List.of(""));
        if (outputs.isEmpty()) {
            text.append(",".repeat(width.orElse(GENERATED.size())));
        } else if (width.isPresent()) {
            for (float value : vector(outputs)) {
                // Unlike Float.toString, this is the same on every JDK.
                text.append(',').append(NumberOutput.toString(value, true));
            }
        } else {
            generated(outputs).forEach(cell -> cells.add(CsvText.text(cell.asText())));
        }
        if (errors) {
            cells.add(CsvText.text(line.error()));
        }
        line.kept().values().forEach(cell -> cells.add(CsvText.copied(cell)));
        return text.append(CsvText.line(cells)).toString();
    }

    private List<String> columns(InputLines.Line line) {
        List<String> names = new ArrayList<>(List.of("input", "line"));
        names.addAll(
                width.isEmpty()
                        ? GENERATED
                        : IntStream.range(0, width.getAsInt())
                                .mapToObj(i -> "e" + i)
                                .toList());
        if (errors) {
            names.add("error");
        }
        for (String column : line.kept().keySet()) {
            String name = column;
            while (names.contains(name) || (!name.equals(column) && line.kept().containsKey(name))) {
                name = "input_" + name;
            }
            names.add(name);
        }
        return names;
    }

    ObjectNode json(InputLines.Line line, List<Bytes> outputs) {
        ObjectNode row = MarketJson.object().put("input", count++).put("line", Long.parseLong(line.origin()));
        if (outputs.isEmpty()) {
            row.put("error", line.error());
        } else if (width.isPresent()) {
            row.putPOJO("embedding", vector(outputs));
        } else {
            row.setAll(generated(outputs));
        }
        return line.kept().isEmpty() ? row : row.putPOJO("kept", line.kept());
    }

    Report report(InputLines.Line line, List<Bytes> outputs, boolean json) {
        Report row = new Report().with("input", count++).with("line", Long.parseLong(line.origin()));
        if (outputs.isEmpty()) {
            row.with("error", line.error());
        } else if (width.isPresent()) {
            float[] vector = vector(outputs);
            row.with("embedding", (Object)
                    IntStream.range(0, vector.length).mapToObj(i -> vector[i]).toList());
        } else {
            generated(outputs)
                    .forEachEntry((name, cell) ->
                            row.with(name.replace('_', ' '), cell.isInt() ? (Object) cell.intValue() : cell.asText()));
        }
        if (!json && !line.kept().isEmpty()) {
            List<String> names = columns(line);
            Iterator<String> kept =
                    names.listIterator(names.size() - line.kept().size());
            line.kept().values().forEach(cell -> row.with(kept.next(), cell));
        }
        return row.withObject("kept", line.kept());
    }

    private static float[] vector(List<Bytes> outputs) {
        return PieceRows.embedding(outputs.get(0)).orElseThrow().vector();
    }

    /** Only the known keys, whatever a provider has added. */
    private static ObjectNode generated(List<Bytes> outputs) {
        JsonNode answer = MarketJson.read(outputs.get(0));
        ObjectNode known = MarketJson.object();
        GENERATED.forEach(key -> known.set(key, answer.get(key)));
        return known;
    }
}
