package computer.autonet.protocol.program;

import computer.autonet.base.Bytes;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Command;

/** What a program is asked to do. */
public sealed interface ProgramCommand extends Command permits ProgramCommand.Take, ProgramRequest {
    <R> R accept(Visitor<R> visitor);

    /** Signed by anyone, as ao's clients do: founds a program if it has no target, and is a message to one otherwise. */
    record Take(DataItem item) implements ProgramCommand, Act {
        /** @throws IllegalArgumentException if the bytes are no data item */
        public static Take read(Bytes raw) {
            if (DataItem.decode(raw.toArray()) instanceof DataItem item) {
                return new Take(item);
            }
            throw new IllegalArgumentException("these bytes are no data item");
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** An answer to each command. */
    interface Visitor<R> {
        R on(Take command);

        R on(ProgramRequest.Found command);

        R on(ProgramRequest.Deliver command);

        R on(ProgramRequest.Receive command);

        R on(ProgramRequest.Returned command);

        R on(ProgramRequest.Purchased command);

        R on(ProgramRequest.Fuel command);

        R on(ProgramRequest.Vouch command);

        R on(ProgramRequest.Computed command);
    }
}
