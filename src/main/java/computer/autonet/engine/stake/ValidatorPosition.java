package computer.autonet.engine.stake;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Command;
import java.util.List;
import java.util.Optional;

/** A validator's stake on the network's committee. */
public final class ValidatorPosition extends StakePosition {
    private final ProcessId committee;
    private final CommitteeState state;
    private final Identity validator;

    public ValidatorPosition(ProcessId committee, CommitteeState state, Identity validator) {
        this.committee = committee;
        this.state = state;
        this.validator = validator;
    }

    @Override
    Optional<HeldStake> held() {
        return Optional.ofNullable(state.members().get(validator))
                .map(own -> new HeldStake(own.lock(), own.stake(), own.freeMillis(), own.untilMillis(), own.leaving()));
    }

    @Override
    Amount minimum(Law law) {
        return law.amount(Parameter.COMMITTEE_STAKE);
    }

    @Override
    long reserveMillis(Law law) {
        return law.get(Parameter.BEACON_TIME);
    }

    /** A new stake counts only two epochs later (COMM-03), so two thirds of the validators should stay active. */
    @Override
    boolean canBeSpared() {
        long present = state.members().values().stream()
                .filter(CommitteeState.Member::present)
                .count();
        return 3L * (state.electorate().size() - 1) >= 2 * present;
    }

    /** COMM-03: whether the validator waits for a later epoch although one that arrived now would count at once. */
    public boolean waitsNeedlessly(Law law) {
        List<Identity> active = state.electorate();
        CommitteeState.Member own = state.members().get(validator);
        return own != null
                && own.present()
                && !active.contains(validator)
                && state.collection().isEmpty()
                && (active.size() < law.get(Parameter.BEACON_MEMBERS)
                        || active.stream()
                                .allMatch(who -> Tables.at(state.members(), who).fromEpoch() == state.epoch()));
    }

    @Override
    Command leave() {
        return new CommitteeCommand.Leave();
    }

    @Override
    AccountCommand.Lock join(Amount amount, long nowMillis) {
        return CommitteeCommand.Enrol.stake(committee, amount, nowMillis);
    }
}
