package computer.autonet.service.proof;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.market.RowLeaf;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.ExampleSchema;
import java.util.Arrays;
import java.util.Optional;

/** Shows the bytes of a leaf as JSON (RECEIPT-01). Stored receipts are compared with this, so it changes only with their version (RECEIPT-09). */
final class ReadableRows {
    private ReadableRows() {}

    /** Adds {@code input}, and {@code output} or {@code error}. What has no readable form is left out. */
    static void add(ObjectNode json, RowLeaf leaf, MarketFunction.Model model) {
        boolean isJson = model.generates() || !leaf.inPiece();
        Optional<String> text = Optional.of(new String(leaf.input().toArray(), UTF_8))
                .filter(decoded -> PieceRows.text(decoded).equals(leaf.input()));
        Bytes output = leaf.result().bytes();
        if (isJson) {
            object(leaf.input()).ifPresent(value -> json.set("input", value));
        } else if (text.isPresent()) {
            json.putObject("input").put("text", text.get());
        } else if (model.manifest().schema().input() instanceof ExampleSchema.Tokens limits) {
            TokenRows.input(leaf.input(), limits).ifPresent(tokens -> {
                ObjectNode input = json.putObject("input").put("first_segment", tokens.firstSegment());
                Arrays.stream(tokens.ids()).forEach(input.putArray("token_ids")::add);
            });
        }
        if (leaf.result().failed()) {
            json.put("error", leaf.result().code());
        } else if (isJson) {
            object(output).ifPresent(value -> json.set("output", value));
        } else if (text.isPresent()) {
            PieceRows.embedding(output)
                    .ifPresent(embedding -> addAll(
                            json.putObject("output")
                                    .put("tokens", embedding.tokens())
                                    .putArray("embedding"),
                            embedding.vector()));
        } else if (PretrainedHead.of(model.manifest()).equals(Optional.of(PretrainedHead.TOKEN))) {
            TokenRows.labels(output, Integer.MAX_VALUE).ifPresent(labels -> {
                ObjectNode tokens = json.putObject("output");
                ArrayNode classes = tokens.putArray("classes");
                ArrayNode probabilities = tokens.putArray("probabilities");
                for (TokenRows.Label label : labels) {
                    classes.add(label.index());
                    probabilities.add(label.probability());
                }
            });
        } else {
            PieceRows.floats(output)
                    .ifPresent(values -> addAll(json.putObject("output").putArray("values"), values));
        }
    }

    private static Optional<JsonNode> object(Bytes bytes) {
        return Optional.of(MarketJson.read(bytes)).filter(JsonNode::isObject);
    }

    private static void addAll(ArrayNode list, float[] values) {
        for (float value : values) {
            list.add(value);
        }
    }
}
