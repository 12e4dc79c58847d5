package computer.autonet.terminal;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Risk;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.support.Plural;
import java.util.List;
import java.util.Optional;

/** Cancels a project for the command line, the library and agents (PROJ-34). */
public final class ProjectClosing {
    private static final int FUNDING_POLLS = 25;
    private static final long POLL_MILLIS = 200;

    /**
     * A recorded cancellation.
     *
     * @param ended whether the project is complete already
     * @param resultRound the round of the best model, if one is published
     */
    public record Closed(
            Receipt receipt,
            boolean ended,
            String effect,
            Optional<Integer> resultRound,
            Optional<ProcessId> bannedBy,
            List<ReportNotice> openReports) {
        /** The result for programs: of {@code project close --json}, the library and agents. */
        public String json() {
            ObjectNode json = JSON.createObjectNode()
                    .put("process", receipt.process().toString())
                    .put("slot", receipt.slot())
                    .put("entry", receipt.entryHash().toString())
                    .put("ended", ended)
                    .put("effect", effect);
            resultRound.ifPresent(round -> json.put("resultRound", round));
            bannedBy.ifPresent(trial -> json.put("bannedBy", trial.toString()));
            ArrayNode reports = json.putArray("openReports");
            for (ReportNotice notice : openReports) {
                ObjectNode row = reports.addObject()
                        .put("trial", notice.trial().toString())
                        .put("answered", notice.answered());
                notice.answerBy().ifPresent(due -> row.put("answerBy", due.toString()));
                row.put("theOwnerAnswersWith", ReportNotice.ANSWER_COMMAND);
            }
            return json.toString();
        }
    }

    private ProjectClosing() {}

    /** Returns once the project has recorded the cancellation, which is safe to repeat. */
    public static Closed close(Session session, SigningKey owner, String project) {
        ProcessId id = session.process(Kind.PROJECT, project);
        Session live = session.live().accept(Risk.DISPLAY);
        boolean funded = awaitBudget(live, id);
        Receipt receipt = session.submit(owner, id, new ProjectCommand.Close());
        ProjectState.Founded state = live.project(id);
        return new Closed(
                receipt,
                state.stage() instanceof Stage.Complete,
                effect(state) + (funded ? "" : "; it has not reached the project yet, so close again later"),
                Optional.of(state.ranking().best()).filter(round -> round > 0),
                state.bannedBy(),
                ReportNotice.open(live, id, state));
    }

    /** A new project's budget arrives a moment after its creation (PROJ-19), and would miss the refund. */
    private static boolean awaitBudget(Session live, ProcessId id) {
        ProjectState.Founded state = live.project(id);
        if (state.escrow().awaited().isZero() || state.stage() instanceof Stage.Complete) {
            return true;
        }
        for (int poll = 0; poll < FUNDING_POLLS; poll++) {
            if (live.await(live.client().account(id.hash()))
                    .state()
                    .total()
                    .covers(state.escrow().awaited())) {
                return true;
            }
            live.pause(POLL_MILLIS);
        }
        return false;
    }

    /** What closing means for a project in this state, before or after the command. */
    public static String effect(ProjectState.Founded state) {
        String refund = "the unspent budget returns to the owner";
        if (state.stage().hasAttempt()) {
            return "round " + state.round() + " is finished and paid, and no other follows; then " + refund;
        }
        int pending = state.nonFinal().pending().size();
        return "no further round starts, and " + refund
                + (pending == 0 ? "" : "; " + Plural.count(pending, "pending round") + " will still be settled");
    }
}
