package computer.autonet.service.receipt;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.ml.data.dataset.TableForm;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.PieceRows;
import computer.autonet.service.batch.JobRecord;
import computer.autonet.service.batch.JobReplay;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The cells that a trained model has read of one row, as the source of its receipt (RECEIPT-01). */
final class ModelCells {
    static final String KEY = "cells";

    private ModelCells() {}

    private static List<String> columns(Map<String, byte[]> files) {
        return Preprocessing.from(files).input().columns();
    }

    /** Whether these are exactly the model's columns, and encode to the signed input. */
    static boolean give(JsonNode cells, Bytes input, Map<String, byte[]> files) {
        Map<String, String> texts = new HashMap<>();
        cells.forEachEntry((column, cell) -> texts.put(column, cell.asText()));
        return cells.valueStream().allMatch(JsonNode::isTextual)
                && texts.keySet().equals(Set.copyOf(columns(files)))
                && PieceRows.sample(TableForm.encode(texts, files, note -> {}), 0)
                        .equals(input);
    }

    /**
     * Reads the input once more, for those columns. Empty if it lacks one, or if the cells mean something else outside their file, as with
     * another decimal mark than in training.
     */
    static Optional<JsonNode> find(BoughtFile file, Path data, long row, Bytes input) {
        List<String> columns = columns(file.files());
        ObjectNode options = file.options().deepCopy();
        List<String> named = columns.size() == 1 && options.has("text")
                ? List.of(options.get("text").asText())
                : columns;
        named.forEach(options.putArray("keep")::add);
        try (var replay = new JobReplay(file.model(), file.files(), JobRecord.read(options, data, Path.of("result")))) {
            replay.read(false, -1);
            Map<String, String> kept = replay.input(row).kept();
            ObjectNode cells = MarketJson.object();
            for (int i = 0; i < columns.size(); i++) {
                cells.put(columns.get(i), kept.getOrDefault(named.get(i), ""));
            }
            return give(cells, input, file.files()) ? Optional.of(cells) : Optional.empty();
        } catch (CodedException otherColumns) {
            return Optional.empty();
        }
    }
}
