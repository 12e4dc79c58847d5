package computer.autonet.app.aging;

import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/** Computes the validators' pay from their approvals and stakes, without the committee's points. */
final class StakeShares {
    private final Set<Identity> approvers = new HashSet<>();
    private final Map<Identity, Double> due = new HashMap<>();

    /** Each validator's part of the checkpoints in the running pay period, and in the last one. */
    private Map<Identity, Double> running = new HashMap<>();

    private Map<Identity, Double> ended = Map.of();

    void recorded(Object before, Draft entry) {
        if (before instanceof CommitteeState committee) {
            entry.events().forEach(event -> follow(committee, event));
        } else if (before instanceof AccountState account
                && entry.input() instanceof Input.FromProcess message
                && message.payload().command() instanceof AccountCommand.Divide) {
            double checkpoints =
                    ended.values().stream().mapToDouble(part -> part).sum();
            double fees = IncomeBook.tokens(account.balance());
            ended.forEach((validator, part) -> due.merge(validator, fees * part / checkpoints, Double::sum));
        }
    }

    private void follow(CommitteeState committee, Event event) {
        if (event instanceof CommitteeEvent.Proposed proposed) {
            approvers.clear();
            approvers.add(proposed.proposer());
        } else if (event instanceof CommitteeEvent.Approved approved) {
            approvers.add(approved.member());
        } else if (event instanceof CommitteeEvent.Agreed) {
            approvers.retainAll(committee.electorate());
            ToDoubleFunction<Identity> stake =
                    who -> IncomeBook.tokens(Tables.at(committee.members(), who).stake());
            double all = approvers.stream().mapToDouble(stake).sum();
            approvers.forEach(who -> running.merge(who, stake.applyAsDouble(who) / all, Double::sum));
        } else if (event instanceof CommitteeEvent.PeriodEnded) {
            ended = running;
            running = new HashMap<>();
        }
    }

    /** In ATN, over all payouts so far. */
    Map<Identity, Double> due() {
        return due;
    }
}
