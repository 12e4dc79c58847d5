package computer.autonet.protocol.project.check;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.ReplayProof;
import computer.autonet.protocol.task.Update;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The verification of one accepted update.
 *
 * @param commitment the solver's, which covers the lock of its {@link ReplayProof}
 * @param approvers the checker and the rechecker, once they have proved their replay
 * @param replaced earlier checkers that declined or did not answer
 * @param accuser the checker that disputes the update
 * @param panels the number of panels drawn for that dispute
 * @param verdict the first one, if it could be appealed
 */
public record UpdateCheck(
        Update update,
        Hash commitment,
        List<MemberKey> approvers,
        List<MemberKey> replaced,
        Optional<MemberKey> accuser,
        int panels,
        Optional<PanelVerdict> verdict,
        CheckStep step) {
    /** CHECK-04: solvers get the first half of these draws, and coordinators the second. */
    public static final int MAX_CHECKERS = 6;

    /** Each panel uses up one link of the proof chain. */
    public static final int MAX_PANELS = ReplayProof.LINKS - 2;

    /** With every pending update in dispute, larger panels would make the state too large to send. */
    public static final int MAX_SEATS = 7;

    public UpdateCheck {
        approvers = List.copyOf(approvers);
        replaced = List.copyOf(replaced);
    }

    static int panelSeats(ProjectTerms terms) {
        return Math.min(MAX_SEATS, terms.coordinators());
    }

    static UpdateCheck of(Update update, Hash commitment, long slot) {
        return new UpdateCheck(
                update,
                commitment,
                List.of(),
                List.of(),
                Optional.empty(),
                0,
                Optional.empty(),
                new CheckStep.Waiting(slot, 0));
    }

    public MemberKey solver() {
        return new MemberKey(Role.SOLVER, update.solver());
    }

    public boolean isClosed() {
        return step instanceof CheckStep.Closed;
    }

    boolean isRecheck() {
        return !approvers.isEmpty() && accuser.isEmpty();
    }

    /** The depth of the proof that the current checker or panel owes. */
    int depth() {
        return approvers.size() + panels;
    }

    /** CHECK-02. */
    boolean isProvedBy(ProcessId task, Hash proof) {
        return commitment.equals(Commitments.update(
                task,
                update.solver(),
                update.ciphertext(),
                update.plaintext(),
                update.salt(),
                ReplayProof.lockOf(proof, depth())));
    }

    /** The members that have taken a side; their owners cannot verify the update again. */
    List<MemberKey> parties() {
        List<MemberKey> firstPanel =
                MemberKey.all(Role.COORDINATOR, verdict.map(PanelVerdict::seats).orElse(List.of()));
        return Stream.of(List.of(solver()), approvers, accuser.stream().toList(), firstPanel)
                .flatMap(List::stream)
                .toList();
    }

    /** Whether the member's stake must stay locked for this check. */
    boolean holds(MemberKey member) {
        return parties().contains(member)
                || step.replaying().contains(member)
                || (step instanceof CheckStep.Voting panel
                        && MemberKey.all(Role.COORDINATOR, panel.seats()).contains(member));
    }

    UpdateCheck at(CheckStep next) {
        return new UpdateCheck(update, commitment, approvers, replaced, accuser, panels, verdict, next);
    }

    UpdateCheck approved() {
        return at(new CheckStep.Closed(CheckOutcome.APPROVED, MemberKey.together(List.of(solver()), approvers)));
    }

    UpdateCheck withApprover(MemberKey checker) {
        return new UpdateCheck(
                update,
                commitment,
                MemberKey.together(approvers, List.of(checker)),
                List.of(),
                accuser,
                panels,
                verdict,
                step);
    }

    UpdateCheck withReplaced(MemberKey checker) {
        List<MemberKey> all =
                Stream.concat(replaced.stream(), Stream.of(checker)).toList();
        return new UpdateCheck(update, commitment, approvers, all, accuser, panels, verdict, step);
    }

    UpdateCheck withAccuser(MemberKey checker) {
        return new UpdateCheck(update, commitment, approvers, replaced, Optional.of(checker), panels, verdict, step);
    }

    UpdateCheck withPanel(List<Identity> seats, long nowMillis, long deadlineMillis) {
        var voting =
                new CheckStep.Voting(seats, Tables.empty(), false, List.of(), List.of(), nowMillis, deadlineMillis);
        return new UpdateCheck(update, commitment, approvers, replaced, accuser, panels + 1, verdict, voting);
    }

    UpdateCheck withVerdict(PanelVerdict first) {
        return new UpdateCheck(update, commitment, approvers, replaced, accuser, panels, Optional.of(first), step);
    }
}
