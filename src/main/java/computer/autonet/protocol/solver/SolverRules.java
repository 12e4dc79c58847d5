package computer.autonet.protocol.solver;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import java.util.Optional;
import java.util.function.Supplier;

/** Decides for solvers: nobody works without having offered to, nor beyond what it offered. */
public final class SolverRules implements Rules<SolverState, SolverCommand, SolverEvent> {
    /** SOLV-04: more tasks at a time than one machine trains. */
    public static final int MAX_CAPACITY = 1_024;

    public static final int MAX_PROJECTS = 1_024;

    @Override
    public Kind kind() {
        return Kind.SOLVER;
    }

    @Override
    public SolverState initial(ProcessId id, Genesis genesis) {
        return SolverState.EMPTY;
    }

    @Override
    public Decision<SolverEvent> decide(SolverState state, SolverCommand command, Context context) {
        return command.accept(new Answer(state, context));
    }

    @Override
    public SolverState evolve(SolverState state, SolverEvent event) {
        return event.evolve(state);
    }

    private record Answer(SolverState state, Context context) implements SolverCommand.Visitor<Decision<SolverEvent>> {
        /** SOLV-01. */
        @Override
        public Decision<SolverEvent> on(SolverCommand.Declare command) {
            Identity signer = context.signer();
            Optional<Refusal> foreign = context.unlessOwner();
            if (foreign.isPresent()) {
                return new Decision.Refused<>(foreign.get());
            }
            if (command.capacity() < 0
                    || command.capacity() > MAX_CAPACITY
                    || command.projects().size() > MAX_PROJECTS) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "capacity " + command.capacity() + ", "
                                + command.projects().size() + " projects",
                        "declare 0 to " + MAX_CAPACITY + " tasks for at most " + MAX_PROJECTS + " projects");
            }
            return Acts.<SolverEvent>in(context)
                    .event(new SolverEvent.Declared(signer, command.capacity(), command.projects()))
                    .accept();
        }

        /** SOLV-02: within the declared free capacity. */
        @Override
        public Decision<SolverEvent> on(SolverCommand.Assign command) {
            if (!state.projects().contains(context.sender()) || state.capacity() == 0) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        "this solver did not declare for " + context.sender().brief(),
                        "draw a solver that has declared the project");
            }
            if (state.assignments().containsKey(command.reference())) {
                return Decision.refuse(Code.ALREADY_DONE, "it is assigned already", "nothing is left to do");
            }
            if (state.assignments().size() >= state.capacity()) {
                return Decision.refuse(
                        Code.NO_CAPACITY,
                        state.assignments().size() + " of " + state.capacity() + " places are taken",
                        "draw another solver");
            }
            return Acts.<SolverEvent>in(context)
                    .event(new SolverEvent.Assigned(command.reference(), context.sender()))
                    .accept();
        }

        /** SOLV-03. */
        @Override
        public Decision<SolverEvent> on(SolverCommand.Release command) {
            if (!context.sender().equals(state.assignments().get(command.reference()))) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, "no such assignment of that project", "release what you assigned, once");
            }
            return Acts.<SolverEvent>in(context)
                    .event(new SolverEvent.Released(command.reference(), command.service()))
                    .accept();
        }

        /** SOLV-06. */
        @Override
        public Decision<SolverEvent> on(SolverCommand.RecordFee command) {
            return ifFromMarket(() -> new SolverEvent.FeeRecorded(command.fee()));
        }

        /** SOLV-07. */
        @Override
        public Decision<SolverEvent> on(SolverCommand.RecordConviction command) {
            return ifFromMarket(() -> new SolverEvent.ConvictionRecorded(new ProviderConviction(
                    command.court(), 1, context.sender(), command.request(), context.timestampMillis())));
        }

        private Decision<SolverEvent> ifFromMarket(Supplier<SolverEvent> event) {
            return context.sentByKind(Kind.MARKET)
                    ? Acts.<SolverEvent>in(context).event(event.get()).accept()
                    : Decision.refuse(
                            Code.NOT_AUTHORISED,
                            "only a market adds to a provider's record",
                            "sell answers at a market");
        }
    }
}
