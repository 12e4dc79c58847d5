package computer.autonet.service.train.bounty;

import computer.autonet.base.CodedException;
import computer.autonet.base.Durations;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.UnreachableException;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.HoldoutSource;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.service.work.SlicedHoldout;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import computer.autonet.terminal.BountyText;
import computer.autonet.terminal.Session;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The owner's part in its bounty: a proposer that commits to each round's test rows, and reveals them after the holders' commitments. */
final class BountyProposer implements AutoCloseable {
    /** Enough to tell the project that the owner is away. A stop does not wait for slow holders. */
    private static final long STOP_SECONDS = 5;

    private final Session session;
    private final ProcessId project;
    private final SigningKey owner;
    private final TrainingListener listener;
    private final ExecutorService threads = Executors.newFixedThreadPool(2, DaemonThreads.named("autonet-bounty"));
    private final WorkEngine engine;
    private final Thread onExit = new Thread(this::signOff, "autonet-bounty-stop");

    BountyProposer(
            Session session,
            ProcessId project,
            SigningKey owner,
            TrainWorkflow workflow,
            WorkStore store,
            WorkListener progress) {
        this.session = session.live().accept(Risk.ROUND_PHASE);
        this.project = project;
        this.owner = owner;
        this.listener = workflow.listener();
        this.engine = new WorkEngine(session.client(), workflow.trainer(), store, threads, () -> true, progress)
                .withoutSpeedTest();
    }

    /** Also continues a bounty that paused while the owner was gone. */
    void start(EncodedExamples rows) {
        ProjectState.Founded state = session.project(project);
        if (state.stage() instanceof Stage.Complete) {
            return;
        }
        listener.line("holders    %s", BountyText.holderCommand(project));
        listener.line("waiting    %s; keep this command running", needs(state));
        if (state.stage() instanceof Stage.Paused) {
            session.submit(owner, project, new ProjectCommand.Resume());
        }
        Runtime.getRuntime().addShutdownHook(onExit);
        var unused = engine.proposer(owner, project, Stake.USUAL, sets(rows, state.terms()), Duties.OWED);
    }

    private String needs(ProjectState.Founded state) {
        if (state.round() > 1 || !(state.stage() instanceof Stage.Gathering)) {
            return "each remaining round needs its test rows";
        }
        Duration joining = state.terms()
                .joiningTime(session.await(session.client().network()).timeDivisor());
        return "round 1 needs "
                + Plural.count(state.terms().bounty().orElseThrow().minHolders(), "holder")
                + (joining.isZero() ? "" : " and a joining time of " + Durations.format(joining.toMillis()));
    }

    private static HoldoutSource sets(EncodedExamples rows, ProjectTerms terms) {
        HoldoutSource sets = SlicedHoldout.forBounty(
                rows, terms.rounds(), terms.bounty().orElseThrow().floor().isPresent());
        return (round, attempt, revealed) -> {
            try {
                return sets.truth(round, attempt, revealed);
            } catch (IllegalStateException exhausted) {
                throw new UserError(
                        "ROUNDS_EXCEED_TRUTH",
                        "failed attempts have used up the test rows of round " + round,
                        "get the rest of the bounty back with project close, and save the model so far with train --resume",
                        exhausted);
            }
        };
    }

    /** Leaves a bounty that has ended. A failure only warns, because it must not hide the training's result. */
    void releaseStake() {
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        try {
            ProjectState.Founded state = session.project(project);
            Member member = state.roster().get(new MemberKey(Role.PROPOSER, owner.identity()));
            if (state.stage() instanceof Stage.Complete && member != null && !member.leaving()) {
                session.submit(owner, project, new ProjectCommand.Leave(Role.PROPOSER));
                listener.line(
                        "stake      %s ATN is released; if account show still lists it, run account withdraw %d after its lock time",
                        member.stake().brief(), member.lock());
            }
        } catch (CodedException | RefusedException | UnreachableException e) {
            listener.warning(
                    "your stake may still be locked (%s); repeat this command", String.valueOf(e.getMessage()));
        }
    }

    /** WORK-15: no round opens, and none is charged, while the owner is away. */
    private void signOff() {
        boolean interrupted = Thread.interrupted();
        try {
            Interruptibly.join(
                    engine.leave().toCompletableFuture().completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS));
        } finally {
            engine.close();
            threads.shutdownNow();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(onExit);
        } catch (IllegalStateException exiting) {
            // The hook is doing the same, and needs the connection until it has finished.
        }
        signOff();
    }
}
