package computer.autonet.adapter.wasm;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/** A function whose rows and outputs are JSON, and which charges for gas. A request that is not a piece is one row (FUNC-04). */
abstract class MeteredRows implements MarketModel {
    /** Pays for passing a row and restoring the memory. */
    private static final long MIN_ROW_GAS = 100_000;

    record Result(Pieces.Row row, long gas) {}

    abstract int maxRows();

    /** At least {@link MarketFunction#GAS_PER_UNIT}. */
    abstract long gasLimit(Bytes row);

    /** {@code checkTime} throws if the request was cancelled. */
    abstract Result compute(Bytes row, Runnable checkTime);

    @Override
    public final Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled) {
        boolean piece = Pieces.isPiece(request);
        List<Bytes> rows = piece ? Pieces.rows(request, maxRows()) : List.of(request);
        Pieces.requireUnits(
                MarketFunction.unitsOfGas(
                        rows.stream().mapToLong(this::gasLimit).sum()),
                maxUnits);
        Runnable checkTime = () -> {
            if (cancelled.getAsBoolean()) {
                throw new CancellationException("the function took too long");
            }
        };
        List<Pieces.Row> results = new ArrayList<>();
        long gas = 0;
        long bytes = 0;
        for (Bytes row : rows) {
            checkTime.run();
            Result result = compute(row, checkTime);
            results.add(result.row());
            gas += Math.max(MIN_ROW_GAS, Math.min(result.gas(), gasLimit(row)));
            bytes += result.row().bytes().size();
            Pieces.requireFits(bytes);
        }
        return new Output(piece ? Pieces.answer(results) : single(results.get(0)), MarketFunction.unitsOfGas(gas));
    }

    private static Bytes single(Pieces.Row row) {
        return utf8(
                row.failed()
                        ? JSON.createObjectNode()
                                .put("error", row.code())
                                .put("detail", row.text())
                                .toString()
                        : "{\"output\":" + row.text() + "}");
    }

    static Bytes utf8(String text) {
        return Bytes.of(text.getBytes(UTF_8));
    }

    /** A missing node unless the bytes are one JSON value in UTF-8. */
    static JsonNode parse(Bytes json) {
        try {
            return JSON.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(AoMessages.text(json).orElse(""));
        } catch (JsonProcessingException e) {
            return JSON.missingNode();
        }
    }
}
