package computer.autonet.toy.notebook;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Founding;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import java.util.Optional;

/** What is done to a notebook. */
sealed interface NotebookCommand extends Command {
    <R> R accept(Visitor<R> visitor);

    /** From its owner's account, which creates it. No money stands behind it. */
    record Found(Identity owner) implements NotebookCommand, Founding {
        @Override
        public Kind kind() {
            return NotebookKind.NOTEBOOK;
        }

        @Override
        public Optional<Backing> backing() {
            return Optional.empty();
        }

        @Override
        public Backed with(Backing backing) {
            return this;
        }

        @Override
        public Optional<Refusal> unfit(Backing backing, Context context) {
            return backing.amount().isZero()
                    ? Optional.empty()
                    : Optional.of(new Refusal(Code.INVALID_ARGUMENT, "a notebook takes no money", "lock none for it"));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    record Write(String text) implements NotebookCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    record Tear(long page) implements NotebookCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** An answer to each command: rules that lack one do not compile. */
    interface Visitor<R> {
        R on(Found command);

        R on(Write command);

        R on(Tear command);
    }
}
