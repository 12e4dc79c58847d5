package computer.autonet.adapter.wasm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.port.environment.EnvironmentProgram;
import computer.autonet.port.market.FunctionRuntime;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RowMapperTest {
    private static final FunctionRuntime RUNTIME = FunctionRuntime.installed();

    private static MarketModel open(EnvironmentProgram program) {
        LocalFunction local = LocalFunction.of(program, 2_000_000);
        return RUNTIME.open((MarketFunction.RowProgram) local.function(), local.blobs());
    }

    @Test
    void func04EachRowStartsFromTheSameMemoryAndAFailureIsAPaidAnswer() {
        MarketModel function = open(RUNTIME.lua("""
                Calls = 0
                function map(row)
                  Calls = Calls + 1
                  print('ignored')
                  while row == 0 do end
                  if row < 0 then error('negative') end
                  return { row * 2, Calls }
                end
                """));
        Bytes piece = Pieces.request(
                Stream.of("1", "0", "-1", "2.5").map(PieceRows::text).toList());
        MarketModel.Output output = function.answer(piece, 8, () -> false);

        assertThat(Pieces.results(output.bytes(), 4).orElseThrow())
                .map(row -> row.code() + row.text())
                .containsExactly("[2,1]", "OUT_OF_GAS", "PROGRAM_FAILEDfunction:6: negative", "[5.0,1]");
        assertThat(output.units()).isEqualTo(3);
        assertThat(function.answer(piece, 99, () -> false)).isEqualTo(output);
        assertThatThrownBy(() -> function.answer(piece, 7, () -> false)).hasMessageStartingWith("INPUT_INVALID");
        assertThatThrownBy(() -> function.answer(piece, 8, () -> true)).isInstanceOf(CancellationException.class);
    }

    @Test
    void func04ATrapOrAnEmptyReplyOfAModuleIsAnError() {
        int unreachable = 0;
        Map.of(
                        "TRAPPED",
                        new ModuleWriter().octets(unreachable),
                        "REPLY_MALFORMED",
                        new ModuleWriter().octets(Opcode.I64_CONST, 0))
                .forEach((detail, code) -> assertThat(
                                open(new EnvironmentProgram(new TestModule().bytes(code), new byte[0]))
                                        .answer(PieceRows.text("1"), 2, () -> false))
                        .isEqualTo(new MarketModel.Output(
                                PieceRows.text("{\"error\":\"PROGRAM_FAILED\",\"detail\":\"" + detail + "\"}"), 1)));
    }

    @Test
    void aScriptWithoutTheFunctionDoesNotOpen() {
        assertThatThrownBy(() -> open(RUNTIME.lua("x = 1")))
                .hasMessageStartingWith(
                        "MODULE_UNUSABLE: the function does not start: it defines no global function map(row)");
    }
}
