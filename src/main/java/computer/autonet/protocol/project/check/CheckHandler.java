package computer.autonet.protocol.project.check;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PendingRound;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectTransition;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.Quorum;
import java.util.Optional;

/** Handles the answers and deadlines of one update's check. */
public record CheckHandler(ProjectTransition progress, PendingRound round, UpdateCheck check) {
    public static Decision<ProjectEvent> answer(ProjectTransition progress, ProjectCommand.AnswerCheck command) {
        Optional<Refusal> refusal = find(progress, command.task(), command.solver())
                .map(handler -> handler.take(command.answer()))
                .orElseGet(CheckHandler::notAwaited);
        return refusal.isPresent() ? new Decision.Refused<>(refusal.get()) : progress.accepted();
    }

    public static void onDeadline(ProjectTransition progress) {
        long now = progress.context().timestampMillis();
        long askMillis = progress.state().scalingOrInitial().askMillis();
        if (askMillis > 0 && askMillis <= now) {
            progress.record(new ProjectEvent.CheckBeaconCleared(0));
        }
        for (PendingRound round : progress.state().checkedRounds()) {
            // A verdict can close other checks, so each is read from the newest state.
            round.liability()
                    .solvers()
                    .forEach(solver -> find(progress, round.task(), solver).ifPresent(CheckHandler::expireIfDue));
            if (round.closesMillis() <= now) {
                progress.record(new ProjectEvent.RecheckPlanned(round.task(), 0));
            }
        }
    }

    private static Optional<CheckHandler> find(ProjectTransition progress, ProcessId task, Identity solver) {
        return progress.state()
                .nonFinal()
                .of(task)
                .flatMap(round -> round.checks()
                        .flatMap(checks -> checks.find(solver))
                        .filter(check -> !check.isClosed())
                        .map(check -> new CheckHandler(progress, round, check)));
    }

    private static Optional<Refusal> notAwaited() {
        return Optional.of(new Refusal(
                Code.WRONG_PHASE,
                "no check of that update awaits this answer from the signer",
                "watch the project, and answer the checks that it assigns to you"));
    }

    private Optional<Refusal> take(CheckAnswer answer) {
        Identity signer = progress.context().signer();
        if (check.step() instanceof CheckStep.Replaying replay
                && replay.checker().identity().equals(signer)) {
            return fromChecker(replay, answer);
        }
        if (check.step() instanceof CheckStep.Voting panel && panel.awaited().contains(signer)) {
            return panel.opening() ? openVote(panel, signer, answer) : sealVote(panel, signer, answer);
        }
        if (check.step() instanceof CheckStep.Pleading step
                && step.loser().identity().equals(signer)
                && answer instanceof CheckAnswer.Plead plea) {
            if (plea.appeals()) {
                awaitDraw(check);
            } else {
                giveUp();
            }
            return Optional.empty();
        }
        return notAwaited();
    }

    private Optional<Refusal> fromChecker(CheckStep.Replaying replay, CheckAnswer answer) {
        if (answer instanceof CheckAnswer.Decline) {
            new CheckerRecords(progress).missed(replay.checker());
            replace(replay.checker());
            return Optional.empty();
        }
        if (!(answer instanceof CheckAnswer.Report report)) {
            return notAwaited();
        }
        if (isFalse(report.proof())) {
            return falseProof();
        }
        if (report.proof().isPresent()) {
            new CheckerRecords(progress).approved(check);
            save(check.withApprover(replay.checker()).approved());
        } else {
            awaitDraw(check.withAccuser(replay.checker()));
        }
        setPace();
        return Optional.empty();
    }

    private boolean isFalse(Optional<Hash> proof) {
        return proof.isPresent() && !check.isProvedBy(round.task(), proof.get());
    }

    private static Optional<Refusal> falseProof() {
        return Optional.of(new Refusal(
                Code.COMMITMENT_MISMATCH,
                "the proof of replay does not open the solver's commitment",
                "replay the whole training, and send no proof if its result differs"));
    }

    /** QUORUM-04: counts the answer that is being handled. */
    private void setPace() {
        RoundChecks checks = round.checked();
        int answered = 1
                + (int) checks.updates().stream()
                        .filter(other ->
                                !other.approvers().isEmpty() || other.accuser().isPresent())
                        .count();
        if (checks.paceMillis() == 0
                && Quorum.isReached(answered, checks.updates().size())) {
            quorum().ifPresent(quorum -> progress.record(
                    new ProjectEvent.CheckPaced(round.task(), quorum.trainingPhaseMillis(longestWait()))));
        }
    }

    /** The longest time that an open check has had, so that no shortened deadline lies in the past. */
    private long longestWait() {
        return round.checked().updates().stream()
                .mapToLong(other ->
                        other.step() instanceof CheckStep.Replaying replay ? now() - replay.startedMillis() : 0)
                .max()
                .orElseThrow();
    }

    /** CHECK-04. */
    private void replace(MemberKey checker) {
        UpdateCheck next = check.withReplaced(checker);
        if (next.replaced().size() < UpdateCheck.MAX_CHECKERS) {
            awaitDraw(next);
        } else {
            giveUp();
        }
    }

    private Optional<Refusal> sealVote(CheckStep.Voting panel, Identity seat, CheckAnswer answer) {
        if (answer instanceof CheckAnswer.Seal vote) {
            advance(panel.withSeal(seat, vote.seal()));
        } else if (answer instanceof CheckAnswer.Decline) {
            advance(panel.withSeal(seat, Commitments.NO_DATA));
        } else {
            return notAwaited();
        }
        return Optional.empty();
    }

