package computer.autonet.toy.notebook;

import computer.autonet.base.Kind;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;

/** All that a notebook says of itself. */
public final class NotebookKind implements KindDefinition<Notebook, NotebookCommand, NotebookEvent> {
    public static final Kind NOTEBOOK = Kind.of(900_001, "notebook");

    @Override
    public Kind kind() {
        return NOTEBOOK;
    }

    @Override
    public Existence existence() {
        return new Existence.CreatedBy(Kind.ACCOUNT);
    }

    @Override
    public ByVersion<Rules<Notebook, NotebookCommand, NotebookEvent>> rules() {
        return ByVersion.of(new NotebookRules());
    }

    @Override
    public StateForm<Notebook> states() {
        return StateForm.ofRecords(Notebook.class, computer.autonet.toy.v1.NotebookState.getDefaultInstance());
    }

    @Override
    public Vocabulary<NotebookCommand> commands() {
        return Vocabulary.ofRecords(
                NotebookCommand.class, computer.autonet.toy.v1.NotebookCommand.getDefaultInstance());
    }

    @Override
    public Vocabulary<NotebookEvent> events() {
        return Vocabulary.ofRecords(NotebookEvent.class, computer.autonet.toy.v1.NotebookEvent.getDefaultInstance());
    }
}
