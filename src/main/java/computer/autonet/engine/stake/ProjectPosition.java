package computer.autonet.engine.stake;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import java.util.Optional;

/** A participant's stake in one role of a project. */
public final class ProjectPosition extends StakePosition {
    private final ProcessId project;
    private final ProjectState.Founded state;
    private final MemberKey key;
    private final Optional<Hash> data;

    /** @param data root of the data set that a solver names when it joins */
    public ProjectPosition(ProcessId project, ProjectState.Founded state, MemberKey key, Optional<Hash> data) {
        this.project = project;
        this.state = state;
        this.key = key;
        this.data = data;
    }

    @Override
    Optional<HeldStake> held() {
        return Optional.ofNullable(state.roster().get(key))
                .map(own -> new HeldStake(own.lock(), own.stake(), own.freeMillis(), own.untilMillis(), own.leaving()));
    }

    @Override
    Amount minimum(Law law) {
        return state.terms().minimumStake(key.role(), law);
    }

    /** STAKE-03. */
    @Override
    long reserveMillis(Law law) {
        return state.terms().stakeReserveMillis(law);
    }

    /** A leaving member finishes the running attempt (PROJ-14). */
    @Override
    boolean canBeSpared() {
        return true;
    }

    @Override
    Command leave() {
        return new ProjectCommand.Leave(key.role());
    }

    @Override
    AccountCommand.Lock join(Amount amount, long nowMillis) {
        return ProjectCommand.Join.stake(project, key.role(), data, amount, nowMillis);
    }
}
