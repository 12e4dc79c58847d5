package computer.autonet.engine.stake;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Command;
import java.util.Optional;

/** A juror's stake at a court. */
public final class JurorPosition extends StakePosition {
    private final ProcessId court;
    private final CourtState.Founded state;
    private final Identity juror;
    private final String model;

    /** @param model the language model that it enlists with */
    public JurorPosition(ProcessId court, CourtState.Founded state, Identity juror, String model) {
        this.court = court;
        this.state = state;
        this.juror = juror;
        this.model = model;
    }

    @Override
    Optional<HeldStake> held() {
        return Optional.ofNullable(state.jurors().get(juror))
                .map(own -> new HeldStake(
                        own.lock(),
                        own.stake(),
                        0,
                        own.untilMillis(),
                        state.resigned().containsKey(juror)));
    }

    @Override
    Amount minimum(Law law) {
        return state.terms().bond();
    }

    @Override
    long reserveMillis(Law law) {
        return state.terms().longestMillis();
    }

    /** A new stake is not drawn for a trial that began before it, nor for that trial's appeals (COURT-04). */
    @Override
    boolean canBeSpared() {
        return state.trials().values().stream().allMatch(Docket::over);
    }

    @Override
    Command leave() {
        return new CourtCommand.Resign();
    }

    @Override
    AccountCommand.Lock join(Amount amount, long nowMillis) {
        return CourtCommand.lock(court, CourtCommand.Enlist.PURPOSE, amount, nowMillis, new CourtCommand.Enlist(model));
    }
}
