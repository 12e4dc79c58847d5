package computer.autonet.cli.console;

import computer.autonet.base.ProcessId;
import computer.autonet.cli.governance.OwningOrganisation;
import computer.autonet.cli.governance.PersonalView;
import computer.autonet.cli.governance.ProjectTrials;
import computer.autonet.cli.governance.SigningRequest;
import computer.autonet.port.training.ProjectName;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.ProjectMeasures;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.terminal.ProjectClosing;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A project as its owner, or a member of the organisation that owns it, sees it in the console. */
record OwnerView(Session session, SigningKey key, ProcessId id, ProjectState.Founded project) implements PersonalView {
    private static final String CANCEL = "cancel";
    private static final String LABEL = "Cancel the project";
    private static final String PROPOSE = "Propose to cancel";

    /** It names no round, because the project goes on between the checkpoint that was read and the signature. */
    private static final String EFFECT =
            "a round that is under way when this arrives is finished and paid, even one that this page does not show yet; then the unspent budget returns to the owner";

    private boolean isOwn() {
        return project.owner().equals(key.identity());
    }

    private Optional<OwningOrganisation> organisation() {
        return OwningOrganisation.find(session, key, project.owner().address());
    }

    private Map<String, String> choices() {
        if (project.stage() instanceof Stage.Complete || project.isClosing()) {
            return Map.of();
        }
        return isOwn()
                ? Map.of(CANCEL, LABEL)
                : organisation().map(any -> Map.of(CANCEL, PROPOSE)).orElse(Map.of());
    }

    @Override
    public Report view() {
        return ProjectTrials.add(new Report().with("choices", PersonalView.buttons(choices())), session, id, project);
    }

    @Override
    public SigningRequest prepare(String action, String text) {
        if (!choices().containsKey(action)) {
            throw PersonalView.unavailable();
        }
        if (!isOwn()) {
            return organisation()
                    .orElseThrow(PersonalView::unavailable)
                    .propose(PROPOSE, "Cancel " + id.brief(), ProjectMeasures.close(id));
        }
        return new SigningRequest(
                LABEL,
                ProjectName.displayOrKind(project.terms()),
                "",
                List.of(EFFECT, "A cancelled project cannot be continued."),
                () -> ProjectClosing.close(session, key, id.toString()));
    }
}
