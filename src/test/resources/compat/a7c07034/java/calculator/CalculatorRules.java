package computer.autonet.toy.calculator;

import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Computation;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Job;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import java.util.Optional;

/** A stack machine. Its state is the stack, as bytes. */
final class CalculatorRules implements Rules<Bytes, Run, Ran> {
    @Override
    public Kind kind() {
        return CalculatorKind.CALCULATOR;
    }

    @Override
    public Bytes initial(ProcessId id, Genesis genesis) {
        return Bytes.EMPTY;
    }

    @Override
    public Decision<Ran> decide(Bytes stack, Run run, Context context) {
        CalculatorKind.computedBy(Thread.currentThread().getName());
        try {
            Bytes after = run.result().orElseGet(() -> Arithmetic.run(stack, run.program(), none -> Optional.empty()));
            return Acts.<Ran>in(context)
                    .event(new Ran(after, Arithmetic.blobs(run.program())))
                    .accept();
        } catch (IllegalArgumentException e) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT, String.valueOf(e.getMessage()), "give numbers before operators");
        }
    }

    @Override
    public Optional<Computation> computation(Bytes stack, Run run) {
        return run.result()
                .map(result ->
                        new Computation(new Job(Arithmetic.FUNCTION, Arithmetic.input(stack, run.program())), result));
    }

    @Override
    public Decision.Accepted<Ran> onBounce(Bytes stack, Command ours, Refusal refusal, Context context) {
        throw new IllegalStateException("a calculator asks nobody");
    }

    @Override
    public Bytes evolve(Bytes stack, Ran ran) {
        return ran.stack();
    }
}
