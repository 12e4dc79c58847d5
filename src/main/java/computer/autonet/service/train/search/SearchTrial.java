package computer.autonet.service.train.search;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.codec.RefusalWording;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.service.train.plan.TrainingJob;
import computer.autonet.service.train.run.ProjectHistory;
import computer.autonet.terminal.Session;
import java.util.List;
import java.util.Optional;

/** One trial of a search: a project that is funded rung by rung, and pauses whenever its escrow is empty. */
public final class SearchTrial {
    /** The start of a pause's reason. It is part of journals, so it never changes. */
    private static final String UNFUNDED = "the escrow cannot pay the round";

    enum Status {
        RUNNING,
        FINISHED,
        DROPPED,
        DIVERGED,
        FAILED
    }

    private final int number;
    private final TrainingJob job;
    private final ProcessId project;
    private final Session session;
    private final SigningKey owner;
    private final ProjectHistory history;

    /** The proved price of a round. The history is live, so it must not set an amount. */
    private final Amount reward;

    private Amount funded;
    private Status status = Status.RUNNING;
    private Optional<String> failure = Optional.empty();
    private int targetRound;
    private long nextSlot;
    private long activeMillis;
    private boolean closing;

    SearchTrial(int number, TrainingJob job, ProcessId project, Amount funded, Session session, SigningKey owner) {
        this.number = number;
        this.job = job;
        this.project = project;
        this.funded = funded;
        this.session = session.live().accept(Risk.ROUND_PHASE);
        this.owner = owner;
        this.reward = session.at(Freshness.FIXED).project(project).terms().reward();
        this.history = new ProjectHistory(project);
        readLog();
    }

    public int number() {
        return number;
    }

    public TrainingJob job() {
        return job;
    }

    public ProcessId project() {
        return project;
    }

    public ProjectHistory history() {
        return history;
    }

    Status status() {
        return status;
    }

    Optional<String> failure() {
        return failure;
    }

    /** The rounds up to the trial's current rung. Later ones are ignored, so that a resumed search ranks as the first did. */
    public List<RoundSummary> rounds() {
        return history.rounds().stream().limit(targetRound).toList();
    }

    /** The best validation result; empty if the trial has diverged or published nothing. */
    Optional<RoundReport> report() {
        return hasDiverged() ? Optional.empty() : history.best(rounds()).flatMap(RoundSummary::report);
    }

    private boolean hasDiverged() {
        return rounds().stream()
                .anyMatch(round -> !round.accepted().isEmpty()
                        && round.report()
                                .filter(report -> report.diverged().containsAll(round.accepted()))
                                .isPresent());
    }

    boolean isFundedUntil(int round) {
        return funded.covers(price(round));
    }

    private Amount price(int rounds) {
        return reward.share(rounds, 1);
    }

    /** Pays for the rounds up to {@code round} that are not yet paid. */
    void promote(int round) {
        if (!isFundedUntil(round)) {
            fund(price(round).plus(reserve().drawn(funded)).minus(funded));
        }
        targetRound = round;
        activeMillis = session.client().timer().millis();
    }

    private void fund(Amount amount) {
        session.submit(owner, new AccountCommand.Transfer(project.hash(), amount));
        funded = funded.plus(amount);
        activeMillis = session.client().timer().millis();
    }

    private SearchReserve reserve() {
        return new SearchReserve(price(1));
    }

    /** Whether the owner has ended the project. Leftover funds can also let it run past its rung and end by itself. */
    boolean isClosed() {
        return (history.state().stage() instanceof Stage.Complete
                        || history.state().isClosing())
                && history.state().hasRoundsLeft();
    }

    /** Returns the funds of a promotion that arrived after the project had ended. */
    void reclaim() {
        if (!escrow().isZero()) {
            var unused = send(new ProjectCommand.Close());
        }
    }

    private Amount escrow() {
        return session.await(session.client().account(project.hash())).state().balance();
    }

    void drop() {
        status = Status.DROPPED;
    }

    /** Whether the rung still waits for this trial. After its last round, that includes settlement. */
    boolean isTraining() {
        return status == Status.RUNNING
                && (rounds().size() < targetRound || targetRound == job.rounds() || hasStoppedEarly());
    }

    /** A resumed search ignores a stop in a later rung. */
    private boolean hasStoppedEarly() {
        return history.state().hasStoppedEarly() && history.rounds().size() <= targetRound;
    }

    /**
     * Reads the project's new entries, and resumes or closes it as needed.
     *
     * @param holdsUpOthers whether all other trials are done with the rung or idle, and at least one has completed it
     * @param all the trials that share the reserve
     */
    void poll(boolean holdsUpOthers, List<SearchTrial> all) {
        if (!history.isSettled()) {
            readLog();
        }
        if (status == Status.RUNNING && hasDiverged()) {
            status = Status.DIVERGED;
        } else if (isTraining()) {
            advance(holdsUpOthers, all);
        }
        if (status != Status.RUNNING && !closing && isBetweenRounds()) {
            closing = send(new ProjectCommand.Close());
        }
    }

    private void advance(boolean holdsUpOthers, List<SearchTrial> all) {
        Stage stage = history.state().stage();
        if (history.isSettled()) {
            if (rounds().size() == job.rounds() || hasStoppedEarly()) {
                status = Status.FINISHED;
            } else {
                fail("its project ended early");
            }
        } else if (stage instanceof Stage.Paused paused) {
            if (!paused.reason().startsWith(UNFUNDED)) {
                fail(RefusalWording.plain(paused.reason()));
            } else if (escrow().covers(price(1))) {
                var unused = send(new ProjectCommand.Resume());
            } else if (isIdle()) {
                // Only now is it certain that no payment is on its way.
                reserve()
                        .topUp(escrow(), all.stream().map(trial -> trial.funded).toList())
                        .ifPresentOrElse(this::fund, () -> fail("failed attempts used up its funds and the reserve"));
            }
        } else if (holdsUpOthers && isIdle()) {
            fail("too few workers joined");
        }
    }

    /** Whether nothing has happened for as long as a solver may take, and no round or check is under way. */
    boolean isIdle() {
        return isIdleFor(history.state().terms().phases().commitMillis());
    }

    boolean isIdleFor(long millis) {
        return isBetweenRounds()
                && history.state().nonFinal().pending().isEmpty()
                && session.client().timer().millis() - activeMillis > millis;
    }

    private boolean isBetweenRounds() {
        return history.state().stage() instanceof Stage.Paused
                || history.state().stage() instanceof Stage.Gathering;
    }

    private void fail(String reason) {
        status = Status.FAILED;
        failure = Optional.of(reason);
    }

    private void readLog() {
        for (SealedEntry entry : session.entries(project, nextSlot)) {
            history.add(entry, event -> {});
            nextSlot++;
            activeMillis = session.client().timer().millis();
        }
    }

    /** Sends a command that is safe to repeat. Returns false if the project has moved on since its log was read. */
    private boolean send(ProjectCommand command) {
        try {
            session.await(session.client().submit(owner, project, command));
            return true;
        } catch (RefusedException e) {
            if (e.is(Code.WRONG_PHASE) || e.is(Code.ALREADY_DONE)) {
                return false;
            }
            throw e;
        }
    }
}
