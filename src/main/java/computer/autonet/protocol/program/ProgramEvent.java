package computer.autonet.protocol.program;

import computer.autonet.base.BlobId;
import computer.autonet.protocol.process.Event;
import java.util.Optional;

/** What has happened to a program. What messages and answers say stands in the input of the same entry, and not again here. */
public sealed interface ProgramEvent extends Event {
    /**
     * It exists, and the message that founded it is its first.
     *
     * @param model that it asks (PROG-22)
     * @param strict whether its module must pass the checks of PROG-24
     */
    record Spawned(BlobId module, long gas, long hourlyGas, Optional<BlobId> model, boolean strict)
            implements ProgramEvent {}

    /** The entry's message, what came back for one of its own, or that its clock has stopped, is the program's next. */
    record Assigned(long number, long gas) implements ProgramEvent {}

    /**
     * Its next messages are those of the clock.
     *
     * @param number of the first of them
     * @param from what the clock calls that
     */
    record Ticked(long number, long from, long upTo, long gas) implements ProgramEvent {}

    /** Messages have their answers: those of the entry's input, or those that were claimed before (PROG-17). */
    record Answered(Optional<BlobId> image) implements ProgramEvent {}

    /** The entry's result waits for its attesters. */
    record Claimed(Optional<BlobId> image) implements ProgramEvent {}

    /** An attester has said what the result is. */
    record Attested() implements ProgramEvent {}

    /** Somebody has put a bond behind the result that waits, or against it (PROG-20). */
    record Bonded() implements ProgramEvent {}

    /** A new hour's free gas has come. */
    record Refilled(long hourlyGas) implements ProgramEvent {}

    /** Gas was bought. */
    record Fuelled(long gas) implements ProgramEvent {}

    /** The oldest rows of {@link ProgramState#answers} were removed (PROG-25). */
    record Pruned(int rows) implements ProgramEvent {}
}
