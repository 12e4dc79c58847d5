package computer.autonet.toy.notebook;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Rules;
import java.util.Optional;

/** Notebooks, by their owner's hand alone. */
final class NotebookRules implements Rules<Notebook, NotebookCommand, NotebookEvent> {
    private static final int MAX_TEXT = 1_000;

    @Override
    public Kind kind() {
        return NotebookKind.NOTEBOOK;
    }

    @Override
    public Notebook initial(ProcessId id, Genesis genesis) {
        return new Notebook(Optional.empty(), Tables.empty());
    }

    @Override
    public boolean exists(Notebook notebook) {
        return notebook.owner().isPresent();
    }

    @Override
    public Decision<NotebookEvent> decide(Notebook notebook, NotebookCommand command, Context context) {
        return command.accept(new Answer(notebook, context));
    }

    @Override
    public Notebook evolve(Notebook notebook, NotebookEvent event) {
        return event.evolve(notebook);
    }

    private record Answer(Notebook notebook, Context context)
            implements NotebookCommand.Visitor<Decision<NotebookEvent>> {
        @Override
        public Decision<NotebookEvent> on(NotebookCommand.Found command) {
            return notebook.owner().isPresent()
                    ? Decision.refuse(Code.ALREADY_DONE, "the notebook is founded", "write in it")
                    : happens(new NotebookEvent.Founded(command.owner()));
        }

        @Override
        public Decision<NotebookEvent> on(NotebookCommand.Write command) {
            if (!isOwners()) {
                return foreign();
            }
            return command.text().length() > MAX_TEXT
                    ? Decision.refuse(Code.TOO_LARGE, "the page has more than 1,000 letters", "write several")
                    : happens(new NotebookEvent.Written(context.slot(), command.text()));
        }

        @Override
        public Decision<NotebookEvent> on(NotebookCommand.Tear command) {
            if (!isOwners()) {
                return foreign();
            }
            return notebook.pages().containsKey(command.page())
                    ? happens(new NotebookEvent.Torn(command.page()))
                    : Decision.refuse(
                            Code.INVALID_ARGUMENT, "there is no page " + command.page(), "name one that is there");
        }

        private boolean isOwners() {
            return notebook.owner().equals(Optional.of(context.signer()));
        }

        private static Decision<NotebookEvent> foreign() {
            return Decision.refuse(Code.NOT_YOURS, "the notebook is another's", "found one of your own");
        }

        private Decision<NotebookEvent> happens(NotebookEvent event) {
            return Acts.<NotebookEvent>in(context).event(event).accept();
        }
    }
}
