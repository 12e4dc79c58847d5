package computer.autonet.adapter.wasm;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.Evaluator;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.ProgramLogs;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.Letter;
import java.util.Optional;

/** Computes the messages of a program's history within a gas limit (FUNC-05). It needs a thread with a program's stack. */
record MessageReplay(ProgramLogs.History history, Evaluator.Shelf shelf, Runnable checkTime) {
    /** The id and the sender of a query. */
    private static final Hash NOBODY = Hash.of(new byte[Hash.SIZE]);

    private record Computed(Answer last, long gas) {}

    /** The memory of a snapshot, computed from the start; empty if it is not the recorded one. */
    Optional<ProgramComputer> rebuild(CompiledModule code, ProgramLogs.Snapshot snapshot) {
        var computer = new ProgramComputer(code);
        return run(computer, 0, snapshot.image().next() - 1, ProgramLogs.MAX_GAS)
                .map(computed -> computer)
                .filter(rebuilt -> rebuilt.root().equals(snapshot.root()));
    }

    /** Continues from the request's snapshot, which {@code computer} holds. */
    MeteredRows.Result resolve(ProgramComputer computer, LogRequest request) {
        var outOfGas = new MeteredRows.Result(Pieces.Row.error(ProgramComputer.OUT_OF_GAS), request.gas());
        Optional<Computed> computed = run(computer, request.snapshot(), request.message(), request.gas());
        if (computed.isEmpty()) {
            return outOfGas;
        }
        long gas = computed.get().gas();
        ObjectNode output = JSON.createObjectNode()
                .put("root", computer.root().toString())
                .put("reply", text(computed.get().last()));
        if (request.query().isPresent()) {
            Answer answer = ask(computer, request.query().get(), request.gas() - gas);
            if (answer.fault().equals(ProgramComputer.OUT_OF_GAS)) {
                return outOfGas;
            }
            output.put("query", text(answer));
            gas += answer.gas();
        }
        return new MeteredRows.Result(
                Pieces.Row.of(MeteredRows.utf8(output.put("gas", gas).toString())), gas);
    }

    /** Empty if the messages need more than {@code limit}. */
    private Optional<Computed> run(ProgramComputer computer, long first, long last, long limit) {
        long gas = 0;
        for (long number = first; ; number++) {
            checkTime.run();
            Answer answer;
            try {
                answer = Programs.answer(
                        computer, history.state(), number, history.messages().get((int) number), limit - gas, shelf);
            } catch (Programs.TurnOver exhausted) {
                return Optional.empty();
            }
            gas += answer.gas();
            if (gas > limit) {
                return Optional.empty();
            }
            if (number == last) {
                return Optional.of(new Computed(answer, gas));
            }
        }
    }

    /** A query is the next message, at the time of the last. */
    private Answer ask(ProgramComputer computer, LogRequest.Query query, long gas) {
        int number = history.messages().size();
        long millis = history.messages().get(number - 1).timestampMillis();
        var letter = new Letter(
                NOBODY,
                NOBODY,
                Optional.empty(),
                Bytes.EMPTY,
                query.tags(),
                query.data(),
                Optional.empty(),
                millis,
                gas);
        return computer.handle(AoMessages.message(history.state(), number, letter), gas);
    }

    private static String text(Answer answer) {
        return new String(answer.json().toArray(), UTF_8);
    }
}
