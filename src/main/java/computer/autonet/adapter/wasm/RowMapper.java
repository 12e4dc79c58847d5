package computer.autonet.adapter.wasm;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.Pieces;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Result;
import java.util.List;
import java.util.Optional;

/** Calls a started program once for each row, always from the same memory (FUNC-04). */
final class RowMapper extends MeteredRows {
    private static final int MAX_ERROR_CHARS = 300;
    private static final List<Tag> MAP = List.of(new Tag("Action", "Map"));

    private final WasmEnvironment program;
    private final int gas;

    RowMapper(WasmEnvironment program, int gas) {
        this.program = program;
        this.gas = gas;
    }

    @Override
    int maxRows() {
        return Pieces.MAX_ROWS;
    }

    @Override
    long gasLimit(Bytes row) {
        return gas;
    }

    @Override
    Result compute(Bytes row, Runnable checkTime) {
        return Optional.of(row)
                .filter(bytes -> bytes.size() <= MarketFunction.RowProgram.MAX_ROW_BYTES)
                .flatMap(AoMessages::text)
                .map(text -> program.send(AoMessages.request("buyer", MAP, text), gas))
                .map(returned -> new Result(read(returned), returned.gas()))
                .orElseGet(() -> new Result(Pieces.Row.error("INPUT_INVALID"), 0));
    }

    private static Pieces.Row read(ProgramComputer.Returned returned) {
        if (returned.fault().equals(ProgramComputer.OUT_OF_GAS)) {
            return Pieces.Row.error(ProgramComputer.OUT_OF_GAS);
        }
        if (!returned.fault().isEmpty()) {
            return failed(returned.fault());
        }
        // Only strings are taken from the reply, because JDKs print floats differently.
        JsonNode reply = parse(returned.reply());
        String error = string(reply.path("Error"));
        if (!error.isEmpty()) {
            return failed(error.substring(0, Math.min(MAX_ERROR_CHARS, error.length())));
        }
        Bytes output = utf8(string(reply.at("/Output/data")));
        return parse(output).isMissingNode() ? failed("REPLY_MALFORMED") : Pieces.Row.of(output);
    }

    private static String string(JsonNode value) {
        return value.isTextual() ? value.textValue() : "";
    }

    private static Pieces.Row failed(String detail) {
        return new Pieces.Row("PROGRAM_FAILED", utf8(detail));
    }
}
