package computer.autonet.protocol.coordinator;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.scoring.Weights;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides for coordinators: the seats they take, and the bonds that their votes have built. */
public final class CoordinatorRules implements Rules<CoordinatorState, CoordinatorCommand, CoordinatorEvent> {
    /** COORD-04: committees at a time, and projects, that keep the state small. */
    public static final int MAX_SEATS = 1_024;

    public static final int MAX_PROJECTS = 1_024;

    @Override
    public Kind kind() {
        return Kind.COORDINATOR;
    }

    @Override
    public CoordinatorState initial(ProcessId id, Genesis genesis) {
        return CoordinatorState.EMPTY;
    }

    @Override
    public Decision<CoordinatorEvent> decide(CoordinatorState state, CoordinatorCommand command, Context context) {
        return command.accept(new Answer(state, context));
    }

    @Override
    public CoordinatorState evolve(CoordinatorState state, CoordinatorEvent event) {
        return event.evolve(state);
    }

    private record Answer(CoordinatorState state, Context context)
            implements CoordinatorCommand.Visitor<Decision<CoordinatorEvent>> {
        /** COORD-01. */
        @Override
        public Decision<CoordinatorEvent> on(CoordinatorCommand.Enlist command) {
            Identity signer = context.signer();
            Optional<Refusal> foreign = context.unlessOwner();
            if (foreign.isPresent()) {
                return new Decision.Refused<>(foreign.get());
            }
            if (command.projects().size() > MAX_PROJECTS) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        command.projects().size() + " projects",
                        "enlist for at most " + MAX_PROJECTS);
            }
            var acts =
                    Acts.<CoordinatorEvent>in(context).event(new CoordinatorEvent.Enlisted(signer, command.projects()));
            // COORD-06
            var past = new TreeSet<>(state.bonds().keySet());
            command.projects().forEach(past::remove);
            state.seats().values().forEach(past::remove);
            if (!past.isEmpty() && RulesFeature.BOND_PRUNING.isEnacted(context.law())) {
                acts.event(new CoordinatorEvent.BondsDropped(List.copyOf(past)));
            }
            return acts.accept();
        }

        /** COORD-02. */
        @Override
        public Decision<CoordinatorEvent> on(CoordinatorCommand.Seat command) {
            if (!state.projects().contains(context.sender())) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        "this coordinator did not enlist for "
                                + context.sender().brief(),
                        "draw a coordinator that has enlisted for the project");
            }
            if (state.seats().containsKey(command.reference())) {
                return Decision.refuse(Code.ALREADY_DONE, "it has this seat already", "nothing is left to do");
            }
            if (state.seats().size() >= MAX_SEATS) {
                return Decision.refuse(Code.NO_CAPACITY, "it has " + MAX_SEATS + " seats", "draw another coordinator");
            }
            SortedMap<Identity, Integer> bonds = new TreeMap<>();
            SortedMap<Identity, Integer> known =
                    state.bonds().getOrDefault(context.sender(), Bonds.NONE).bySolver();
            Stream.concat(command.solvers().stream(), Stream.of(Weights.escrow(context.sender())))
                    .filter(column -> known.containsKey(column))
                    .forEach(column -> bonds.put(column, Tables.at(known, column)));
            return Acts.<CoordinatorEvent>in(context)
                    .event(new CoordinatorEvent.Seated(command.reference(), context.sender(), bonds))
                    .accept();
        }

        /** COORD-03. */
        @Override
        public Decision<CoordinatorEvent> on(CoordinatorCommand.Unseat command) {
            if (!context.sender().equals(state.seats().get(command.reference()))) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, "the project gave it no such seat", "end only seats that you gave, once");
            }
            return Acts.<CoordinatorEvent>in(context)
                    .event(new CoordinatorEvent.Unseated(command.reference(), command.service(), command.bonds()))
                    .accept();
        }
    }
}
