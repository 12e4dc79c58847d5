package computer.autonet.service.receipt;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.file.PrivateFolder;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.market.RowLeaf;
import computer.autonet.service.batch.JobRecord;
import computer.autonet.service.batch.JobReplay;
import computer.autonet.service.proof.RowReceipt;
import computer.autonet.service.proof.SignedRow;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Derives what a receipt claims beyond its signed bytes (RECEIPT-04), by replaying a job with that one input.
 *
 * @param sourceFits whether the receipt's source, if it has one, gives the signed inputs
 * @param result the input's cells in a result file, if the receipt has options
 */
record RowDerivation(boolean sourceFits, Optional<JsonNode> result) {
    /** The options on which the cells of a result depend. Others would let a receipt put anything there. */
    static final List<String> OPTIONS =
            List.of("embed", "probabilities", "truncate", "dimensions", "choices", "describe", "schema");

    private static final List<Set<String>> SOURCE_KEYS = List.of(
            Set.of(),
            Set.of(ModelCells.KEY),
            Set.of("text"),
            Set.of("query", "text"),
            Set.of("custom_id", "url", "body"));

    /** Whether the cells follow from the signed bytes without the model's files. Class names and token ids do not. */
    static boolean needsNoFiles(RowReceipt receipt) {
        return needsNoFiles(receipt.model().function(), receipt.claims().path(RowReceipt.OPTIONS));
    }

    static boolean needsNoFiles(MarketFunction.Model function, JsonNode options) {
        boolean hasHead = PretrainedHead.of(function.manifest())
                .filter(head -> head != PretrainedHead.POOLING)
                .isPresent();
        return function.generates()
                || (!hasHead
                        && (function.trained().isEmpty()
                                || options.path("embed").asBoolean()));
    }

    /** Claims that do not suit the model give a {@link computer.autonet.base.CodedException}. */
    static RowDerivation of(RowReceipt receipt, Map<String, byte[]> files) {
        JsonNode source = receipt.claims().path(RowReceipt.SOURCE);
        JsonNode given = receipt.claims().path(RowReceipt.OPTIONS);
        ObjectNode options = given.isObject() ? given.deepCopy() : MarketJson.object();
        if (!OPTIONS.containsAll(keys(given)) || !SOURCE_KEYS.contains(keys(source))) {
            throw new UserError(
                    "RECEIPT_INVALID", "they have an unknown key", "use the file that autonet receipt wrote");
        }
        if (source.has("text")) {
            options.put("text", "text").put("no_query", !source.has("query") && isSequenceHead(receipt));
            if (source.has("query")) {
                options.put("query", "query");
            }
        }
        List<RowLeaf> leaves = receipt.answers().stream().map(SignedRow::leaf).toList();
        List<Bytes> inputs = leaves.stream().map(RowLeaf::input).toList();
        try (var folder = PrivateFolder.temporary()) {
            Path in = folder.path().resolve("source.jsonl");
            Path out = folder.path().resolve("result.jsonl");
            try (var replay = new JobReplay(
                    receipt.model(), needsNoFiles(receipt) ? Map.of() : files, JobRecord.read(options, in, out))) {
                if (source.has(ModelCells.KEY)
                        && !(inputs.size() == 1 && ModelCells.give(source.get(ModelCells.KEY), inputs.get(0), files))) {
                    return new RowDerivation(false, Optional.empty());
                }
                if (source.isMissingNode() || source.has(ModelCells.KEY)) {
                    replay.assume(inputs);
                } else {
                    Files.write(in, MarketJson.write(source).toArray());
                    List<Bytes> derived = new ArrayList<>();
                    replay.read(false, -1).forEach(row -> derived.add(row.input()));
                    if (!derived.equals(inputs)) {
                        return new RowDerivation(false, Optional.empty());
                    }
                }
                if (!given.isObject()
                        || source.has("body")
                        || leaves.stream().anyMatch(leaf -> leaf.result().failed())) {
                    return new RowDerivation(true, Optional.empty());
                }
                replay.write(leaves.stream()
                        .map(leaf -> new RowResult(leaf.result().bytes(), Optional.empty()))
                        .iterator());
            }
            var cells = (ObjectNode) RowReceipt.tree(Files.readString(out));
            // The first two keys give the input's position.
            cells.remove(cells.propertyStream().limit(2).map(Map.Entry::getKey).toList());
            return new RowDerivation(true, Optional.of(cells));
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", Path.of(System.getProperty("java.io.tmpdir")), e);
        }
    }

    private static Set<String> keys(JsonNode object) {
        return object.propertyStream().map(Map.Entry::getKey).collect(Collectors.toSet());
    }

    private static boolean isSequenceHead(RowReceipt receipt) {
        return PretrainedHead.of(receipt.model().function().manifest()).equals(Optional.of(PretrainedHead.SEQUENCE));
    }
}
