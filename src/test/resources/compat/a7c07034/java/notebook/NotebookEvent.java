package computer.autonet.toy.notebook;

import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.Event;
import java.util.Optional;

/** What has happened to a notebook. */
sealed interface NotebookEvent extends Event {
    Notebook evolve(Notebook notebook);

    record Founded(Identity owner) implements NotebookEvent {
        @Override
        public Notebook evolve(Notebook notebook) {
            return new Notebook(Optional.of(owner), notebook.pages());
        }
    }

    record Written(long page, String text) implements NotebookEvent {
        @Override
        public Notebook evolve(Notebook notebook) {
            return new Notebook(notebook.owner(), Tables.with(notebook.pages(), page, text));
        }
    }

    record Torn(long page) implements NotebookEvent {
        @Override
        public Notebook evolve(Notebook notebook) {
            return new Notebook(notebook.owner(), Tables.without(notebook.pages(), page));
        }
    }
}
