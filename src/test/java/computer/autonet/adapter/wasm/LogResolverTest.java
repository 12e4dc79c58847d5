package computer.autonet.adapter.wasm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.ProgramLogs;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.Spawn;
import computer.autonet.protocol.program.Tank;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LogResolverTest implements ProgramLogs {
    private static final Hash PROGRAM = Hash.digest("program");

    /** {@code loop br 0 end}. */
    private final byte[] endless =
            new TestModule().bytes(new ModuleWriter().octets(0x03, 0x40, 0x0c, 0, 0x0b, Opcode.I64_CONST, 0));

    private boolean stored = true;

    @Override
    public History read(Hash program, long message, long answered) {
        var state = new ProgramState(
                program,
                Optional.of(new Spawn(program, BlobId.of(endless), List.of(), true)),
                1,
                program,
                Tables.empty(),
                0,
                0,
                Tables.empty(),
                program,
                Optional.empty(),
                0,
                Optional.empty(),
                new Tank(0, 0, 0),
                Tables.empty(),
                Optional.empty());
        var first = new Letter(
                program, program, Optional.empty(), Bytes.EMPTY, List.of(), Bytes.EMPTY, Optional.empty(), 0, 1_000);
        return new History(state, List.of(first), new TreeMap<>());
    }

    @Override
    public Optional<Bytes> blob(BlobId id, int maxBytes) {
        return stored ? Optional.of(Bytes.of(endless)) : Optional.empty();
    }

    private MarketModel.Output query(long gas, BooleanSupplier cancelled) {
        Bytes request = MarketJson.write(MarketJson.object()
                .put("program", ProgramState.text(PROGRAM))
                .put("message", 0)
                .put("chain", ProgramState.text(read(PROGRAM, 0, 0).chain()))
                .put("gas", gas)
                .put("data", ""));
        return new LogResolver(this).answer(request, Integer.MAX_VALUE, cancelled);
    }

    @Test
    @Timeout(60)
    void func05ARunningQueryIsStoppedWithoutAnAnswer() {
        Thread caller = Thread.currentThread();
        var running = new AtomicBoolean();
        BooleanSupplier cancelledOnceRunning = () -> {
            boolean waiting = Thread.currentThread().equals(caller);
            running.compareAndSet(false, !waiting);
            return waiting && running.get();
        };
        assertThatThrownBy(() -> query(MAX_GAS, cancelledOnceRunning)).isInstanceOf(CancellationException.class);
    }

    @Test
    void aBuyersModuleIsNotKeptAfterItsRequest() {
        assertThat(query(2_000_000, () -> false).units()).isEqualTo(2);
        stored = false;
        assertThatThrownBy(() -> query(2_000_000, () -> false)).hasMessageStartingWith("MODEL_UNSUPPORTED");
    }
}
