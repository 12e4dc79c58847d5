package computer.autonet.terminal;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Risk;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import java.util.Optional;

/** Cancels a project for the command line, the library and agents (PROJ-34). */
public final class ProjectClosing {
    private ProjectClosing() {}

    /** Returns once the project has recorded the cancellation, which is safe to repeat. */
    public static Report close(Session session, SigningKey owner, String project) {
        ProcessId id = session.process(Kind.PROJECT, project);
        Receipt receipt = session.submit(owner, id, new ProjectCommand.Close());
        ProjectState.Founded state = session.live().accept(Risk.DISPLAY).project(id);
        return Reports.applied(receipt)
                .with("ended", state.stage() instanceof Stage.Complete)
                .with("effect", effect(state))
                .with("result round", Optional.of(state.ranking().best()).filter(round -> round > 0));
    }

    /** What closing means for a project in this state, before or after the command. */
    public static String effect(ProjectState.Founded state) {
        String refund = "the unspent budget returns to the owner";
        if (state.stage().hasAttempt()) {
            return "round " + state.round() + " is finished and paid, and no other follows; then " + refund;
        }
        int pending = state.nonFinal().pending().size();
        return "no further round starts, and " + refund
                + (pending == 0 ? "" : "; " + Report.count(pending, "pending round") + " will still be settled");
    }
}
