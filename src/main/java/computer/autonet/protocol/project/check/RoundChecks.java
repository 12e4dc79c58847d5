package computer.autonet.protocol.project.check;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.TaskResult;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The checks of a pending round.
 *
 * @param law that the round opened under; it also decides the checks (LAW-05)
 * @param paceMillis the time allowed per queued training once a quorum of checkers has answered; 0 before that
 * @param recheckSlot the log slot since which a recheck awaits its beacon; 0 if none does
 * @param recheckPlanned whether the decision for or against a recheck has been made
 * @param forger the convicted solver that pays for this round, if it is withdrawn
 */
public record RoundChecks(
        Law law,
        List<UpdateCheck> updates,
        long paceMillis,
        long recheckSlot,
        boolean recheckPlanned,
        Optional<MemberKey> forger,
        PanelRoster panelRoster) {
    /** CHECK-11: bounds the state, and the work that one conviction undoes. */
    public static final int MAX_PENDING = 3;

    public RoundChecks {
        updates = List.copyOf(updates);
    }

    public static RoundChecks of(Law law, TaskResult result, long slot, PanelRoster panelRoster) {
        List<UpdateCheck> updates = IntStream.range(0, result.accepted().size())
                .mapToObj(i -> UpdateCheck.of(
                        result.accepted().get(i), result.commitments().get(i), slot))
                .toList();
        return new RoundChecks(law, updates, 0, 0, false, Optional.empty(), panelRoster);
    }

    public Optional<UpdateCheck> find(Identity solver) {
        return updates.stream()
                .filter(check -> check.update().solver().equals(solver))
                .findFirst();
    }

    public boolean isFinished() {
        return recheckSlot == 0 && updates.stream().allMatch(UpdateCheck::isClosed);
    }

    List<UpdateCheck> replayedBy(MemberKey checker) {
        return updates.stream()
                .filter(check -> check.step() instanceof CheckStep.Replaying replay
                        && replay.checker().equals(checker))
                .toList();
    }

    /** CHECK-06: once a quorum of the checks has ended, a recheck does not wait for replacement checkers. */
    boolean isFirstPassOver() {
        List<UpdateCheck> open =
                updates.stream().filter(check -> !check.isClosed()).toList();
        return open.isEmpty()
                || (Quorum.isReached(updates.size() - open.size(), updates.size())
                        && open.stream().noneMatch(check -> check.replaced().isEmpty()));
    }

    /** QUORUM-04: a replacement gets twice the pace and later ones the full time, because the shard itself may be slow. */
    public long deadlineMillis(UpdateCheck check) {
        int draws = check.replaced().size() + 1;
        return paceMillis > 0 && draws <= 2 && check.step() instanceof CheckStep.Replaying replay
                ? Math.min(replay.deadlineMillis(), replay.startedMillis() + paceMillis * replay.queue() * draws)
                : check.step().deadlineMillis();
    }

    /** CHECK-09: one price for each training and each check. */
    public Stream<Earning> earnings(ProjectTerms terms) {
        Amount price = terms.updatePay(law);
        return updates.stream()
                .flatMap(check -> ((CheckStep.Closed) check.step()).earners().stream())
                .map(member -> new Earning(member, price));
    }

    public boolean holds(MemberKey member) {
        return forger.equals(Optional.of(member)) || updates.stream().anyMatch(check -> check.holds(member));
    }

    public RoundChecks with(UpdateCheck changed) {
        return map(check -> check.solver().equals(changed.solver()) ? changed : check);
    }

    public RoundChecks extended(long byMillis) {
        return map(check -> check.at(check.step().extended(byMillis)));
    }

    private RoundChecks map(UnaryOperator<UpdateCheck> change) {
        return new RoundChecks(
                law,
                updates.stream().map(change).toList(),
                paceMillis,
                recheckSlot,
                recheckPlanned,
                forger,
                panelRoster);
    }

    public RoundChecks withPace(long millis) {
        return new RoundChecks(law, updates, millis, recheckSlot, recheckPlanned, forger, panelRoster);
    }

    public RoundChecks withRecheck(long slot) {
        return new RoundChecks(law, updates, paceMillis, slot, true, forger, panelRoster);
    }

    public RoundChecks paidBy(MemberKey convicted) {
        return new RoundChecks(
                law, updates, paceMillis, recheckSlot, recheckPlanned, Optional.of(convicted), panelRoster);
    }

    public RoundChecks withAbsentJudges(List<MemberKey> members) {
        return new RoundChecks(
                law, updates, paceMillis, recheckSlot, recheckPlanned, forger, panelRoster.withAbsent(members));
    }
}
