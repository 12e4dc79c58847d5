package computer.autonet.service.train.run;

import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Session;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A proposal that orders a training (DAO-14). */
public record TrainingProposal(Session session, ProcessId id) {
    private static final long POLL_MILLIS = 1_000;

    /** Empty until the proposal has ended. Votes and comments cause no wait for a checkpoint. */
    Optional<ProposalState.Closed> outcome() {
        return session.await(session.client().proofs().prove(id, ProposalState.Closed.class, closed -> closed));
    }

    /** Whether the members have adopted it, and its delay is still running. */
    boolean awaitsDelay() {
        return session.await(session.client().proofs().prove(id, ProposalState.Adopted.class, adopted -> true))
                .isPresent();
    }

    /** Waits for the members' decision, and throws unless it has created a project. */
    public ProcessId awaitProject(TrainWorkflow workflow) {
        requireOrder();
        Optional<ProposalState.Closed> outcome = outcome();
        while (outcome.isEmpty()) {
            workflow.listener()
                    .status(
                            "waiting for the members to decide %s; you can stop this command and repeat it later",
                            id.brief());
            Interruptibly.join(CompletableFuture.runAsync(
                    () -> {}, session.client().timer().after(POLL_MILLIS)));
            outcome = outcome();
        }
        ProposalState.Closed closed = outcome.get();
        ProcessId project = closed.created()
                .orElseThrow(() -> new UserError(
                        "NOT_ORDERED",
                        id.brief() + " created no project ("
                                + closed.ending().name().toLowerCase(Locale.ROOT)
                                + (closed.note().isEmpty() ? "" : ": " + closed.note()) + ")",
                        "see proposal show " + id.brief() + "; the original train command proposes it again"));
        // The project had no id when the proposer's machine saved its note.
        LaunchNote.of(workflow.locations(), id)
                .load()
                .ifPresent(data -> LaunchNote.of(workflow.locations(), project).save(data, workflow.listener()));
        return project;
    }

    private void requireOrder() {
        boolean orders = session.at(Freshness.FIXED).created(id, ProposalState.Put.class).stream()
                .flatMap(put -> put.motion().alternatives().stream())
                .flatMap(alternative -> alternative.measures().stream())
                .anyMatch(measure -> measure instanceof Measure.Entrust entrust
                        && entrust.lock().act().orElse(null) instanceof ProjectCommand.Found);
        if (!orders) {
            throw new UserError(
                    "NO_SUCH_PROJECT",
                    id.brief() + " does not exist, or orders no training",
                    "check the id with proposal list");
        }
    }
}