    private Optional<Refusal> openVote(CheckStep.Voting panel, Identity seat, CheckAnswer answer) {
        if (!(answer instanceof CheckAnswer.Open vote)) {
            return notAwaited();
        }
        if (!vote.seal(check, seat).equals(Tables.at(panel.seals(), seat))) {
            return Optional.of(new Refusal(
                    Code.COMMITMENT_MISMATCH,
                    "the vote and its salt do not open the seat's commitment",
                    "reveal exactly what you committed to"));
        }
        if (isFalse(vote.proof())) {
            return falseProof();
        }
        advance(panel.withVote(seat, vote.proof().isPresent()));
        return Optional.empty();
    }

    private void advance(CheckStep.Voting panel) {
        if (panel.awaited().isEmpty()) {
            closePhase(panel);
            return;
        }
        long elapsed = now() - panel.startedMillis();
        save(check.at(quorumOf(panel)
                .map(quorum -> panel.shortenedTo(
                        panel.opening() ? quorum.phaseMillis(elapsed) : quorum.trainingPhaseMillis(elapsed)))
                .orElse(panel)));
    }

    /** The quorum that a panel has reached. An appeal or a repeated panel waits for every seat. */
    private Optional<Quorum> quorumOf(CheckStep.Voting panel) {
        return quorum().filter(quorum -> check.panels() == 1 && panel.hasQuorum());
    }

    /** CHECK-05. */
    private void closePhase(CheckStep.Voting panel) {
        if (!panel.opening() && 2 * panel.committed().size() > panel.seats().size()) {
            save(check.at(panel.opened(now(), openMillis())));
        } else if (panel.verdict().isPresent()) {
            decide(panel.verdict().get());
        } else if (check.panels() < UpdateCheck.MAX_PANELS) {
            awaitDraw(check);
        } else {
            giveUp();
        }
    }

    private void decide(PanelVerdict verdict) {
        if (check.verdict().isPresent()) {
            new CheckVerdicts(progress).enforceAppeal(round, check, verdict);
            return;
        }
        UpdateCheck judged = check.withVerdict(verdict);
        boolean appealable = check.panels() < UpdateCheck.MAX_PANELS
                && round.checked().law().get(Parameter.COMMITTEES) > 1
                && hasJudges(judged);
        if (appealable) {
            MemberKey loser =
                    verdict.forged() ? check.solver() : check.accuser().orElseThrow();
            save(judged.at(new CheckStep.Pleading(loser, now() + openMillis())));
        } else {
            new CheckVerdicts(progress).enforce(round, check, verdict.forged(), verdict.majority());
        }
    }

    private boolean hasJudges(UpdateCheck disputed) {
        return !new CheckerPool(progress.state(), round, progress.context().slot())
                .judges(disputed)
                .isEmpty();
    }

    private void expireIfDue() {
        long deadline = round.checked().deadlineMillis(check);
        if (round.closesMillis() <= now()) {
            giveUp();
        } else if (deadline > 0 && deadline <= now()) {
            expire(deadline);
        }
    }

    private void expire(long deadline) {
        if (check.step() instanceof CheckStep.Replaying replay) {
            miss(replay.checker(), deadline < replay.deadlineMillis());
            new CheckerRecords(progress).missed(replay.checker());
            reassignChecksOf(replay.checker());
        } else if (check.step() instanceof CheckStep.Waiting waiting && hasJudges(check)) {
            // Only the beacon is missing, and stalling it must not decide a dispute.
            save(check.at(new CheckStep.Waiting(waiting.sinceSlot(), staffingDeadline())));
        } else if (check.step() instanceof CheckStep.Voting panel) {
            MemberKey.all(Role.COORDINATOR, panel.awaited())
                    .forEach(seat -> miss(seat, quorumOf(panel).isPresent()));
            closePhase(panel);
        } else {
            giveUp();
        }
    }

    /** CHECK-04: the checks that are queued behind a missed one do not wait for their own deadlines. */
    private void reassignChecksOf(MemberKey checker) {
        for (PendingRound held : progress.state().checkedRounds()) {
            for (UpdateCheck open : held.checked().replayedBy(checker)) {
                var handler = new CheckHandler(progress, held, open);
                if (open.isRecheck()) {
                    handler.giveUp();
                } else {
                    handler.replace(checker);
                }
            }
        }
    }

    private void miss(MemberKey member, boolean closedEarly) {
        if (closedEarly) {
            progress.markAway(member);
        } else {
            progress.absent(member, round.checked().law());
        }
    }

    /** CHECK-08: the last result of a replay stands. Without one, the update is unverified. */
    private void giveUp() {
        var verdicts = new CheckVerdicts(progress);
        if (check.verdict().isPresent()) {
            PanelVerdict first = check.verdict().get();
            verdicts.enforce(round, check, first.forged(), first.majority());
        } else if (check.isRecheck()) {
            save(check.approved());
        } else {
            verdicts.abandon(round, check);
        }
    }

    private void awaitDraw(UpdateCheck next) {
        save(next.at(
                new CheckStep.Waiting(progress.context().slot(), next.accuser().isPresent() ? staffingDeadline() : 0)));
    }

    private long staffingDeadline() {
        return now() + progress.state().terms().phases().commitMillis();
    }

    private void save(UpdateCheck next) {
        progress.record(new ProjectEvent.CheckChanged(round.task(), next));
    }

    private Optional<Quorum> quorum() {
        return RoundPolicies.quorum(progress.state().terms());
    }

    private long openMillis() {
        return progress.state().terms().phases().openMillis();
    }

    private long now() {
        return progress.context().timestampMillis();
    }
}
