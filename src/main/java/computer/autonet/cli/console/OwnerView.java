package computer.autonet.cli.console;

import computer.autonet.base.ProcessId;
import computer.autonet.cli.governance.PersonalView;
import computer.autonet.cli.governance.SigningRequest;
import computer.autonet.port.training.ProjectName;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.terminal.ProjectClosing;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import java.util.List;
import java.util.Map;

/** A project as its owner sees it in the console. */
record OwnerView(Session session, SigningKey key, ProcessId id, ProjectState.Founded project) implements PersonalView {
    private static final String CANCEL = "cancel";
    private static final String LABEL = "Cancel the project";

    private boolean mayCancel() {
        return project.owner().equals(key.identity())
                && !(project.stage() instanceof Stage.Complete)
                && !project.isClosing();
    }

    @Override
    public Report view() {
        return new Report().with("choices", PersonalView.buttons(mayCancel() ? Map.of(CANCEL, LABEL) : Map.of()));
    }

    @Override
    public SigningRequest prepare(String action, String text) {
        if (!action.equals(CANCEL) || !mayCancel()) {
            throw PersonalView.unavailable();
        }
        return new SigningRequest(
                LABEL,
                ProjectName.displayOrKind(project.terms()),
                "",
                List.of(ProjectClosing.effect(project), "A cancelled project cannot be continued."),
                () -> session.submit(key, id, new ProjectCommand.Close()));
    }
}
