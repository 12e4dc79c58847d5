package computer.autonet.audit;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoEvent;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What members approved whenever an organisation did something, counted again from the messages in its log alone (DAO-09): who
 * locked how much, until when, and what each named last.
 */
final class Approvals {
    private final Map<Identity, Backing> locks = new HashMap<>();
    private final Map<Identity, List<Long>> slates = new HashMap<>();
    private final Map<Long, Amount> counted = new HashMap<>();
    private Optional<Electorate> electorate = Optional.empty();

    /** Weight of those who approved a proposal when its measures had been taken, or had failed; absent if it was never adopted. */
    Optional<Amount> of(long number) {
        return Optional.ofNullable(counted.get(number));
    }

    void take(Draft entry) {
        if (entry.bounced().isPresent()) {
            return;
        }
        if (entry.input() instanceof Input.Signed signed) {
            take(signed.sender(), signed.command());
        } else if (entry.input() instanceof Input.FromProcess from && from.payload() instanceof Payload.Ask ask) {
            take(ask.command());
        } else if (entry.input() instanceof Input.Tick) {
            locks.values().removeIf(lock -> lock.untilMillis() <= entry.timestampMillis());
            slates.keySet().retainAll(locks.keySet());
        }
        entry.events().stream()
                .filter(DaoEvent.Executed.class::isInstance)
                .map(event -> ((DaoEvent.Executed) event).number())
                .forEach(number -> counted.put(number, approving(number)));
    }

    private void take(Identity signer, Command command) {
        if (command instanceof DaoCommand.Approve approve) {
            slates.put(signer, approve.numbers());
        } else if (command instanceof DaoCommand.Leave) {
            remove(signer);
        } else if (command instanceof DaoCommand.Strike strike) {
            remove(strike.person());
        }
    }

    private void take(Command command) {
        if (command instanceof DaoCommand.Found found) {
            electorate = Optional.of(found.charter().electorate());
        } else if (command instanceof DaoCommand.Join join) {
            Backing lock = join.backing().orElseThrow();
            locks.put(new Identity(lock.owner()), lock);
        } else if (command instanceof DaoCommand.EndKey ended) {
            remove(ended.member());
        }
    }

    private void remove(Identity member) {
        locks.remove(member);
        slates.remove(member);
    }

    private Amount approving(long number) {
        Amount sum = Amount.ZERO;
        for (Map.Entry<Identity, List<Long>> slate : slates.entrySet()) {
            if (slate.getValue().contains(number)) {
                Backing lock = locks.get(slate.getKey());
                sum = sum.plus(
                        lock == null ? Amount.ZERO : electorate.orElseThrow().weight(lock.amount()));
            }
        }
        return sum;
    }
}
