package computer.autonet.service.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.FramedPieces;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowFailedException;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.engine.market.GatewayProgramLogs;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.FunctionRuntime;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.ProgramLogs;
import computer.autonet.port.training.BlobSource;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.ProgramState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Buys a program's reply and memory root after one message (FUNC-05).
 *
 * @param answered how many messages the program's host has computed
 * @param fromStart whether to pay for the whole log instead of trusting the host's latest snapshot
 */
public record LogPurchase(
        Hash program, long message, long answered, boolean fromStart, long gas, List<Tag> queryTags, String queryData) {
    private static final PieceFormat FORMAT = new FramedPieces(
            new PieceFormat.Sizes(1, 1, 1, Integer.MAX_VALUE, FramedPieces.MAX_BYTES),
            PieceFormat.Unit.GAS,
            LogPurchase::isWellFormed);

    /** The provider's output, with its cost and checks. */
    public record Resolved(JsonNode output, long snapshot, PurchaseSummary purchase) {}

    public Resolved buy(BatchPurchase purchase) {
        var logs = new GatewayProgramLogs(purchase.session().client());
        ProgramLogs.History history = logs.read(program, message, Math.min(message, answered));
        long snapshot =
                fromStart ? 0 : Objects.requireNonNullElse(history.snapshots().floorKey(message), 0L);
        var function = new LocalFunction(new MarketFunction.LogResolution(), BlobSource.of(List.of()));
        List<RowResult> results = new ArrayList<>();
        try (var rows = new RowSpool()) {
            rows.add(new BatchRow(request(history.chain(), snapshot), MarketFunction.unitsOfGas(gas), 0, Bytes.EMPTY));
            PurchaseSummary summary = purchase.buyRows(
                    SoldWork.function(
                            function, FORMAT, () -> FunctionRuntime.installed().resolver(logs)),
                    rows,
                    bought -> results.add(bought.results().next()));
            if (results.get(0).error().isPresent()) {
                throw results.get(0).error().get();
            }
            return new Resolved(MarketJson.read(results.get(0).output()), snapshot, summary);
        } catch (RowFailedException e) {
            throw e.reason();
        }
    }

    private Bytes request(Hash chain, long snapshot) {
        ObjectNode request = MarketJson.object()
                .put("program", ProgramState.text(program))
                .put("message", message)
                .put("chain", ProgramState.text(chain))
                .put("snapshot", snapshot)
                .put("gas", gas);
        queryTags.forEach(tag -> request.withObjectProperty("tags").put(tag.name(), tag.value()));
        return MarketJson.write(queryData.isEmpty() ? request : request.put("data", queryData));
    }

    private static boolean isWellFormed(Bytes output) {
        JsonNode json = MarketJson.read(output);
        return json.path("root").asText().matches("[0-9a-f]{64}")
                && json.path("reply").isTextual()
                && json.path("gas").isIntegralNumber();
    }
}
