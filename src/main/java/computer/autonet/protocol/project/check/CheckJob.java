package computer.autonet.protocol.project.check;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PendingRound;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.ReplayProof;
import computer.autonet.protocol.task.Update;
import java.util.Optional;

/**
 * What a check expects from one member, with the commands that answer it. In these methods, {@code secret} covers the trace root and
 * the losses of the member's replay if that {@link #matches}, and empty if the update is forged.
 */
public record CheckJob(
        ProcessId task, int round, UpdateCheck check, MemberKey member, Action action, long deadlineMillis) {
    public enum Action {
        /** Replay the training, and report. */
        CHECK,
        /** Replay the training, and commit to a vote. */
        SEAL,
        /** Reveal that vote. */
        OPEN,
        /** Appeal or concede. */
        PLEAD,
        /** Stay online, because a reveal or a plea may follow. */
        WAIT
    }

    public static Optional<CheckJob> of(PendingRound round, UpdateCheck check, MemberKey member) {
        long deadline = round.checked().deadlineMillis(check);
        return actionOf(check, member)
                .map(action -> new CheckJob(
                        round.task(),
                        round.round(),
                        check,
                        member,
                        action,
                        deadline == 0 ? round.closesMillis() : deadline));
    }

    private static Optional<Action> actionOf(UpdateCheck check, MemberKey member) {
        CheckStep step = check.step();
        if (step.replaying().contains(member)) {
            return Optional.of(step instanceof CheckStep.Voting ? Action.SEAL : Action.CHECK);
        }
        if (step instanceof CheckStep.Voting panel
                && MemberKey.all(Role.COORDINATOR, panel.opening() ? panel.awaited() : panel.committed())
                        .contains(member)) {
            return Optional.of(panel.opening() ? Action.OPEN : Action.WAIT);
        }
        if (step instanceof CheckStep.Pleading plea && plea.loser().equals(member)) {
            return Optional.of(Action.PLEAD);
        }
        boolean inDispute = check.accuser()
                .filter(accuser -> accuser.equals(member) || check.solver().equals(member))
                .isPresent();
        return inDispute && !check.isClosed() && check.verdict().isEmpty()
                ? Optional.of(Action.WAIT)
                : Optional.empty();
    }

    public Update update() {
        return check.update();
    }

    /** The number of the current panel, from 1; 0 before the first. */
    public int panel() {
        return check.panels();
    }

    /** Whether a replay with this encoded update and secret is what the solver committed to. */
    public boolean matches(BlobId plaintext, Hash secret) {
        return plaintext.equals(update().plaintext()) && check.isProvedBy(task, proof(secret));
    }

    public ProjectCommand.AnswerCheck report(Optional<Hash> secret) {
        return answer(new CheckAnswer.Report(secret.map(this::proof)));
    }

    public ProjectCommand.AnswerCheck decline() {
        return answer(new CheckAnswer.Decline());
    }

    public ProjectCommand.AnswerCheck seal(Optional<Hash> secret, Hash salt) {
        return answer(new CheckAnswer.Seal(
                new CheckAnswer.Open(secret.map(this::proof), salt).seal(check, member.identity())));
    }

    public ProjectCommand.AnswerCheck open(Optional<Hash> secret, Hash salt) {
        return answer(new CheckAnswer.Open(secret.map(this::proof), salt));
    }

    public ProjectCommand.AnswerCheck plead(boolean appeals) {
        return answer(new CheckAnswer.Plead(appeals));
    }

    private Hash proof(Hash secret) {
        return ReplayProof.at(task, update().solver(), secret, check.depth());
    }

    private ProjectCommand.AnswerCheck answer(CheckAnswer answer) {
        return new ProjectCommand.AnswerCheck(task, update().solver(), answer);
    }
}
